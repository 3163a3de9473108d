package io.quorate.server.script;

import static io.quorate.server.script.JsonSettings.OFF;
import static io.quorate.server.script.JsonSettings.ON;
import static io.quorate.server.script.JsonSettings.USUAL_DIGITS;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The library `cjson`, with the behaviour and texts of Lua CJSON 2.1 as Redis has it.
///
/// @see <a href="https://www.kyne.com.au/~mark/software/lua-cjson-manual.html">Lua CJSON manual</a>
final class Json {
    private static final String[] WORDS = {"off", "on", "null"};

    private static final Map<String, String> CONSTANTS = Map.of("_NAME", "cjson", "_VERSION", "2.1.0");

    /// Memory of the table and the functions that `cjson.new` makes.
    private static final int LIBRARY_BYTES = 2_048;

    private final LuaStrings lua;
    private final JavaFunctions java;
    private final Journal journal;
    private final Map<String, LuaFunction> functions = new TreeMap<>();
    /// The settings of the global `cjson`. Those of a result of `cjson.new` are the only element of a table that its
    /// functions share.
    private final JsonSettings global = new JsonSettings();

    Json(LuaStrings lua, JavaFunctions java, Journal journal) {
        this.lua = lua;
        this.java = java;
        this.journal = journal;
        functions.put("new", this::makeOwn);
        functions.put("encode", this::encode);
        functions.put("decode", this::decode);
        putSetter("encode_sparse_array", this::encodeSparseArray);
        putSetter("encode_max_depth", (thread, name, settings) -> {
            settings.encodeDepthMax = whole(thread, name, 1, settings.encodeDepthMax, 1, Integer.MAX_VALUE);
            return push(thread, settings.encodeDepthMax);
        });
        putSetter("decode_max_depth", (thread, name, settings) -> {
            settings.decodeDepthMax = whole(thread, name, 1, settings.decodeDepthMax, 1, Integer.MAX_VALUE);
            return push(thread, settings.decodeDepthMax);
        });
        putSetter("encode_number_precision", (thread, name, settings) -> {
            settings.digits = whole(thread, name, 1, settings.digits, 1, USUAL_DIGITS);
            return push(thread, settings.digits);
        });
        putSetter("encode_keep_buffer", (thread, name, settings) -> {
            settings.keepsBuffer = choice(thread, name, 1, settings.keepsBuffer, ON);
            return pushChoice(thread, settings.keepsBuffer);
        });
        putSetter("encode_invalid_numbers", (thread, name, settings) -> {
            settings.encodesInvalid = choice(thread, name, 1, settings.encodesInvalid, 2);
            return pushChoice(thread, settings.encodesInvalid);
        });
        putSetter("decode_invalid_numbers", (thread, name, settings) -> {
            settings.decodesInvalid = choice(thread, name, 1, settings.decodesInvalid, ON);
            return pushChoice(thread, settings.decodesInvalid);
        });
    }

    /// Forgets the settings of the last script.
    void reset() {
        global.reset();
    }

    /// Pushes a table with the library.
    ///
    /// @param settings place of the table for its own settings; 0 for the global ones
    void pushLibrary(long thread, int settings) {
        Lua.createTable(thread, 0, functions.size());
        java.set(thread, functions, CONSTANTS, settings);
        lua.push(thread, "null");
        Lua.pushLightUserdata(thread, 0);
        Lua.rawSet(thread, -3);
    }

    private int makeOwn(long thread) {
        Lua.setTop(thread, 0);
        lua.add(thread, LIBRARY_BYTES);
        Lua.createTable(thread, 1, 0);
        pushLibrary(thread, 1);
        return 1;
    }

    // ---- Settings ----

    /// A function that changes settings, and returns the number of its results.
    private interface Setter {
        int call(long thread, String name, JsonSettings settings);
    }

    private void putSetter(String name, Setter setter) {
        functions.put(name, thread -> {
            JsonSettings settings = settings(thread);
            int results = setter.call(thread, name, settings);
            if (hasOwnSettings(thread)) {
                journal.beforeHiddenSet(thread, JavaFunctions.OWN_VALUE, 1);
                lua.push(thread, settings.encoded());
                Lua.rawSet(thread, JavaFunctions.OWN_VALUE, 1);
            }
            return results;
        });
    }

    private static boolean hasOwnSettings(long thread) {
        return Lua.type(thread, JavaFunctions.OWN_VALUE) == Lua.TABLE;
    }

    /// The settings of the function that Lua has called.
    private JsonSettings settings(long thread) {
        if (!hasOwnSettings(thread)) return global;
        Lua.rawGet(thread, JavaFunctions.OWN_VALUE, 1);
        byte @Nullable [] encoded = lua.toBytes(thread, -1);
        Lua.setTop(thread, -2);
        return encoded == null ? new JsonSettings() : JsonSettings.of(encoded);
    }

    private int encodeSparseArray(long thread, String name, JsonSettings settings) {
        settings.sparseIsObject = choice(thread, name, 1, settings.sparseIsObject, ON);
        settings.sparseRatio = whole(thread, name, 2, settings.sparseRatio, 0, Integer.MAX_VALUE);
        settings.sparseSafe = whole(thread, name, 3, settings.sparseSafe, 0, Integer.MAX_VALUE);
        pushChoice(thread, settings.sparseIsObject);
        push(thread, settings.sparseRatio);
        return push(thread, settings.sparseSafe) + 2;
    }

    private int whole(long thread, String function, int place, int former, int min, int max) {
        if (Lua.type(thread, place) <= Lua.NIL) return former;
        Checks checks = new Checks(lua, function);
        long value = checks.integer(thread, place);
        if (value < min || value > max) {
            throw checks.bad(1, "expected integer between " + min + " and " + max);
        }
        return (int) value;
    }

    private int choice(long thread, String function, int place, int former, int max) {
        int type = Lua.type(thread, place);
        if (type <= Lua.NIL) return former;
        if (type == Lua.BOOLEAN) return Lua.toBoolean(thread, place) ? ON : OFF;
        new Checks(lua, function).string(thread, place);
        String word = lua.toText(thread, place);
        for (int i = 0; i <= max; i++) if (WORDS[i].equals(word)) return i;
        throw new Checks(lua, function).bad(place, "invalid option '" + word + "'");
    }

    private int push(long thread, int value) {
        Lua.pushNumber(thread, value);
        return 1;
    }

    private int pushChoice(long thread, int value) {
        if (value <= ON) Lua.pushBoolean(thread, value == ON);
        else lua.push(thread, WORDS[value]);
        return 1;
    }

    // ---- Conversion ----

    private int encode(long thread) {
        if (Lua.top(thread) != 1) throw new Checks(lua, "encode").bad(1, "expected 1 argument");
        lua.push(thread, new JsonWriter(lua, settings(thread), thread).write());
        return 1;
    }

    private int decode(long thread) {
        Checks checks = new Checks(lua, "decode");
        if (Lua.top(thread) != 1) throw checks.bad(1, "expected 1 argument");
        byte[] text = checks.bytes(thread, 1);
        if (text.length >= 2 && (text[0] == 0 || text[1] == 0)) {
            throw new LuaError("JSON parser does not support UTF-16 or UTF-32");
        }
        new JsonReader(lua, settings(thread), thread, text).read();
        return 1;
    }
}
