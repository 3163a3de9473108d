package io.quorate.core.shard.standalone;

import io.quorate.core.command.Layout;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.Position;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.RowSnapshots;
import io.quorate.core.once.OnceToken;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.shard.leaderless.StoredCells;
import io.quorate.core.shard.partition.ApplyQueue;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.StoreBatch;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.Loans;
import io.quorate.core.store.OrderIndex;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.Records;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Turns the data of a single node into that of a cluster's partitions.
///
/// 1. [#settle] applies the rest of the commit log to the rows. The node may still go on alone after that.
/// 2. The cluster is formed.
/// 3. [#divide] copies each row to the partition of its table and slot, then writes the marks of these
///    partitions, and deletes the original rows. While the original mark exists, this step has to start again
///    from its beginning. So a crash at any moment loses nothing.
///
/// Each partition begins as if its log had been truncated up to its first entry, with the state after [#FIRST].
/// Only this node has that state, so it alone is the partition's first replica set.
///
/// Nothing else uses the store meanwhile.
public final class Adoption {
    /// The entry that stands for everything written while the node was alone.
    private static final Position FIRST = new Position(1, 1);
    /// A key that belongs to table `default`.
    private static final byte[] ANY_KEY = {};
    /// Bytes of rows copied at a time.
    private static final int PIECE_BYTES = 4 << 20;
    /// The outline of a log that is never truncated.
    private static final byte[] NO_OUTLINE = {};

    private static final RowKey FIRST_ROW = RowKey.startOf(RowKey.HEAD_SPACE);

    /// The copied rows of one partition that are not applied yet, and the counts of all copied so far.
    private static final class Part {
        long keyCount;
        long expiringCount;
        DatabaseCounts others = DatabaseCounts.NONE;
        List<WriteSet.Change> rows = new ArrayList<>();

        OrderedStore.Batch batch(OrderedStore.Applied mark) {
            var batch = new OrderedStore.Batch(List.of(new WriteSet(0, 0, 0, rows)), mark);
            rows = new ArrayList<>();
            return batch;
        }

        OrderedStore.Applied mark(long lsn, long time, byte[] outline) {
            return new OrderedStore.Applied(lsn, keyCount, expiringCount, time, outline);
        }
    }

    private final OrderedStore store;
    private final Consumer<OrderedStore.Outcome> then;

    private Adoption(OrderedStore store, Consumer<OrderedStore.Outcome> then) {
        this.store = store;
        this.then = then;
    }

    /// True if a store has the data of a single node. The data of a cluster's node has an outline.
    public static boolean isDue(OrderedStore store) {
        OrderedStore.Applied mark = store.applied(Partitions.ONLY);
        return mark.lsn() > 0 && mark.outline().length == 0;
    }

    // ---- While the node is alone ----

    /// Applies the rest of the commit log to the rows, durably.
    ///
    /// @param records the records above those in the store, in order
    /// @param then receives the outcome
    public static void settle(OrderedStore store, Iterator<LogRecord> records, Consumer<OrderedStore.Outcome> then) {
        var queue = new ApplyQueue(store.applied(Partitions.ONLY));
        new Adoption(store, then).settle(records, queue);
    }

    private void settle(Iterator<LogRecord> records, ApplyQueue queue) {
        var batch = new StoreBatch();
        queue.moveTo(batch, Partitions.ONLY, Long.MAX_VALUE, (_, _) -> NO_OUTLINE);
        while (queue.isEmpty() && records.hasNext()) {
            LogRecord record = records.next();
            WriteSet writeSet = WriteSet.decode(new ByteSource(record.payload()));
            queue.addLast(Records.ofOne(record.lsn(), writeSet));
            queue.moveTo(batch, Partitions.ONLY, Long.MAX_VALUE, (_, _) -> NO_OUTLINE);
        }
        if (batch.isEmpty()) store.flush(then);
        else apply(batch.batches(), () -> settle(records, queue));
    }

    /// Reads the tables other than `default` that the node has defined. Its rows must be settled.
    ///
    /// @param then receives the tables; empty if they cannot be read
    public static void tables(OrderedStore store, Consumer<Optional<List<Table>>> then) {
        store.fetch(Partitions.ONLY, StandaloneTables.ROW, fetched -> {
            switch (fetched) {
                case OrderedStore.Fetched.Value<byte[]>(byte[] row) ->
                    then.accept(Optional.of(
                            OrderedStore.isAbsent(row)
                                    ? List.of()
                                    : List.copyOf(StandaloneTables.decode(row).values())));
                case OrderedStore.Fetched.Unreadable<byte[]> _ -> then.accept(Optional.empty());
            }
        });
    }

    // ---- Once the node belongs to a cluster ----

    /// Copies the settled rows to the partitions of their tables, durably. To be called at each start while
    /// [#isDue].
    ///
    /// @param first the first metadata of the cluster
    public static void divide(OrderedStore store, Metadata first, Consumer<OrderedStore.Outcome> then) {
        var dealing = new Dealing(first);
        new Adoption(store, then).clear(dealing, dealing.parts.keySet().iterator());
    }

