package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Connections to the other nodes: which nodes may connect, and which connections belong to which node.
///
/// Only one process of a node counts, the newest that has proven the password, and of that process at most one
/// connection in each direction: the newest that it opened, and the first that this process opened.
final class KnownPeers {
    private final PeerListener listener;
    private final PeerWitness witness;
    private final Dialling dialling;
    private final PeerLog log;
    private final int acceptedMax;
    private final SortedMap<NodeId, KnownPeer> byNode = new TreeMap<>();
    private SortedSet<NodeId> removed = Collections.emptySortedSet();
    private int levelNeeded = FeatureLevel.PREVIOUS;

    /// @param acceptedMax maximum number of connections opened by other nodes
    KnownPeers(PeerListener listener, PeerWitness witness, Dialling dialling, PeerLog log, int acceptedMax) {
        this.listener = listener;
        this.witness = witness;
        this.dialling = dialling;
        this.log = log;
        this.acceptedMax = acceptedMax;
    }

    /// Finds a node; null if it is neither a member nor connected.
    @Nullable
    KnownPeer find(NodeId node) {
        return byNode.get(node);
    }

    Collection<KnownPeer> all() {
        return byNode.values();
    }

    /// Sets the members and their addresses, without this node.
    void list(SortedMap<NodeId, Endpoint> members) {
        for (KnownPeer peer : List.copyOf(byNode.values())) {
            if (members.containsKey(peer.node())) continue;
            peer.list(null);
            forgetIfGone(peer);
        }
        members.forEach((node, address) -> {
            KnownPeer peer = byNode.computeIfAbsent(node, KnownPeer::new);
            if (peer.list(address)) dialling.add(peer.target());
        });
    }

    /// Sets the nodes that were removed from the cluster.
    void remove(SortedSet<NodeId> nodes) {
        removed = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        for (NodeId node : removed) {
            KnownPeer peer = byNode.get(node);
            if (peer == null || peer.seen() == null) continue;
            PeerRefusal refusal = PeerAdmission.removed(peer.seen());
            for (PeerConnection connection : peer.connections()) connection.refuse(refusal);
        }
    }

    /// Refuses nodes whose program supports only a lower level.
    void require(int level) {
        if (level <= levelNeeded) return;
        levelNeeded = level;
        for (KnownPeer peer : List.copyOf(byNode.values())) {
            Hello its = peer.seen();
            if (its == null || its.level() >= level) continue;
            for (PeerConnection connection : peer.connections()) connection.refuse(PeerAdmission.outdated(its, level));
        }
    }

    /// The ways to the connected nodes that take heartbeats on a connection of their own.
    SortedMap<NodeId, Route> takingBeats() {
        SortedMap<NodeId, Route> routes = new TreeMap<>();
        for (KnownPeer peer : byNode.values()) {
            PeerConnection dialled = peer.dialled();
            if (dialled == null || !dialled.isUp()) continue;
            Hello its = dialled.other();
            if (its == null || its.use() != Hello.Use.ALL) continue;
            dialled.route().ifPresent(route -> routes.put(peer.node(), route));
        }
        return routes;
    }

    // ---- Who may connect ----

    /// Checks a node before its proof. If it is accepted on a connection that this process opened, that connection
    /// becomes the one for sending to it.
    ///
    /// @param self the first message of this end
    Optional<PeerRefusal> judge(PeerConnection connection, Hello self, Hello other) {
        Optional<PeerRefusal> objection = PeerAdmission.objection(self, other);
        if (objection.isPresent()) return objection;
        // A removed node must learn that after its proof, and stop: no upgrade would let it in.
        boolean isOutdated = other.level() < levelNeeded && !removed.contains(other.node());
        if (isOutdated) return Optional.of(PeerAdmission.outdated(other, levelNeeded));
        if (connection.role() == PeerConnection.Role.ACCEPTOR) return Optional.empty();
        NodeId expected = dialling.expected(connection);
        if (expected != null && !expected.equals(other.node())) {
            // A serving node dials only its members, so it meets a recovered node here. Its next start must know.
            if (other.supersedes(self)) outlives(other);
            return Optional.of(PeerAdmission.otherNode(expected, other));
        }
        dialling.found(connection, other.node());
        KnownPeer peer = byNode.computeIfAbsent(other.node(), KnownPeer::new);
        if (peer.dialled() != null) {
            return Optional.of(new PeerRefusal(PeerRefusal.Reason.SUPERFLUOUS, "there is already another connection"));
        }
        peer.dialled(connection);
        return Optional.empty();
    }

