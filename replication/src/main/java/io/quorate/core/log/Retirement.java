package io.quorate.core.log;

/// The removal of a replica that is in no set any more. The log is dropped first, and the state once that is recorded.
/// In the opposite order, a restart could find a log that continues from a missing state.
final class Retirement {
    private final Journal journal;
    private final Snapshots snapshots;
    /// LSN of the record that the log was dropped; 0 if no removal is under way.
    private long recordLsn;
    /// True while the state is being dropped.
    private boolean isDropping;

    Retirement(Journal journal, Snapshots snapshots) {
        this.journal = journal;
        this.snapshots = snapshots;
    }

    /// True if the state has yet to be dropped; nothing is appended until it is gone.
    boolean isUnderWay() {
        return recordLsn > 0;
    }

    /// Begins, after the log was dropped.
    ///
    /// @param lsn the record that the log was dropped
    void begin(long lsn) {
        recordLsn = lsn;
    }

    /// Drops the state once the record is synced.
    ///
    /// @param then runs when the state is gone
    void progressed(Runnable then) {
        if (recordLsn == 0 || isDropping || journal.syncedLsn() < recordLsn) return;
        isDropping = true;
        snapshots.drop(() -> {
            isDropping = false;
            recordLsn = 0;
            then.run();
        });
    }

    @Override
    public String toString() {
        return recordLsn == 0 ? "" : "retired+" + (recordLsn - journal.syncedLsn()) + (isDropping ? " dropping" : "");
    }
}
