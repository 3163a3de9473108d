package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Confirms the reads of all partitions that a shard leads, and reports the shard's own promises to other nodes.
///
/// Two shards need one small exchange for all partitions between them: "nothing has changed since count c". At most one
/// round per node is under way. It serves all reads that arrived before it began; the next round begins when it ends,
/// if reads are waiting. An answer carries all changed promises, so no second question is needed. Frequent rounds leave
/// out the slower nodes: see [SparedPeers].
///
/// If a table allows leases to prove that its leader still leads (`reads=lease`), a question also asks for a lease;
/// reads need no round while it lasts. One node grants a lease to another, for all partitions between them.
///
/// All public methods are called on the shard's thread. [#endTurn()] ends a run of calls, after that of the replicas.
public final class Confirmations {
    /// Callbacks to a reign whose reads are being confirmed.
    interface Reader {
        /// The result of [Reads#confirmedRound()] may have changed.
        void confirmed();

        /// Another node has promised a newer epoch.
        void refused(long promised);
    }

    /// Knowledge about the shard of another node.
    private static final class Peer {
        /// The shard's count in its last answer. All entries of `promises` were in force then; promises of
        /// other partitions are unknown.
        ShardMessage.Count count = ShardMessage.Count.NONE;

        final PartitionTable<ShardMessage.Held> promises = new PartitionTable<>();
        /// Number of the newest question that was answered.
        long confirmedRound;
        /// The question that is still unanswered; null if there is none.
        ShardMessage.@Nullable Confirm underWay;
        /// True if a tick has passed since the question was sent.
        boolean isOverdue;

        /// The question that was unanswered at the last [Confirmations#look()]; 0 if there was none.
        long lookedRound;
        /// When the question was first sent, if it asks for a lease.
        long askedNanos;
        /// End of the newest lease from that shard, by this process's clock; null if it has granted none.
        @Nullable
        Long leaseEndNanos;

        @Override
        public String toString() {
            return count + " " + promises + " confirmed " + confirmedRound + " under way " + underWay
                    + (isOverdue ? " overdue" : "") + " leases to " + leaseEndNanos;
        }
    }

    /// Confirmation of one reign's reads.
    final class Reads {
        private final int partition;
        private Assignment assignment;
        private final Reader reader;
        private long wantedRound;
        private boolean isLeaseWanted;
        /// True while this is the entry of its partition in [Confirmations#waiting].
        private boolean isWaiting;

        private boolean isGivenUp;

        private Reads(int partition, Assignment assignment, Reader reader) {
            this.partition = partition;
            this.assignment = assignment;
            this.reader = reader;
        }

        /// Learns of a changed replica set.
        void over(Assignment changed) {
            assignment = changed;
            isDue = true;
        }

        /// Requests a round that confirms a read executed now, and returns its number: the round must not have
        /// started yet.
        long roundForRead() {
            boolean isToStart = rules.hold(Rule.CONFIRMATION_STARTS_AFTER_READ) || startedRound == 0;
            wantedRound = isToStart ? startedRound + 1 : startedRound;
            Reads former = isWaiting ? null : waiting.put(partition, this);
            if (former != null) former.isWaiting = false;
            isWaiting = true;
            isDue = true;
            return wantedRound;
        }

        /// True if leases prove at this moment that no other node leads: a majority has promised nothing newer,
        /// and will not while its leases last. Requests new leases when less than half of their length is left.
        ///
        /// Call it after the read was executed: an earlier result may no longer hold.
        boolean isLeased() {
            if (!mayLease()) return false;
            long now = holderNanos.getAsLong();
            isLeaseWanted = true;
            if (!isLeased(now + leaseTerms.lengthNanos() / 2)) roundForRead();
            return isLeased(now);
        }

        /// True if leases prove that no other node leads, and more than half of their length is left.
        boolean hasFreshLease() {
            return mayLease() && isLeased(holderNanos.getAsLong() + leaseTerms.lengthNanos() / 2);
        }

