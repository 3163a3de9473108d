package io.quorate.server.peer;

import io.quorate.core.acl.Account;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.server.guard.Origin;
import io.quorate.server.log.NodeLog;
import io.quorate.server.peer.PeerConnection.Role;
import io.quorate.server.peer.PeerRefusal.Reason;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes and checks the proofs of a handshake, and decides whether a proof is enough.
///
/// | the other node proves | it is accepted |
/// | --- | --- |
/// | `cluster-secret` | unless it is new, and the secret is also the password of a user who is no administrator |
/// | its [ticket][Tickets] | unless this node has a `cluster-secret` and no other |
/// | a password, a former secret, or nothing | if an administrator can log in so, or as a member without a ticket |
///
/// A certificate under `tls-peers=require` counts as an administrator's. A node that is no member yet has no cluster
/// to protect, and accepts any right proof.
///
/// Between programs with tickets, the body of a proof's frame is:
///
/// ```
/// | proofs of secrets sized | sealed password sized | [holder | proof of the ticket u8 * 32] |
/// ```
///
/// Any thread may call.
final class PeerGate {
    /// What another node has proven.
    sealed interface Credential {
        /// @param secret empty for none
        record Secret(String secret) implements Credential {
            @Override
            public String toString() {
                return "a secret";
            }
        }

        /// @param holder not the proving node if that has given up a damaged folder, and with it its identity
        record Ticket(NodeId holder) implements Credential {}
    }

    private static final byte[] NOTHING = {};
    private static final int BYTES_AT_FIRST = 256;
    private static final String SET_SECRET = "set cluster-secret-file on all nodes first, in two rolling restarts (see"
            + " \"Change a running cluster\" in docs/operate/security.md)";

    private final PeerConfig config;
    private final GuessLimit guesses = new GuessLimit();
    /// Null if the node has no data folder.
    private final @Nullable Tickets tickets;

    /// The secrets of the settings, and the password that a new node has last sent.
    private PeerSecrets secrets;

    /// Null before the node is a member.
    private @Nullable JoinRule rule;
    /// Empty unless this node is among them.
    private Set<NodeId> members = Set.of();

    private Set<NodeId> removed = Set.of();
    private int level = FeatureLevel.PREVIOUS;
    private boolean hasWarned;

    PeerGate(PeerConfig config) {
        this.config = config;
        secrets = config.secrets();
        tickets = config.folder().map(Tickets::new).orElse(null);
    }

    boolean knowsTickets() {
        return tickets != null;
    }

    // ---- The cluster ----

    synchronized void follow(JoinRule newest) {
        rule = newest;
        if (!newest.isCurrent()) return;
        String own = config.secrets().current();
        boolean mayJoin = isEnough(own, newest)
                || config.secrets().isOfClients()
                        && JoinRule.isAdministrator(newest.users().defaultAccount());
        if (!mayJoin && !hasWarned)
            NodeLog.warn("peer.closed", "why", whyNotEnough(own), "effect", "no new node can join");
        hasWarned = !mayJoin;
    }

    synchronized void members(Set<NodeId> all) {
        members = Set.copyOf(all);
    }

    synchronized void removed(Set<NodeId> all) {
        removed = Set.copyOf(all);
    }

    synchronized void level(int ofCluster) {
        level = ofCluster;
    }

    // ---- Proofs ----

    /// The body of the frame with this end's proofs.
    synchronized byte[] prove(Transcript transcript) {
        byte[] proofs = secrets.prove(transcript);
        if (tickets == null || !transcript.hasTickets()) return proofs;
        Optional<Tickets.Ticket> ticket = tickets.from(transcript.other().node());
        String own = config.secrets().current();
        boolean seals = transcript.role() == Role.DIALLER
                && config.secrets().isOfClients()
                && !own.isEmpty()
                && PeerAdmission.clusterId(transcript.other().introduction()).isPresent();
        var sink = new ByteSink(BYTES_AT_FIRST);
        sink.putSized(proofs);
        sink.putSized(seals ? SealedPassword.seal(own, transcript) : NOTHING);
        ticket.ifPresent(its -> {
            its.holder().encode(sink);
            sink.putBytes(transcript.ownProof(new Proof(its.key())));
        });
        return sink.toByteArray();
    }

    /// Checks the other end's proofs.
    ///
    /// @throws PeerRefusedException if they are wrong
    synchronized Credential check(byte[] body, Transcript transcript, Origin origin) throws PeerRefusedException {
        byte[] proofs = body;
        byte[] sealed = NOTHING;
        if (transcript.hasTickets()) {
            var source = new ByteSource(body);
            proofs = source.getSized();
            sealed = source.getSized();
            Optional<Credential> ticket = ticket(source, transcript);
            if (ticket.isPresent()) return ticket.get();
        }
        // Members have tickets wherever guesses are limited, so a guesser at a member's address does not lock it out.
        boolean isLimited =
                transcript.role() == Role.ACCEPTOR && config.secrets().takesTickets();
        String network = origin.network();
        long nowNanos = System.nanoTime();
        if (isLimited && !guesses.allows(network, nowNanos))
            throw new PeerRefusedException(Reason.FULL, "too many wrong passwords from this address: try again later");
        Optional<String> opened = opened(sealed, transcript);
        Optional<String> proven = secrets.proven(proofs, transcript);
        if (opened.isPresent()) {
            // The other end expects a proof in return, also on the connection that this node opens.
            secrets = config.secrets().withPassword(opened.get());
            return new Credential.Secret(opened.get());
        }
        Optional<PeerRefusal> mismatch = PeerAdmission.missingPassword(transcript.own(), transcript.other());
        if (proven.isPresent() && (!proven.get().isEmpty() || mismatch.isEmpty()))
            return new Credential.Secret(proven.get());
        if (isLimited) guesses.failed(network, nowNanos);
        throw new PeerRefusedException(
                Reason.PASSWORD,
                mismatch.map(PeerRefusal::text)
                        .orElse(transcript.other().name()
                                + " has a different password: all nodes of a cluster need the same one"
                                + " (cluster-secret, or else requirepass)"));
    }

