package io.quorate.server.script;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Replacements for some of Lua's basic functions, and the guards of the tables that scripts may read only.
final class BaseFunctions {
    /// First byte of compiled code, which could break the interpreter.
    private static final int COMPILED = 0x1B;

    /// Bytes of Java's heap that a byte of code needs, while its buffer grows.
    private static final int COPIES = 4;

    /// Begins the errors of functions in `sandbox.lua`.
    private static final String OWN_PLACE = "sandbox:";

    /// Longest error that Lua itself makes.
    private static final int PLACED_BYTES_MAX = 1_000;

    private static final String READ_ONLY = "Attempt to modify a readonly table";

    private final LuaStrings lua;
    private final LuaInterpreter interpreter;
    /// Identities of the views, each followed by the reference of the real table.
    private long[] views = {};

    BaseFunctions(LuaStrings lua, LuaInterpreter interpreter) {
        this.lua = lua;
        this.interpreter = interpreter;
    }

    /// The functions that become globals.
    Map<String, LuaFunction> functions() {
        Map<String, LuaFunction> all = new TreeMap<>();
        all.put("pcall", this::pcall);
        all.put("xpcall", this::xpcall);
        all.put("loadstring", this::loadString);
        all.put("load", this::load);
        all.put("pairs", this::pairs);
        all.put("rawget", this::rawGet);
        all.put("rawset", this::rawSet);
        all.put("setmetatable", this::setMetatable);
        all.put("collectgarbage", this::collectGarbage);
        return all;
    }

    /// The functions that only `sandbox.lua` uses.
    Map<String, LuaFunction> guards() {
        Map<String, LuaFunction> all = new TreeMap<>();
        all.put("look", _ -> 0); // each call looks at the time
        all.put("readonly", _ -> {
            throw new LuaError(READ_ONLY);
        });
        all.put("absent", thread -> {
            int type = Lua.type(thread, 2);
            if (type != Lua.STRING && type != Lua.NUMBER) {
                throw new LuaError("Second argument to luaProtectedTableError must be a string or number");
            }
            throw new LuaError(
                    "Script attempted to access nonexistent global variable '" + lua.toText(thread, 2) + "'");
        });
        all.put("protect", thread -> {
            long view = Lua.toPointer(thread, 1);
            views = Arrays.copyOf(views, views.length + 2);
            views[views.length - 2] = view;
            views[views.length - 1] = Lua.reference(thread, Lua.REGISTRY);
            return 0;
        });
        return all;
    }

    // ---- Views ----

    /// The reference of the real table behind a view; 0 for any other value.
    private int realOf(long thread, int place) {
        if (Lua.type(thread, place) != Lua.TABLE) return 0;
        long identity = Lua.toPointer(thread, place);
        for (int i = 0; i < views.length; i += 2) if (views[i] == identity) return (int) views[i + 1];
        return 0;
    }

    private int pairs(long thread) {
        new Checks(lua, "pairs").table(thread, 1);
        Lua.setTop(thread, 1);
        int real = realOf(thread, 1);
        if (real != 0) copy(thread, real);
        Lua.rawGet(thread, Lua.REGISTRY, interpreter.next());
        Lua.insert(thread, 1);
        Lua.pushNil(thread);
        return 3;
    }

    /// Replaces a view by a copy of its real table.
    private static void copy(long thread, int real) {
        Lua.setTop(thread, 0);
        Lua.createTable(thread, 0, 0);
        Lua.rawGet(thread, Lua.REGISTRY, real);
        Lua.pushNil(thread);
        while (Lua.next(thread, 2)) {
            Lua.pushValue(thread, -2);
            Lua.insert(thread, -2);
            Lua.rawSet(thread, 1);
        }
        Lua.setTop(thread, 1);
    }

    private int rawGet(long thread) {
        Checks checks = new Checks(lua, "rawget");
        checks.table(thread, 1);
        checks.any(thread, 2);
        Lua.setTop(thread, 2);
        int real = realOf(thread, 1);
        if (real != 0) {
            Lua.rawGet(thread, Lua.REGISTRY, real);
            Lua.replace(thread, 1);
        }
        Lua.rawGet(thread, 1);
        return 1;
    }

    private int rawSet(long thread) {
        Checks checks = new Checks(lua, "rawset");
        checks.table(thread, 1);
        checks.any(thread, 2);
        checks.any(thread, 3);
        Lua.setTop(thread, 3);
        if (realOf(thread, 1) != 0) throw LuaError.ofReply("ERR " + READ_ONLY);
        if (Lua.type(thread, 2) == Lua.NIL) throw new LuaError("table index is nil");
        if (Lua.type(thread, 2) == Lua.NUMBER && Double.isNaN(Lua.toNumber(thread, 2))) {
            throw new LuaError("table index is NaN");
        }
        interpreter.journal().beforeRawSet(thread, 1, 2);
        Lua.rawSet(thread, 1);
        return 1;
    }

    private int setMetatable(long thread) {
        Checks checks = new Checks(lua, "setmetatable");
        checks.table(thread, 1);
        int type = Lua.type(thread, 2);
        if (type != Lua.NIL && type != Lua.TABLE) throw checks.bad(2, "nil or table expected");
        if (realOf(thread, 1) != 0) throw LuaError.ofReply("ERR " + READ_ONLY);
        if (Lua.hasMetafield(thread, 1, "__metatable")) throw new LuaError("cannot change a protected metatable");
        Lua.setTop(thread, 2);
        interpreter.journal().beforeSetMetatable(thread, 1);
        Lua.setMetatable(thread, 1);
        return 1;
    }

