package io.quorate.core.runtime;

import io.quorate.core.node.Node;
import io.quorate.core.node.host.FullDisks;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.ReplicaDisks;
import io.quorate.core.shard.replicated.ReplicatedPartition;
import io.quorate.core.table.Ack;

/// Connects a shard's request path with the cluster's [FullDisks].
record ClusterDisks(FullDisks disks, Replicas replicas) implements ReplicaDisks {
    static void join(Node node, Backpressure backpressure) {
        FullDisks disks = node.replicas().disks();
        disks.follow(
                node::metadata,
                backpressure::diskState,
                partition -> node.replicas().replica(partition) instanceof ReplicatedPartition its
                        ? its.partition().rows().keyCount()
                        : 0);
        backpressure.join(new ClusterDisks(disks, node.replicas()));
    }

    @Override
    public boolean haveRoom(int partition, Ack ack) {
        return disks.haveRoom(partition, ack);
    }

    @Override
    public boolean haveRoom(int partition, int count) {
        return disks.haveRoom(partition, count);
    }

    @Override
    public boolean isOverrun() {
        return replicas.isOverrun();
    }

    @Override
    public boolean isLeftBehind(int partition) {
        return disks.isLeftBehind(partition);
    }
}
