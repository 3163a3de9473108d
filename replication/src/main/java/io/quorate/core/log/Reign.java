package io.quorate.core.log;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A leader in its epoch: appends entries, sends them to the other replicas, and tracks what these have.
public final class Reign {
    private Assignment assignment;
    private final NodeId self;
    private final ReplicaLog log;
    private final Confirmations.Reads reads;
    private final Peers peers;
    private final SnapshotSource snapshots;
    private final LogLimits limits;
    private final Rules rules;
    private final Map<NodeId, Follower> followers = new TreeMap<>();
    /// For each node that was given up in this epoch, the first offset that was appended after it came back; the
    /// highest `long` until it does. Late answers about its former copy cannot reach that offset.
    private final Map<NodeId, Long> returnOffsets = new TreeMap<>();

    /// Offset of this epoch's first entry.
    private long openingOffset;
    private boolean isServing;

    Reign(
            Assignment assignment,
            NodeId self,
            ReplicaLog log,
            Confirmations.Reads reads,
            Peers peers,
            SnapshotSource snapshots,
            LogLimits limits,
            Rules rules) {
        this.assignment = assignment;
        this.self = self;
        this.log = log;
        this.reads = reads;
        this.peers = peers;
        this.snapshots = snapshots;
        this.limits = limits;
        this.rules = rules;
        addFollowers(assignment.replicas());
        addFollowers(assignment.learners());
    }

    private void addFollowers(Collection<NodeId> nodes) {
        for (NodeId node : nodes) {
            if (!node.equals(self))
                followers.putIfAbsent(node, new Follower(node, log.end().offset() + 1));
        }
    }

    /// Changes the learners, by a decision of the control plane. A learner that is given up may drop its copy.
    void reassign(Assignment changed) {
        if (rules.hold(Rule.RETURNED_LEARNER_ANSWERS_ANEW)) {
            for (NodeId node : assignment.learners()) {
                if (!changed.learners().contains(node)) returnOffsets.put(node, Long.MAX_VALUE);
            }
            for (NodeId node : changed.learners()) {
                returnOffsets.replace(node, Long.MAX_VALUE, log.end().offset() + 1);
            }
        }
        over(changed);
    }

    /// Changes the replica set or the learners.
    void over(Assignment changed) {
        assignment = changed;
        reads.over(changed);
        followers
                .keySet()
                .removeIf(node -> !changed.replicas().contains(node)
                        && !changed.learners().contains(node));
        addFollowers(changed.replicas());
        addFollowers(changed.learners());
    }

    public long epoch() {
        return assignment.epoch();
    }

    /// The current replica set and learners.
    public Assignment assignment() {
        return assignment;
    }

    /// True if requests are served, reads included: once the opening entry is committed.
    public boolean isServing() {
        return isServing;
    }

    /// The last entry that the leader found in its log.
    public Position inherited() {
        return log.positionAt(openingOffset - 1);
    }

    /// Appends the entry that opens the epoch.
    Entry open() {
        openingOffset = log.end().offset() + 1;
        return appendEmpty();
    }

    /// True if a learner has come back, and can show that it has caught up only once another entry is appended.
    public boolean awaitsEntry() {
        return returnOffsets.containsValue(log.end().offset() + 1);
    }

    /// Appends an entry without effects, of the kind that opens an epoch.
    Entry appendEmpty() {
        var empty = Entry.opening(new Position(epoch(), log.end().offset() + 1));
        log.append(empty, true);
        return empty;
    }

    /// Appends the entry that puts another replica set in force.
    Entry appendSet(List<NodeId> nodes) {
        Entry set = Entry.replicaSet(new Position(epoch(), log.end().offset() + 1), nodes);
        log.append(set, true);
        return set;
    }

    /// Appends an entry.
    ///
    /// @param isEarly whether its reply may leave before it is committed
    /// @param isUrgent whether its reply waits for the sync
    /// @return offset of the entry
    public long append(byte[] payload, boolean isEarly, boolean isUrgent) {
        var entry = new Entry(new Position(epoch(), log.end().offset() + 1), isEarly, payload);
        log.append(entry, isUrgent);
        return entry.offset();
    }

    // ---- Progress of the replicas ----

    /// Highest offset up to which the log is held.
    ///
    /// @param ack the replicas that must hold it
    /// @param isSynced whether they must have synced it, or only written it
    public long held(Ack ack, boolean isSynced) {
        return switch (ack) {
            case LEADER -> isSynced ? log.synced() : log.written();
            case MAJORITY -> heldBy(assignment.majority(), isSynced);
            case ALL -> heldBy(assignment.replicas().size(), isSynced);
        };
    }

    /// The replicas that hold the log up to an offset.
    ///
    /// @param isSynced whether they must have synced it, or only written it
    public List<NodeId> holders(long offset, boolean isSynced) {
        List<NodeId> holders = new ArrayList<>(assignment.replicas().size());
        for (NodeId node : assignment.replicas()) if (offsetOf(node, isSynced) >= offset) holders.add(node);
        return holders;
    }

