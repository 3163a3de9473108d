package io.quorate.server.script;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The undo log of the variables of libraries: Java's side of `journal.lua`.
///
/// Every interpreter can tell whether a library has variables. Only that of [StatefulLibraries] logs their changes.
/// The journal's own work has no bounds on time and memory, because it must not fail. It is proportional to the work of
/// the call.
final class Journal {
    private final long main;
    private final LuaStrings lua;
    private final boolean isOn;
    /// References of the functions of `journal.lua`, by name.
    private final Map<String, Integer> functions = new TreeMap<>();

    private boolean hasFoundState;
    private boolean hasFoundHiddenState;

    /// @param isOn whether changes are logged
    Journal(long main, LuaStrings lua, boolean isOn) {
        this.main = main;
        this.lua = lua;
        this.isOn = isOn;
    }

    /// Takes the functions from the table on top of the stack, which stays there.
    void open() {
        Lua.pushNil(main);
        while (Lua.next(main, -2)) {
            functions.put(String.valueOf(lua.toText(main, -2)), Lua.reference(main, Lua.REGISTRY));
        }
    }

    boolean isOn() {
        return isOn;
    }

    // ---- Code ----

    /// Begins to load a library.
    void beginLibrary() {
        forgetFindings();
        if (!isOn) call(main, "forgetAssigned", 0, 0); // no library with variables stays here
    }

    /// Reads the function on top of the stack, which was just compiled. Gives it write barriers if the journal is on.
    void prepare(long thread) {
        Lua.pushValue(thread, -1);
        call(thread, "dump", 1, 1);
        var code = new Bytecode(Objects.requireNonNull(lua.toBytes(thread, -1)));
        Lua.setTop(thread, -2);
        for (String name : code.assigned()) {
            lua.push(thread, name);
            call(thread, "assigns", 1, 0);
        }
        hasFoundHiddenState |= !code.isComplete();
        if (!isOn) return;
        if (!lua.load(thread, code.withBarriers(), "=barriers".getBytes(StandardCharsets.US_ASCII))) fail(thread);
        Lua.replace(thread, -2);
    }

    /// Adds all that a registered function can reach to the state.
    void watch(int reference) {
        Lua.rawGet(main, Lua.REGISTRY, reference);
        find("watch", 1);
    }

    private void forgetFindings() {
        hasFoundState = false;
        hasFoundHiddenState = false;
    }

    /// True if a variable or a table was found that a call may change.
    boolean hasFoundState() {
        return hasFoundState;
    }

    /// True if state was found whose changes the journal misses, such as a coroutine.
    boolean hasFoundHiddenState() {
        return hasFoundHiddenState;
    }

    // ---- Writes by Java ----

    /// Logs a field that is about to change, if its table belongs to the state. Places count from the bottom.
    void beforeRawSet(long thread, int table, int key) {
        if (!isOn) return;
        Lua.pushValue(thread, table);
        Lua.pushValue(thread, key);
        call(thread, "beforeRawSet", 2, 0);
    }

    /// As above, for a table's metatable.
    void beforeSetMetatable(long thread, int table) {
        if (!isOn) return;
        Lua.pushValue(thread, table);
        call(thread, "beforeSetMetatable", 1, 0);
    }

    /// Logs an element that is about to change, in a table that only a function of Java can reach.
    void beforeHiddenSet(long thread, int table, int index) {
        if (!isOn) return;
        Lua.pushValue(thread, table);
        Lua.pushNumber(thread, index);
        call(thread, "remember", 2, 0);
    }

    // ---- Calls ----

    /// Begins a call.
    void begin() {
        forgetFindings();
        if (isOn) call(main, "begin", 0, 0);
    }

    /// Ends a call.
    ///
    /// @param hasReturned false if the call was ended from outside: its changes are undone at once
    void end(boolean hasReturned) {
        if (!isOn) return;
        if (hasReturned) find("finish", 0);
        else call(main, "undoCall", 0, 0);
    }

    /// Keeps the changes of all calls since the last time, or undoes them.
    void settle(boolean areKept) {
        call(main, areKept ? "keepAll" : "undoAll", 0, 0);
    }

    private void find(String function, int arguments) {
        call(main, function, arguments, 2);
        hasFoundState |= Lua.toBoolean(main, -2);
        hasFoundHiddenState |= Lua.toBoolean(main, -1);
        Lua.setTop(main, -3);
    }

    private void call(long thread, String function, int arguments, int results) {
        Lua.rawGet(thread, Lua.REGISTRY, Objects.requireNonNull(functions.get(function)));
        Lua.insert(thread, -1 - arguments);
        if (Lua.pcall(thread, arguments, results, 0) != 0) fail(thread);
    }

    /// Within a run the script's time may be over, or its calls are nested too deeply.
    private void fail(long thread) {
        lua.look();
        throw new LuaError(String.valueOf(lua.toText(thread, -1)));
    }
}
