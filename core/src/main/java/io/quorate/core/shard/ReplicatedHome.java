package io.quorate.core.shard;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.node.host.SnapshotTurns;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// The partitions of a cluster's node, above their replicas. The replicas read the commit log themselves, and
/// decide how much of it is still needed.
final class ReplicatedHome implements Home {
    private final ShardParts parts;
    private final ReplicatedPartition.Surroundings surroundings;
    private final SlotMap map;
    private final SlotPartitions partitions;
    private final List<ReplicatedPartition> hosted = new ArrayList<>();
    private final SnapshotTurns turns = new SnapshotTurns();
    private @Nullable Backpressure backpressure;
    private LongUnaryOperator connectionIds = LongUnaryOperator.identity();

    ReplicatedHome(ShardParts parts, SlotMap map, ReplicatedPartition.Surroundings surroundings) {
        this.parts = parts;
        this.surroundings = surroundings;
        this.map = map;
        partitions = new SlotPartitions(map, parts);
    }

    ReplicatedPartition host(int number, SlotRange slots, ReplicatedPartition.ReplicaMaker replica) {
        var made = new ReplicatedPartition(number, slots, replica, surroundings, map, turns, parts);
        partitions.add(made.partition());
        hosted.add(made);
        return made;
    }

    LeaderlessPartition host(SlotRange slots, LeaderlessPorts ports) {
        int number = ports.partition();
        var made = new LeaderlessPartition(
                slots, ports, map, () -> Objects.requireNonNull(backpressure), () -> partitions.remove(number), parts);
        partitions.add(made);
        return made;
    }

    CopyCounts counts() {
        return new CopyCounts(partitions, parts.store());
    }

    void numberConnections(LongUnaryOperator ids) {
        connectionIds = ids;
    }

    @Override
    public long connectionId(long count) {
        return connectionIds.applyAsLong(count);
    }

    @Override
    public void attach(Backpressure its) {
        backpressure = its;
    }

    @Override
    public Partitions partitions() {
        return partitions;
    }

    @Override
    public String nameOf(NodeId node) {
        return map.nameOf(node);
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
    public void tick(Backpressure backpressure) {
        hosted.forEach(partition -> partition.tick(backpressure));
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
