package io.quorate.server.script;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;

/// The native library of Lua: finds its functions, and makes functions of C that call Java.
@SuppressWarnings("restricted") // the library is our own choice, and the start script allows it
final class LuaLibrary {
    /// The whole memory of the process, for addresses that C has given.
    static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    /// For functions that take nanoseconds and never allocate, so never collect garbage.
    static final Linker.Option SHORT = Linker.Option.critical(false);

    private static final Linker LINKER = Linker.nativeLinker();
    /// A node has loaded the library before, because only the node knows its data folder.
    private static final SymbolLookup LIBRARY = LuaBinary.load(Path.of(System.getProperty("java.io.tmpdir")));

    private LuaLibrary() {}

    /// Address of a function of C.
    static long address(String name) {
        return LIBRARY.findOrThrow(name).address();
    }

    static MethodHandle handle(String name, FunctionDescriptor types, Linker.Option... options) {
        return LINKER.downcallHandle(LIBRARY.findOrThrow(name), types, options);
    }

    static AssertionError impossible(Throwable thrown) {
        return new AssertionError("a function of C does not throw", thrown);
    }

    /// A function of C at an address that is the first argument of each call.
    static MethodHandle anyHandle(FunctionDescriptor types, Linker.Option... options) {
        return LINKER.downcallHandle(types, options);
    }

    /// A function of C that calls a method of an object. The method must throw nothing: that would end the process.
    ///
    /// @param methods may see the method, which may be private
    /// @param arena holds the function
    static long functionOf(
            MethodHandles.Lookup methods,
            Object owner,
            String method,
            MethodType type,
            FunctionDescriptor types,
            Arena arena) {
        try {
            MethodHandle handle = methods.findVirtual(owner.getClass(), method, type);
            return LINKER.upcallStub(handle.bindTo(owner), types, arena).address();
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
