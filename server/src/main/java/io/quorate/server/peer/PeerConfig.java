package io.quorate.server.peer;

import io.quorate.server.guard.Audit;

/// The settings of a node's peer port.
///
/// @param host address to listen on
/// @param port port to listen on; 0 for any free port
/// @param limits limits of the connections
/// @param audit gets a line for each wrong secret or certificate
/// @param compresses whether frames between this node and those of other regions may be compressed
public record PeerConfig(
        String host, int port, PeerSecrets secrets, PeerTls tls, PeerLimits limits, Audit audit, boolean compresses) {
    /// Settings without compression.
    public PeerConfig(String host, int port, PeerSecrets secrets, PeerTls tls, PeerLimits limits, Audit audit) {
        this(host, port, secrets, tls, limits, audit, false);
    }

    /// True if anybody who reaches the port may connect as a node.
    public boolean isOpen() {
        return !secrets.isRequired() && tls.allowsPlainText();
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
