package io.quorate.server.peer;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The secrets that a node proves to others, and accepts from them.
///
/// While a cluster changes its secret, a node has two, and sends a [Proof] of each: one in common is enough. An older
/// program reads one proof only, and gets that of the former secret.
public final class PeerSecrets {
    private static final byte[] NOTHING = {};

    /// The current secret first.
    private final List<Proof> proofs = new ArrayList<>();

    private final boolean isOptional;

    /// @param current empty if the cluster has no secret
    /// @param former empty unless other nodes may still use another secret
    /// @param isOptional whether nodes without any secret are accepted too
    public PeerSecrets(String current, String former, boolean isOptional) {
        for (String secret : List.of(current, former)) if (!secret.isEmpty()) proofs.add(new Proof(secret));
        this.isOptional = isOptional;
    }

    /// @param secret empty if the cluster has none
    public static PeerSecrets of(String secret) {
        return new PeerSecrets(secret, "", false);
    }

    /// True if only nodes that know a secret are accepted.
    public boolean isRequired() {
        return !proofs.isEmpty() && !isOptional;
    }

    /// What the first message says about these secrets.
    Hello.Secrets stated() {
        return proofs.isEmpty() ? Hello.Secrets.NONE : Hello.Secrets.SOME;
    }

    /// The body of the frame with this end's proofs.
    ///
    /// @param other the first message of the end that will check them
    byte[] prove(Hello other, PeerConnection.Role prover, byte[] dialler, byte[] acceptor) {
        if (proofs.isEmpty() || !other.hasSecret()) return NOTHING;
        List<Proof> sent = other.secrets() == Hello.Secrets.UNKNOWN ? List.of(proofs.getLast()) : proofs;
        var all = new byte[sent.size() * Proof.BYTES];
        for (int i = 0; i < sent.size(); i++) {
            System.arraycopy(sent.get(i).make(prover, dialler, acceptor), 0, all, i * Proof.BYTES, Proof.BYTES);
        }
        return all;
    }

    /// True if the other end has proven one of the secrets, or need not. Each comparison takes constant time, so its
    /// duration reveals nothing about the right proof.
    boolean accepts(byte[] received, PeerConnection.Role prover, byte[] dialler, byte[] acceptor) {
        if (received.length == 0) return !isRequired();
        // More proofs would be more guesses for one connection.
        if (received.length != Proof.BYTES && received.length != 2 * Proof.BYTES) return false;
        boolean isProven = false;
        for (Proof proof : proofs) {
            byte[] right = proof.make(prover, dialler, acceptor);
            for (int at = 0; at < received.length; at += Proof.BYTES) {
                isProven |= MessageDigest.isEqual(right, Arrays.copyOfRange(received, at, at + Proof.BYTES));
            }
        }
        return isProven;
    }
}
