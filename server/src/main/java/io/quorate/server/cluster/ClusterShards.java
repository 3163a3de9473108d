package io.quorate.server.cluster;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.LocalShards;
import io.quorate.core.node.Node;
import io.quorate.server.net.ShardThreads;
import io.quorate.server.peer.PeerBridge;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The shards of a cluster's node, as they reach each other, and as frames from other nodes reach them.
public final class ClusterShards implements PeerBridge.OtherShards {
    private final ShardThreads threads;
    /// Null for a shard that is not made yet.
    private final AtomicReferenceArray<@Nullable ClusterNode> nodes;

    private final AtomicLong connectionCount = new AtomicLong();

    public ClusterShards(ShardThreads threads) {
        this.threads = threads;
        nodes = new AtomicReferenceArray<>(threads.count());
    }

    void add(int shard, ClusterNode node) {
        nodes.set(shard, node);
    }

    /// A shard that is made, as each is before it takes mail.
    public ClusterNode get(int shard) {
        return Objects.requireNonNull(nodes.get(shard));
    }

    /// The shards that are made.
    List<ClusterNode> all() {
        return IntStream.range(0, count())
                .mapToObj(nodes::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /// Counts one more connection of the process.
    long countConnection() {
        return connectionCount.incrementAndGet();
    }

    <T> T halted(int shard, Supplier<T> work) {
        return threads.halted(shard, work);
    }

    @Override
    public int count() {
        return threads.count();
    }

    @Override
    public void post(int shard, Runnable task) {
        threads.post(shard, task);
    }

    @Override
    public void receive(int shard, NodeId from, byte[] frame) {
        get(shard).node().receive(from, frame);
    }

    /// The shards as one of them sees them.
    LocalShards seenBy(int own) {
        return new LocalShards() {
            @Override
            public int own() {
                return own;
            }

            @Override
            public int count() {
                return threads.count();
            }

            @Override
            public void post(int shard, Consumer<Node> task) {
                if (shard >= count()) return; // the cluster has more shards, so this process is ending
                threads.post(shard, () -> task.accept(get(shard).node()));
            }
        };
    }
}