    /// Highest offset that at least `count` replicas have reached. Uses no stream, since it runs several times for
    /// each write.
    private long heldBy(int count, boolean isSynced) {
        List<NodeId> replicas = assignment.replicas();
        long[] offsets = new long[replicas.size()];
        for (int i = 0; i < offsets.length; i++) offsets[i] = offsetOf(replicas.get(i), isSynced);
        Arrays.sort(offsets);
        return offsets[offsets.length - count];
    }

    private long offsetOf(NodeId node, boolean isSynced) {
        if (node.equals(self)) return isSynced ? log.synced() : log.written();
        Follower follower = follower(node);
        return isSynced ? follower.synced() : follower.written();
    }

    private Follower follower(NodeId node) {
        Follower follower = followers.get(node);
        if (follower == null) throw new IllegalArgumentException("node " + node + " is no replica");
        return follower;
    }

    /// Highest offset that may be committed: what a majority has synced in this epoch. 0 while that ends in an
    /// older epoch.
    long committable() {
        long offset = held(Ack.MAJORITY, rules.hold(Rule.COMMITTED_IS_SYNCED));
        boolean isOfThisEpoch = offset >= openingOffset || !rules.hold(Rule.COMMIT_ENDS_IN_OWN_EPOCH);
        return isOfThisEpoch ? offset : 0;
    }

    /// @return whether requests are served from now on
    boolean checkServing() {
        isServing = log.committed() >= openingOffset || !rules.hold(Rule.SERVE_AFTER_OPENING);
        return isServing;
    }

    /// True if a learner durably holds everything that is committed. Entries that were only sent do not count, nor
    /// does a snapshot that is not installed yet, nor an answer from before the learner was given up.
    ///
    /// A distant node is never level with a busy leader. It need only have what was committed some round trips ago.
    public boolean isCaughtUp(NodeId node) {
        return hasCommitted(node, peers.ticksTo(node) > 0 && rules.hold(Rule.DISTANT_LEARNER_MAY_LAG));
    }

    /// True if a near node has what was committed a few ticks ago. One with a slower disk than the majority is never
    /// level with a busy leader either.
    public boolean keepsUp(NodeId node) {
        return hasCommitted(node, peers.ticksTo(node) == 0);
    }

    private boolean hasCommitted(NodeId node, boolean allowsLag) {
        Follower follower = followers.get(node);
        if (follower == null) return false;
        long last = rules.hold(Rule.CAUGHT_UP_IS_DURABLE) ? follower.synced() : follower.sent();
        boolean mayLag = allowsLag && !follower.isProbed();
        long due = mayLag ? Math.max(openingOffset, Math.min(follower.dueOffset(), log.committed())) : log.committed();
        return isServing && last >= Math.max(due, returnOffsets.getOrDefault(node, 0L));
    }

    /// Number of entries that a node is not known to have synced, including those on their way.
    ///
    /// @return 0 for a node that does not follow
    public long lagEntries(NodeId node) {
        Follower follower = followers.get(node);
        return follower == null ? 0 : log.end().offset() - follower.synced();
    }

    /// True if a replica has synced the whole log.
    boolean hasAll(NodeId node) {
        return node.equals(self) || follower(node).synced() == log.end().offset();
    }

    /// @throws ReplicaDamage if the replica acknowledges entries that this leader does not have
    void accepted(NodeId from, Message.Accepted answer) {
        long end = log.end().offset();
        if (answer.written() > end || answer.synced() > end) {
            throw new ReplicaDamage(
                    "L2: " + from + " acknowledges entries up to " + Math.max(answer.written(), answer.synced())
                            + " of epoch " + epoch() + ", whose log ends at " + end);
        }
        Follower follower = followers.get(from);
        if (follower != null) follower.accepted(answer);
    }

    /// Notes that a follower is alive, since it asks for a chunk of a snapshot.
    void fetched(NodeId from) {
        Follower follower = followers.get(from);
        if (follower != null) follower.heard();
    }

    void mismatched(NodeId from, Message.Mismatched answer) {
        Follower follower = followers.get(from);
        if (follower == null) return;
        Position common = log.history().commonWith(log.end(), answer.history(), answer.end());
        follower.goOnFrom(common.offset() + 1, answer.life(), limits.windowBytesMax() - 1);
    }

    // ---- Confirmation of reads ----

    /// Requests a round that confirms a read executed now, and returns its number.
    public long roundForRead() {
        return reads.roundForRead();
    }

    /// True if leases prove at this moment that no other node leads. To be called after a read was executed. Each
    /// call keeps the leases renewed.
    public boolean isLeased() {
        return reads.isLeased();
    }