        private boolean mayLease() {
            return leaseTerms.lengthNanos() > 0 && !(isGivenUp && rules.hold(Rule.GIVEN_UP_LEASE_IS_OVER));
        }

        /// Relies on no lease from now on.
        ///
        /// @return whether leases may have been granted: a node that does not learn that they were given up
        ///     waits until they end
        boolean giveUpLeases() {
            isGivenUp = true;
            return hasAskedForLease;
        }

        /// The leader counts itself: its reign ends with its own newer promise.
        private boolean isLeased(long atNanos) {
            int count = 0;
            for (NodeId node : assignment.replicas()) if (isSelf(node) || isLeasedBy(node, atNanos)) count++;
            return count >= assignment.majority();
        }

        private boolean isLeasedBy(NodeId node, long atNanos) {
            Peer peer = peers.get(node);
            Long end = peer == null ? null : peer.leaseEndNanos;
            return peer != null && end != null && end - atNanos > 0 && isYours(peer);
        }

        /// True if a lease from this peer covers this reign.
        private boolean isYours(Peer peer) {
            ShardMessage.Held promise = peer.promises.get(partition);
            return promise != null && promise.epoch() == assignment.epoch() && promise.isYours();
        }

        /// The newest round in which a majority had promised nothing newer. The leader counts itself: its reign
        /// ends with its own newer promise.
        long confirmedRound() {
            List<NodeId> replicas = assignment.replicas();
            long[] rounds = new long[replicas.size()];
            for (int i = 0; i < rounds.length; i++)
                rounds[i] = isSelf(replicas.get(i)) ? Long.MAX_VALUE : confirmedBy(replicas.get(i));
            Arrays.sort(rounds);
            return rounds[rounds.length - assignment.majority()];
        }

        private long confirmedBy(NodeId node) {
            Peer peer = peers.get(node);
            ShardMessage.Held promise = peer == null ? null : peer.promises.get(partition);
            if (peer == null || promise == null) return 0;
            boolean isNewer = promise.epoch() > assignment.epoch() && rules.hold(Rule.CONFIRMATION_KNOWS_PROMISES);
            return isNewer ? 0 : peer.confirmedRound;
        }

        private boolean isConfirmed() {
            return confirmedRound() >= wantedRound;
        }

        private boolean needs(NodeId node) {
            return !isSelf(node)
                    && assignment.replicas().contains(node)
                    && confirmedBy(node) < wantedRound
                    && !isConfirmed();
        }

        /// True if a question must name this partition, because the peer's promise is unknown or does not cover
        /// a wanted lease.
        private boolean isUnknownTo(Peer peer) {
            return peer.promises.get(partition) == null || isLeaseWanted && !isYours(peer);
        }

        @Override
        public String toString() {
            return assignment.epoch() + " wants " + wantedRound + (isLeaseWanted ? " and a lease" : "")
                    + (isGivenUp ? " and no lease again" : "");
        }
    }

    private final ProcessId self;
    private final ShardPeers shardPeers;
    private final LeaseTerms leaseTerms;
    private final LongSupplier holderNanos;
    private final Rules rules;
    private final Promises promises;
    private final SparedPeers spared;
    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
    /// The current reigns, by partition.
    private final PartitionTable<Reads> reigns = new PartitionTable<>();
    /// The reigns with unconfirmed reads, by partition.
    private final SortedMap<Integer, Reads> waiting = new TreeMap<>();

    private long startedRound;
    private boolean hasAskedForLease;
    /// True if new questions may have to be sent.
    private boolean isDue;

    /// @param monotonicNanos clock for leases; never read in a cluster without leases
    public Confirmations(
            ProcessId self, ShardPeers shardPeers, LeaseTerms leaseTerms, LongSupplier monotonicNanos, Rules rules) {
        this(self, shardPeers, leaseTerms, monotonicNanos, monotonicNanos, rules);
    }