    /// Assigns each row to a partition.
    private static final class Dealing {
        final SortedMap<Integer, Part> parts = new TreeMap<>();
        private final SlotMap map;
        private final List<String> names;
        private final Table defaultTable;
        /// Partitions of the collections that are outside those of `default` or have a [Head#home()], by their first
        /// rows. Elements come after the heads of their database, and do not name their key.
        private final SortedMap<RowKey, Integer> elsewhere = new TreeMap<>();

        /// The first rows of the [Loans], which a cluster does not have. A head may come after its lent rows, so a
        /// second pass brings the rows to the database of their key.
        private final SortedSet<RowKey> lent = new TreeSet<>();

        /// The new first rows of these collections, by the former ones.
        private final SortedMap<RowKey, RowKey> returned = new TreeMap<>();

        private boolean isReturning;

        Dealing(Metadata first) {
            map = new TableMap(() -> first);
            names = List.copyOf(first.tables().byName().keySet());
            defaultTable = map.tableOf(ANY_KEY);
            for (Layout.Area area : map.partitions()) parts.put(area.partition(), new Part());
        }

        /// The start of the next pass; empty if all rows are taken.
        Optional<RowKey> nextPass() {
            if (isReturning || lent.isEmpty()) return Optional.empty();
            isReturning = true;
            return Optional.of(lent.first());
        }

        void take(Page.Row row) {
            RowKey key = row.key();
            if (key.equals(Loans.ROW))
                for (RowKey buried : new Loans(row.value()).all()) lent.add(Key.generationRow(buried));
            boolean isOfGeneration = key.kind() == RowKey.ELEMENT_SPACE || key.kind() == RowKey.BURIED_SPACE;
            boolean isLent = !lent.isEmpty() && isOfGeneration && lent.contains(Key.generationRow(key));
            if (isLent != isReturning) return;
            if (isLent) {
                RowKey first = Objects.requireNonNull(returned.get(Key.generationRow(key)));
                deal(new Page.Row(Key.inGenerationOf(key, first), row.value(), row.length()));
            } else {
                deal(key.kind() == RowKey.HEAD_SPACE ? withOwnRows(row) : row);
            }
        }

        /// A head that names rows in the database of its key.
        private Page.Row withOwnRows(Page.Row row) {
            Head head = Head.decode(row.value());
            if (!head.isBorrowed()) return row;
            Key key = Key.ofHead(row.key());
            Head near = head.withHome(head.home() % HashSlot.COUNT);
            returned.put(Key.generationRow(key.buried(head)), Key.generationRow(key.buried(near)));
            byte[] value = key.holding(near).valueFor(key, near).row();
            return new Page.Row(row.key(), value, value.length);
        }

        private void deal(Page.Row row) {
            if (row.key().space() == CellRow.SPACE) {
                takeCell(row);
                return;
            }
            if (row.key().kind() == RowKey.ORDER_SPACE) return; // a backup has none, so it is made from the heads
            if (row.key().space() == RowKey.STATE_SPACE) {
                // The others count the keys of all partitions, or answer the nodes of a former cluster.
                if (KeptRows.isKept(row.key())) takeKept(row);
                return;
            }
            int partition = partitionOf(row);
            Part part = Objects.requireNonNull(parts.get(partition));
            part.rows.add(new WriteSet.Change.Put(row.key(), row.value()));
            if (row.key().kind() != RowKey.HEAD_SPACE) return;
            if (PartitionId.of(partition).isRanged()) OrderIndex.change(row.key(), true, part.rows::add);
            Head head = Head.decode(row.value());
            part.keyCount++;
            if (head.expires()) part.expiringCount++;
            part.others = part.others.plus(row.key().database(), null, head);
            boolean isElsewhere = head.generation() != Head.NO_GENERATION
                    && (!map.isOfDefault(partition) || head.home() != Head.NO_HOME);
            if (isElsewhere)
                elsewhere.put(Key.generationRow(Key.ofHead(row.key()).buried(head)), partition);
        }

        private void takeKept(Page.Row row) {
            if (KeptRows.isLock(row.key())) {
                byte[] name = KeptRows.nameOfLock(row.key().bytes());
                keep(row, Stream.of(name), HashSlot.of(name));
                return;
            }
            OnceToken.ownKey(KeptRows.tokenOf(row.key())).ifPresent(key -> keep(row, Stream.of(key), HashSlot.of(key)));
            OnceToken.Home home = OnceToken.Home.of(row.value());
            // Any table may have adopted the unknown key of a token in `default`.
            Stream<String> tables = home.table().equals(TableName.DEFAULT) ? names.stream() : Stream.of(home.table());
            Stream<String> keys = home.key().isPresent() ? home.key().stream() : tables.map(name -> name + ":");
            keep(row, keys.map(KeySpan::bytes), home.slot());
        }

        /// Gives a row to the partitions that the tables of some keys have in a slot.
        private void keep(Page.Row row, Stream<byte[]> keys, int slot) {
            keys.map(map::tableOf)
                    .filter(table -> table.quorum().isEmpty())
                    .map(table -> map.partitionOf(table, slot))
                    .distinct()
                    .forEach(partition -> Objects.requireNonNull(parts.get(partition))
                            .rows
                            .add(new WriteSet.Change.Put(row.key(), row.value())));
        }