    /// As [#isLeased()], but only in the first half of the leases, when they need no renewal.
    boolean hasFreshLease() {
        return reads.hasFreshLease();
    }

    /// True if this is the only replica, and so confirms itself.
    boolean isAlone() {
        return assignment.replicas().size() == 1 && assignment.replicas().contains(self);
    }

    /// Gives up all leases for the rest of the reign, and tells the replicas, so that the next leader need not wait
    /// until they end.
    void giveUpLeases() {
        if (!reads.giveUpLeases()) return;
        for (NodeId node : assignment.replicas()) {
            if (!node.equals(self)) peers.send(node, new Message.LeaseGivenUp(epoch()));
        }
    }

    /// The newest round in which a majority had promised nothing newer.
    public long confirmedRound() {
        return reads.confirmedRound();
    }

    // ---- Sending ----

    void sendEntries() {
        for (Follower follower : followers.values()) send(follower);
    }

    boolean isCommitUntold() {
        for (Follower follower : followers.values()) if (isCommitUntold(follower)) return true;
        return false;
    }

    private boolean isCommitUntold(Follower follower) {
        return follower.sentCommitted() < log.committed()
                && !follower.isProbed()
                && follower.next() > log.base().offset();
    }

    void tellCommitted() {
        for (Follower follower : followers.values()) if (isCommitUntold(follower)) sendAppend(follower, List.of());
    }

    private void send(Follower follower) {
        Supply supply = peers.supplyOf(follower.node());
        if (follower.isProbed() || supply == Supply.NOTHING) return;
        if (follower.next() <= log.base().offset()) {
            if (supply == Supply.ALL && follower.offer()) offerSnapshot(follower);
            return;
        }
        follower.delegated(Long.MAX_VALUE);
        while (follower.next() <= log.end().offset() && follower.unacknowledgedBytes() < limits.windowBytesMax()) {
            var entries = log.from(follower.next(), limits.appendBytesMax());
            sendAppend(follower, entries);
        }
    }

    /// A follower in another region gets its snapshot from a copy in that region, if there is one.
    private void offerSnapshot(Follower follower) {
        Distances distances = peers.distances();
        String region = distances.regionOf(follower.node());
        long base = log.base().offset();
        Optional<Follower> near = followers.values().stream()
                .filter(other -> !distances.isLocal(other.node())
                        && distances.regionOf(other.node()).equals(region))
                .filter(other -> other.next() > base && other.committed() >= base && isCaughtUp(other.node()))
                .filter(other -> peers.isReachable(other.node()))
                .findFirst();
        if (near.isEmpty()) {
            snapshots.offer(follower.node(), epoch());
            return;
        }
        boolean isKept = follower.delegatedOffset() >= base && follower.delegatedOffset() != Long.MAX_VALUE;
        if (!isKept) follower.delegated(near.get().committed());
        sendAppend(near.get(), List.of()); // an idle follower may have restarted since its last answer
        peers.send(near.get().node(), new Message.Delegate(epoch(), follower.node(), base));
    }

    /// The offset behind which receivers of other followers' snapshots need the entries; the highest `long` if none do.
    long delegatedOffset() {
        return followers.values().stream()
                .mapToLong(Follower::delegatedOffset)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void sendAppend(Follower follower, List<Entry> entries) {
        // A follower whose log ends before the first entry in memory reports its end, and is then offered a snapshot.
        Position previous =
                log.positionAt(Math.max(follower.next() - 1, log.base().offset()));
        peers.send(follower.node(), new Message.Append(epoch(), previous, entries, log.committed()));
        follower.sent(entries, log.committed());
    }

    /// Asks silent followers which entries they have.
    void tick() {
        for (Follower follower : followers.values()) {
            int slackTicks = 2 * peers.ticksTo(follower.node());
            follower.aged(Math.max(2, slackTicks), log.committed());
            if (follower.isBehind(log.end().offset(), log.committed()) && follower.isOverdue(slackTicks)) {
                follower.probe();
                if (rules.strikes(Fault.NEEDLESS_SNAPSHOT)) snapshots.offer(follower.node(), epoch());
                sendAppend(follower, List.of());
            }
        }
    }

    /// True if [#tick()] has nothing to do: every follower has everything, and knows what is committed.
    boolean isAtRest() {
        for (Follower follower : followers.values()) {
            if (follower.isBehind(log.end().offset(), log.committed())) return false;
        }
        return true;
    }

    /// Sends a heartbeat to all followers. It names the last position that was sent, so a follower that has missed
    /// entries reports it. Used only where followers watch their leader: under the control plane, an idle partition
    /// is silent.
    void sayThatItLeads() {
        for (Follower follower : followers.values()) sendAppend(follower, List.of());
    }

    @Override
    public String toString() {
        return "leads " + assignment + " from " + openingOffset + (isServing ? " serving" : "") + " "
                + followers.values() + returnOffsets;
    }
}
