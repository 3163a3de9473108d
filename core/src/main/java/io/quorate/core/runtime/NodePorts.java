package io.quorate.core.runtime;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.node.LocalShards;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.users.ClusterUsers;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The world around a shard of a cluster's node: real in the server, simulated in the simulator.
///
/// @param nodeEnv the network, and the clocks and timers of the protocols
/// @param shardEnv the node's time, and the timers and random numbers of the shard and the services
/// @param store the shard's rows
/// @param log creates the commit log, which reports to the given listener
/// @param users keeps the shard's copy of the users
/// @param connectionCount counts one more connection of the process, and gives the count. Any shard may call
public record NodePorts(
        NodeEnv nodeEnv,
        ShardEnv shardEnv,
        OrderedStore store,
        Function<CommitLog.Listener, CommitLog> log,
        ClusterUsers.Host users,
        LocalShards shards,
        LongSupplier connectionCount) {}
