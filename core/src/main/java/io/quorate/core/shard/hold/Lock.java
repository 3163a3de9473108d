package io.quorate.core.shard.hold;

import io.quorate.core.store.RowKey;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The lock of one row, or of the whole partition, with its queue: first come, first served.
final class Lock {
    final RowKey row;
    /// Grants by mode, including those to claims that still wait for other locks.
    private final int[] granted = new int[LockMode.COUNT];
    /// The part of these that belongs to complete claims of holds.
    final int[] held = new int[LockMode.COUNT];
    /// The hold that has the lock exclusively; null if none has.
    @Nullable
    Hold owner;

    private @Nullable ArrayDeque<Claim.Place> waiting;

    Lock(RowKey row) {
        this.row = row;
    }

    private boolean hasQueue() {
        return waiting != null && !waiting.isEmpty();
    }

    boolean isFreeFor(LockMode mode) {
        return !hasQueue() && mode.fits(granted);
    }

    /// True if the next claim would wait only for a prepared transaction.
    boolean isFreeSoon() {
        return !hasQueue() && owner != null && owner.isPrepared();
    }

    /// Grants a place, or puts it at the end of the queue.
    void join(Claim.Place place) {
        if (isFreeFor(place.mode)) {
            grant(place);
            return;
        }
        if (waiting == null) waiting = new ArrayDeque<>();
        waiting.add(place);
        place.claim.missing++;
    }

    private void grant(Claim.Place place) {
        granted[place.mode.index()]++;
        place.isGranted = true;
    }

    void leave(Claim.Place place) {
        if (place.isGranted) granted[place.mode.index()]--;
        else if (waiting != null) waiting.remove(place);
    }

    /// Grants the first places of the queue, as far as they fit.
    ///
    /// @param ready takes each claim that has all its locks now
    void promote(Consumer<Claim> ready) {
        while (waiting != null && !waiting.isEmpty() && waiting.getFirst().mode.fits(granted)) {
            Claim.Place first = waiting.remove();
            grant(first);
            if (--first.claim.missing == 0) ready.accept(first.claim);
        }
    }
}