        /// Takes a row of a table without leaders, unless the table was dropped while the node was alone.
        private void takeCell(Page.Row row) {
            byte[] key = CellRow.keyOf(row.key());
            Table table = map.tableOf(key);
            if (table.quorum().isEmpty()) return;
            Part part = Objects.requireNonNull(parts.get(map.partitionOf(table, HashSlot.of(key))));
            part.rows.add(new WriteSet.Change.Put(row.key(), row.value()));
        }

        private int partitionOf(Page.Row row) {
            return switch (row.key().kind()) {
                case RowKey.HEAD_SPACE -> partitionOf(Key.ofHead(row.key()));
                case RowKey.DEADLINE_SPACE -> partitionOf(Key.ofDeadline(row.key()));
                default -> {
                    Integer known = elsewhere.get(Key.generationRow(row.key()));
                    yield known == null ? map.partitionOf(defaultTable, Key.slotOfHead(row.key())) : known;
                }
            };
        }

        private int partitionOf(Key key) {
            return map.partitionOf(key.bytes());
        }
    }

    /// Deletes what an earlier attempt has left, then starts to copy.
    private void clear(Dealing dealing, Iterator<Integer> partitions) {
        if (partitions.hasNext()) store.clear(partitions.next(), done(() -> clear(dealing, partitions)));
        else store.open(Partitions.ONLY, view -> copy(dealing, view, FIRST_ROW));
    }

    private void copy(Dealing dealing, OrderedStore.View view, RowKey from) {
        view.read(from, PIECE_BYTES, fetched -> {
            switch (fetched) {
                case OrderedStore.Fetched.Unreadable<Page>(String message) -> {
                    view.close();
                    then.accept(new OrderedStore.Outcome.Failed(message));
                }
                case OrderedStore.Fetched.Value<Page>(Page page) -> {
                    page.rows().forEach(dealing::take);
                    SortedMap<Integer, OrderedStore.Batch> batches = new TreeMap<>();
                    dealing.parts.forEach((partition, part) -> {
                        if (!part.rows.isEmpty()) batches.put(partition, part.batch(part.mark(0, 0, NO_OUTLINE)));
                    });
                    Optional<RowKey> rest = page.next().or(dealing::nextPass);
                    Runnable next = rest.isPresent()
                            ? () -> copy(dealing, view, rest.get())
                            : () -> {
                                view.close();
                                finish(dealing, view.applied());
                            };
                    if (batches.isEmpty()) next.run();
                    else apply(batches, next);
                }
            }
        });
    }

    /// Makes the rows that a partition has in the store its only copy, in a cluster that begins with them.
    ///
    /// @param mark the partition's mark so far
    public static OrderedStore.Batch asFirstCopy(PartitionId partition, OrderedStore.Applied mark) {
        boolean isLeaderless = partition.isLeaderless();
        var first = new OrderedStore.Applied(
                FIRST.offset(),
                mark.keyCount(),
                mark.expiringCount(),
                mark.time(),
                isLeaderless ? NO_OUTLINE : firstOutline(mark.time()));
        List<WriteSet.Change> rows =
                isLeaderless ? List.of(StoredCells.ofFormerSeats(), StoredCells.ofFirstSeat()) : List.of();
        return new OrderedStore.Batch(List.of(new WriteSet(0, 0, 0, rows)), first);
    }

    private static byte[] firstOutline(long time) {
        return RowSnapshots.outline(new Coverage(FIRST, EpochHistory.EMPTY.with(FIRST), time));
    }

    /// Completes all partitions first, and then deletes the rows that they were copied from.
    ///
    /// @param former the mark of those rows: the commit log is not needed up to there
    private void finish(Dealing dealing, OrderedStore.Applied former) {
        long time = former.time();
        byte[] outline = firstOutline(time);
        SortedMap<Integer, OrderedStore.Batch> batches = new TreeMap<>();
        dealing.parts.forEach((partition, part) -> {
            boolean isLeaderless = PartitionId.of(partition).isLeaderless();
            if (isLeaderless) part.rows.add(StoredCells.ofFirstSeat());
            if (!part.others.equals(DatabaseCounts.NONE)) part.rows.add(part.others.row());
            batches.put(partition, part.batch(part.mark(FIRST.offset(), time, isLeaderless ? NO_OUTLINE : outline)));
        });
        batches.putAll(Recycling.noted(former.lsn()));
        apply(batches, () -> store.flush(done(() -> store.clear(Partitions.ONLY, done(() -> store.flush(then))))));
    }

    private void apply(SortedMap<Integer, OrderedStore.Batch> batches, Runnable next) {
        store.apply(batches, done(next));
    }

    /// Runs the next step if this one succeeds; otherwise ends with the outcome of this one.
    private Consumer<OrderedStore.Outcome> done(Runnable next) {
        return outcome -> {
            if (outcome instanceof OrderedStore.Outcome.Done) next.run();
            else then.accept(outcome);
        };
    }
}
