package io.quorate.core.shard;

import io.quorate.core.command.Caller;
import io.quorate.core.lock.LockEnv;
import io.quorate.core.store.RowKey;
import java.util.function.IntToLongFunction;

/// The shard as its locks see it.
///
/// @param epochs the epoch in which this node leads a partition
/// @param serving runs the waiting requests that are ready
record ShardLocks(ShardEnv env, KeyWaits keyWaits, IntToLongFunction epochs, Runnable serving) implements LockEnv {
    @Override
    public long monotonicNanos() {
        return env.monotonicNanos();
    }

    @Override
    public long random() {
        return env.random();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        env.schedule(delayNanos, task);
    }

    @Override
    public long epochOf(int partition) {
        return epochs.applyAsLong(partition);
    }

    @Override
    public int waitingCount(RowKey lock) {
        return keyWaits.count(lock);
    }

    @Override
    public boolean isWaiting(RowKey lock, Caller caller) {
        return keyWaits.isInLine(lock, caller);
    }

    @Override
    public void wake(RowKey lock) {
        keyWaits.leaseEnded(lock);
        serving.run();
    }
}
