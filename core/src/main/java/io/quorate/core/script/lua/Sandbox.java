package io.quorate.core.script.lua;

import io.quorate.core.lua.Call;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.LuaString;
import io.quorate.core.lua.Table;
import io.quorate.core.lua.Values;
import io.quorate.core.lua.library.Exports;
import io.quorate.core.lua.library.Libraries;
import java.util.List;

/// The globals that scripts see. They are read-only, and all runs of all threads share them.
final class Sandbox {
    private static final LuaString KEYS = LuaString.constant("KEYS");
    private static final LuaString ARGV = LuaString.constant("ARGV");
    private static final LuaString GLOBALS = LuaString.constant("_G");

    /// For the functions of libraries.
    static final Lua.Environment FUNCTIONS;

    /// For the code of a library, while it registers its functions.
    static final Lua.Environment LOADING;

    /// The globals of `EVAL`, with room for its keys and arguments.
    private static final Table SCRIPTS;

    static {
        Lua lua = Lua.unbounded();
        Libraries libraries = Libraries.of(lua);
        Table strict = new Exports(lua).function("__index", Sandbox::absent).table();
        Table globals = libraries
                .globals()
                .function("pcall", Sandbox::protectedCall)
                .value("os", new Exports(lua).function("clock", Sandbox::clock).table())
                .value("redis", RedisFunctions.of(lua))
                .table();
        Table registering = RedisFunctions.forLoading(lua);
        Table loading = new Exports(lua).value("redis", registering).table();
        for (Table table : List.of(globals, registering, loading)) table.setMetatable(lua, strict);
        SCRIPTS = globals.copy(lua);
        // A table finds the very same strings without comparing their bytes.
        SCRIPTS.set(lua, KEYS, false);
        SCRIPTS.set(lua, ARGV, false);
        Lua.share(globals, loading, SCRIPTS, libraries.stringMetatable());
        FUNCTIONS = new Lua.Environment(globals, libraries.stringMetatable());
        LOADING = new Lua.Environment(loading, libraries.stringMetatable());
    }

    private Sandbox() {}

    /// The globals for one run of `EVAL`. The caller keeps both lists on the stack, where their memory counts.
    static Lua.Environment forScript(Lua lua, Table keys, Table arguments) {
        Table globals = SCRIPTS.copy(lua);
        globals.set(lua, KEYS, keys);
        globals.set(lua, ARGV, arguments);
        globals.set(lua, GLOBALS, globals);
        return new Lua.Environment(globals.seal(), FUNCTIONS.stringMetatable());
    }

    private static int absent(Call call) {
        if (!Values.isText(call.get(2))) {
            throw call.lua().error("Second argument to luaProtectedTableError must be a string or number");
        }
        throw call.lua()
                .error("Script attempted to access nonexistent global variable '"
                        + call.string(2).text() + "'");
    }

    private static int clock(Call call) {
        return call.result(Run.of(call.lua()).host.clockSeconds());
    }

    /// `pcall()` as Redis has it: the error of a command is caught as its text, and any other table is followed by its
    /// field `err`.
    private static int protectedCall(Call call) {
        Lua lua = call.lua();
        int height = lua.height();
        lua.push(true);
        if (lua.tryCall(call.pushArguments(1) - 1, Lua.ALL)) return lua.height() - height;
        Object error = lua.pop();
        if (!(error instanceof Table table)) return call.results(false, error);
        lua.push(table); // counts while its metamethod runs
        Object text = lua.index(table, Conversions.ERR);
        return Values.isText(text) ? call.results(false, text) : call.results(false, table, text);
    }
}
