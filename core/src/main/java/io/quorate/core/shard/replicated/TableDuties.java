package io.quorate.core.shard.replicated;

import io.quorate.core.commitlog.Room;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.KeySearch;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.TableName;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The tasks of a partition's leader for tables that are created, dropped or altered. Each reign does them
/// anew.
///
/// As soon as the leader learns that a table is being created, moved or dropped, it refuses the table's keys
/// (`TableMap`). Then:
/// 1. It commits a record. Everything in flight before the record is committed with it, and nothing that an
///    earlier leader left uncommitted can be committed after it.
/// 2. It searches for keys of the table, if there must be none, or if the table is dropped with its keys.
/// 3. When the result is committed, too, it reports that, again and again, until the metadata shows it.
///
/// The record is empty: only its commit in this reign counts. A later leader does not look for it. That
/// leader's epoch comes from metadata that already names the change; otherwise this reign, and its record,
/// would have ended before. So it refuses the keys from the start, and begins at step 1.
final class TableDuties {
    /// The demand of these records: none is acknowledged early, since all that matters is their commit.
    private static final Demand COMMITTED = new Demand(Ack.MAJORITY, true, true);

    /// The task to delete the keys of an abandoned table has the version of the change that was given up.
    private static final Comparator<TableEntry> BY_TASK =
            Comparator.comparingLong(TableEntry::version).thenComparing(TableEntry::phase);

    private final SlotMap map;
    private final Partition partition;
    /// The tasks under way.
    private final Map<TableEntry, Duty> duties = new TreeMap<>(BY_TASK);
    /// [LockTable#mark()] when each task was first seen.
    private final Map<TableEntry, Long> marks = new TreeMap<>(BY_TASK);
    /// Version of the map without a task for this partition; -1 if there may be one.
    private long idleVersion = -1;

    /// The progress of one task.
    private static final class Duty {
        final TableEntry entry;
        final KeySearch search;
        final long recordOffset;
        /// The time of the record, if the table or its locks take it along, or it leaves events behind; else 0.
        final long millis;
        boolean isDone;

        Duty(TableEntry entry, KeySearch search, long recordOffset, long millis) {
            this.millis = millis;
            this.entry = entry;
            this.search = search;
            this.recordOffset = recordOffset;
        }
    }

    TableDuties(SlotMap map, Partition partition) {
        this.map = map;
        this.partition = partition;
    }

    /// Continues the tasks under way; called where the partition is served.
    ///
    /// @param committed offset up to which the partition's log is committed
    void tick(long committed, Backpressure backpressure) {
        long version = map.version();
        if (version == idleVersion) return;
        List<TableEntry> underWay = map.underWay(partition.number());
        idleVersion = underWay.isEmpty() ? version : -1;
        duties.keySet().removeIf(entry -> !isUnderWay(entry));
        marks.keySet().removeIf(entry -> !isUnderWay(entry));
        for (TableEntry entry : underWay) {
            Duty duty = duties.get(entry);
            if (duty != null) goOn(duty, committed, backpressure);
            else if (hasMoved(entry) && isDrained(entry)) begin(entry, backpressure);
        }
    }

    /// True once no keys are left to move, and no strays: those of a table that goes would become keys of `default`.
    private boolean hasMoved(TableEntry entry) {
        return entry.phase() == Phase.ALTERING
                || !map.hasRest(entry, partition.number())
                        && partition.ownership().isClean();
    }

    /// True once all transactions are over that may hold keys of the table, or have their decision here. A cut may
    /// pause the partition, too.
    private boolean isDrained(TableEntry entry) {
        LockTable locks = partition.locks();
        long mark = marks.merge(entry, locks.mark(), (first, now) -> first < 0 ? now : first);
        return (entry.phase() == Phase.ALTERING || locks.isPast(mark)) && !locks.isHeld(RowGate.ANY_WRITE, true);
    }

    private void begin(TableEntry entry, Backpressure backpressure) {
        // Once the table opens, other nodes may write its keys, and do not know who watches them here.
        String table = entry.table().name();
        if (entry.phase().isClosing())
            partition.missedWrites(key -> table.equals(TableName.DEFAULT) || ByPrefix.isOf(key, 0, table));
        WriteSet mark = partition.begin(Fetched.NOTHING).writeSet();
        if (backpressure.room(mark) != Room.READY) return;
        long offset = partition.append(mark, COMMITTED);
        var search =
                new KeySearch(partition, COMMITTED, table, entry.phase() == Phase.ERASING, () -> isUnderWay(entry));
        boolean hasTime = entry.isRelocating()
                ? !entry.table().changes().isOff()
                : entry.phase() == Phase.MOVING || handsLocksOver(entry);
        long millis = hasTime ? HybridTime.eraMillis(mark.time()) : 0;
        duties.put(entry, new Duty(entry, search, offset, millis));
    }

    /// True if the report names a time that no token of the table's locks is above.
    private boolean handsLocksOver(TableEntry entry) {
        return entry.phase().isClosing() && map.isCurrent();
    }

    /// The report of an earlier leader may end a task at any time, also between two ticks.
    private boolean isUnderWay(TableEntry entry) {
        return map.underWay(partition.number()).stream().anyMatch(each -> BY_TASK.compare(each, entry) == 0);
    }

    private static void goOn(Duty duty, long committed, Backpressure backpressure) {
        if (committed < duty.recordOffset) return;
        boolean mayHaveKeys = !duty.entry.phase().isClosing();
        if (mayHaveKeys || duty.search.isOver()) duty.isDone = committed >= duty.search.lastOffset();
        else duty.search.goOn(backpressure);
    }

    /// The completed tasks, as changes for the metadata to show.
    List<Change> done() {
        List<Change> done = new ArrayList<>();
        int number = PartitionId.of(partition.number()).number();
        for (Duty duty : duties.values()) {
            if (!duty.isDone || !isUnderWay(duty.entry)) continue;
            String name = duty.entry.table().name();
            long version = duty.entry.version();
            long millis = handsLocksOver(duty.entry) ? Math.max(duty.millis, duty.search.highestToken()) : duty.millis;
            done.add(
                    duty.search.hasFound()
                            ? new Change.TableOccupied(name, version)
                            : new Change.TableClosed(name, version, number, millis));
        }
        return done;
    }

    /// Drops all progress, because the reign is over. The next leader begins anew.
    void deposed() {
        duties.values().forEach(duty -> duty.search.giveUp());
        duties.clear();
        marks.clear();
    }
}
