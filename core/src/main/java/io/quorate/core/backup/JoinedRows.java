package io.quorate.core.backup;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.standalone.StandaloneTables;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Table;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/// Turns the rows of a cluster's partitions into those of a single node, and counts their keys.
final class JoinedRows {
    /// The log position of all rows, as if one record had written them, for the node that starts from them.
    private static final long LSN = 1;

    final Generations generations = new Generations();

    /// The keys so far.
    SpanRow.Counts counts = SpanRow.Counts.NONE;

    /// Takes the next rows of a partition.
    ///
    /// @param section has the partition
    /// @return those that a single node has, in the form that it has them
    List<WriteSet.Change.Put> take(int partition, List<WriteSet.Change.Put> rows, Strays strays, Section section) {
        List<WriteSet.Change.Put> taken = new ArrayList<>(rows.size());
        long keyCount = counts.keys();
        long expiringCount = counts.expiring();
        DatabaseCounts others = counts.others();
        for (WriteSet.Change.Put row : rows) {
            if (row.key().equals(DatabaseCounts.ROW)) continue; // it counts the keys of one partition
            if (TransactionRows.isOne(row.key()) || FeedRows.isOne(row.key()) || strays.has(row)) continue;
            if (isExpiredToken(row)) continue;
            boolean isLeaderless = PartitionId.of(partition).isLeaderless();
            if (row.key().kind() == RowKey.ORDER_SPACE && !isLeaderless) continue; // a restore makes it anew
            WriteSet.Change.Put placed = isLeaderless ? row : generations.inSection(row, section);
            if (placed == null) continue;
            taken.add(section.hasOnePart() ? placed : generations.of(placed));
            if (row.key().kind() != RowKey.HEAD_SPACE) continue;
            Head head = Head.decode(row.value());
            keyCount++;
            if (head.expires()) expiringCount++;
            others = others.plus(row.key().database(), null, head);
        }
        counts = new SpanRow.Counts(keyCount, expiringCount, others);
        return taken;
    }

    /// An expired token would overwrite the row of its next use, if another partition has that.
    private boolean isExpiredToken(WriteSet.Change.Put row) {
        return KeptRows.isOnce(row.key())
                && KeptRows.untilMillis(row.value()) < HybridTime.millis(generations.latestTime());
    }

    /// The rows that follow those of the last partition.
    List<WriteSet.Change> last(SortedMap<String, Table> tables) {
        List<WriteSet.Change> last = new ArrayList<>(List.of(StandaloneTables.row(tables)));
        if (!counts.others().equals(DatabaseCounts.NONE))
            last.add(counts.others().row());
        return last;
    }

    /// Some changes, with the mark for all rows so far.
    OrderedStore.Batch batch(List<WriteSet.Change> changes) {
        var mark = new OrderedStore.Applied(LSN, counts.keys(), counts.expiring(), generations.latestTime());
        return new OrderedStore.Batch(List.of(new WriteSet(0, 0, 0, changes)), mark);
    }
}
