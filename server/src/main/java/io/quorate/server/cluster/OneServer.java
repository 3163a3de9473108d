package io.quorate.server.cluster;

import io.quorate.core.census.KeyCensus;
import io.quorate.core.command.Layout;
import io.quorate.core.control.Member;
import io.quorate.core.control.PartitionId;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.Node;
import io.quorate.core.publish.Exchange;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.CopyCounts;
import io.quorate.core.shard.KeyCounts;
import io.quorate.core.shard.ShardEnv;
import io.quorate.core.shard.SlotMap;
import io.quorate.server.command.WholeCluster;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// A node's part in what makes its cluster look like one server to commands that name no key.
final class OneServer implements WholeCluster {
    private final NodeId self;
    private final Node node;
    private final KeyCensus census;

    /// Adds passengers to the node's frames: see [io.quorate.core.node.Replicas#carry] for their order.
    OneServer(ProcessId process, ShardEnv env, Node node, ClusterShard shard, SlotMap map, Exchange exchange) {
        self = process.node();
        this.node = node;
        census = new KeyCensus(env, new Counted(map, shard.counts()), node.replicas()::carry);
        exchange.shareEvents(env, this::listeners, node.replicas()::carry);
    }

    @Override
    public KeyCounts keys() {
        return census.total();
    }

    /// The other nodes that are not known to be down, and that read the messages.
    private List<NodeId> listeners() {
        return node.metadata().members().byId().values().stream()
                .filter(member -> !member.is(Member.State.REMOVED))
                .filter(member -> member.description().level() >= FeatureLevel.ONE_SERVER)
                .map(Member::id)
                .filter(id -> !id.equals(self) && node.isAlive(id))
                .toList();
    }

    private final class Counted implements KeyCensus.Cluster {
        private final SlotMap map;
        private final CopyCounts counts;

        Counted(SlotMap map, CopyCounts counts) {
            this.map = map;
            this.counts = counts;
        }

        @Override
        public Collection<Integer> partitions() {
            if (node.metadata().index() == 0) return List.of();
            return map.partitions().stream()
                    .map(Layout.Area::partition)
                    .filter(partition -> !PartitionId.of(partition).isLeaderless())
                    .toList();
        }

        @Override
        public Collection<NodeId> others() {
            return listeners();
        }

        @Override
        public Optional<CopyCounts.Led> led(int partition) {
            return counts.led(partition);
        }

        /// A copy that is being filled, or that the node has given up, does not count.
        @Override
        public Optional<KeyCounts> copy(int partition) {
            return node.metadata()
                    .placements()
                    .find(PartitionId.of(partition))
                    .filter(state -> state.current().nodes().contains(self))
                    .flatMap(_ -> counts.copy(partition));
        }
    }
}
