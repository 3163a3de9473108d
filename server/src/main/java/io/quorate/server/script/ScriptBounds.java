package io.quorate.server.script;

/// The bounds on the memory of one interpreter.
///
/// @param memoryBytesMax most memory of all values of Lua. A script that needs more is ended.
/// @param takenBytesMax most bytes that a script may hand to a command, or return
public record ScriptBounds(long memoryBytesMax, long takenBytesMax) {
    /// @param hasJournal whether the changes of functions to the variables of their libraries can be undone
    LuaInterpreter newInterpreter(boolean hasJournal) {
        return new LuaInterpreter(memoryBytesMax, takenBytesMax, hasJournal);
    }
}
