package io.quorate.server.net;

import io.netty.channel.EventLoop;
import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ScriptExecutor;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.CacheBlocks;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The environment of a shard, implemented by an event loop.
///
/// A round of the loop reads all ready sockets and then runs the tasks that were queued meanwhile. So a task without
/// delay runs at the end of the turn.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class EventLoopEnv implements ShardEnv {
    /// Repeated tasks run at multiples of this time: the period of the most frequent one.
    private static final long GRID_NANOS = 25_000_000;

    private final EventLoop loop;
    private final SteadyClock clock;
    private final Consumer<Event> events;
    private final Consumer<Throwable> bugs;
    private final ScriptExecutor aside;
    private final CacheBlocks cacheBlocks;
    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());

    /// @param events receives each event, on the shard's thread
    /// @param bugs receives exceptions thrown by tasks: the node must then stop
    /// @param aside runs the requests that take longer than a turn
    public EventLoopEnv(
            EventLoop loop,
            SteadyClock clock,
            Consumer<Event> events,
            Consumer<Throwable> bugs,
            ScriptExecutor aside,
            CacheBlocks cacheBlocks) {
        this.loop = loop;
        this.clock = clock;
        this.events = events;
        this.bugs = bugs;
        this.aside = aside;
        this.cacheBlocks = cacheBlocks;
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return clock.millis();
    }

    @Override
    public long wallMillis(long nowNanos) {
        return clock.millis(nowNanos);
    }

    @Override
    public boolean isClockChecked() {
        return clock.isChecked();
    }

    @Override
    public long random() {
        return random.nextLong();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        if (loop.isShuttingDown()) return; // later tasks are no longer needed
        if (delayNanos == 0) {
            loop.execute(() -> run(task));
        } else {
            loop.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void scheduleTick(long periodNanos, Runnable task) {
        if (loop.isShuttingDown()) return;
        long now = System.nanoTime();
        long late = Math.floorMod(now + periodNanos, GRID_NANOS);
        loop.schedule(() -> run(task), late < periodNanos ? periodNanos - late : periodNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void report(Event event) {
        events.accept(event);
    }

    @Override
    public CacheBlocks cacheBlocks() {
        return cacheBlocks;
    }

    @Override
    public ScriptExecutor aside() {
        return aside;
    }

    /// Runs a task of the shard, and treats an exception as a bug.
    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable thrown) { // of any kind: an invariant may be broken, and the loop would swallow it
            bugs.accept(thrown);
        }
    }
}