    private Optional<Credential> ticket(ByteSource source, Transcript transcript) {
        if (tickets == null || source.remaining() == 0 || !config.secrets().takesTickets()) return Optional.empty();
        NodeId holder = NodeId.decode(source);
        byte[] right = transcript.otherProof(new Proof(tickets.keyFor(holder)));
        var ticket = new Credential.Ticket(holder);
        boolean isRight = MessageDigest.isEqual(right, source.getBytes(Proof.BYTES));
        return isRight && objection(transcript.other(), ticket).isEmpty() ? Optional.of(ticket) : Optional.empty();
    }

    private Optional<String> opened(byte[] sealed, Transcript transcript) {
        if (rule == null
                || transcript.role() != Role.ACCEPTOR
                || !config.secrets().isOfClients()) return Optional.empty();
        Account usual = rule.users().defaultAccount();
        return JoinRule.isAdministrator(usual) ? SealedPassword.open(sealed, usual, transcript) : Optional.empty();
    }

    // ---- Who is accepted ----

    synchronized boolean isMember(NodeId node) {
        return members.contains(node);
    }

    /// The reason why a right proof is not enough; empty if it is.
    synchronized Optional<PeerRefusal> objection(Hello other, Credential credential) {
        // A removed node is told so, and stops.
        if (rule == null || removed.contains(other.node())) return Optional.empty();
        if (members.isEmpty()) return objectionWhileStarting(other, credential);
        return switch (credential) {
            case Credential.Ticket(NodeId holder) ->
                members.contains(holder) || !rule.isCurrent() && holder.equals(other.node())
                        ? Optional.empty()
                        : refuse(other.name() + " has the ticket of a former member");
            case Credential.Secret(String secret) ->
                isMember(other.node()) ? objectionToMember(other, secret, rule) : objectionToNew(other, secret, rule);
        };
    }

    private Optional<PeerRefusal> objectionToMember(Hello other, String secret, JoinRule known) {
        // Until the upgrade is finished, a member may go back to a program without tickets.
        boolean owesTicket = tickets != null
                && tickets.isHeldBy(other.node())
                && (other.knowsTickets() || level >= FeatureLevel.CURRENT);
        if (!owesTicket || config.secrets().isClusterSecret(secret) || isEnough(secret, known)) return Optional.empty();
        return refuse(other.name() + " has lost the file TICKETS of its data folder, and has no password of an"
                + " administrator: start it with the present password of user default, or " + SET_SECRET);
    }

    private Optional<PeerRefusal> objectionToNew(Hello other, String secret, JoinRule known) {
        if (!isEnough(secret, known)) return refuse(other.name() + " may not join: " + whyNotEnough(secret));
        return known.isCurrent() ? Optional.empty() : objectionWhileStarting(other, new Credential.Secret(secret));
    }

    /// A node that does not know the present members and users leaves new nodes to the others.
    private Optional<PeerRefusal> objectionWhileStarting(Hello other, Credential credential) {
        boolean isSettled = PeerAdmission.clusterId(other.introduction()).isPresent();
        if (isSettled
                || credential instanceof Credential.Secret(String secret)
                        && config.secrets().isClusterSecret(secret)) return Optional.empty();
        return Optional.of(new PeerRefusal(Reason.CHANGED, "it is starting, and does not know the users yet"));
    }

    private boolean isEnough(String secret, JoinRule known) {
        if (!config.tls().allowsPlainText()) return true;
        return config.secrets().isClusterSecret(secret)
                ? !known.isOfOrdinaryUser(secret)
                : known.isOfAdministrator(secret);
    }

    private String whyNotEnough(String secret) {
        if (config.secrets().isClusterSecret(secret))
            return "cluster-secret is also the password of a user who is no administrator: give that user another"
                    + " password, or replace the secret";
        if (!config.secrets().isOfClients()) return "a new node needs the present cluster-secret";
        if (rule != null && JoinRule.isAdministrator(rule.users().defaultAccount()))
            return "a new node needs the present password of user default as its requirepass; or " + SET_SECRET;
        return (secret.isEmpty()
                        ? "the cluster has users, and its nodes have no secret: "
                        : "the nodes' secret is requirepass, which is no password of an administrator: ")
                + SET_SECRET;
    }

    private static Optional<PeerRefusal> refuse(String text) {
        return Optional.of(new PeerRefusal(Reason.PASSWORD, text));
    }

    // ---- Tickets ----

    /// True if another node is to get a ticket on its connections.
    synchronized boolean issuesTo(Hello other) {
        return other.knowsTickets() && config.secrets().takesTickets() && isMember(other.node());
    }

    /// The key of a member's ticket; empty if it cannot be made durable.
    synchronized Optional<byte[]> issue(NodeId member) {
        return tickets != null && tickets.store() ? Optional.of(tickets.keyFor(member)) : Optional.empty();
    }

    /// Stores a ticket that another node has issued.
    ///
    /// @return whether the ticket is durable
    synchronized boolean keep(NodeId issuer, NodeId self, byte[] key) {
        return tickets != null && key.length == Proof.BYTES && tickets.keep(issuer, new Tickets.Ticket(self, key));
    }

    /// A member has stored its ticket.
    synchronized void kept(NodeId member) {
        if (tickets != null && isMember(member)) tickets.heldBy(member);
    }
}
