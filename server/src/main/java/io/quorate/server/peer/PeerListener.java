package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;

/// Receives frames and news from other nodes. All calls are on one event loop.
public interface PeerListener {
    /// Receives a frame. Frames of one process arrive in the order of sending, but some may be missing.
    ///
    /// @throws io.quorate.core.wire.MalformedException if the frame is invalid: the connection is closed
    void receive(NodeId from, byte[] frame);

    /// Receives a node's introduction, when it connects and whenever its introduction changes.
    void heard(Introduction said);

    /// The last connection with a node has ended.
    void lost(NodeId node);

    /// The process of a node has ended: the last connection has, and nothing listens at its address any more.
    void ended(ProcessId process);

    /// A node that is proven to belong to the same cluster reports that this node was removed from it.
    void removed();
}
