package io.quorate.core.node.host;

/// Finds the partitions for which a write or a sync of the commit log matters.
///
/// Buffered records are synced a second late. Meanwhile the log writes thousands of times, and each write concerns only
/// the few partitions with records in it.
final class LogProgress {
    /// Partitions with records that are not written yet, each with its last record.
    private final PartitionSet unwritten = new PartitionSet();
    /// Partitions with records that are not synced yet, each with its last record. Includes [#unwritten].
    private final PartitionSet unsynced = new PartitionSet();

    private long syncedLsn;

    /// Notes a new record of a partition.
    void recorded(int partition, long lsn) {
        unwritten.put(partition, lsn);
        unsynced.put(partition, lsn);
    }

    /// Forgets a partition that has ended.
    void forget(int partition) {
        unwritten.remove(partition);
        unsynced.remove(partition);
    }

    /// Learns up to which LSNs the log is written and synced.
    ///
    /// @return the partitions that may have more records written or synced than at the last call, ascending
    int[] advance(long written, long synced) {
        boolean hasSynced = synced > syncedLsn;
        int[] concerned = (hasSynced ? unsynced : unwritten).toArray();
        unwritten.removeThrough(written);
        if (hasSynced) unsynced.removeThrough(synced);
        syncedLsn = synced;
        return concerned;
    }
}
