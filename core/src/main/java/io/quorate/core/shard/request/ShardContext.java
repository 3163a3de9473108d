package io.quorate.core.shard.request;

import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.InternalErrors;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partitions;

/// The services of a shard that any feature may use. No feature is among them.
public record ShardContext(
        ShardEnv env,
        Lifecycle lifecycle,
        Rules rules,
        InternalErrors errors,
        Partitions partitions,
        Scheduler scheduler,
        ReplyGate gate) {}
