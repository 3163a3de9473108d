package io.quorate.server.peer;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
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

    /// Checks whether other nodes will take this node's certificate, now and at each reload. Takes some tenths of a
    /// second
    /// in a new process.
    ///
    /// @param own the address at which others reach this node
    /// @throws ConfigurationException if they will not, and plain text is no way out
    public void rehearse(Endpoint own) {
        if (!allowsTls()) return;
        credentials.checkReloads((files, other) -> Rehearsal.objection(files, other, own));
        String why = Rehearsal.objection(credentials, credentials, own).orElse(null);
        if (why == null) return;
        if (!allowsPlainText()) {
            throw new ConfigurationException(
                    "tls-cert-file: other nodes would refuse it (" + why + "); quorate certs makes one that works");
        }
        NodeLog.warn("peer.certificate", "why", why, "effect", "other nodes go on in plain text");
    }

    boolean allowsTls() {
        return mode != TlsPeers.OFF;
    }

    boolean allowsPlainText() {
        return mode != TlsPeers.REQUIRE;
    }
}
