package io.quorate.core.shard.partition;

import io.quorate.core.store.DatabaseCounts;

/// Numbers of keys in one or more partitions, including expired keys that are not deleted yet.
///
/// @param keyCount keys in all databases
/// @param expiringCount keys with a deadline in all databases
/// @param others the part of both that lies in databases above 0, and the numbers of hashes with fields that expire
public record KeyCounts(long keyCount, long expiringCount, DatabaseCounts others) {
    /// No keys.
    public static final KeyCounts NONE = new KeyCounts(0, 0, DatabaseCounts.NONE);

    /// The sums of these counts and those of other partitions.
    public KeyCounts plus(KeyCounts more) {
        return new KeyCounts(keyCount + more.keyCount, expiringCount + more.expiringCount, others.plus(more.others));
    }

    /// Number of keys in a database.
    public long keysIn(int database) {
        return database == 0 ? Math.max(0, keyCount - others.keyCount()) : others.keyCount(database);
    }

    /// Number of keys with a deadline in a database.
    public long expiringIn(int database) {
        return database == 0 ? Math.max(0, expiringCount - others.expiringCount()) : others.expiringCount(database);
    }
}
