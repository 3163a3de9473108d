package io.quorate.core.shard.replicated;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.node.host.SnapshotTurns;
import io.quorate.core.shard.leaderless.LeaderlessPartition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.PartitionProvider;
import io.quorate.core.shard.request.ReplyGate;
import io.quorate.core.shard.request.TargetResolver;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// The partitions of a cluster's node, above their replicas. The replicas read the commit log themselves, and
/// decide how much of it is still needed.
public final class ReplicatedProvider implements PartitionProvider {
    private final PartitionContext parts;
    private final ReplicatedPartition.Surroundings surroundings;
    private final SlotMap map;
    private final SlotPartitions partitions;
    private final List<ReplicatedPartition> hosted = new ArrayList<>();
    private final SnapshotTurns turns;
    private final ReplyGate gate;
    private LongUnaryOperator connectionIds = LongUnaryOperator.identity();

    public ReplicatedProvider(
            PartitionContext parts, ReplyGate gate, SlotMap map, ReplicatedPartition.Surroundings surroundings) {
        this.parts = parts;
        this.surroundings = surroundings;
        this.map = map;
        this.gate = gate;
        turns = new SnapshotTurns(parts.env()::monotonicNanos);
        partitions = new SlotPartitions(map, parts);
    }

    public ReplicatedPartition host(int number, SlotRange slots, ReplicatedPartition.ReplicaMaker replica) {
        var made = new ReplicatedPartition(number, slots, replica, surroundings, map, turns, parts, gate);
        partitions.add(made.partition());
        hosted.add(made);
        return made;
    }

    public LeaderlessPartition host(SlotRange slots, LeaderlessPorts ports) {
        int number = ports.partition();
        var made = new LeaderlessPartition(slots, ports, map, () -> partitions.remove(number), parts, turns.fills());
        partitions.add(made.partition());
        return made;
    }

    public SnapshotTurns turns() {
        return turns;
    }

    public CopyCounts counts() {
        return new CopyCounts(partitions, parts.store());
    }

    public void numberConnections(LongUnaryOperator ids) {
        connectionIds = ids;
    }

    @Override
    public long connectionId(long count) {
        return connectionIds.applyAsLong(count);
    }

    @Override
    public Partitions partitions() {
        return partitions;
    }

    @Override
    public TargetResolver resolver() {
        return new SlotResolver(map, partitions);
    }

    @Override
    public void replay(Iterator<LogRecord> records, Runnable whenDone) {
        if (records.hasNext()) throw new IllegalArgumentException("records that belong to replicas");
        whenDone.run();
    }

    @Override
    public void progressed() {
        parts.feed().settled();
    }

    @Override
    public void tick() {
        hosted.forEach(partition -> partition.tick(parts.backpressure()));
    }

    @Override
    public void stopping() {}

    /// Always 0: the code that recycles the commit log also has the store flushed.
    @Override
    public long replayBytes() {
        return 0;
    }

    @Override
    public void flushed() {}
}