    /// Checks a node again after its proof. If it is accepted, its connection counts from now on.
    Optional<PeerRefusal> admit(PeerConnection connection, Hello other) {
        if (other.use() == Hello.Use.BEATS) return admitBeats(other);
        if (lateRefusal(connection, other).isPresent()) return Optional.empty();
        for (KnownPeer each : byNode.values()) {
            Hello its = each.seen();
            if (its == null || !each.isConnected() || each.node().equals(other.node())) continue;
            if (its.name().equals(other.name())) return Optional.of(PeerAdmission.sameName(its, other));
        }
        if (connection.role() == PeerConnection.Role.ACCEPTOR && acceptedCount() >= acceptedMax) {
            return Optional.of(
                    new PeerRefusal(PeerRefusal.Reason.FULL, acceptedMax + " other nodes are already connected"));
        }
        KnownPeer peer = byNode.computeIfAbsent(other.node(), KnownPeer::new);
        Hello before = peer.seen();
        Optional<PeerRefusal> objection = before == null ? Optional.empty() : PeerAdmission.succession(before, other);
        if (objection.isPresent()) return objection;
        List<PeerConnection> outdated = new ArrayList<>();
        if (before != null && before.instance() != other.instance()) {
            outdated.addAll(peer.connections());
            // The connection in the other direction may be in its handshake with the new process already.
            outdated.removeIf(each -> {
                Hello its = each.other();
                return its != null && its.instance() == other.instance();
            });
            outdated.remove(connection);
        } else if (connection.role() == PeerConnection.Role.ACCEPTOR && peer.accepted() != null) {
            outdated.add(peer.accepted());
        }
        peer.see(other);
        connection.count(peer.counters());
        if (connection.role() == PeerConnection.Role.ACCEPTOR) peer.accepted(connection);
        else peer.counters().connects++;
        PeerRefusal giveWay = before == null || before.instance() == other.instance()
                ? new PeerRefusal(PeerRefusal.Reason.SUPERFLUOUS, "there is a newer connection")
                : PeerAdmission.olderProcess(other);
        for (PeerConnection each : outdated) each.refuse(giveWay);
        return Optional.empty();
    }

    /// The refusal of a node that has to stop. It is sent once the connection is up: only then the node believes it.
    private Optional<PeerRefusal> lateRefusal(PeerConnection connection, Hello other) {
        return PeerAdmission.otherCluster(connection.own(), other)
                .or(() -> witness.knowsLater(other.node(), other.history())
                        ? Optional.of(PeerAdmission.olderFolder(other))
                        : Optional.empty());
    }

    /// Accepts a connection for heartbeats only from a process that is connected.
    private Optional<PeerRefusal> admitBeats(Hello other) {
        KnownPeer peer = byNode.get(other.node());
        return peer != null && peer.isConnectedWith(other)
                ? Optional.empty()
                : Optional.of(new PeerRefusal(PeerRefusal.Reason.SUPERFLUOUS, "heartbeats of an unknown process"));
    }

    private long acceptedCount() {
        return byNode.values().stream().filter(peer -> peer.accepted() != null).count();
    }

