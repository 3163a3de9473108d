package io.quorate.core.node.admin;

import java.util.function.Consumer;

/// Searches the cluster for a key of a table, and changes nothing.
@FunctionalInterface
public interface KeyProbe {
    enum Result {
        NONE,
        FOUND,
        /// A partition could not be read.
        UNKNOWN
    }

    /// @param table the table's name; it need not exist
    /// @param then receives the result once, perhaps inside the call
    /// @return ends the search early, with the result [Result#UNKNOWN]
    Runnable search(String table, Consumer<Result> then);
}
