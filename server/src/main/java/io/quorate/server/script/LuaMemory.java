package io.quorate.server.script;

import static io.quorate.server.script.LuaLibrary.SHORT;
import static io.quorate.server.script.LuaLibrary.handle;
import static io.quorate.server.script.LuaLibrary.impossible;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.quorate.core.store.TooLargeException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.BooleanSupplier;

/// The memory of all values of Lua, with a bound that no script passes.
///
/// Lua asks a function of C, its allocator, for all memory. While code of Lua runs, that function is [#allocate]. It
/// refuses what would pass the bound, and Lua raises its error "not enough memory". While Java runs, it is the
/// allocator that Lua brings along, which refuses nothing: an error of Lua must not cross a frame of Java. So Java asks
/// [#add] for room before it makes values.
final class LuaMemory {
    /// Memory of a small value and of its place in a table.
    static final int VALUE_BYTES = 40;

    /// Memory of an empty table.
    static final int TABLE_BYTES = 64;

    /// Bytes that are allocated between two looks at the time: some milliseconds.
    private static final long LOOK_BYTES = 4L << 20;

    /// Larger blocks take microseconds to move, and must not hold up Java's own garbage collector.
    private static final long SHORT_BYTES_MAX = 1L << 20;

    // Orders to the collector.
    private static final int RESTART = 1;
    private static final int COUNT_KIB = 3;
    private static final int COUNT_REST = 4;
    private static final int SET_STEP = 7;
    /// Work of each step of the collector, in percent of what was allocated. Lua's default.
    private static final int USUAL_STEP = 200;

    private static final FunctionDescriptor ALLOCATOR =
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle ALLOCATE = LuaLibrary.anyHandle(ALLOCATOR);
    private static final MethodHandle ALLOCATE_SHORT = LuaLibrary.anyHandle(ALLOCATOR, SHORT);
    private static final MethodHandle GET_ALLOCATOR =
            handle("lua_getallocf", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle SET_ALLOCATOR =
            handle("lua_setallocf", FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG, JAVA_LONG), SHORT);
    /// For orders that only read or set a number.
    private static final MethodHandle CONTROL =
            handle("lua_gc", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT), SHORT);

    private final long main;
    /// Most memory of all values, with garbage that is not collected yet.
    private final long bytesMax;
    private final BooleanSupplier mayGoOn;
    private final MemorySegment usual;
    private final long bounded;

    /// Memory in use. While Java runs, an upper estimate.
    private long usedBytes;
    /// Least memory in use since garbage was last collected on order.
    private long lowestBytes;
    /// Memory that was in use between two runs, when garbage was last collected there.
    private long restBytes;

    private long unseenBytes;
    private boolean isOrdered;
    private boolean isExhausted;

    /// @param main the interpreter's main thread
    /// @param bytesMax most memory of all values, with garbage that is not collected yet
    /// @param mayGoOn false if the running script has used up its time
    /// @param arena holds the allocator; closed after the interpreter
    LuaMemory(long main, long bytesMax, BooleanSupplier mayGoOn, Arena arena) {
        this.bytesMax = bytesMax;
        this.main = main;
        this.mayGoOn = mayGoOn;
        try {
            usual = MemorySegment.ofAddress((long) GET_ALLOCATOR.invokeExact(main, 0L));
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
        MethodType type = MethodType.methodType(long.class, long.class, long.class, long.class, long.class);
        bounded = LuaLibrary.functionOf(MethodHandles.lookup(), this, "allocate", type, ALLOCATOR, arena);
        usedBytes = count();
    }

    // ---- Changes between Lua and Java ----

    /// Sets the bound, before code of Lua runs.
    void toLua(long thread) {
        usedBytes = count();
        if (hasGarbage()) collect(thread);
        lowestBytes = Math.min(lowestBytes, usedBytes);
        setAllocator(bounded);
    }

    /// Lifts the bound, before Java runs.
    void toJava() {
        setAllocator(usual.address());
    }

    /// Makes room for values that Java is about to make.
    ///
    /// @throws TooLargeException if there is none
    void add(long thread, long bytes) {
        usedBytes += bytes;
        if (usedBytes <= bytesMax) return;
        collect(thread);
        usedBytes += bytes;
        if (usedBytes > bytesMax) throw exhausted();
    }

    // ---- Runs ----

    /// Begins a run of a script.
    void begin() {
        isExhausted = false;
        if (isOrdered) control(SET_STEP, USUAL_STEP);
        isOrdered = false;
        usedBytes = count();
        restBytes = Math.min(restBytes, usedBytes);
        lowestBytes = restBytes; // the values of the last run are garbage now
        if (!hasGarbage()) return;
        collect(main);
        restBytes = usedBytes;
    }

    /// Ends a run that was ended from outside. Its values are freed if they are many: the run may begin again in
    /// another interpreter, and take as much there.
    void drop() {
        if (count() - restBytes <= bytesMax / 8) return;
        collect(main);
        restBytes = usedBytes;
    }

    long bytesMax() {
        return bytesMax;
    }

    /// True if the run was refused memory.
    boolean isExhausted() {
        return isExhausted;
    }

    TooLargeException exhausted() {
        return TooLargeException.of("may hold at most " + (bytesMax >> 20) + " MiB");
    }

    // ---- The allocator ----

    /// Allocates, moves or frees a block for Lua. Returns 0 to refuse. No exception may leave this method.
    @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // called through a method handle, with what Lua passes
    private long allocate(long unused, long block, long oldBytes, long newBytes) {
        try {
            long growth = newBytes - oldBytes;
            if (growth > 0 && !mayGrow(growth)) return 0;
            usedBytes += growth;
            if (usedBytes < lowestBytes) lowestBytes = usedBytes;
            return Math.max(oldBytes, newBytes) > SHORT_BYTES_MAX
                    ? (long) ALLOCATE.invokeExact(usual, unused, block, oldBytes, newBytes)
                    : (long) ALLOCATE_SHORT.invokeExact(usual, unused, block, oldBytes, newBytes);
        } catch (Throwable thrown) {
            isExhausted = true;
            return 0;
        }
    }

    private boolean mayGrow(long growth) {
        if (growth > bytesMax - usedBytes) {
            isExhausted = true;
            return false;
        }
        unseenBytes += growth;
        if (unseenBytes > LOOK_BYTES) {
            unseenBytes = 0;
            if (!mayGoOn.getAsBoolean()) return false;
        }
        if (hasGarbage()) orderCollection();
        return true;
    }

    /// True if much garbage may have gathered in the upper half of the memory. Lua itself would wait until the memory
    /// has doubled.
    private boolean hasGarbage() {
        return usedBytes > bytesMax / 2 && usedBytes - lowestBytes > bytesMax / 8;
    }

    /// Has Lua collect all garbage when it next may: not now, in the middle of an allocation.
    private void orderCollection() {
        control(SET_STEP, 0); // a step without a limit
        control(RESTART, 0); // due at once
        isOrdered = true;
        lowestBytes = usedBytes;
    }

    private void collect(long thread) {
        Lua.collect(thread, Lua.COLLECT_ALL, 0);
        usedBytes = count();
        lowestBytes = usedBytes;
    }

    // ---- Functions of C ----

    private long count() {
        return ((long) control(COUNT_KIB, 0) << 10) + control(COUNT_REST, 0);
    }

    private int control(int what, int value) {
        try {
            return (int) CONTROL.invokeExact(main, what, value);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    private void setAllocator(long function) {
        try {
            SET_ALLOCATOR.invokeExact(main, function, 0L);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }
}
