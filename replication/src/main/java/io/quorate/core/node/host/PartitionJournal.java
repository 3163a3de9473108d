package io.quorate.core.node.host;

import io.quorate.core.log.Journal;
import io.quorate.core.log.JournalRecord;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/// A partition's part of the commit log. Reports each record, so that only partitions with new records are asked how
/// far these are durable.
record PartitionJournal(Journal journal, LongConsumer recorded, BooleanSupplier overrun) implements Journal {
    @Override
    public long record(JournalRecord record, boolean isUrgent) {
        long lsn = journal.record(record, isUrgent);
        recorded.accept(lsn);
        return lsn;
    }

    @Override
    public long writtenLsn() {
        return journal.writtenLsn();
    }

    @Override
    public long syncedLsn() {
        return journal.syncedLsn();
    }

    @Override
    public boolean isOverrun() {
        return overrun.getAsBoolean();
    }
}
