package io.quorate.server.script;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/// The functions of one interpreter that are written in Java. Lua knows each by its index, which is its first upvalue.
final class JavaFunctions {
    /// Place of the upvalue that [#set] may give a function.
    static final int OWN_VALUE = Lua.UPVALUE - 1;

    private final LuaStrings lua;
    private final long dispatch;
    private final List<LuaFunction> all = new ArrayList<>();
    private final IdentityHashMap<LuaFunction, Integer> indexes = new IdentityHashMap<>();

    /// @param dispatch the function of C that Lua calls for each of them
    JavaFunctions(LuaStrings lua, long dispatch) {
        this.lua = lua;
        this.dispatch = dispatch;
    }

    /// The function that Lua has called.
    LuaFunction called(long thread) {
        return all.get((int) Lua.toNumber(thread, Lua.UPVALUE));
    }

    /// Sets functions and constants as fields of the table on top.
    ///
    /// @param ownValue place, from the bottom, of a value that the functions find at [#OWN_VALUE]; 0 for none
    void set(long thread, Map<String, LuaFunction> functions, Map<String, ?> constants, int ownValue) {
        functions.forEach((name, function) -> {
            if (indexes.putIfAbsent(function, all.size()) == null) all.add(function);
            lua.push(thread, name);
            Lua.pushNumber(thread, indexes.getOrDefault(function, 0));
            if (ownValue != 0) Lua.pushValue(thread, ownValue);
            Lua.pushFunction(thread, dispatch, ownValue == 0 ? 1 : 2);
            Lua.rawSet(thread, -3);
        });
        constants.forEach((name, value) -> {
            lua.push(thread, name);
            if (value instanceof Number number) Lua.pushNumber(thread, number.doubleValue());
            else lua.push(thread, value.toString());
            Lua.rawSet(thread, -3);
        });
    }
}
