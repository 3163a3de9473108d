package io.quorate.core.command;

import java.util.Optional;

/// The sender of a command: a client's connection, as far as commands may know it.
public interface Caller {
    /// The connection's number, as in `CLIENT ID`: unique within a process, ascending, from 1.
    long id();

    /// Has messages to the sender wait for the reply to the request that runs now.
    default void awaitReply() {}

    /// Learns that a script of the sender has ended without calling a command that only reads.
    default void scriptHasNotRead() {}

    /// True if the sender is another node, which forwards a part of its client's request.
    default boolean isNode() {
        return false;
    }

    /// True if the sender is a client of a cluster's direct port, which behaves like a node of a Redis Cluster.
    default boolean seesCluster() {
        return false;
    }

    /// True if the sender may read any key within a request, also keys that the request does not name.
    ///
    /// @param arguments the request, the name first
    default boolean readsAllKeys(byte[][] arguments) {
        return true;
    }

    /// The reason why the arrivals of a table's rows cannot be read now; empty if they can.
    ///
    /// @param table not `default`
    /// @param partition the partition in which they are to be read
    default Optional<String> whyNoArrivals(String table, int partition) {
        return Optional.empty();
    }
}
