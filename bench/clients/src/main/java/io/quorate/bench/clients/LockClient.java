package io.quorate.bench.clients;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// A client whose write takes a lock and releases it. Each request in flight has a lock of its own, so none waits.
final class LockClient implements Client {
    /// The lease of each lock: longer than any request takes.
    static final long LEASE_SECONDS = 3_600;

    /// The locks of a store.
    interface Locks {
        /// @param number another one for each call
        Holder holder(String name, int number);

        void close();
    }

    /// The only user of one lock.
    interface Holder {
        /// Returns when the store has acknowledged both steps.
        ///
        /// @throws CompletionException if a request fails
        /// @throws IllegalStateException if the lock was not free, or not held
        void lockAndUnlock();
    }

    private final Locks locks;
    private final Queue<Holder> idle = new ConcurrentLinkedQueue<>();
    private final AtomicInteger holderCount = new AtomicInteger();

    LockClient(Locks locks) {
        this.locks = locks;
    }

    /// Waits on the calling thread, which is a virtual one.
    @Override
    public CompletionStage<?> write(String key, byte[] value) {
        try {
            Holder holder = idle.poll();
            if (holder == null) {
                int number = holderCount.incrementAndGet();
                holder = locks.holder("lock:" + number, number);
            }
            holder.lockAndUnlock();
            idle.add(holder); // not after a failure: its lock may be held for the rest of the lease
            return CompletableFuture.completedFuture(key);
        } catch (CompletionException | IllegalStateException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    @Override
    public CompletionStage<byte[]> read(String key) {
        throw new IllegalArgumentException("a lock has no value to read");
    }

    @Override
    public void close() {
        locks.close();
    }
}
