package io.quorate.core.command;

import io.quorate.core.feature.FeatureGate;

/// The sender of a command: a client's connection, as far as commands may know it.
public interface Caller extends FeatureGate {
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

    /// Checks that the arrivals of a table's rows can be read in a partition now.
    ///
    /// @param table not `default`
    /// @throws Refusal if they cannot
    default void requireArrivals(String table, int partition) {}
}