    // ---- Errors ----

    /// As Redis has it: an error of a command is caught as its text.
    private int pcall(long thread) {
        new Checks(lua, "pcall").any(thread, 1);
        int result = interpreter.pcall(thread, Lua.top(thread) - 1, Lua.ALL_RESULTS, 0);
        if (result == 0) {
            Lua.pushBoolean(thread, true);
            Lua.insert(thread, 1);
            return Lua.top(thread);
        }
        interpreter.caught(thread);
        cutPlace(thread);
        if (Lua.type(thread, -1) == Lua.TABLE) {
            lua.push(thread, "err");
            Lua.rawGet(thread, -2);
            if (Lua.type(thread, -1) == Lua.STRING) Lua.replace(thread, -2);
            else Lua.setTop(thread, -2);
        }
        Lua.pushBoolean(thread, false);
        Lua.insert(thread, -2);
        return 2;
    }

    /// The handler runs after the error has ended the function, which scripts cannot tell: they have no `debug`.
    private int xpcall(long thread) {
        new Checks(lua, "xpcall").any(thread, 2);
        Lua.setTop(thread, 2);
        Lua.insert(thread, 1); // the handler, then the function
        int result = interpreter.pcall(thread, 0, Lua.ALL_RESULTS, 0);
        if (result == 0) {
            Lua.pushBoolean(thread, true);
            Lua.replace(thread, 1);
            return Lua.top(thread);
        }
        interpreter.caught(thread);
        cutPlace(thread);
        if (interpreter.pcall(thread, 1, 1, 0) != 0) interpreter.caught(thread);
        Lua.pushBoolean(thread, false);
        Lua.insert(thread, -2);
        return 2;
    }

    /// Cuts off the place of an error on top of the stack if it is a line of `sandbox.lua`, which scripts do not know.
    private void cutPlace(long thread) {
        if (Lua.type(thread, -1) != Lua.STRING || Lua.length(thread, -1) > PLACED_BYTES_MAX) return;
        byte @Nullable [] error = lua.toBytes(thread, -1);
        if (error == null || !new String(error, StandardCharsets.ISO_8859_1).startsWith(OWN_PLACE)) return;
        int begin = OWN_PLACE.length();
        while (begin < error.length && error[begin] != ' ') begin++;
        if (begin == error.length) return;
        lua.push(thread, error, begin + 1, error.length - begin - 1);
        Lua.replace(thread, -2);
    }

    // ---- Code ----

    private int loadString(long thread) {
        Checks checks = new Checks(lua, "loadstring");
        byte[] code = checks.bytes(thread, 1);
        byte[] name = Lua.type(thread, 2) <= Lua.NIL ? code : checks.bytes(thread, 2);
        return load(thread, code, name);
    }

    private int load(long thread) {
        Checks checks = new Checks(lua, "load");
        if (Lua.type(thread, 1) != Lua.FUNCTION) throw checks.wrongType(thread, 1, "function");
        byte[] name = Lua.type(thread, 2) <= Lua.NIL
                ? "=(load)".getBytes(StandardCharsets.US_ASCII)
                : checks.bytes(thread, 2);
        var code = new ByteArrayOutputStream();
        while (true) {
            Lua.setTop(thread, 1);
            Lua.pushValue(thread, 1);
            if (interpreter.pcall(thread, 0, 1, 0) != 0) {
                interpreter.caught(thread);
                Lua.pushNil(thread);
                Lua.insert(thread, -2);
                return 2;
            }
            int type = Lua.type(thread, -1);
            if (type != Lua.NIL && type != Lua.STRING && type != Lua.NUMBER)
                throw new LuaError("reader function must return a string");
            byte @Nullable [] piece = type == Lua.NIL ? null : lua.toBytes(thread, -1);
            if (piece == null || piece.length == 0) return load(thread, code.toByteArray(), name);
            lua.take((COPIES - 1L) * piece.length);
            code.writeBytes(piece);
        }
    }

    /// Compiles text. Compiled code gets a space in front, so that Lua takes it for text and refuses it.
    private int load(long thread, byte[] code, byte[] name) {
        byte[] text = code;
        if (code.length > 0 && code[0] == COMPILED) {
            text = new byte[code.length + 1];
            text[0] = ' ';
            System.arraycopy(code, 0, text, 1, code.length);
        }
        if (lua.load(thread, text, name)) {
            if (interpreter.journal().isOn()) interpreter.journal().prepare(thread);
            return 1;
        }
        Lua.pushNil(thread);
        Lua.insert(thread, -2);
        return 2;
    }

    // ---- Memory ----

    /// A script may ask for the memory in use, and collect. It cannot switch the collector off for others.
    private int collectGarbage(long thread) {
        String what = Lua.type(thread, 1) <= Lua.NIL ? "collect" : String.valueOf(lua.toText(thread, 1));
        switch (what) {
            case "count" -> Lua.pushNumber(thread, Lua.memoryKib(thread));
            case "collect", "step" -> {
                Lua.collect(thread, Lua.COLLECT_ALL, 0);
                Lua.pushNumber(thread, 0);
            }
            case "stop", "restart", "setpause", "setstepmul" -> Lua.pushNumber(thread, 0);
            default -> throw new Checks(lua, "collectgarbage").bad(1, "invalid option '" + what + "'");
        }
        return 1;
    }
}
