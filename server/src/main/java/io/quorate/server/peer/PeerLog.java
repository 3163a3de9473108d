package io.quorate.server.peer;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Origin;
import io.quorate.server.log.NodeLog;
import java.util.LinkedHashMap;

/// The log lines about other nodes.
///
/// Repeated events, such as a dial that fails every second, are logged only now and then, so that other nodes cannot
/// fill the disk with log lines.
final class PeerLog {
    private static final long REPEAT_NANOS = 60_000_000_000L;
    /// Maximum number of recent log lines that are remembered.
    private static final int SAID_MAX = 256;

    /// The time of each, the one that was used last at the end.
    private final LinkedHashMap<String, Long> said = new LinkedHashMap<>(SAID_MAX, 0.75f, true);

    void connected(Hello other, PeerConnection connection) {
        NodeLog.info(
                "peer.connected",
                "node",
                other.process(),
                "name",
                other.name(),
                "address",
                other.endpoint().map(Endpoint::toString).orElse("unknown"),
                "way",
                way(connection.role()),
                "tls",
                connection.isEncrypted() ? "yes" : "no");
    }

    /// Logs the end of a connection.
    void over(PeerConnection connection, Ending ending) {
        if (ending.isQuiet()) return;
        Hello other = connection.other();
        if (ending.refusal().isPresent()) {
            refused(connection, ending, ending.refusal().get());
        } else if (other != null && connection.upSince().isPresent()) {
            lost(other, connection.role(), ending.why());
        } else if (connection.role() == PeerConnection.Role.DIALLER) {
            unreachable(connection.address(), ending.why());
        }
    }

    /// Audits the end of a connection to the peer port, if this node has refused its secret or its TLS.
    static void audit(Audit audit, PeerConnection connection, Ending ending) {
        if (connection.role() != PeerConnection.Role.ACCEPTOR || !ending.isOurs()) return;
        boolean isSecret = ending.is(PeerRefusal.Reason.PASSWORD);
        if (!isSecret && !ending.is(PeerRefusal.Reason.TLS)) return;
        var origin = new Origin(connection.address(), "", false);
        audit.handshakeFailed(origin, Audit.Via.PEER, isSecret ? "secret" : "tls", "peer-port", ending.why());
    }

    private static void lost(Hello other, PeerConnection.Role role, String why) {
        NodeLog.info("peer.lost", "node", other.process(), "name", other.name(), "way", way(role), "why", why);
    }

    private static String way(PeerConnection.Role role) {
        return role == PeerConnection.Role.DIALLER ? "to" : "from";
    }

    private void refused(PeerConnection connection, Ending ending, PeerRefusal refusal) {
        String event = ending.isOurs() ? "peer.refused" : "peer.refused-by";
        String address = connection.address();
        boolean isDialled = connection.role() == PeerConnection.Role.DIALLER;
        // A dialling node uses another port each time.
        String host = isDialled ? address : address.substring(0, Math.max(0, address.lastIndexOf(':')));
        // A stranger can send any text, and so gets one line for each reason.
        boolean isOwnText = ending.isOurs() || connection.isEncrypted();
        if (!isNews(event + ' ' + host + ' ' + (isOwnText ? refusal.kind() : refusal.reason()))) return;
        NodeLog.warn(event, "address", address, "reason", refusal.reason().print(), "why", refusal.text());
    }

    /// Logs that a node could not be reached, or did not answer like a node.
    void unreachable(String address, String why) {
        if (isNews("unreachable " + address + ' ' + why)) {
            NodeLog.warn("peer.unreachable", "address", address, "why", why);
        }
    }

    /// Logs that a frame was too long to be sent.
    void tooLong(NodeId to, int bytes, int bytesMax) {
        if (isNews("too long " + to)) {
            NodeLog.error("peer.frame-too-long", "node", to, "bytes", bytes, "max", bytesMax);
        }
    }

    private boolean isNews(String what) {
        long now = System.nanoTime();
        Long before = said.get(what);
        if (before != null && now - before < REPEAT_NANOS) return false;
        said.put(what, now);
        if (said.size() > SAID_MAX) said.pollFirstEntry();
        return true;
    }
}