    /// @param holderNanos clock for the leases that this shard holds; at least as fast as `monotonicNanos`
    public Confirmations(
            ProcessId self,
            ShardPeers shardPeers,
            LeaseTerms leaseTerms,
            LongSupplier monotonicNanos,
            LongSupplier holderNanos,
            Rules rules) {
        this.self = self;
        this.shardPeers = shardPeers;
        this.leaseTerms = leaseTerms;
        this.holderNanos = holderNanos;
        spared = new SparedPeers(rules);
        this.rules = rules;
        promises = new Promises(self.start(), new Grants(self.start(), leaseTerms, monotonicNanos, rules), rules);
    }

    private boolean isSelf(NodeId node) {
        return node.equals(self.node());
    }

    private Peer peer(NodeId node) {
        return peers.computeIfAbsent(node, _ -> new Peer());
    }

    // ---- Calls by replicas ----

    /// Restores a promise from an earlier run of the process, even if this node no longer has a replica of the
    /// partition.
    public void recovered(int partition, long epoch) {
        promises.recovered(partition, epoch);
    }

    /// Learns that a replica promises a newer epoch from now on.
    void promised(int partition, long epoch) {
        promises.changed(partition, epoch);
    }

    /// True if a replica may promise a newer epoch now; false while a lease is in force.
    ///
    /// @param to the node that asks for the promise
    boolean mayPromise(int partition, NodeId to) {
        return promises.isFree(partition, to);
    }

    /// Learns which node leads in the epoch that a replica has promised.
    void follows(int partition, NodeId leader) {
        promises.follows(partition, leader);
    }

    /// Learns that the leader of a promised epoch relies on no lease in it any more.
    void givenUp(int partition, NodeId leader) {
        promises.givenUp(partition, leader);
    }

    Reads reignBegins(int partition, Assignment assignment, Reader reader) {
        var reads = new Reads(partition, assignment, reader);
        reigns.put(partition, reads);
        return reads;
    }

    void reignEnds(int partition) {
        reigns.remove(partition);
        endWait(partition);
    }

    private void endWait(int partition) {
        Reads reads = waiting.remove(partition);
        if (reads != null) reads.isWaiting = false;
    }

    // ---- Messages ----

    /// Takes a message from another node's shard.
    public void receive(NodeId from, ShardMessage message) {
        switch (message) {
            case ShardMessage.Confirm question -> shardPeers.send(from, promises.answer(from, question));
            case ShardMessage.Confirmed answer -> confirmed(from, answer);
        }
    }

    private void confirmed(NodeId from, ShardMessage.Confirmed answer) {
        Peer peer = peer(from);
        ShardMessage.Confirm question = peer.underWay;
        if (question == null || answer.number() != question.number()) return;
        // An answer to an earlier run of this process: the same number meant another question.
        if (answer.start() != question.start() && rules.hold(Rule.ROUND_BELONGS_TO_PROCESS)) return;
        peer.underWay = null;
        spared.answered(from, isNeeded(from, question.number()));
        boolean isSameRun = answer.count().start() == peer.count.start();
        if (!isSameRun && rules.hold(Rule.COUNT_BELONGS_TO_PROCESS)) peer.promises.clear();
        peer.count = answer.count();
        for (ShardMessage.Held held : answer.promises()) peer.promises.put(held.partition(), held);
        peer.confirmedRound = question.number();
        if (answer.leaseNanos() > 0) leased(peer, answer.leaseNanos());
        isDue = true;
        answer.promises().forEach(this::refuse);
        for (Reads reads : List.copyOf(waiting.values())) {
            boolean isOver = reigns.get(reads.partition) != reads;
            if (isOver || !reads.assignment.replicas().contains(from)) continue;
            if (reads.isConfirmed()) {
                reads.isLeaseWanted = false;
                if (reads.isWaiting) endWait(reads.partition);
            }
            reads.reader.confirmed();
        }
    }

    /// True if a round that a node answers has no majority yet in a partition with waiting reads.
    private boolean isNeeded(NodeId node, long round) {
        for (Reads reads : waiting.values())
            if (reads.assignment.replicas().contains(node) && reads.confirmedRound() < round) return true;
        return false;
    }

