package io.quorate.server.peer;

import io.quorate.core.control.Addresses.Endpoint;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.PeerKeys.TlsPeers;
import io.quorate.server.log.NodeLog;
import io.quorate.server.tls.Credentials;

/// The use of TLS between nodes.
///
/// | mode | dials with | accepts |
/// | --- | --- | --- |
/// | off | plain text | plain text |
/// | accept | TLS; if that is refused, plain text | both |
/// | require | TLS | TLS |
///
/// So `accept` works with each of the others, and with a program that knows no TLS.
///
/// @param credentials have a certificate and authorities, unless the mode is `off`
public record PeerTls(TlsPeers mode, Credentials credentials) {
    /// Plain text only.
    public static PeerTls off() {
        return new PeerTls(TlsPeers.OFF, Credentials.of(Configuration.defaults()));
    }

    /// Warns if other nodes will refuse this node's certificate. Takes some tenths of a second in a new process.
    ///
    /// @param own the address at which others reach this node
    public void rehearse(Endpoint own) {
        if (!allowsTls()) return;
        String effect = allowsPlainText() ? "other nodes go on in plain text" : "other nodes refuse this one";
        Rehearsal.objection(credentials, own)
                .ifPresent(why -> NodeLog.warn("peer.certificate", "why", why, "effect", effect));
    }

    boolean allowsTls() {
        return mode != TlsPeers.OFF;
    }

    boolean allowsPlainText() {
        return mode != TlsPeers.REQUIRE;
    }
}
