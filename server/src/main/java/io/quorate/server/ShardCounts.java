package io.quorate.server;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import java.util.List;
import java.util.Optional;

/// How many shards a node runs, and whether its heap has room for them. A folder never loses shards, so a number that
/// exhausts the heap must not reach it.
final class ShardCounts {
    private ShardCounts() {}

    /// The setting `shards`. Without it, the default for this machine if the node may yet form a cluster, else 0.
    ///
    /// @param isMember whether the data folder names a cluster
    static int wished(Configuration configuration, boolean isMember) {
        int set = configuration.count(Keys.SHARDS);
        if (set > 0 || isMember) return set;
        int cores = Runtime.getRuntime().availableProcessors();
        int promised = configuration.count(Keys.CORES);
        return MemoryPlan.ofThisProcess().shardCount(promised == 0 ? cores : Math.min(promised, cores));
    }

    /// The number with which a founder's cluster began; 1 for a node that has joined.
    static int founded(Standing standing) {
        return standing.cluster()
                .flatMap(Standing.Belonging::founding)
                .map(formed -> Founding.metadata(formed).shards().count())
                .orElse(1);
    }

    /// The number that the cluster runs, as far as the node can tell before it has the metadata.
    ///
    /// @param heard the introductions of other nodes
    static int ofCluster(Standing standing, List<Introduction> heard) {
        int ofMembers = heard.stream()
                .filter(said -> said.state() instanceof Introduction.State.Settled)
                .mapToInt(said -> said.newcomer().description().shardCount())
                .min()
                .orElse(1);
        return Math.max(founded(standing), ofMembers);
    }

    /// @throws StartException if the heap has no room for the setting `shards`
    static void checkSetting(Configuration configuration) throws StartException {
        int set = configuration.count(Keys.SHARDS);
        int most = MemoryPlan.ofThisProcess().shardCountMax();
        if (set <= most) return;
        throw new StartException("shards: " + set + " (the heap has room for " + most
                + ": set fewer, or raise QUORATE_MEMORY or QUORATE_HEAP)");
    }

    /// The reason why the node cannot belong to a cluster with so many shards; empty if it can.
    static Optional<String> lackOfHeap(int count) {
        int most = MemoryPlan.ofThisProcess().shardCountMax();
        if (count <= most) return Optional.empty();
        return Optional.of("the cluster has " + count + " shards, and this node's heap has room for " + most
                + ": raise QUORATE_MEMORY or QUORATE_HEAP");
    }
}
