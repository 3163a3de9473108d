package io.quorate.server.peer;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.tls.Credentials;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/// A handshake of a node with itself, in memory, before its peer port opens and before new files come into force.
///
/// An alert of TLS does not tell a refused node what is wrong with its certificate, and this does. It also loads the
/// classes of TLS, which would otherwise hold up the shard's thread when the node already counts as ready.
final class Rehearsal {
    /// More than a flight with a long chain of certificates takes.
    private static final int BUFFER_BYTES = 256 * 1024;
    /// A step passes one record each way, and a handshake has about ten.
    private static final int STEPS = 32;

    private Rehearsal() {}

    /// Why this node and another would not connect, in either direction; empty if they would.
    ///
    /// @param other the files of that node, with a certificate for this node's address
    /// @param own the address at which others reach this node
    static Optional<String> objection(Credentials credentials, Credentials other, Endpoint own) {
        return credentials
                .faultOfPurposes()
                .or(() -> handshake(credentials, other, own))
                .or(() -> credentials.equals(other) ? Optional.empty() : handshake(other, credentials, own));
    }

    private static Optional<String> handshake(Credentials credentials, Credentials accepting, Endpoint own) {
        SSLEngine dialler = credentials.peerClientEngine(own.host(), own.port());
        SSLEngine acceptor = accepting.peerServerEngine();
        ByteBuffer there = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer back = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer unused = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            for (int i = 0; i < STEPS; i++) {
                step(dialler, back, there, unused);
                step(acceptor, there, back, unused);
            }
            var certificate = (X509Certificate) acceptor.getSession().getPeerCertificates()[0];
            return NodeCertificate.objection(certificate, own.host());
        } catch (SSLException refused) {
            return Optional.of(credentials.why(refused));
        }
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer unused) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), unused);
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) task.run();
    }
}
