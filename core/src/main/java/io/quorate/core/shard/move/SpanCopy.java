package io.quorate.core.shard.move;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.gc.WaiterReplies;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Generations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The rows of a move, in one queue: pages of the source's newest state, and the writes to what was read before. So the
/// last change of each row in the queue is its newest.
///
/// A head comes before the elements of its collection. Each collection gets a number in place of its generation,
/// and another one if it comes to another key.
final class SpanCopy {
    private static final int PAGE_ROWS_MAX = 4_096;

    /// Most collections that writes may bring before the other pages get a turn.
    private static final int BROUGHT_MAX = 256;

    /// A collection that the target has, or is being sent.
    private static final class Copied {
        final long number;
        final Key key;
        final long generation;

        /// The start of its next page: first of its elements, then of its buried ranges. Null after the last.
        @Nullable
        RowKey next;

        Copied(long number, Key key, long generation) {
            this.number = number;
            this.key = key;
            this.generation = generation;
            next = first();
        }

        RowKey first() {
            return Key.elementsOf(key.buried(generation), false);
        }

        boolean hasAllElements() {
            return next == null || next.kind() == RowKey.BURIED_SPACE;
        }
    }

    private final MovedRows moved;
    private final Rules rules;
    private final ArrayDeque<MoveMessage.Row> queue = new ArrayDeque<>();
    private final Map<RowKey, Copied> byHead = new TreeMap<>();
    private final Map<RowKey, Copied> byFirstRow = new TreeMap<>();

    /// The collections with pages to be read, oldest first.
    private final Set<Copied> unread = new LinkedHashSet<>();

    /// As above, for those that writes have brought behind the cursor, as `RENAME` does. They are read first.
    private final Set<Copied> brought = new LinkedHashSet<>();

    /// Their number since the last piece with another page, and whether the next piece has one.
    private int broughtCount;

    private boolean hasAdvanced;

    /// No record so far has a row of a generation above this time.
    private long coveredTime;

    private long collectionCount;
    private long queuedWeight;

    /// The database whose heads are being read; the state follows the last.
    private int database;

    /// The start of the next page of these; null after the last.
    private @Nullable RowKey next;

    /// The reader of that database's heads; null if they are scanned.
    private @Nullable IndexedHeads indexed;

    /// @param isSmallRange whether the span is a small part of a range
    /// @param latestTime the highest hybrid time of the source
    SpanCopy(MovedRows moved, boolean isSmallRange, long latestTime, Rules rules) {
        coveredTime = latestTime;
        if (isSmallRange) indexed = new IndexedHeads(0, moved.span());
        this.moved = moved;
        this.rules = rules;
        next = Key.headsOfSlot(0, moved.span().firstSlot());
    }

    /// True while no page is left to be read.
    boolean isRead() {
        return next == null && unread.isEmpty() && brought.isEmpty();
    }

    /// True if writes bring collections faster than these are read, so that the cursor stands still.
    boolean isOutrun() {
        return broughtCount > BROUGHT_MAX;
    }

    /// See [MoveMessage.Row#weight]; 0 for an empty queue.
    long queuedWeight() {
        return queuedWeight;
    }

    /// Removes the first rows: one at least, if there is one.
    List<MoveMessage.Row> take(long weightMax) {
        if (hasAdvanced || isRead()) broughtCount = brought.size();
        hasAdvanced = false;
        List<MoveMessage.Row> rows = new ArrayList<>();
        for (long end = queuedWeight - weightMax; !queue.isEmpty() && queuedWeight > end; ) {
            rows.add(queue.remove());
            queuedWeight -= rows.getLast().weight();
        }
        return rows;
    }

    // ---- Pages ----

    /// Queues the next page.
    ///
    /// @param hasKeys false for a database above 0 that is known to be empty
    /// @throws NotResidentException before it has changed anything
    void readPage(Transaction transaction, int bytesMax, IntPredicate hasKeys) {
        boolean advances = brought.isEmpty();
        readPage(advances ? unread : brought, transaction, bytesMax, hasKeys);
        hasAdvanced |= advances;
    }

    private void readPage(Set<Copied> due, Transaction transaction, int bytesMax, IntPredicate hasKeys) {
        Copied collection = due.isEmpty() ? null : due.iterator().next();
        RowKey from = collection == null ? next : collection.next;
        if (from == null) return;
        if (collection == null && indexed != null) {
            readIndexed(indexed, transaction, bytesMax, hasKeys);
            return;
        }
        Page page = transaction.scan(new Scan(from, endOf(collection), PAGE_ROWS_MAX, moved.inPagesOf(bytesMax)));
        for (Page.Row row : page.rows()) {
            var put = new WriteSet.Change.Put(row.key(), row.value());
            if (collection != null) add(put, collection);
            else if (row.key().kind() == RowKey.HEAD_SPACE) addHead(put, true);
            else if (rules.hold(Rule.KEPT_ROWS_MOVE)) add(put, false);
        }
        if (collection == null) {
            next = page.next().orElseGet(() -> startOfNext(hasKeys));
            return;
        }
        boolean hasRanges = !collection.hasAllElements();
        collection.next =
                page.next().orElse(hasRanges ? collection.key.buried(collection.generation, new byte[1]) : null);
        if (collection.next == null) due.remove(collection);
    }

    private void readIndexed(IndexedHeads heads, Transaction transaction, int bytesMax, IntPredicate hasKeys) {
        for (Page.Row row : heads.readPage(transaction, bytesMax))
            addHead(new WriteSet.Change.Put(row.key(), row.value()), true);
        if (!heads.isRead()) return;
        next = startOfNext(hasKeys);
        indexed = database < RowKey.DATABASES_MAX ? new IndexedHeads(database, moved.span()) : null;
    }

