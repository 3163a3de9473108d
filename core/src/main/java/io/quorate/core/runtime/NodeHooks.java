package io.quorate.core.runtime;

import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.Snapshots;
import io.quorate.core.route.Leaders;
import io.quorate.core.route.RouteEvent;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import java.util.List;
import java.util.function.Supplier;

/// The places at which the owner of a [NodeRuntime] watches the node, or the simulator steps in.
public interface NodeHooks {
    /// A node's knowledge of where keys and nodes are.
    ///
    /// @param peers all other shards at any time
    record Routing(SlotMap map, Leaders leaders, Supplier<List<ShardId>> peers) {}

    /// This node serves as the leader of a partition from now on.
    void serving(int partition, Assignment assignment);

    /// The router has met a rare case.
    default void routed(RouteEvent event) {}

    /// Creates a replica. The simulator puts its checks around each.
    default Replica replica(
            ReplicaPorts ports, Replica.Listener listener, Snapshots snapshots, LogLimits limits, Rules rules) {
        return new Replica(ports, listener, snapshots, limits, rules);
    }

    /// The routing to use. A simulation that names the leaders itself brings its own.
    default Routing routing(Routing byMetadata) {
        return byMetadata;
    }
}
