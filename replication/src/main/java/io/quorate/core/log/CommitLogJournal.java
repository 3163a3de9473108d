package io.quorate.core.log;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.wire.ByteSource;

/// The journal of one partition, kept in its shard's commit log.
public record CommitLogJournal(CommitLog log, int partition) implements Journal {
    @Override
    public long record(JournalRecord record, boolean isUrgent) {
        Position position = record instanceof JournalRecord.Appended(Entry entry, long _) //
                ? entry.position()
                : Position.START;
        return log.append(partition, position.epoch(), position.offset(), record::encode, isUrgent);
    }

    @Override
    public long writtenLsn() {
        return log.writtenLsn();
    }

    @Override
    public long syncedLsn() {
        return log.syncedLsn();
    }

    /// Reads a journal record from the commit log record that carries it.
    ///
    /// @throws MalformedException if the payload is not a journal record
    public static JournalRecord read(LogRecord carrier) {
        return JournalRecord.decode(new ByteSource(carrier.payload()));
    }
}
