package io.quorate.core.log;

import io.quorate.core.identity.NodeId;

/// Sends messages to the shards of other nodes. The messages of one turn leave together with those of the replicas;
/// each may be lost.
@FunctionalInterface
public interface ShardPeers {
    void send(NodeId node, ShardMessage message);
}
