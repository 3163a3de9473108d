package io.quorate.server.command;

import io.quorate.core.shard.KeyCounts;

/// A cluster as the one server that clients of the plain port see. Called on the shard's thread only.
public interface WholeCluster {
    /// The numbers of keys in all tables with leaders.
    KeyCounts keys();
}