    /// The lease counts from when it was requested: the other node granted it later.
    private void leased(Peer peer, long grantedNanos) {
        long end = rules.hold(Rule.LEASE_IS_WITHIN_GRANT)
                ? peer.askedNanos + leaseTerms.heldNanos(grantedNanos)
                : holderNanos.getAsLong() + grantedNanos;
        Long before = peer.leaseEndNanos;
        peer.leaseEndNanos = before == null || end - before > 0 ? end : before;
    }

    private void refuse(ShardMessage.Held held) {
        Reads reads = reigns.get(held.partition());
        if (reads == null || held.epoch() <= reads.assignment.epoch()) return;
        if (rules.hold(Rule.CONFIRMATION_KNOWS_PROMISES)) reads.reader.refused(held.epoch());
    }

    /// Number of the question that a node has yet to answer; 0 if there is none.
    public long asked(NodeId node) {
        Peer peer = peers.get(node);
        return peer == null || peer.underWay == null ? 0 : peer.underWay.number();
    }

    // ---- Sending ----

    /// Starts the rounds that reads are waiting for.
    public void endTurn() {
        if (!isDue) return;
        isDue = false;
        if (waiting.isEmpty()) return;
        SortedMap<NodeId, SortedSet<Integer>> unknown = new TreeMap<>();
        boolean isLeaseWanted = false;
        for (Reads reads : waiting.values()) {
            for (NodeId node : reads.assignment.replicas()) {
                if (asked(node) != 0 || spared.has(node, reads.assignment) || !reads.needs(node)) continue;
                SortedSet<Integer> ofNode = unknown.computeIfAbsent(node, _ -> new TreeSet<>());
                if (reads.isUnknownTo(peer(node))) ofNode.add(reads.partition);
                isLeaseWanted |= reads.isLeaseWanted;
            }
        }
        if (unknown.isEmpty()) return;
        startedRound++;
        for (Map.Entry<NodeId, SortedSet<Integer>> one : unknown.entrySet()) {
            Peer peer = peer(one.getKey());
            long leaseNanos = isLeaseWanted ? leaseTerms.lengthNanos() : 0;
            var question = new ShardMessage.Confirm(
                    self.start(), startedRound, peer.count, new ArrayList<>(one.getValue()), leaseNanos);
            if (leaseNanos > 0) peer.askedNanos = holderNanos.getAsLong();
            hasAskedForLease |= leaseNanos > 0;
            peer.underWay = question;
            peer.isOverdue = false;
            shardPeers.send(one.getKey(), question);
        }
    }

    /// True if reads wait while some nodes are not asked. [#look()] must then be called within a few round trips.
    public boolean isSparing() {
        return !spared.isEmpty() && !waiting.isEmpty();
    }

    /// Has all nodes asked if one has not answered since the last call.
    ///
    /// @return whether [#endTurn()] has work
    public boolean look() {
        for (Map.Entry<NodeId, Peer> one : peers.entrySet()) {
            long round = asked(one.getKey());
            if (round != 0 && round == one.getValue().lookedRound) askAll();
            one.getValue().lookedRound = round;
        }
        return isDue;
    }

    private void askAll() {
        isDue |= !spared.isEmpty();
        spared.clear();
    }

    /// Resends unanswered questions, if reads still wait for the answers.
    public void tick() {
        askAll();
        for (Map.Entry<NodeId, Peer> one : peers.entrySet()) {
            Peer peer = one.getValue();
            ShardMessage.Confirm question = peer.underWay;
            if (question == null) continue;
            if (waiting.values().stream().noneMatch(reads -> reads.needs(one.getKey()))) {
                peer.underWay = null;
            } else if (peer.isOverdue) {
                shardPeers.send(one.getKey(), question);
            }
            peer.isOverdue = true;
        }
    }

    /// All state that determines future behaviour, except for the [SparedPeers], which only delay questions.
    @Override
    public String toString() {
        return "promises " + promises + " peers " + peers + " reigns " + reigns + " waiting " + waiting.keySet()
                + " started " + startedRound + (isDue ? " due" : "") + (hasAskedForLease ? " has leases" : "");
    }
}
