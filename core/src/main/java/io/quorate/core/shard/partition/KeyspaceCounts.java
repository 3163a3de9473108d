package io.quorate.core.shard.partition;

import io.quorate.core.store.Transaction;

/// Counts of lookups by clients, and of keys and fields deleted because of their deadlines. Counted as Redis does, over
/// the runs that took effect since the shard's start or [#reset()].
public final class KeyspaceCounts {
    private long hits;
    private long misses;
    private long expired;
    private long expiredFields;
    private long evicted;

    /// Adds the counts of a run that took effect.
    public void ran(Transaction transaction) {
        hits += transaction.hitCount();
        misses += transaction.missCount();
        expired += transaction.expiredCount();
        expiredFields += transaction.expiredFieldCount();
    }

    /// Lookups of keys that exist.
    public long hits() {
        return hits;
    }

    /// Lookups of keys that do not exist, or have expired.
    public long misses() {
        return misses;
    }

    /// Keys deleted or overwritten because they were past their deadlines.
    public long expired() {
        return expired;
    }

    /// Fields of hashes deleted because they were past their deadlines.
    public long expiredFields() {
        return expiredFields;
    }

    public void countEvicted(int count) {
        evicted += count;
    }

    /// Keys deleted to make room in their tables.
    public long evicted() {
        return evicted;
    }

    /// Sets all counts to zero.
    public void reset() {
        hits = 0;
        misses = 0;
        expired = 0;
        expiredFields = 0;
        evicted = 0;
    }
}
