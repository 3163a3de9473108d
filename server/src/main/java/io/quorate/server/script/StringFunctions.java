package io.quorate.server.script;

import static io.quorate.server.script.LuaLibrary.MEMORY;

import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// `string.rep`, and the guards of the functions that search in strings.
///
/// A guard does the search that Lua is about to do, and ends the run if the search takes too long.
final class StringFunctions {
    /// Lua compares so many bytes in some milliseconds.
    private static final double FAST_BYTES = 1 << 26;

    /// Bytes that are compared between two looks at the time.
    private static final long LOOK_BYTES = 1 << 20;

    /// Steps of `string.gmatch` that one call looks at.
    private static final int STEPS_AHEAD = 100;

    private static final byte[] WILDCARDS = "^$*+?.([%-".getBytes(StandardCharsets.US_ASCII);

    private final LuaStrings lua;
    private final LuaInterpreter interpreter;

    StringFunctions(LuaStrings lua, LuaInterpreter interpreter) {
        this.lua = lua;
        this.interpreter = interpreter;
    }

    /// The functions that `sandbox.lua` uses.
    Map<String, LuaFunction> functions() {
        Map<String, LuaFunction> all = new TreeMap<>();
        all.put("rep", this::repeat);
        all.put("find", thread -> timed(thread, _ -> guardFirst(thread, true)));
        all.put("match", thread -> timed(thread, _ -> guardFirst(thread, false)));
        all.put("gmatch", thread -> timed(thread, this::guardNext));
        all.put("gsub", thread -> timed(thread, this::guardAll));
        return all;
    }

    private int repeat(long thread) {
        Checks checks = new Checks(lua, "rep");
        checks.string(thread, 1);
        long count = Math.max(0, checks.integer(thread, 2));
        long address = lua.address(thread, 1); // makes a string of a number
        long length = address == 0 ? 0 : Lua.length(thread, 1);
        if (length * (double) count > lua.memoryBytesMax()) throw new LuaError("resulting string too large");
        if (length * count == 0) lua.push(thread, "");
        else lua.pushRepeated(thread, 1, count);
        return 1;
    }

    // ---- Guards ----

    /// True if the first two arguments are strings or numbers. Otherwise Lua raises an error at once.
    private boolean hasText(long thread) {
        return lua.address(thread, 1) != 0 && lua.address(thread, 2) != 0;
    }

    private PatternSearch search(long thread) {
        byte[] pattern = new Checks(lua, "find").bytes(thread, 2);
        return new PatternSearch(pattern, lua.address(thread, 1), Lua.length(thread, 1), interpreter::look);
    }

    /// Runs a guard. Lua then needs about as long again.
    private int timed(long thread, LuaFunction guard) {
        long began = System.nanoTime();
        int results = guard.call(thread);
        interpreter.look(System.nanoTime() - began);
        return results;
    }

    /// Takes the arguments of `string.find` or `string.match`.
    private int guardFirst(long thread, boolean mayBePlain) {
        if (!hasText(thread)) return 0;
        long length = Lua.length(thread, 1);
        double number = Lua.toNumber(thread, 3);
        // C makes the lowest or the highest number of what is too large: the guard must not look at less than Lua.
        long wanted = number < 0x1p63 ? (long) number : 0;
        long from = Math.clamp(wanted < 0 ? length + wanted : wanted - 1, 0, length);
        if (mayBePlain && (Lua.toBoolean(thread, 4) || !hasWildcards(thread))) {
            guardPlain(thread, from);
            return 0;
        }
        try {
            search(thread).find(from, true);
        } catch (PatternSearch.MalformedException _) {
            return 0; // Lua raises the error
        }
        return 0;
    }

    /// Takes a text, a pattern, and the offset where a search goes on. Returns the offset for the next call, and for
    /// how many steps of `string.gmatch` that call is not needed.
    private int guardNext(long thread) {
        long next = (long) Lua.toNumber(thread, 3);
        int count = 0;
        try {
            PatternSearch search = search(thread);
            while (count < STEPS_AHEAD && search.find(next, false)) {
                next = behind(search);
                count++;
            }
        } catch (PatternSearch.MalformedException _) {
            // Lua raises the error when it gets there.
        }
        Lua.pushNumber(thread, (double) next);
        Lua.pushNumber(thread, count == STEPS_AHEAD ? count : count + 1); // the last step finds nothing, or fails
        return 2;
    }

    /// Takes the arguments of `string.gsub`.
    private int guardAll(long thread) {
        if (!hasText(thread)) return 0;
        int most =
                Lua.type(thread, 4) <= Lua.NIL ? Integer.MAX_VALUE : (int) (long) Lua.toNumber(thread, 4); // as C does
        try {
            PatternSearch search = search(thread);
            long next = 0;
            for (long count = 0; count < most && next <= Lua.length(thread, 1); count++) {
                if (!search.find(next, true) || search.isBound()) break;
                next = behind(search);
            }
        } catch (PatternSearch.MalformedException _) {
            return 0; // Lua raises the error
        }
        return 0;
    }

    /// Where the search goes on after a match: after an empty one, a character later.
    private static long behind(PatternSearch search) {
        return search.end() > search.begin() ? search.end() : search.end() + 1;
    }

    private boolean hasWildcards(long thread) {
        if (Lua.length(thread, 2) > PatternSearch.LENGTH_MAX) return false; // refused already
        for (byte b : new Checks(lua, "find").bytes(thread, 2)) {
            if (b == 0) return false;
            for (byte wildcard : WILDCARDS) if (b == wildcard) return true;
        }
        return false;
    }

    /// Lua compares the pattern at each place of the text: much work if both are long.
    private void guardPlain(long thread, long from) {
        long length = Lua.length(thread, 2);
        long places = Lua.length(thread, 1) - from - length;
        if (places * (double) length < FAST_BYTES) return;
        long pattern = lua.address(thread, 2);
        long text = lua.address(thread, 1) + from;
        long compared = 0;
        for (long place = 0; place <= places; place++) {
            long same = MemorySegment.mismatch(
                    MEMORY, pattern, pattern + length, MEMORY, text + place, text + place + length);
            if (same < 0) return;
            compared += same + 1;
            if (compared < LOOK_BYTES) continue;
            compared = 0;
            interpreter.look();
        }
    }
}
