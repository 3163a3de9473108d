package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.membership.MembershipMessage.Hearing;
import io.quorate.core.membership.MembershipMessage.Heartbeat;
import io.quorate.core.membership.MembershipMessage.Probe;
import io.quorate.core.membership.MembershipMessage.Stamps;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The failure detector of one process: its view of which nodes are alive.
///
/// The caller invokes [#tick()] every [MembershipConfig#tickInterval()], and [#receive] for each message.
/// Single-threaded; the cost of a tick grows with the number of members.
public final class Membership {
    /// Most members. Bounds each row in a heartbeat to about 1.5 KB.
    public static final int MEMBERS_MAX = 128;

    /// Age at which a heartbeat says nothing about its sender's wall clock any more.
    private static final long CLOCK_AGE_NANOS_MAX = 2_000_000_000L;

    /// The round trip from which time-outs allow for a link's length.
    public static final long FAR_NANOS = 40_000_000;

    private final NodeId self;
    private final MembershipEnv env;
    private final MembershipConfig config;
    private final Rules rules;
    private final Gossip gossip;
    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();

    private final Audience audience = new Audience();

    /// Conclusions from all rows, by peer, kept until a row or a verdict changes: the nodes that hear it, and whether
    /// it misses a node that this one hears.
    private final Map<NodeId, List<NodeId>> hearers = new TreeMap<>();

    private final Map<NodeId, Boolean> misses = new TreeMap<>();

    private Incarnation incarnation;
    private long version;
    private long nextHeartbeatNanos;
    /// When a tick or message last arrived. The process may have been stopped between that time and the next input.
    private long lastActiveNanos;

    private long lastRound;
    private boolean knowsMembers;
    private SortedSet<NodeId> spares = new TreeSet<>();
    private SortedSet<NodeId> frontEnds = new TreeSet<>();

    /// A process that knows no members yet: see [#setMembers].
    ///
    /// @param start start number of this process: stored by the node, and raised at each start; at least 1
    public Membership(NodeId self, long start, MembershipEnv env, MembershipConfig config, Rules rules) {
        if (start < 1) throw new IllegalArgumentException("start " + start + " (must be at least 1)");
        this.self = self;
        this.env = env;
        this.config = config;
        this.rules = rules;
        this.gossip = new Gossip(rules);
        this.incarnation = new Incarnation(start, 0);
        this.lastActiveNanos = env.monotonicNanos();
        this.nextHeartbeatNanos = lastActiveNanos;
    }

    /// Sets the members of the cluster, with or without this node. New members count as heard now; the others are
    /// forgotten.
    ///
    /// @param members at most [#MEMBERS_MAX] nodes, and the former identity of one that is rebuilt
    public void setMembers(SortedSet<NodeId> members) {
        if (members.size() > MEMBERS_MAX + 1) {
            throw new IllegalArgumentException(members.size() + " members (must be at most " + MEMBERS_MAX + ")");
        }
        long now = env.monotonicNanos();
        excuseOwnPause(now); // must come first: new peers were not affected by the pause
        peers.keySet().retainAll(members);
        gossip.retain(members);
        knowsMembers = !members.isEmpty();
        for (NodeId member : members) {
            if (!member.equals(self)) peers.computeIfAbsent(member, id -> new Peer(id, config, now));
        }
        version++;
        forgetConclusions();
    }

    /// Names the members of which any number may be down: spares and dead ones. Their clocks count in no majority.
    public void setSpares(SortedSet<NodeId> nodes) {
        spares = new TreeSet<>(nodes);
    }

    /// Names the members, perhaps with this node, that count for nothing in [#hearsMajority].
    public void setFrontEnds(SortedSet<NodeId> nodes) {
        frontEnds = new TreeSet<>(nodes);
    }

    public boolean isSpare(NodeId node) {
        return spares.contains(node);
    }

    private List<Peer> clockVoters() {
        return peers.values().stream().filter(peer -> !isSpare(peer.id())).toList();
    }

    /// Sends heartbeats and judges silent peers, as time requires.
    public void tick() {
        long now = env.monotonicNanos();
        excuseOwnPause(now);
        for (Peer peer : peers.values()) judge(peer, now);
        if (now >= nextHeartbeatNanos) {
            sendHeartbeats(now);
            nextHeartbeatNanos =
                    Math.max(nextHeartbeatNanos, now - config.tickNanos()) + config.heartbeatIntervalNanos();
        }
    }

    /// Takes a message. Messages of nodes that are not members, or not known as such yet, are dropped; they will be
    /// repeated.
    public void receive(NodeId from, MembershipMessage message) {
        long now = env.monotonicNanos();
        excuseOwnPause(now);
        Peer sender = peers.get(from);
        if (sender == null) return;
        switch (message) {
            case Heartbeat heartbeat -> onHeartbeat(sender, heartbeat, now);
            case Probe probe -> onProbe(sender, probe, now);
            case Hearing hearing -> onHearing(sender, hearing, now);
        }
    }

