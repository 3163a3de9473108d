package io.quorate.core.shard.replicated;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Interim;
import io.quorate.core.log.Message;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.Snapshots;
import io.quorate.core.node.diagnostics.LossDigest;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.RowSnapshots;
import io.quorate.core.node.host.SnapshotTurns;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.StoreFeed;
import io.quorate.core.shard.partition.WriteBrake;
import io.quorate.core.shard.request.ReplyGate;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.TableFigures;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// A partition above a replica of its log.
///
/// The leader executes requests at once on its newest state, and appends what they write. Followers apply write
/// sets once these are committed. So a follower's rows are the committed state. A leader's rows have its own
/// uncommitted records on top, which are dropped when its reign ends.
public final class ReplicatedPartition implements HostedReplica {
    /// Callbacks to the node.
    public interface Surroundings {
        /// The partition has work for the end of this turn.
        void touch(int partition);

        /// The partition leads and serves requests from now on.
        void serving(int partition, Assignment assignment);
    }

    /// Makes the replica under a partition.
    @FunctionalInterface
    public interface ReplicaMaker {
        /// @param listener receives the events of the replica
        /// @param snapshots the state above the replica
        Replica make(Replica.Listener listener, Snapshots snapshots);
    }

    /// The write set of an entry without effects. It only moves the store's mark past the entry.
    private static final WriteSet NO_EFFECTS = new WriteSet(0, 0, 0, List.of());

    private final ShardEnv env;
    private final StoreFeed feed;
    private final List<PartitionObserver> observers;
    private final Rules rules;
    private final Surroundings surroundings;
    private final Replica replica;
    private final Partition partition;
    private final TableDuties duties;
    private final AppliedState state;
    private final PartitionReplies replies;
    private final Interim interim;
    private final ReplicatedLog log;
    private final LeaderStats figures;
    /// The part of the log that the store contained when it was opened.
    private final Coverage atStart;

    private boolean hasServed;
    /// End of the log when this process last served requests.
    private Position servedEnd = Position.START;
    /// End of the log when the observers last heard of the present hand-over.
    private Position handedEnd = Position.START;

    ReplicatedPartition(
            int number,
            SlotRange slots,
            ReplicaMaker replica,
            Surroundings surroundings,
            SlotMap map,
            SnapshotTurns turns,
            PartitionContext parts,
            ReplyGate gate) {
        env = parts.env();
        feed = parts.feed();
        observers = parts.observers();
        rules = parts.rules();
        this.surroundings = surroundings;
        OrderedStore.Applied applied = parts.store().applied(number);
        atStart = RowSnapshots.coverage(applied);
        var snapshots = new RowSnapshots(number, parts.store(), turns, new RowsOwner());
        this.replica = replica.make(new ReplicaEvents(), snapshots);
        state = new AppliedState(this.replica.log(), rules, this::apply, applied.lsn());
        figures = new LeaderStats(env, map, number);
        replies = new PartitionReplies(number, parts, gate, this.replica, state, figures);
        interim = new Interim(this.replica, replies.held(), again -> env.schedule(0, again));
        log = new ReplicatedLog(parts, this.replica, state, replies, interim, map, () -> surroundings.touch(number));
        partition = new Partition(number, slots, log, parts);
        partition.ownership().follow(map);
        if (PartitionId.of(number).isRanged()) partition.keepOrderOf(_ -> true);
        duties = new TableDuties(map, partition);
    }

    public Partition partition() {
        return partition;
    }

    @Override
    public Replica replica() {
        return replica;
    }

    /// True if this replica leads and serves requests.
    public boolean isServing() {
        return log.epoch() > 0;
    }

    @Override
    public long storedOffset() {
        return partition.rows().appliedLsn();
    }

    // ---- Input ----

    @Override
    public void recovered() {
        replica.recovered(atStart);
        ReplicaLog entries = replica.log();
        for (long offset = entries.base().offset() + 1; offset <= entries.end().offset(); offset++) {
            witness(entries.entry(offset));
        }
        state.recover();
    }

    @Override
    public Reception receive(NodeId from, Message message) {
        return replica.receive(from, message);
    }

    @Override
    public void assign(Assignment assignment) {
        figures.assigned(assignment.epoch());
        replica.assign(assignment);
        lookAtInterim();
    }

    @Override
    public void tick() {
        replica.tick();
        lookAtInterim();
        log.tick();
        replies.giveUpWaiting();
    }

    @Override
    public boolean isAtRest() {
        boolean isCommitted = replica.log().committed() == replica.log().end().offset();
        return isCommitted && log.isAtRest() && replica.isAtRest() && interim.isAtRest() && !replies.isAnyHeld();
    }

