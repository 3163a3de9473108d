package io.quorate.core.log;

/// A replica's records in its shard's commit log, which several replicas share. No call blocks.
///
/// A record is durable no later than those after it: one sync covers the log from its start.
public interface Journal {
    /// Appends a record.
    ///
    /// @param isUrgent whether a reply waits for the sync; other records are synced soon after
    /// @return log sequence number (LSN) of the record
    long record(JournalRecord record, boolean isUrgent);

    /// LSN up to which all records were handed to the operating system.
    long writtenLsn();

    /// LSN up to which all records survive a loss of power.
    long syncedLsn();

    /// True while the store is so far behind that further entries would fill the memory.
    default boolean isOverrun() {
        return false;
    }
}
