package io.quorate.core.rpc;

import io.quorate.core.identity.ShardId;
import io.quorate.core.wire.ByteSink;
import java.util.function.Consumer;

/// Sends a [PeerService]'s messages in the frames of its node.
@FunctionalInterface
public interface PeerChannel {
    /// Sends a message to the same service on another shard, at the end of this turn. It may be lost.
    ///
    /// @param message writes the message
    void send(ShardId to, Consumer<ByteSink> message);
}
