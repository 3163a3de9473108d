package io.quorate.server.peer;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The secrets that a node proves to others, and accepts from them.
///
/// While a cluster changes its secret, a node has two, and sends a [Proof] of each: one in common is enough.
public final class PeerSecrets {
    private static final byte[] NOTHING = {};

    private final String current;
    /// The current secret first.
    private final List<String> all;

    private final boolean isOptional;
    private final boolean isOfClients;

    /// The secrets of a node with a `cluster-secret`.
    ///
    /// @param former empty unless other nodes may still use another secret
    /// @param isOptional whether nodes without any secret are accepted too
    public PeerSecrets(String current, String former, boolean isOptional) {
        this(current, former, isOptional, false);
    }

    private PeerSecrets(String current, String other, boolean isOptional, boolean isOfClients) {
        this.current = current;
        all = Stream.of(current, other)
                .filter(secret -> !secret.isEmpty())
                .distinct()
                .toList();
        this.isOptional = isOptional;
        this.isOfClients = isOfClients;
    }

    /// The secrets of a node without a `cluster-secret`.
    ///
    /// @param password `requirepass`; empty if the node has none
    public static PeerSecrets of(String password) {
        return new PeerSecrets(password, "", password.isEmpty(), true);
    }

    /// The secrets of a node without a `cluster-secret`, with the cluster's present password beside its own.
    PeerSecrets withPassword(String present) {
        return new PeerSecrets(current, present, isOptional, true);
    }

    /// True if only nodes that know a secret are accepted.
    public boolean isRequired() {
        return !all.isEmpty() && !isOptional;
    }

    /// `cluster-secret`, or else `requirepass`; empty for none.
    String current() {
        return current;
    }

    /// True if the node has no `cluster-secret`.
    boolean isOfClients() {
        return isOfClients;
    }

    boolean isClusterSecret(String secret) {
        return !isOfClients && secret.equals(current);
    }

    /// True unless a `cluster-secret` is the only thing that the node accepts.
    boolean takesTickets() {
        return isOfClients || isOptional || all.size() > 1;
    }

    /// True if this node can prove a secret.
    boolean hasAny() {
        return !all.isEmpty();
    }

    /// This end's proofs.
    byte[] prove(Transcript transcript) {
        Hello other = transcript.other();
        // A node that has no secret in its settings may have learned the cluster's password.
        if (all.isEmpty() || !other.hasSecret() && !(isOfClients && transcript.hasTickets())) return NOTHING;
        var proofs = new byte[all.size() * Proof.BYTES];
        for (int i = 0; i < all.size(); i++) {
            System.arraycopy(transcript.ownProof(new Proof(all.get(i))), 0, proofs, i * Proof.BYTES, Proof.BYTES);
        }
        return proofs;
    }

    /// The secret that the other end has proven, the current one before the other; the empty text if it has proven
    /// none and need not. Each comparison takes constant time, so it reveals nothing about the right proof.
    Optional<String> proven(byte[] received, Transcript transcript) {
        if (received.length == 0) return isRequired() ? Optional.empty() : Optional.of("");
        // More proofs would be more guesses for one connection.
        if (received.length != Proof.BYTES && received.length != 2 * Proof.BYTES) return Optional.empty();
        Optional<String> proven = Optional.empty();
        for (String secret : all.reversed()) {
            byte[] right = transcript.otherProof(new Proof(secret));
            for (int at = 0; at < received.length; at += Proof.BYTES) {
                if (MessageDigest.isEqual(right, Arrays.copyOfRange(received, at, at + Proof.BYTES)))
                    proven = Optional.of(secret);
            }
        }
        return proven;
    }
}
