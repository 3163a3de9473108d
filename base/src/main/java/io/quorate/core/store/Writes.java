package io.quorate.core.store;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.WriteSet.Change;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The writes of a transaction: changed rows, and the difference that they make to the number of keys.
///
/// Each head row of a key with a deadline has a row in the index of deadlines, and so has the first deadline of a
/// hash's fields. If both are the same, they share the row. A deleted or replaced head with a generation leaves a row
/// that marks the elements of that generation for deletion.
final class Writes {
    /// Memory of a change beside the bytes of its value, unless its key is long.
    private static final int CHANGE_BYTES = 160;

    private static final int USUAL_KEY_BYTES = 256;

    private static final byte[] NO_BYTES = new byte[0];

    private final long bytesMax;
    private final Rules rules;
    private final RowChanges changes = new RowChanges();
    private long bytes;
    /// Deleted before the other writes.
    private List<Change.DeleteRange> ranges = List.of();
    private long keyCountChange;
    private long expiringCountChange;

    /// For each change since the [#savepoint], the one that it has replaced, or null. Null without a savepoint.
    private @Nullable List<Change.@Nullable OfRow> replaced;

    /// @param bytesMax most bytes that a transaction may write
    Writes(long bytesMax, Rules rules) {
        this.bytesMax = bytesMax;
        this.rules = rules;
    }

    /// These writes, followed by the deletion of some ranges with all keys of one database or of all. A key that was
    /// written there keeps a deletion of its own: it has changed for `WATCH`, even if it did not exist before.
    ///
    /// @param keyCount number of keys in the ranges, these writes included
    /// @param expiringCount number of keys with a deadline in the ranges, these writes included
    Writes thenDelete(List<Change.DeleteRange> more, long keyCount, long expiringCount) {
        var all = new Writes(bytesMax, rules);
        all.ranges = new ArrayList<>(ranges);
        all.ranges.removeAll(more);
        all.ranges.addAll(more);
        all.keyCountChange = keyCountChange - keyCount;
        all.expiringCountChange = expiringCountChange - expiringCount;
        List<Change> earlier = new ArrayList<>(changes.size());
        changes.addTo(earlier);
        for (Change change : earlier) {
            if (!(change instanceof Change.OfRow row)) continue;
            if (!isIn(more, row.key())) {
                all.change(row);
            } else if (row.key().kind() == RowKey.HEAD_SPACE) {
                all.countRemoval(row.key());
                all.delete(row.key());
            }
        }
        return all;
    }

    /// A task that takes back all changes from now on. It works until the next call.
    Runnable savepoint() {
        List<Change.@Nullable OfRow> since = new ArrayList<>();
        replaced = since;
        long formerBytes = bytes;
        long formerKeys = keyCountChange;
        long formerExpiring = expiringCountChange;
        return () -> {
            while (!since.isEmpty()) {
                Change.OfRow former = since.removeLast();
                if (former == null) changes.removeLast();
                else changes.put(former);
            }
            bytes = formerBytes;
            keyCountChange = formerKeys;
            expiringCountChange = formerExpiring;
        };
    }

    /// True if a range with this row was deleted before the other writes.
    boolean deletes(RowKey row) {
        return !ranges.isEmpty() && isIn(ranges, row);
    }

    private static boolean isIn(List<Change.DeleteRange> ranges, RowKey row) {
        return ranges.stream().anyMatch(range -> range.from().compareTo(row) <= 0 && row.compareTo(range.to()) < 0);
    }

    /// Bytes that count towards the limit.
    long bytes() {
        return bytes;
    }

    /// Number of created keys minus number of deleted keys.
    long keyCountChange() {
        return keyCountChange;
    }

    /// The same difference for keys with a deadline.
    long expiringCountChange() {
        return expiringCountChange;
    }

    /// The written value of a row, or [OrderedStore#ABSENT]; null if the row is unchanged.
    byte @Nullable [] value(RowKey row) {
        Change.OfRow change = changes.get(row);
        if (change != null) return change.newValue();
        return deletes(row) ? OrderedStore.ABSENT : null;
    }

    /// The written rows with `from <= key < to` in order, including deletions of single rows.
    Iterator<Version> range(RowKey from, RowKey to) {
        return changes.range(from, to);
    }

    /// True if a row with `from <= key < to` is written or deleted.
    boolean hasAny(RowKey from, RowKey to) {
        return changes.hasAny(from, to);
    }

