package io.quorate.core.shard;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.leaderless.Witnesses;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowMemory;

/// The parts of a shard that its partitions share.
record ShardParts(
        ShardEnv env,
        Lifecycle lifecycle,
        CommitLog log,
        OrderedStore store,
        RowMemory memory,
        StoreFeed feed,
        ReplyGate gate,
        Watches watches,
        KeyWaits keyWaits,
        LockCommands locks,
        Changes changes,
        LongRun longRun,
        LongScript longScript,
        KeyEvents keyEvents,
        TransactionCommands transactionCommands,
        ShardConfig config,
        Rules rules,
        Witnesses witnesses) {}
