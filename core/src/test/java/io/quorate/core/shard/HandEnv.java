package io.quorate.core.shard;

import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ScriptExecutor;
import io.quorate.core.shard.env.ShardEnv;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// An environment whose clock stands still until the test advances it.
public final class HandEnv implements ShardEnv {
    private record Task(long atNanos, long number, Runnable action) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private long nowNanos;
    private long wallOffMillis;
    private long taskCount;
    private long lastRandom;
    /// The reported events, in order.
    final List<Event> events = new ArrayList<>();
    /// The work beside the shard's thread that was started last.
    final HandAside aside = new HandAside(this);
    /// True for tests of requests that fail because of bugs. In other tests, a reported bug fails the test.
    boolean toleratesBugs;

    /// @param nowNanos the first reading of the clock
    public HandEnv(long nowNanos) {
        this.nowNanos = nowNanos;
    }

    /// Runs the next task that is due; false if there is none.
    public boolean step() {
        Task next = tasks.peek();
        if (next == null || next.atNanos() > nowNanos) return false;
        tasks.remove();
        next.action().run();
        return true;
    }

    public void advance(Duration duration) {
        nowNanos += duration.toNanos();
    }

    /// Sets the wall clock forward, or back; the monotonic clock stays.
    void jumpWall(Duration duration) {
        wallOffMillis += duration.toMillis();
    }

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public long wallMillis() {
        return 1_700_000_000_000L + nowNanos / 1_000_000 + wallOffMillis;
    }

    @Override
    public long random() {
        return ++lastRandom;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        tasks.add(new Task(nowNanos + delayNanos, ++taskCount, task));
    }

    @Override
    public ScriptExecutor aside() {
        return aside;
    }

    @Override
    public void report(Event event) {
        boolean isBug = event instanceof Event.RequestFailed && !toleratesBugs;
        if (isBug) throw new AssertionError(event);
        events.add(event);
    }
}
