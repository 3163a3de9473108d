package io.quorate.core.shard.replicated;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Interim;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.node.host.RowSnapshots;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionLog.Acknowledged;
import io.quorate.core.shard.request.AcknowledgingLog;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.SessionMark;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A partition's replicated log, as the shard uses it: takes writes and answers requests while this node leads.
final class ReplicatedLog implements AcknowledgingLog {
    private static final Reply OVERLOADED = Reply.error("OVERLOADED " + PartitionReplies.HELD_MAX
            + " replies wait for a majority of the replicas: nothing was done, try again later");
    private static final Reply CROWDED = Reply.error(
            "OVERLOADED too many requests wait for the next leader here: nothing was done, try again later");
    private static final Reply TAKING_OVER = Reply.error("TRYAGAIN a new leader is taking over here: nothing was done");

    private final ShardEnv env;
    private final Rules rules;
    private final Replica replica;
    private final AppliedState state;
    private final PartitionReplies replies;
    private final Interim interim;
    private final Runnable touch;
    private final Standstill standstill = new Standstill();
    private final SlotMap map;
    /// [SlotMap#lastDrop()], and when this copy first saw that value.
    private long lastDrop;

    private long lastDropNanos;

    /// @param touch called when there is work for the end of the turn
    ReplicatedLog(
            PartitionContext parts,
            Replica replica,
            AppliedState state,
            PartitionReplies replies,
            Interim interim,
            SlotMap map,
            Runnable touch) {
        env = parts.env();
        rules = parts.rules();
        this.replica = replica;
        this.state = state;
        this.replies = replies;
        this.interim = interim;
        this.map = map;
        this.touch = touch;
    }

    /// Checks whether the log makes progress; to be called several times a second, unless [#isAtRest()].
    void tick() {
        standstill.look(replica.log(), env.monotonicNanos());
        lookForDrops();
    }

    private void lookForDrops() {
        if (map.lastDrop() == lastDrop) return;
        lastDrop = map.lastDrop();
        lastDropNanos = env.monotonicNanos();
    }

    /// The deletions of a drop are committed before the metadata show it.
    @Override
    public boolean hasAllDrops() {
        lookForDrops();
        return lastDrop == 0 || state.hasAllUntil(lastDropNanos);
    }

    boolean isAtRest() {
        return standstill.isAtRest();
    }

    // ---- Leading ----

    @Override
    public @Nullable Reply refusal() {
        if (interim.isOpen()) return interim.isFull() ? CROWDED : null;
        Reign reign = replica.reign();
        if (reign != null && reign.isServing() && env.isClockChecked()) return replies.isFull() ? OVERLOADED : null;
        if (reign != null || replica.isTakingOver()) return TAKING_OVER;
        return replica.leader()
                .map(leader -> Reply.error("TRYAGAIN node " + leader.value() + " leads these slots: nothing was done"))
                .orElseGet(() -> Reply.error("CLUSTERDOWN no leader of these slots is known: nothing was done"));
    }

    @Override
    public boolean isServing() {
        if (interim.isOpen()) return !interim.isFull();
        Reign reign = replica.reign();
        return reign != null && reign.isServing() && env.isClockChecked() && !replies.isFull();
    }

    @Override
    public long epoch() {
        Reign reign = replica.reign();
        return reign != null && reign.isServing() ? reign.epoch() : 0;
    }

    @Override
    public boolean isPaused() {
        return interim.isOpen();
    }

    @Override
    public void park(Runnable again) {
        interim.park(again);
    }

    // ---- Writes ----

    @Override
    public long append(WriteSet writeSet, Demand demand) {
        Reign reign = replica.reign();
        if (reign == null) throw new IllegalStateException("L1: a write where this node does not lead");
        touch.run();
        return reign.append(writeSet.toByteArray(), demand.isEarly(), demand.isSynced());
    }

    @Override
    public void acknowledge(Demand demand, long seen, long done, Consumer<@Nullable Acknowledged> then) {
        replies.hold(demand, seen, done, then);
        touch.run();
    }

