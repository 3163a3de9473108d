package io.quorate.core.rpc;

import io.quorate.core.identity.ShardId;
import io.quorate.core.wire.ByteSource;

/// A component that talks to the same component on other shards, of any node, in the frames that the replicas send
/// anyway.
public interface PeerService {
    /// The kind of this component's messages; no other component of a node has the same.
    MessageKind kind();

    /// Takes a message of the same component on another shard. It may be repeated, late and out of order.
    void receive(ShardId from, ByteSource message);
}
