package io.quorate.server.net;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Carries out work that may wait for a disk or a network, while the shard's thread serves clients.
public final class SideThreads {
    private final Executor shardThread;

    /// Each ends after a second without work.
    private final ThreadPoolExecutor threads;

    /// @param count number of threads; a single one takes the pieces of work in order
    public SideThreads(String name, int count, Executor shardThread) {
        this.shardThread = shardThread;
        var factory = Thread.ofPlatform().name(name).daemon().factory();
        threads = new ThreadPoolExecutor(count, count, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        threads.allowCoreThreadTimeOut(true);
    }

    /// @param work must not throw
    /// @param then receives the result, on the shard's thread
    public <T> void run(Supplier<T> work, Consumer<T> then) {
        threads.execute(() -> {
            T result = work.get();
            try {
                shardThread.execute(() -> then.accept(result));
            } catch (RejectedExecutionException _) {
                // The node has stopped: nobody waits for the result.
            }
        });
    }

    /// Drops the work that waits, and interrupts that which runs.
    public void stop() {
        threads.shutdownNow();
    }

    /// Waits for the threads after [#stop].
    ///
    /// @return whether they have ended in time
    public boolean awaitEnd(int seconds) throws InterruptedException {
        return threads.awaitTermination(seconds, TimeUnit.SECONDS);
    }
}
