package io.quorate.core.shard.standalone;

import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.AcknowledgingLog;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.ReplyGate;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Demand;
import io.quorate.core.table.ReadLevel;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A single node's commit log as the log of its one partition: offsets are sequence numbers.
final class StandaloneLog implements AcknowledgingLog {
    /// The only epoch, since no other node ever leads.
    static final long EPOCH = 1;
    /// Writes that take about as long to run as a sync does.
    private static final int EARLY_SYNC_WRITES = 128;

    /// Stands for this node in receipts.
    private static final NodeId SELF = new NodeId(0);

    private static final List<NodeId> ALONE = List.of(SELF);

    /// The age of the only copy.
    private static final OptionalLong UP_TO_DATE = OptionalLong.of(0);

    private final ShardEnv env;
    private final Lifecycle lifecycle;
    private final CommitLog log;
    private final DurableReplies replies;
    private final Rules rules;
    private final WriteSamples samples;
    private boolean isTurnEndScheduled;
    /// Requests of this turn that wait for the sync of their writes.
    private int turnWriteCount;

    private record Awaited(long lsn, Consumer<@Nullable Acknowledged> then) {}

    /// The work of the shard's own that waits for a sync, in the order of its records.
    private final ArrayDeque<Awaited> awaited = new ArrayDeque<>();

    /// @param samples measures writes
    StandaloneLog(PartitionContext parts, ReplyGate gate, WriteSamples samples) {
        this.samples = samples;
        env = parts.env();
        lifecycle = parts.lifecycle();
        log = parts.log();
        replies = new DurableReplies(gate);
        rules = parts.rules();
    }

    @Override
    public @Nullable Reply refusal() {
        return null;
    }

    @Override
    public long epoch() {
        return EPOCH;
    }

    @Override
    public Standing standingOf(Position position, boolean isCommitted) {
        return position.offset() <= log.appendedLsn() ? Standing.APPENDED : Standing.LOST;
    }

    @Override
    public long append(WriteSet writeSet, Demand demand) {
        long lsn = log.append(Partitions.ONLY, EPOCH, log.appendedLsn() + 1, writeSet::encode, demand.isSynced());
        if (!isTurnEndScheduled) {
            isTurnEndScheduled = true;
            env.schedule(0, this::endTurn);
        }
        return lsn;
    }

    private void endTurn() {
        turnWriteCount = 0;
        isTurnEndScheduled = false;
        if (lifecycle.isServing()) log.endTurn();
    }

    @Override
    public void startWrite() {
        log.endTurn();
    }

    @Override
    public void answer(Request request, Reply reply, long seen, long done) {
        Target target = request.target();
        PendingReply held = PendingReply.waiting(reply, done > 0).at(request.connection(), Math.max(seen, done));
        if (!target.tables().isEmpty()) {
            var version = new Position(EPOCH, done > 0 ? done : log.appendedLsn());
            List<NodeId> acknowledgedBy = done > 0 ? ALONE : List.of();

            var receipt = new Receipt(
                    target.tables(),
                    ReadLevel.LINEARIZABLE,
                    version,
                    UP_TO_DATE,
                    SELF,
                    acknowledgedBy,
                    request.stamp(),
                    Collections.emptyMap());
            held.got(receipt, Receipts.isWanted(request));
        }
        if (done > 0) samples.carriedOut(target, done, env::monotonicNanos);
        // The disk syncs the first part of a long turn while the shard runs the rest.
        if (done > 0 && target.demand().isSynced() && ++turnWriteCount % EARLY_SYNC_WRITES == 0) log.endTurn();
        replies.answer(held, target.demand().isSynced());
    }

    /// Waits for the sync of a record that was appended with that demand.
    @Override
    public void acknowledge(Demand demand, long seen, long done, Consumer<@Nullable Acknowledged> then) {
        awaited.add(new Awaited(Math.max(seen, done), then));
        env.schedule(0, this::releaseAwaited);
    }

    private void releaseAwaited() {
        while (!awaited.isEmpty() && awaited.getFirst().lsn() <= log.syncedLsn()) {
            Awaited first = awaited.remove();
            first.then().accept(new Acknowledged(new Position(EPOCH, first.lsn()), ALONE));
        }
    }

    /// Answers the requests whose records have become durable.
    void progressed() {
        replies.progressed(log.syncedLsn(), log.writtenLsn());
        if (!awaited.isEmpty()) env.schedule(0, this::releaseAwaited);
    }

    @Override
    public long settledOffset() {
        return rules.hold(Rule.STORE_BEHIND_LOG) ? log.syncedLsn() : log.writtenLsn();
    }
}
