package io.quorate.server.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/// Memory from the Linux kernel, in large pages where it has them. With small pages, nearly every lookup in a large
/// cache would first miss the processor's table of pages.
///
/// The first use takes some tens of milliseconds.
@SuppressWarnings("restricted") // the start script allows it
final class Mappings {
    private static final int READ_AND_WRITE = 0x1 | 0x2;
    private static final int PRIVATE_AND_ANONYMOUS = 0x2 | 0x20;
    private static final int LARGE_PAGES = 14;
    private static final long FAILED = -1;

    private static final MethodHandle MAP = function(
            "mmap", FunctionDescriptor.of(ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG));
    private static final MethodHandle ADVISE =
            function("madvise", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle UNMAP = function("munmap", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG));

    private Mappings() {}

    private static MethodHandle function(String name, FunctionDescriptor types) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), types);
    }

    /// Maps memory until an arena is closed.
    static MemorySegment map(long bytes, Arena arena) {
        MemorySegment start;
        try {
            start = (MemorySegment)
                    MAP.invokeExact(MemorySegment.NULL, bytes, READ_AND_WRITE, PRIVATE_AND_ANONYMOUS, -1, 0L);
            if (start.address() != FAILED) {
                int _ = (int) ADVISE.invokeExact(start, bytes, LARGE_PAGES); // small pages will do
            }
        } catch (Throwable thrown) {
            throw new IllegalStateException("mmap cannot be called", thrown);
        }
        if (start.address() == FAILED) throw new OutOfMemoryError("the kernel has no " + bytes + " bytes for rows");
        return start.reinterpret(bytes, arena, mapped -> unmap(mapped, bytes));
    }

    private static void unmap(MemorySegment start, long bytes) {
        try {
            int _ = (int) UNMAP.invokeExact(start, bytes);
        } catch (Throwable thrown) {
            throw new IllegalStateException("munmap cannot be called", thrown);
        }
    }
}
