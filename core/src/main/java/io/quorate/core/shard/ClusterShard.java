package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.node.host.SnapshotTurns;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.forwarding.RemoteLeaders;
import io.quorate.core.shard.leaderless.LeaderlessPartition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.replicated.CopyCounts;
import io.quorate.core.shard.replicated.ReplicatedPartition;
import io.quorate.core.shard.replicated.ReplicatedProvider;
import io.quorate.core.shard.request.PartitionProvider;
import io.quorate.core.shard.request.ReplyGate;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.OrderedStore;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;

/// A shard of a cluster's node: a [Shard] whose partitions have replicas on other nodes.
///
/// The commit log belongs to the replicas. The node that runs them ends their turns, and reports room in the
/// log ([#roomChanged]).
public final class ClusterShard {
    private final Shard shard;
    private final ReplicatedProvider provider;

    /// Makes a shard without partitions.
    ///
    /// @param commands without those that the shard adds itself
    /// @param log asked for room only: writes are appended through the replicas
    /// @param map finds the partition of a key
    /// @param leaders reaches the nodes that lead other partitions
    public ClusterShard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            CommitLog log,
            ShardConfig config,
            Rules rules,
            CommandObserver observer,
            SlotMap map,
            ReplicatedPartition.Surroundings surroundings,
            RemoteLeaders leaders) {
        BiFunction<PartitionContext, ReplyGate, PartitionProvider> replicated =
                (storage, gate) -> new ReplicatedProvider(storage, gate, map, surroundings);
        shard = new Shard(env, commands, store, _ -> log, config, rules, observer, replicated, leaders);
        provider = (ReplicatedProvider) shard.provider();
    }

    /// The shard that clients are connected to.
    public Shard shard() {
        return shard;
    }

    /// Makes this node's copy of a partition, which begins with the state in the store.
    ///
    /// @param number the partition's number in the commit log and in the store
    /// @param replica makes the replica, given the state above it
    public ReplicatedPartition host(int number, SlotRange slots, ReplicatedPartition.ReplicaMaker replica) {
        return provider.host(number, slots, replica);
    }

    /// Makes this node's copy of a partition without a leader.
    public LeaderlessPartition host(SlotRange slots, LeaderlessPorts ports) {
        return provider.host(slots, ports);
    }

    /// Makes a counter of the keys in this node's copies.
    public CopyCounts counts() {
        return provider.counts();
    }

    /// The snapshots that this node sends.
    public SnapshotTurns snapshots() {
        return provider.turns();
    }

    /// Sets the ids of later connections.
    ///
    /// @param ids gives an id for the number of a connection among those of the shard, from 1
    public void numberConnections(LongUnaryOperator ids) {
        provider.numberConnections(ids);
    }

    /// Takes requests from now on. Each partition refuses them until this node leads it.
    public void start() {
        shard.start(Collections.emptyIterator(), () -> {});
    }

    /// Tries waiting writes again, because there may be room in the commit log.
    public void roomChanged() {
        shard.retryWaiting();
    }
}
