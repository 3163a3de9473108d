package io.quorate.core.shard.request;

/// Keeps the scripts of each connection. The shard's port to the service for scripts.
public interface ScriptKeeper {
    /// The keeper of a shard without scripts.
    ScriptKeeper NONE = new ScriptKeeper() {};

    /// Keeps the scripts that a request sends, and has it [bring][Request#bring] those that it names by their hashes.
    default void note(Request request) {}

    /// Releases the scripts of a disconnected client.
    default void forget(Connection connection) {}
}