    @Override
    public void startWrite() {
        replica.endTurn();
    }

    @Override
    public boolean has(Position record) {
        ReplicaLog log = replica.log();
        return record.offset() <= log.end().offset() && log.history().epochAt(record.offset()) == record.epoch();
    }

    @Override
    public List<NodeId> holders(long offset, boolean isSynced) {
        Reign reign = replica.reign();
        return reign == null ? List.of() : reign.holders(offset, isSynced);
    }

    @Override
    public int copyCount(long offset, boolean isSynced) {
        List<NodeId> holders = holders(offset, isSynced);
        return holders.size() - (holders.contains(replica.node()) ? 1 : 0);
    }

    @Override
    public long settledOffset() {
        long applied = state.offset();
        return rules.hold(Rule.STORE_BEHIND_LOG)
                ? Math.min(applied, replica.log().synced())
                : applied;
    }

    @Override
    public byte[] outline(long offset, long time) {
        return RowSnapshots.outline(replica.log().coverage(offset, time));
    }

    // ---- Reads and replies ----

    @Override
    public boolean isAllApplied() {
        return state.offset() == replica.log().end().offset();
    }

    @Override
    public Standing standingOf(Position position, boolean isCommitted) {
        ReplicaLog log = replica.log();

        if (!log.isDecided(position)) {
            if (epoch() != position.epoch()) return Standing.BEHIND;
            return log.has(position) ? Standing.APPENDED : Standing.LOST;
        }
        // The history forgets the oldest epochs. A committed position among them needs no proof.
        boolean isAncient = log.history().epochAt(position.offset()) == 0;
        if (isAncient ? !isCommitted : !log.has(position)) return Standing.LOST;
        if (position.offset() <= state.offset()) return Standing.COMMITTED;
        return epoch() != 0 ? Standing.APPENDED : Standing.BEHIND;
    }

    @Override
    public long shownOffset(Demand demand) {
        Reign reign = replica.reign();
        if (reign == null || !reign.isServing()) return state.isReadable() ? Long.MAX_VALUE : NEWEST;
        if (!standstill.isCutOff(env.monotonicNanos()) || demand.ack() == Ack.LEADER) return NEWEST;
        return Math.max(replica.log().committed(), reign.held(Ack.MAJORITY, demand.isSynced()));
    }

    @Override
    public @Nullable NodeId leaderToAsk() {
        boolean hasWritesUnderWay = replica.log().synced() < replica.log().end().offset();
        if (replica.reign() != null || interim.isOpen() || hasWritesUnderWay || !state.isReadable()) return null;
        return replica.leader().filter(leader -> !leader.equals(replica.node())).orElse(null);
    }

    @Override
    public long readIndexFor(NodeId follower) {
        Reign reign = replica.reign();
        if (reign == null || !isAllApplied() && rules.hold(Rule.READ_INDEX_IS_END)) return 0;
        Assignment assignment = reign.assignment();
        return assignment.majority() <= 2 && assignment.replicas().contains(follower) ? state.offset() : 0;
    }

    @Override
    public boolean reaches(long epoch, long readIndex) {
        if (replica.promised() != epoch) return false;
        if (state.offset() < readIndex) touch.run();
        boolean isAtIndex = replica.commitAsFollower(readIndex) && state.offset() == readIndex;
        return state.isReadable() && (isAtIndex || !rules.hold(Rule.FOLLOWER_IS_AT_READ_INDEX));
    }

    @Override
    public void answer(Request request, Reply reply, long seen, long done) {
        // Deferred work is part of the request, and is done even if the client has left.
        if (request.connection().isClosed() && !(reply instanceof Reply.Later)) return;
        if (!request.readsNewest()) {
            replies.answerShown(request, reply);
            return;
        }
        // The receipt of a read has to cover the position that its session does not know.
        SessionMark needs = CausalRequests.needed(request);
        boolean seesAll = needs != null && needs.isOpen() && !request.target().mayWrite();
        if (replies.hold(request, reply, seesAll ? replica.log().end().offset() : seen, done)) touch.run();
    }
}