    private RowKey endOf(@Nullable Copied collection) {
        if (collection == null)
            return database < RowKey.DATABASES_MAX
                    ? Key.headsOfSlot(database, moved.span().endSlot())
                    : KeptRows.TO;
        RowKey buried = collection.key.buried(collection.generation);
        return collection.hasAllElements() ? Key.endOfRanges(buried) : Key.elementsOf(buried, true);
    }

    private @Nullable RowKey startOfNext(IntPredicate hasKeys) {
        do database++;
        while (database < RowKey.DATABASES_MAX && !hasKeys.test(database));
        if (database < RowKey.DATABASES_MAX)
            return Key.headsOfSlot(database, moved.span().firstSlot());
        return database == RowKey.DATABASES_MAX ? WaiterReplies.FROM : null;
    }

    // ---- Writes ----

    /// Queues the changes of a record to rows that no later page has.
    ///
    /// @return the weight by which later pages may have grown
    long wrote(WriteSet writeSet) {
        if (!rules.hold(Rule.CHANGES_FOLLOW_COPY)) return 0;
        long ahead = 0;
        List<WriteSet.Change.OfRow> heads = new ArrayList<>(1);
        List<WriteSet.Change.OfRow> others = new ArrayList<>(0);
        for (WriteSet.Change change : writeSet.changes()) {
            // A move carries single rows. So the record's head brings the collection anew.
            if (change instanceof WriteSet.Change.DeleteRange range && range.isOfElements())
                forget(byFirstRow.get(Key.generationRow(range.from())));
            if (!(change instanceof WriteSet.Change.OfRow row)) continue;
            if (row instanceof WriteSet.Change.Put && isAhead(row.key()))
                ahead += new MoveMessage.Row(row, false).weight();
            if (row.key().kind() != RowKey.HEAD_SPACE) others.add(row);
            else if (isPassed(row.key())
                    && moved.hasKey(Key.bytesOfHead(row.key().bytes()))) heads.add(row);
        }
        // First all generations that are given up: a key of the same record may take one of them over.
        heads.forEach(this::forgetReplaced);
        for (WriteSet.Change.OfRow head : heads) addHead(head, false);
        others.forEach(this::wroteOther);
        coveredTime = Math.max(coveredTime, writeSet.time());
        return ahead;
    }

    /// True if a later page may have a row.
    private boolean isAhead(RowKey row) {
        if (row.kind() == RowKey.HEAD_SPACE) return !isPassed(row) && moved.hasKey(Key.bytesOfHead(row.bytes()));
        if (row.kind() != RowKey.ELEMENT_SPACE) return next != null && KeptRows.isOnce(row);
        Copied collection = byFirstRow.get(Key.generationRow(row));
        return collection == null ? next != null : !collection.hasAllElements();
    }

    private boolean isPassed(RowKey head) {
        if (indexed != null) return indexed.isPassed(head);
        return next == null || database >= RowKey.DATABASES_MAX || head.compareTo(next) < 0;
    }

    /// Null unless a change gives its key a value with rows of its own.
    private static @Nullable Head withRows(WriteSet.Change.OfRow change) {
        Head head = change instanceof WriteSet.Change.Put put ? Head.decode(put.value()) : null;
        return head == null || head.generation() == Head.NO_GENERATION ? null : head;
    }

    private void forgetReplaced(WriteSet.Change.OfRow head) {
        Copied former = byHead.get(head.key());
        if (former == null) return;
        Head value = withRows(head);
        if (value != null
                && Key.generationRow(Key.ofHead(head.key()).buried(value)).equals(former.first())) return;
        forget(former);
    }

    private void forget(@Nullable Copied former) {
        if (former == null) return;
        byHead.remove(former.key.head());
        byFirstRow.remove(former.first());
        unread.remove(former);
        brought.remove(former);
    }

    private void wroteOther(WriteSet.Change.OfRow row) {
        if (row.key().space() == RowKey.STATE_SPACE) {
            if (moved.hasState(row.key(), row.newValue()) && rules.hold(Rule.KEPT_ROWS_MOVE)) add(row, false);
        } else if (Generations.isInKey(row.key()) && !byFirstRow.isEmpty()) {
            Copied collection = byFirstRow.get(Key.generationRow(row.key()));
            if (collection == null) return;
            // The target deletes the elements of a buried range once, so all of them must be there by then.
            boolean isRange = row.key().bytes().length > Key.ELEMENT_PREFIX;
            if (row.key().kind() == RowKey.ELEMENT_SPACE || isRange && collection.hasAllElements())
                add(row, collection);
        }
    }

    // ---- The queue ----

    private void addHead(WriteSet.Change.OfRow head, boolean isNew) {
        Head value = withRows(head);
        if (value == null) {
            add(head, isNew);
            return;
        }
        Copied collection = byHead.computeIfAbsent(head.key(), row -> {
            var found = new Copied(++collectionCount, Key.ofHead(row).holding(value), value.generation());
            byFirstRow.put(found.first(), found);
            if (isNew) {
                unread.add(found);
            } else if (value.generation() > coveredTime) {
                found.next = null; // the record that creates it has all its rows
            } else {
                brought.add(found);
                broughtCount++;
            }
            return found;
        });
        add(Generations.map(head, _ -> collection.number), isNew);
    }

    private void add(WriteSet.Change.OfRow change, Copied of) {
        add(Generations.map(change, _ -> of.number), false);
    }

    private void add(WriteSet.Change.OfRow change, boolean isNew) {
        queue.add(new MoveMessage.Row(change, isNew));
        queuedWeight += queue.getLast().weight();
    }
}