    /// Sets the head of a key.
    ///
    /// @param former the head that is replaced; null if the key is new
    void putHead(Key key, @Nullable Head former, Head head) {
        if (former == null) keyCountChange++;
        else if (former.expires()) expiringCountChange--;
        if (head.expires()) expiringCountChange++;
        if (former != null) {
            unindex(key, former.deadlineMillis(), head);
            unindex(key, former.fieldDeadlineMillis(), head);
        }
        index(key, head.deadlineMillis(), former);
        index(key, head.fieldDeadlineMillis(), former);
        if (former != null && !former.hasRowsOf(head)) bury(key, former);
        if (head.generation() != Head.NO_GENERATION) unbury(key.buried(head));
        put(key.head(), head.row());
    }

    /// Adds a deadline to the index, unless the former head had it.
    private void index(Key key, long millis, @Nullable Head former) {
        if (millis != Head.NO_DEADLINE && !hasDeadline(former, millis)) put(key.deadline(millis), NO_BYTES);
    }

    /// Removes a deadline from the index, unless the new head has it.
    private void unindex(Key key, long millis, @Nullable Head head) {
        if (millis != Head.NO_DEADLINE && !hasDeadline(head, millis)) delete(key.deadline(millis));
    }

    private static boolean hasDeadline(@Nullable Head head, long millis) {
        return head != null && (head.deadlineMillis() == millis || head.fieldDeadlineMillis() == millis);
    }

    /// Deletes a key.
    ///
    /// @param head the head of the key, with or without the bytes of its value
    void deleteHead(Key key, Head head) {
        keyCountChange--;
        if (head.expires()) expiringCountChange--;
        unindex(key, head.deadlineMillis(), null);
        unindex(key, head.fieldDeadlineMillis(), null);
        bury(key, head);
        delete(key.head());
    }

    /// Marks the elements of a head for deletion.
    private void bury(Key key, Head head) {
        if (head.generation() != Head.NO_GENERATION) put(key.buried(head), NO_BYTES);
    }

    /// Cancels the burial of a generation: a key that was deleted in this transaction had it, and another key has it
    /// now.
    private void unbury(RowKey buried) {
        if (rules.hold(Rule.LIVING_IS_NOT_SWEPT) && changes.get(buried) != null) delete(buried);
    }

    /// Sets the value of a row.
    ///
    /// @return what [#value] was before, but null for a row in a deleted range
    /// @throws TooLargeException if the transaction writes too much
    byte @Nullable [] put(RowKey row, byte[] value) {
        return change(new Change.Put(row, value));
    }

    /// Deletes a row. Returns and throws as [#put].
    byte @Nullable [] delete(RowKey row) {
        return change(new Change.Delete(row));
    }

    private byte @Nullable [] change(Change.OfRow change) {
        Change.OfRow former = changes.put(change);
        if (replaced != null) replaced.add(former);
        add(bytesOf(change) - (former == null ? 0 : bytesOf(former)));
        return former == null ? null : former.newValue();
    }

    /// The key of a deletion is not counted, so that every key can expire.
    private static long bytesOf(Change.OfRow change) {
        return change instanceof Change.Put ? bytesOf(change.key()) + change.newValue().length : CHANGE_BYTES;
    }

    private static long bytesOf(RowKey key) {
        return (long) CHANGE_BYTES + Math.max(0, key.bytes().length - USUAL_KEY_BYTES);
    }

    /// Counts the event that a key will get in a change feed. Throws as [#put].
    void countEvent(Key key) {
        add(bytesOf(key.head()));
    }

    /// Counts the two rows that a new key will get in the [OrderIndex], if the key is long. Throws as [#put].
    void countOrder(RowKey head, Predicate<RowKey> isOrdered) {
        if (head.bytes().length > USUAL_KEY_BYTES && isOrdered.test(head)) add(2 * bytesOf(head));
    }

    /// Counts the rows that go with a long key that a command deletes: its head, and the two of an [OrderIndex].
    /// Throws as [#put].
    void countRemoval(RowKey head) {
        add(3 * (bytesOf(head) - CHANGE_BYTES));
    }

    private void add(long more) {
        bytes += more;
        if (bytes > bytesMax) throw TooLargeException.written(bytesMax);
    }

    /// The writes, to be appended to the log.
    ///
    /// @param time the last hybrid time that the transaction has used
    WriteSet toWriteSet(long time) {
        List<Change> all = new ArrayList<>(changes.size() + ranges.size());
        all.addAll(ranges);
        changes.addTo(all);
        return new WriteSet(time, keyCountChange, expiringCountChange, all);
    }
}