    /// Does the pending work for tables and learners, if this replica serves requests.
    void tick(Backpressure backpressure) {
        boolean mayWrite = isServing() && !interim.isOpen() && !partition.isKept();
        if (!mayWrite) return;
        duties.tick(replica.log().committed(), backpressure);
        long offset = replica.appendIfAwaited();
        if (offset == 0) return;
        partition.becomeNewest(offset, NO_EFFECTS);
        surroundings.touch(partition.number());
    }

    @Override
    public void measured(String table, TableFigures into) {
        figures.add(table, into);
    }

    @Override
    public List<Change> done() {
        return duties.done();
    }

    @Override
    public void retire(long epoch) {
        replica.retire(epoch);
    }

    @Override
    public void handOver(NodeId successor) {
        if (!interim.handOver(successor, env.monotonicNanos())) return;
        handedEnd = Position.START;
        surroundings.touch(partition.number());
    }

    @Override
    public Optional<NodeId> successor() {
        return interim.successor();
    }

    @Override
    public long appliedOffset() {
        return state.offset();
    }

    @Override
    public void marked(long end, long asOfNanos) {
        state.marked(end, asOfNanos);
    }

    @Override
    public boolean hasAllUntil(long nanos) {
        return state.hasAllUntil(nanos);
    }

    @Override
    public void endTurn() {
        state.advance();
        state.look();
        replies.endTurn();
        feed.settled(partition);
        replica.sendGathered();
        partition.brake().set(WriteBrake.Cause.REPLICA, replica.backlogs().isBraking());
        if (interim.isDue()) lookAtInterim();
    }

    private void lookAtInterim() {
        interim.look(env.monotonicNanos());
        NodeId successor = interim.successor().orElse(null);
        Position end = replica.log().end();
        if (successor == null || successor.equals(replica.node()) || end.equals(handedEnd)) return;
        handedEnd = end;
        for (PartitionObserver each : observers) each.handsOver(partition.number(), successor, end);
    }

    // ---- The rows ----

    /// Applies a committed entry. The rows already contain what this leader has executed itself, perhaps under
    /// newer records.
    private void apply(Entry entry) {
        if (entry.offset() <= partition.rows().newestLsn() && rules.hold(Rule.NEWEST_IS_ON_TOP)) return;
        boolean hasEffects = entry.kind() == Entry.Kind.EFFECTS;
        WriteSet writeSet = hasEffects ? WriteSet.decode(new ByteSource(entry.payload())) : NO_EFFECTS;
        LongFunction<OptionalLong> ages = state::ageNanos;
        for (PartitionObserver each : observers) each.applied(writeSet, ages);
        partition.follow(entry.offset(), writeSet);
    }

    private void witness(Entry entry) {
        if (entry.kind() == Entry.Kind.EFFECTS) partition.witness(WriteSet.timeOf(entry.payload()));
    }

    /// Follows the replacement of the state by a snapshot, or by an empty state.
    private final class RowsOwner implements RowSnapshots.Owner {
        @Override
        public void suspend(Runnable then) {
            state.suspend();
            feed.withdraw(partition, then);
        }

        @Override
        public void became(OrderedStore.Applied applied) {
            partition.become(applied);
            state.became(applied.lsn());
        }

        @Override
        public void progressed() {
            surroundings.touch(partition.number());
        }

        @Override
        public void failed(String why) {
            feed.broken(why);
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }
    }

    // ---- Events of the replica ----

    private final class ReplicaEvents implements Replica.Listener {
        @Override
        public void appended(Entry entry) {
            witness(entry);
        }

        @Override
        public void cut(long after) {
            // Entries that are cut were never committed, so the rows do not contain them. A leader's own
            // uncommitted writes were dropped when its reign ended.
        }

        @Override
        public void committed(long offset) {
            state.advance();
        }

        @Override
        public void serving(long epoch) {
            Reign reign = replica.reign();
            if (reign == null) return;
            // Watches stay valid only if this process was the last to serve requests, and its log still has
            // everything.
            if (!reign.inherited().equals(servedEnd)) partition.missedWrites();
            hasServed = true;
            for (PartitionObserver each : observers) each.inherits(partition.number(), reign.inherited());
            for (PartitionObserver each : observers) each.leads(partition);
            if (!reign.inherited().equals(Position.START)) figures.serving(epoch);
            surroundings.serving(partition.number(), reign.assignment());
        }

        @Override
        public void deposed(long epoch) {
            if (hasServed) servedEnd = replica.log().end();
            hasServed = false;
            duties.deposed();
            for (PartitionObserver each : observers) each.deposed(partition);
            partition.cutAfter(state.offset());
            replies.deposed();
            interim.deposed(env.monotonicNanos());
        }

        @Override
        public void reached() {
            state.advance();
            replies.held().release();
        }

        @Override
        public byte[] digest(byte[] payload, int valueBytesMax) {
            return LossDigest.of(payload, valueBytesMax);
        }
    }
}