    /// Takes the word of another node's machine that a process is gone: nothing listens where it did, and its
    /// connections have ended. The process is suspected as soon as nobody else hears it.
    public void ended(ProcessId process) {
        long now = env.monotonicNanos();
        excuseOwnPause(now);
        Peer peer = peers.get(process.node());
        if (peer != null && peer.ended(process.start(), now)) judge(peer, now);
    }

    /// True if a suspected node is known to have ended.
    public boolean hasEnded(NodeId node) {
        Peer peer = peers.get(node);
        return peer != null && peer.sight() == Sight.SUSPECT && peer.hasEnded();
    }

    /// The newest known start number of a node; 0 if the node is not a peer.
    public long startOf(NodeId node) {
        Peer peer = peers.get(node);
        return peer == null ? 0 : peer.incarnation().start();
    }

    /// The verdicts on all peers, in the order of nodes.
    public List<Verdict> verdicts() {
        long now = env.monotonicNanos();
        return peers.values().stream().map(peer -> verdict(peer, now)).toList();
    }

    /// The verdict on a peer; empty if it is not a member.
    public Optional<Verdict> verdict(NodeId node) {
        return Optional.ofNullable(peers.get(node)).map(peer -> verdict(peer, env.monotonicNanos()));
    }

    /// True if this node and the peers that it hears are a majority. If not, its suspicions say more about this
    /// node than about the others.
    public boolean hearsMajority() {
        int heard = frontEnds.contains(self) ? 0 : 1;
        int missed = 0;
        for (Peer peer : peers.values()) {
            if (frontEnds.contains(peer.id())) continue;
            if (peer.sight() == Sight.HEARD) heard++;
            else if (!isSpare(peer.id())) missed++;
        }
        return heard > missed;
    }

    /// The least recent round trip to a peer; 0 if none is measured.
    public long distanceNanos(NodeId node) {
        Peer peer = peers.get(node);
        return peer == null ? 0 : peer.distanceNanos();
    }

    /// The time that the answers of distant helpers take longer.
    private long slackNanos() {
        long farthest =
                peers.values().stream().mapToLong(Peer::distanceNanos).max().orElse(0);
        return farthest < FAR_NANOS ? 0 : farthest;
    }

    /// The round trip in which the nearer half of some peers mostly answers; 0 if none is measured.
    public long roundTripNanos(Predicate<NodeId> counts) {
        long now = env.monotonicNanos();
        long[] all = peers.values().stream()
                .filter(peer -> counts.test(peer.id()))
                .flatMapToLong(peer -> peer.roundTrips().highNanos(now).stream())
                .sorted()
                .toArray();
        return all.length == 0 ? 0 : all[(all.length - 1) / 2];
    }

