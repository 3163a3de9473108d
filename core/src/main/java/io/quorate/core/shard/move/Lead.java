package io.quorate.core.shard.move;

import io.quorate.core.commitlog.Room;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.MoveCopies;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.load.Gauge;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Transit;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A partition during one reign of this node, with the services that its moves need.
final class Lead {
    /// The terms of all records of moves, whatever the tables ask for.
    static final Demand COMMITTED = new Demand(Ack.MAJORITY, true, true);

    /// Delay before a record that has found no room is tried again.
    private static final long ROOM_NANOS = 5_000_000;

    final Partition partition;
    final PartitionId id;
    final long epoch;
    final Moves.Surroundings node;
    final Rules rules;
    final Gauge gauge;
    boolean isOver;

    /// True if the partition has grown much faster than it splits: see [Planner#isOvergrown].
    boolean isOvergrown;

    /// The ring of `ringMembers`; null until a move needs it.
    private @Nullable Ring ring;

    private @Nullable Members ringMembers;

    Lead(Partition partition, Moves.Surroundings node) {
        this.partition = partition;
        this.node = node;
        id = PartitionId.of(partition.number());
        epoch = partition.log().epoch();
        rules = node.storage().rules();
        gauge = new Gauge(partition, node.storage().env(), rules);
    }

    ShardEnv env() {
        return node.storage().env();
    }

    /// The time for which a move gives way to clients, after a step that has ended now.
    long restAfter(long beganNanos) {
        if (isOvergrown) return 0;
        node.bandwidth().worked(beganNanos);
        return node.bandwidth().restNanos();
    }

    long nowNanos() {
        return env().monotonicNanos();
    }

    Metadata metadata() {
        return node.metadata().get();
    }

    Ring ring() {
        if (ring == null || !metadata().members().equals(ringMembers)) ring = Ring.of(metadata());
        ringMembers = metadata().members();
        return ring;
    }

    MoveCopies copiesOf(PartitionId source) {
        return new MoveCopies(metadata(), ring(), source, node.isAlive());
    }

    /// False if a move would leave its keys with too few copies, as far as this node can tell.
    boolean canKeepCopies(PartitionId source, PartitionId target) {
        return copiesOf(source).canBeKeptBy(target) || !rules.hold(Rule.MOVE_KEEPS_COPIES);
    }

    /// Announces a move from or to this partition.
    void begins(Move move) {
        boolean isArriving = move.target().partition().equals(id);
        PartitionId partner = (isArriving ? move.source() : move.target()).partition();
        node.transits().begins(new Transit(partition, partner.code(), isArriving, () -> hasMade(move)));
    }

    /// Announces the rows of a piece.
    void carries(List<MoveMessage.Row> rows) {
        node.transits()
                .carries(partition, rows.stream().map(MoveMessage.Row::change).toList());
    }

    /// True if a move has taken effect, and is the partition's last.
    boolean hasMade(Move move) {
        return metadata()
                .placements()
                .shareOf(id)
                .filter(share -> share.move() == move.id())
                .isPresent();
    }

    /// True if the partition may begin to send or to take keys.
    boolean isReady() {
        return partition.ownership().isClean()
                && partition.locks().mark() >= 0
                && partition.takesWrites()
                && metadata()
                        .placements()
                        .find(id)
                        .filter(state ->
                                state.epoch() == epoch && state.remains().isEmpty())
                        .isPresent();
    }

    /// Runs a step that writes, on the newest state with its strays, as soon as its rows are in memory and there is
    /// room.
    ///
    /// @param step makes the record, or null for none; it may run several times
    /// @param then receives the offset of the newest record right after the append; -1 if the rows cannot be read
    void write(BooleanSupplier isWanted, Function<Transaction, @Nullable WriteSet> step, LongConsumer then) {
        OwnRun.of(
                partition,
                () -> !isOver && isWanted.getAsBoolean(),
                transaction -> {
                    WriteSet record = partition.takesWrites() ? step.apply(transaction) : null;
                    if (!partition.takesWrites()
                            || partition.brake().isOn()
                            || record != null && node.storage().backpressure().room(record) != Room.READY) {
                        env().schedule(ROOM_NANOS, () -> write(isWanted, step, then));
                        return;
                    }
                    if (record != null) partition.appendQuietly(record, COMMITTED);
                    then.accept(partition.rows().newestLsn());
                },
                () -> then.accept(-1));
    }

    /// A record with a new [SpanRow] behind its changes.
    static WriteSet with(WriteSet record, SpanRow row) {
        List<WriteSet.Change> changes = new ArrayList<>(record.changes());
        changes.add(row.put());
        return new WriteSet(record.time(), record.keyCountChange(), record.expiringCountChange(), changes);
    }

    SpanRow row() {
        return Objects.requireNonNull(partition.ownership().row());
    }

    /// Runs a task once all records so far are committed.
    ///
    /// @param then receives false if that has taken too long; does not run after the reign
    void whenCommitted(Consumer<Boolean> then) {
        partition.log().acknowledge(COMMITTED, partition.rows().newestLsn(), 0, held -> {
            if (!isOver) then.accept(held != null);
        });
    }
}
