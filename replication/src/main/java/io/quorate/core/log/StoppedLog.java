package io.quorate.core.log;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.rule.Rules;
import java.util.List;

/// The log of one partition in the folder of a stopped node, for reading only.
public final class StoppedLog {
    private static final Journal READ_ONLY = new Journal() {
        @Override
        public long record(JournalRecord record, boolean isUrgent) {
            throw new IllegalStateException("a record for the log of a stopped node: " + record);
        }

        @Override
        public long writtenLsn() {
            return 0;
        }

        @Override
        public long syncedLsn() {
            return 0;
        }
    };

    private final ReplicaLog log = new ReplicaLog(READ_ONLY, new LossLedger(READ_ONLY, Rules.ALL), Rules.ALL);

    /// Takes the partition's next record of the commit log.
    ///
    /// @throws ReplicaDamage if the records contradict each other
    public void recover(LogRecord record) {
        log.recover(CommitLogJournal.read(record), record.lsn());
    }

    /// The next entries that a state lacks, committed or not: a follower learns of a commit only after the client.
    ///
    /// @param bytesMax most payload bytes; the first entry is returned whatever its size
    /// @return empty at the end of the log, or if the state is ahead of the log
    /// @throws ReplicaDamage if entries between the state and the log are missing
    public List<Entry> behind(Coverage state, long bytesMax) {
        log.recovered(state);
        return log.has(state.last()) ? log.from(state.last().offset() + 1, bytesMax) : List.of();
    }

    /// See [ReplicaLog#coverage].
    public Coverage coverage(long offset, long time) {
        return log.coverage(offset, time);
    }
}
