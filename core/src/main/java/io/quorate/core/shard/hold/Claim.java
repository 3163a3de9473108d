package io.quorate.core.shard.hold;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Locks that are asked for at one moment. A claim joins all its queues at once, so claims have the same order in every
/// queue, and none waits for a later one.
final class Claim {
    /// The place of a claim in the queue of one lock.
    static final class Place {
        final Claim claim;
        final Lock lock;
        final LockMode mode;
        boolean isGranted;

        Place(Claim claim, Lock lock, LockMode mode) {
            this.claim = claim;
            this.lock = lock;
            this.mode = mode;
        }
    }

    /// Null for a request within the partition, which needs the locks only for the moment of its run.
    final @Nullable Hold hold;
    final Runnable then;
    final List<Place> places = new ArrayList<>(2);
    /// Number of places that are not granted.
    int missing;
    /// True once the owner knows that it has all locks.
    boolean isComplete;
    boolean isWithdrawn;

    Claim(@Nullable Hold hold, Runnable then) {
        this.hold = hold;
        this.then = then;
    }
}