    /// The table of which nodes hear each other: this node's own row, then the newest known row of each other node.
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        rows.add(ownRow());
        rows.addAll(gossip.rows());
        return rows;
    }

    /// The offset of a peer's wall clock to ours; empty until a message has made the round trip.
    public Optional<ClockOffset> clockOffset(NodeId node) {
        return Optional.ofNullable(peers.get(node)).flatMap(Peer::clockOffset);
    }

    /// The newest measurement of the wall clock of a peer; empty if there is none, or this node does not hear the peer.
    public Optional<ClockReading> clockReading(NodeId node) {
        return Optional.ofNullable(peers.get(node))
                .filter(peer -> peer.sight() == Sight.HEARD)
                .flatMap(peer -> peer.clockHistory().reading());
    }

    /// The wall clocks of the peers that were heard lately, without those of spares.
    public PeerClocks peerClocks() {
        long since = env.monotonicNanos() - CLOCK_AGE_NANOS_MAX;
        List<PeerClocks.Span> heard = new ArrayList<>();
        List<Peer> voters = clockVoters();
        for (Peer peer : voters) peer.wallClockSince(since).ifPresent(heard::add);
        return new PeerClocks(knowsMembers ? voters.size() + 1 : 0, heard);
    }

    /// True if both clocks of the newest measurement of a peer were read after a moment of our monotonic clock.
    public boolean isClockReadAfter(NodeId node, long nanos) {
        Peer peer = peers.get(node);
        return peer != null && peer.clockHistory().isReadAfter(nanos);
    }

    /// How far this node's wall clock is off, as a majority of the nodes agree: microseconds, positive if it is ahead.
    /// Empty if the clock is right, or too few nodes have been heard to tell whose clock is wrong.
    ///
    /// @param allowedMicros how far two clocks may differ
    public OptionalLong skewMicros(long allowedMicros) {
        long now = env.monotonicNanos();
        List<Long> leads = new ArrayList<>();
        List<Peer> voters = clockVoters();
        for (Peer peer : voters) {
            if (peer.clockOffset().isEmpty()) continue;
            ClockOffset offset = peer.clockOffset().get();
            long off = -offset.offsetMicros();
            if (Math.abs(off) - offset.errorMicros(now) > allowedMicros) leads.add(off);
        }
        return agreedSkewMicros(leads, voters.size() + 1);
    }

    /// The median of the differences on whose direction a majority of the nodes agree; empty if there is no majority.
    ///
    /// @param leads how far one node's clock is ahead of each clock that is too far from it, microseconds
    /// @param nodeCount number of all nodes, including that one
    public static OptionalLong agreedSkewMicros(List<Long> leads, int nodeCount) {
        List<Long> ahead = new ArrayList<>();
        List<Long> behind = new ArrayList<>();
        for (long lead : leads) (lead > 0 ? ahead : behind).add(lead);
        List<Long> agreed = ahead.size() > behind.size() ? ahead : behind;
        if (2 * agreed.size() <= nodeCount) return OptionalLong.empty();
        Collections.sort(agreed);
        return OptionalLong.of(agreed.get(agreed.size() / 2));
    }

    /// The current incarnation of this node, which refutes suspicions of earlier ones.
    public Incarnation incarnation() {
        return incarnation;
    }

    private void onHeartbeat(Peer sender, Heartbeat heartbeat, long now) {
        Row own = heartbeat.own();
        Stamps stamps = heartbeat.stamps();
        if (!own.observer().equals(sender.id())) return;
        if (!sender.heard(own.incarnation().start(), stamps, now)) return;
        // The monotonic clock is read after the wall clock, so that a pause before either counts as round trip.
        stamps.echo()
                .filter(echo -> echo.start() == incarnation.start())
                .ifPresent(echo -> sender.measure(stamps, echo, env.wallMicros(), env.monotonicNanos()));
        see(sender, Sight.HEARD, now);
        onRow(own, now);
        for (Row row : heartbeat.relayed()) onRow(row, now);
    }

    private void onRow(Row row, long now) {
        Peer observer = peers.get(row.observer());
        if (observer == null || !gossip.accept(row)) return;
        forgetConclusions();
        // Only the observer itself creates a newer incarnation, so it is alive, whichever node passed the row on.
        if (observer.learn(row.incarnation())) {
            version++;
            if (observer.sight() == Sight.SUSPECT) {
                observer.witnessed(now);
                see(observer, Sight.RELAYED, now);
            }
        }
        if (row.opinions().stream().anyMatch(this::isSuspicionOfThisOne)) {
            incarnation = incarnation.refuted();
            version++;
        }
    }

    private boolean isSuspicionOfThisOne(Opinion opinion) {
        return opinion.subject().equals(self)
                && opinion.sight() == Sight.SUSPECT
                && !incarnation.isAfter(opinion.incarnation());
    }

    private void onProbe(Peer asker, Probe probe, long now) {
        Optional<Long> ago = Optional.ofNullable(peers.get(probe.subject()))
                .filter(subject -> subject.sight() != Sight.SUSPECT && !subject.hasEnded())
                .flatMap(subject -> subject.heardAgoNanos(now));
        env.send(asker.id(), new Hearing(probe.round(), probe.subject(), ago));
    }

    private void onHearing(Peer helper, Hearing hearing, long now) {
        Peer subject = peers.get(hearing.subject());
        if (subject == null) return;
        ProbeRound round = subject.round();
        if (round == null || round.number() != hearing.round() || !round.answeredBy(helper.id())) return;
        // The helper answered after the round began, so it heard the subject at this time or later.
        hearing.agoNanos().ifPresent(ago -> {
            round.doubt();
            subject.witnessed(round.startedNanos() - ago);
        });
        conclude(subject, round, now);
    }

    /// Judges the silence of a peer. See [Sight] for the transitions.
    private void judge(Peer peer, long now) {
        if (peer.sight() == Sight.SUSPECT) return; // M4
        if (!peer.isSilent(now)) return;
        if (!rules.hold(Rule.PROBE_BEFORE_SUSPICION)) {
            see(peer, Sight.SUSPECT, now);
            return;
        }
        ProbeRound round = roundFor(peer, now);
        for (NodeId helper : round.unanswered()) env.send(helper, new Probe(round.number(), peer.id()));
        conclude(peer, round, now);
    }

    private void conclude(Peer peer, ProbeRound round, long now) {
        if (peer.sight() == Sight.SUSPECT) return;
        if (!peer.isLost(now)) {
            round.foundIt();
            see(peer, Sight.RELAYED, now);
        } else if (round.isDecisive()
                && round.isOver(now, config.probeTimeoutNanos() + slackNanos())
                && !isDoubtful(peer, now)) {
            see(peer, Sight.SUSPECT, now);
        }
    }

    /// True if a peer that is said to have ended may still be heard by others: they have not said the same.
    private static boolean isDoubtful(Peer peer, long now) {
        ProbeRound round = peer.round();
        return peer.hasEnded() && round != null && round.isDoubted() && !peer.hasEndedLongAgo(now);
    }

    /// The current round of questions about a silent peer. A new round begins if there is none, or if the current
    /// one cannot lead to a suspicion that is now due.
    ///
    /// While other nodes hear the peer, there is one round per heartbeat interval, so that their answers stay up to
    /// date.
    private ProbeRound roundFor(Peer peer, long now) {
        ProbeRound round = peer.round();
        boolean isLost = peer.isLost(now);
        boolean isVain =
                isDoubtful(peer, now) && round != null && round.unanswered().isEmpty();
        if (round != null
                && !isVain
                && (isLost
                        ? round.isDecisive()
                        : now - round.startedNanos() < config.heartbeatIntervalNanos() + slackNanos())) {
            return round;
        }
        var next = new ProbeRound(++lastRound, helpersFor(peer, now), isLost, now);
        peer.probe(next);
        return next;
    }

    /// The nodes to ask: those that are heard well. Each round begins with another one.
    private List<NodeId> helpersFor(Peer silent, long now) {
        List<NodeId> heard = new ArrayList<>();
        for (Peer peer : peers.values()) {
            if (peer != silent && peer.sight() == Sight.HEARD && !peer.isSilent(now)) heard.add(peer.id());
        }
        int count = Math.min(config.helpers(), heard.size());
        List<NodeId> helpers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) helpers.add(heard.get((int) ((lastRound + i) % heard.size())));
        return helpers;
    }

    /// The only method that changes a verdict.
    private void see(Peer peer, Sight sight, long now) {
        Sight before = peer.sight();
        peer.see(sight, now);
        if (sight == before) return;
        version++;
        forgetConclusions();
        if ((before == Sight.SUSPECT) != (sight == Sight.SUSPECT)) env.changed(verdict(peer, now));
    }

    private void sendHeartbeats(long now) {
        Row own = ownRow();
        List<Row> relayed = gossip.next();
        audience.beginRound(own, peers.keySet());
        for (Peer peer : peers.values()) {
            Stamps stamps = new Stamps(now, env.wallMicros(), peer.echo(now));
            boolean getsAll = audience.getsAll(peer.id()) || hasBrokenLink(peer);
            env.send(
                    peer.id(),
                    new Heartbeat(
                            stamps,
                            getsAll || audience.isOwnRowNew() ? own : own.brief(),
                            getsAll ? relayed : List.of()));
        }
    }

    /// True if this node does not hear a peer, or the peer misses a node that this one hears.
    private boolean hasBrokenLink(Peer peer) {
        return peer.sight() != Sight.HEARD
                || misses.computeIfAbsent(
                        peer.id(),
                        id -> gossip.of(id)
                                .filter(row -> row.hears(self)
                                        && peers.values().stream()
                                                .filter(other -> other != peer && other.sight() == Sight.HEARD)
                                                .allMatch(other -> row.hears(other.id())))
                                .isEmpty());
    }

    private void forgetConclusions() {
        hearers.clear();
        misses.clear();
    }

    private Row ownRow() {
        List<Opinion> opinions = peers.values().stream()
                .map(peer -> new Opinion(peer.id(), peer.incarnation(), peer.sight()))
                .toList();
        return new Row(self, incarnation, version, opinions);
    }

    private Verdict verdict(Peer peer, long now) {
        List<NodeId> heardBy = hearers.computeIfAbsent(peer.id(), _ -> heardBy(peer));
        return new Verdict(peer.id(), peer.incarnation(), peer.sight(), peer.phi(now), peer.sinceNanos(), heardBy);
    }

    private List<NodeId> heardBy(Peer peer) {
        List<NodeId> heardBy = new ArrayList<>();
        if (peer.sight() == Sight.HEARD) heardBy.add(self);
        for (Row row : gossip.rows()) {
            Peer observer = peers.get(row.observer());
            if (observer != null && observer.sight() != Sight.SUSPECT && row.hears(peer.id())) {
                heardBy.add(row.observer());
            }
        }
        heardBy.sort(null);
        return List.copyOf(heardBy);
    }

    /// Discounts the time in which this process was stopped. It must not suspect all others when it resumes:
    /// messages sent to it meanwhile have yet to be received.
    private void excuseOwnPause(long now) {
        long gap = now - lastActiveNanos;
        lastActiveNanos = now;
        if (gap <= config.ownGapMaxNanos() || !rules.hold(Rule.OWN_PAUSE_IS_NOT_EVIDENCE)) return;
        for (Peer peer : peers.values()) peer.excuse(gap);
    }
}
