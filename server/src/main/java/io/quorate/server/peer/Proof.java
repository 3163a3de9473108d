package io.quorate.server.peer;

import io.quorate.core.wire.Digests;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Proves that an end of a connection knows the password, without sending it.
///
/// A proof is an HMAC-SHA256 with the password as its key, over the role of the proving end and the first messages of
/// both ends. Those contain a nonce from each end, so a proof is useless on another connection; the role makes it
/// useless for the other end. The dialling end proves first, so that a stranger who only knows a node's address gets
/// nothing to test passwords with.
///
/// @see <a href="https://www.rfc-editor.org/rfc/rfc2104">RFC 2104</a>
final class Proof {
    static final int BYTES = 32;

    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] password;

    /// @param password not empty
    Proof(String password) {
        this(password.getBytes(StandardCharsets.UTF_8));
    }

    /// @param key not empty
    Proof(byte[] key) {
        password = key;
    }

    /// @param prover role of the end that proves
    /// @param dialler first message of the end that opened the connection, as sent
    /// @param acceptor first message of the other end, as sent
    byte[] make(PeerConnection.Role prover, byte[] dialler, byte[] acceptor) {
        // Digests have a fixed length, so that the boundary between the two messages is unambiguous.
        byte[] role = {(byte) (prover == PeerConnection.Role.DIALLER ? 'D' : 'A')};
        return of(role, Digests.sha256().digest(dialler), Digests.sha256().digest(acceptor));
    }

    /// The HMAC of some parts in a row.
    byte[] of(byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(password, ALGORITHM));
            for (byte[] part : parts) mac.update(part);
            return mac.doFinal();
        } catch (NoSuchAlgorithmException | InvalidKeyException impossible) {
            throw new AssertionError("every JDK has " + ALGORITHM, impossible);
        }
    }
}
