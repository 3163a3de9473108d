package io.quorate.core.shard.standalone;

import io.quorate.core.commitlog.Room;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderIndex;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Keeps the [OrderIndex] of a single node in step with its tables. It enters the keys of a table that has become a
/// range table, or has come with a cluster's backup, and deletes the index of one that is none any more.
///
/// A row names the tables whose index is complete. Until it names a table, each start begins that index anew.
final class OrderBuilder {
    private static final RowKey ROW = new RowKey(new byte[] {RowKey.META_SPACE, 'o', 'r', 'd', 'e', 'r'});
    private static final int PAGE_ROWS = 2_000;
    private static final Demand SYNCED = new Demand(Ack.LEADER, true, true);

    private final Partition partition;
    private final PartitionContext parts;
    private SortedSet<String> complete = new TreeSet<>();
    private SortedSet<String> wanted = new TreeSet<>();

    /// The start of the next page of the index that is being built; null if none is.
    private @Nullable RowKey next;

    private boolean isUnderWay;

    OrderBuilder(Partition partition, PartitionContext parts) {
        this.partition = partition;
        this.parts = parts;
    }

    /// Reads the row.
    void load(Transaction transaction) {
        String names = transaction.row(ROW).map(KeySpan::bound).orElse("");
        complete = new TreeSet<>(
                Arrays.stream(names.split(" ")).filter(name -> !name.isEmpty()).toList());
    }

    /// Learns of the tables. They change only while [#isIdle].
    void follow(Collection<Table> tables) {
        wanted = new TreeSet<>();
        var ranged = new ByPrefix<Table>();
        for (Table table : tables) {
            if (!table.placement().isRanged()) continue;
            wanted.add(table.name());
            ranged.put(table.name(), table);
        }
        partition.keepOrderOf(wanted.isEmpty() ? null : head -> ranged.find(Key.bytesOfHead(head.bytes())) != null);
    }

    boolean isIdle() {
        return complete.equals(wanted);
    }

    boolean isComplete(String table) {
        return complete.contains(table);
    }

    /// Does the next step, if there is room for its record.
    void goOn() {
        if (isUnderWay || isIdle()) return;
        isUnderWay = true;
        OwnRun.of(
                partition,
                () -> true,
                transaction -> {
                    boolean hasWritten = partition.takesWrites() && step(transaction);
                    isUnderWay = false;
                    if (hasWritten) parts.env().schedule(0, this::goOn);
                },
                () -> isUnderWay = false);
    }

    private boolean step(Transaction transaction) {
        Optional<String> former =
                complete.stream().filter(name -> !wanted.contains(name)).findFirst();
        if (former.isPresent()) return erase(former.get(), transaction);
        SortedSet<String> missing = new TreeSet<>(wanted);
        missing.removeAll(complete);
        RowKey from = next == null ? Key.headsFrom(0, 0) : next;
        Page page = transaction.scan(new Scan(from, Key.headsFrom(from.database(), Key.PLACES), PAGE_ROWS, Scan.KEYS));
        List<WriteSet.Change> changes = new ArrayList<>();
        for (Page.Row row : page.rows()) {
            if (missing.stream().anyMatch(name -> ByPrefix.isOf(row.key().bytes(), Key.HEAD_PREFIX, name)))
                OrderIndex.change(row.key(), true, changes::add);
        }
        boolean isLast = page.next().isEmpty() && from.database() == RowKey.DATABASES_MAX - 1;
        if (!append(transaction, changes, isLast ? wanted : complete)) return false;
        next = isLast ? null : page.next().orElseGet(() -> Key.headsFrom(from.database() + 1, 0));
        return true;
    }

    private boolean erase(String table, Transaction transaction) {
        List<WriteSet.Change> ranges = new ArrayList<>();
        for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
            for (boolean isDescending : List.of(false, true)) {
                ranges.add(OrderIndex.rows(
                        database, KeySpan.bytes(table + ':'), KeySpan.bytes(table + ';'), isDescending));
            }
        }
        SortedSet<String> left = new TreeSet<>(complete);
        left.remove(table);
        return append(transaction, ranges, left);
    }

    private boolean append(Transaction transaction, List<WriteSet.Change> changes, SortedSet<String> after) {
        if (!after.equals(complete)) changes.add(new WriteSet.Change.Put(ROW, KeySpan.bytes(String.join(" ", after))));
        if (changes.isEmpty()) return true;
        var record = new WriteSet(transaction.time(), 0, 0, changes);
        if (parts.backpressure().room(record) != Room.READY) return false;
        partition.appendQuietly(record, SYNCED);
        complete = new TreeSet<>(after);
        return true;
    }
}
