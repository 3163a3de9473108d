package io.quorate.server.peer;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.PeerKeys.TlsPeers;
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

    boolean allowsTls() {
        return mode != TlsPeers.OFF;
    }

    boolean allowsPlainText() {
        return mode != TlsPeers.REQUIRE;
    }
}
