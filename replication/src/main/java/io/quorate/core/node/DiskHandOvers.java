package io.quorate.core.node;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reign;
import io.quorate.core.node.host.FullDisks;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.ControlMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Hands the leads of a shard over while its node's disk is full. It does not wait to be asked: the controller may
/// be an older program, and asks for nothing while a replica set changes.
final class DiskHandOvers {
    /// Time between two attempts for a partition. Each one parks its requests.
    private static final long AGAIN_NANOS = 5_000_000_000L;

    private final Replicas replicas;
    private final Predicate<NodeId> isAlive;
    private final Consumer<ControlMessage.HandOver> begin;
    private final Map<Integer, Long> triedNanos = new TreeMap<>();

    DiskHandOvers(Replicas replicas, Predicate<NodeId> isAlive, Consumer<ControlMessage.HandOver> begin) {
        this.replicas = replicas;
        this.isAlive = isAlive;
        this.begin = begin;
    }

    void tick(long nowNanos) {
        FullDisks disks = replicas.disks();
        DiskState own = disks.of(replicas.shard().node());
        if (!own.isFull()) return;
        triedNanos.values().removeIf(nanos -> nowNanos - nanos >= AGAIN_NANOS);
        replicas.forEachReplica((hosted, partition) -> {
            Reign reign = hosted.replica().reign();
            if (reign == null || partition == PartitionId.SYSTEM.code() || triedNanos.containsKey(partition)) return;
            List<NodeId> better = reign.assignment().replicas().stream()
                    .filter(node -> disks.of(node).compareTo(own) < 0 && isAlive.test(node) && reign.isCaughtUp(node))
                    .toList();
            if (better.isEmpty()) return;
            triedNanos.put(partition, nowNanos);
            begin.accept(new ControlMessage.HandOver(
                    PartitionId.of(partition), reign.epoch(), better.get(partition % better.size())));
        });
    }
}
