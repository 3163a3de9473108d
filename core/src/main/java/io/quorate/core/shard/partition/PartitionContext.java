package io.quorate.core.shard.partition;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.leaderless.Witnesses;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowMemory;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The storage that all partitions of a shard share.
///
/// @param isUpgraded see [io.quorate.core.store.Transaction#upgraded]
/// @param observers complete before the shard starts
public record PartitionContext(
        ShardEnv env,
        Lifecycle lifecycle,
        Rules rules,
        CommitLog log,
        OrderedStore store,
        RowMemory memory,
        StoreFeed feed,
        Backpressure backpressure,
        KeyEvents keyEvents,
        Witnesses witnesses,
        BooleanSupplier isUpgraded,
        List<PartitionObserver> observers) {}
