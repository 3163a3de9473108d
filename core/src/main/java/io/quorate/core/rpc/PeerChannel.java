package io.quorate.core.rpc;

import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import java.util.function.Consumer;

/// Sends a [PeerService]'s messages in the frames of its node.
@FunctionalInterface
public interface PeerChannel {
    /// Sends a message to the same service on another node, at the end of this turn. It may be lost.
    ///
    /// @param message writes the message
    void send(NodeId to, Consumer<ByteSink> message);
}
