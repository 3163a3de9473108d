package io.quorate.core.shard.request;

import java.util.function.Supplier;

/// Keeps the scripts of each connection. The shard's port to the service for scripts.
public interface ScriptKeeper {
    /// The keeper of a shard without scripts.
    ScriptKeeper NONE = new ScriptKeeper() {};

    /// Keeps the scripts that a request sends, and has it [bring][Request#bring] those that it names by their hashes.
    default void note(Request request) {}

    /// Asks the other shards for the scripts that a request names and this shard lacks; once for each request.
    ///
    /// @param pause holds the request back, and returns the task that admits it anew
    /// @return true if the request is paused
    default boolean seek(Request request, Supplier<Runnable> pause) {
        return false;
    }

    /// Releases the scripts of a disconnected client.
    default void forget(Connection connection) {}
}
