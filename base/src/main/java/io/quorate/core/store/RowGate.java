package io.quorate.core.store;

/// Keeps a [Transaction] away from rows that transactions over several partitions hold. Such a row counts as not
/// resident, so the run is dropped and repeated later.
public interface RowGate {
    /// Stands for all keys of a partition, those that do not exist included.
    RowKey ALL_KEYS = new RowKey(new byte[] {RowKey.META_SPACE, 0});
    /// Stands for any row that is written.
    RowKey ANY_WRITE = new RowKey(new byte[] {RowKey.META_SPACE, 1});

    /// True if a row may not be used now.
    boolean stops(RowKey row, boolean isWrite);

    /// The lowest hybrid time that a write of a holder may get; [Long#MAX_VALUE] if no holder writes.
    long oldestWriteTime();
}
