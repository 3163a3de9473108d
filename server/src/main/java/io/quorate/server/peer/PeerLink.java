package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import java.time.Instant;
import java.util.Optional;

/// The state of the connections with another node, or with an address at which none has answered yet.
///
/// @param node identity of the node, if known
/// @param address address at which the node is dialled
/// @param said last introduction of the node; empty while it is not connected
/// @param isSelf whether the address is this node's own
/// @param sendsSince time when the connection to the node came up; empty if there is none
/// @param receivesSince time when the connection from the node came up; empty if there is none
/// @param problem known reason why there is no connection to the node; empty if there is one
/// @param waitingBytes number of bytes that wait to be sent
/// @param framesDropped frames that were dropped: no connection, too many waiting, or too long
/// @param connects number of connections established to the node
public record PeerLink(
        Optional<NodeId> node,
        Optional<Endpoint> address,
        Optional<Introduction> said,
        boolean isSelf,
        Optional<Instant> sendsSince,
        Optional<Instant> receivesSince,
        String problem,
        long waitingBytes,
        long framesSent,
        long bytesSent,
        long framesReceived,
        long bytesReceived,
        long framesDropped,
        long connects) {
    /// True if the node's machine has answered the last attempt to connect, and nothing listens at the port.
    public boolean isPortClosed() {
        return problem.equals(Dialler.REFUSED);
    }

    /// True if the last attempt to connect has failed for want of the right secret. All such refusals name the setting.
    public boolean lacksSecret() {
        return problem.contains("cluster-secret");
    }
}