    /// A connection is up.
    void up(PeerConnection connection, Hello other) {
        if (removed.contains(other.node())) {
            // Only after the proof: otherwise anybody could make a node leave its cluster.
            connection.flush();
            connection.refuse(PeerAdmission.removed(other));
            return;
        }
        if (other.use() == Hello.Use.BEATS) return;
        Optional<PeerRefusal> refusal = lateRefusal(connection, other);
        if (refusal.isPresent()) {
            // A recovered node at any other address may be a trial on a copy, beside a cluster that goes on.
            if (other.supersedes(connection.own())
                    && !outlives(other)
                    && connection.role() == PeerConnection.Role.DIALLER) witness.supersededBy(other.name());
            connection.flush();
            connection.refuse(refusal.get());
            return;
        }
        if (other.folder().filter(PeerWitness.Folder::isInDoubt).isEmpty())
            witness.meet(other.node(), other.history().current());
        log.connected(other, connection);
        if (connection.role() == PeerConnection.Role.DIALLER) {
            dialling.reached(connection);
        } else {
            KnownPeer peer = byNode.get(other.node());
            if (peer == null) throw new IllegalStateException("the connected node is unknown");
            other.endpoint().ifPresent(peer::tell);
            dialling.add(peer.target());
            dialling.wake(other);
        }
        heard(other, other.introduction());
    }

    private boolean outlives(Hello recovered) {
        return witness.outlives(
                recovered.name(),
                PeerAdmission.clusterId(recovered.introduction()).orElse(0L));
    }

    /// Receives a node's introduction.
    ///
    /// @param other the node's first message
    /// @throws MalformedException if the introduction belongs to another process or cluster
    void heard(Hello other, Introduction said) {
        boolean isSame = said.newcomer().equals(other.introduction().newcomer())
                && PeerAdmission.clusterId(said).equals(PeerAdmission.clusterId(other.introduction()));
        if (!isSame) throw new MalformedException("an introduction of another process, or of another cluster");
        KnownPeer peer = byNode.get(other.node());
        if (peer == null || other.use() == Hello.Use.BEATS) return;
        peer.say(said);
        listener.heard(said);
    }

    void receive(Hello other, byte[] frame) {
        if (other.use() == Hello.Use.BEATS) {
            KnownPeer peer = byNode.get(other.node());
            if (peer == null || !peer.isConnectedWith(other)) return;
            for (PeerConnection each : peer.connections()) each.isAlive();
        }
        listener.receive(other.node(), frame);
    }

    /// A connection has ended.
    void over(PeerConnection connection, Ending ending) {
        if (connection.isForBeats() && connection.upSince().isPresent()) return;
        log.over(connection, ending);
        boolean isBelieved = !ending.isOurs() && connection.upSince().isPresent();
        if (isBelieved && ending.is(PeerRefusal.Reason.REMOVED)) listener.removed();
        Hello other = connection.other();
        if (isBelieved && other != null && ending.is(PeerRefusal.Reason.OLDER_FOLDER)) witness.refusedBy(other.name());
        KnownPeer peer = other == null ? null : byNode.get(other.node());
        if (peer != null) peer.without(connection);
        if (connection.role() == PeerConnection.Role.DIALLER) dialling.over(connection, ending, connection.upNanos());
        if (peer == null) return;
        if (peer.said() != null && !peer.isConnected()) {
            peer.say(null);
            listener.lost(peer.node());
        }
        forgetIfGone(peer);
    }

    /// Nothing listens at an address. If the last process of the node was there, and is not connected any more, it has
    /// ended.
    void refused(NodeId node, Endpoint address) {
        KnownPeer peer = byNode.get(node);
        Hello last = peer == null || peer.isConnected() ? null : peer.seen();
        if (last != null && last.endpoint().equals(Optional.of(address))) listener.ended(last.process());
    }

    /// Removes a node that is neither a member nor connected.
    private void forgetIfGone(KnownPeer peer) {
        if (peer.isListed() || !peer.connections().isEmpty()) return;
        dialling.remove(peer.target());
        byNode.remove(peer.node());
    }
}
