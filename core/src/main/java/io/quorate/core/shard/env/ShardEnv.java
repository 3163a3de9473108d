package io.quorate.core.shard.env;

import io.quorate.core.rpc.Timers;
import io.quorate.core.store.CacheBlocks;

/// The services that a shard needs from outside: clocks, random numbers, timers and event reports. No call
/// waits.
public interface ShardEnv extends Timers {
    /// The node's time, milliseconds since 1970. It may jump either way.
    long wallMillis();

    /// As [#wallMillis()], for a caller that has just read the monotonic clock. That may spare a second reading.
    default long wallMillis(long nowNanos) {
        return wallMillis();
    }

    /// False while a starting node has compared its time with no other node's. Partitions then keep nothing of it.
    default boolean isClockChecked() {
        return true;
    }

    /// A random number, uniform over all 64-bit numbers.
    long random();

    /// Runs a task that repeats itself by a call of this method. Such tasks run together, perhaps a little early, so
    /// that an idle node seldom wakes up.
    default void scheduleTick(long periodNanos, Runnable task) {
        schedule(periodNanos, task);
    }

    /// Reports an event that an operator or a test wants to know.
    void report(Event event);

    /// The memory for the row cache.
    default CacheBlocks cacheBlocks() {
        return CacheBlocks.HEAP;
    }

    /// Runs the requests that take longer than a turn. Only an interpreter of scripts finds such requests.
    default ScriptExecutor aside() {
        throw new UnsupportedOperationException("this shard has no thread for long scripts");
    }
}
