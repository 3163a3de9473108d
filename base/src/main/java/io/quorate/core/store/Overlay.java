package io.quorate.core.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Records that are written but not yet applied to the store, in order of keys. Together with the store below,
/// they are the newest state.
///
/// The overlay is a stack of layers, each with the changes of some thousand records. The oldest layer is
/// dropped as a whole once the store has all its records, which costs the same for one row and for thousands.
/// So the oldest layer may hold records that the store has already; its versions are never older than those of
/// the store.
final class Overlay {
    /// Newest first.
    private final Deque<Layer> layers = new ArrayDeque<>();

    private final RowMemory memory;
    private boolean isSealed;

    /// @param memory counts the approximate memory of the records
    Overlay(RowMemory memory) {
        this.memory = memory;
    }

    /// The newest version of a row if a record has written or deleted the row; otherwise null.
    @Nullable
    Version get(RowKey key) {
        for (Layer layer : layers) {
            Version version = layer.get(key);
            if (version != null) return version;
        }
        return null;
    }

    /// The version of a row after the record `lsn`, which may be a deletion; null if no record up to there has
    /// written the row.
    @Nullable
    Version getAsOf(RowKey key, long lsn) {
        for (Layer layer : layers) {
            Version version = layer.getAsOf(key, lsn);
            if (version != null) return version;
        }
        return null;
    }

    /// The written rows with `from <= key < to` in order, including deletions of single rows. Rows that a later
    /// record has deleted with a range are left out; [#deletesRangeWith] reports them.
    Iterator<Version> range(RowKey from, RowKey to) {
        if (layers.isEmpty()) return List.<Version>of().iterator();
        return newest(from, to, deletesRanges() ? this::isDeletedLater : _ -> false);
    }

    private Iterator<Version> newest(RowKey from, RowKey to, Predicate<Version> isLeftOut) {
        List<Iterator<Version>> all = new ArrayList<>(layers.size());
        for (Layer layer : layers) all.add(layer.range(from, to));
        return new NewestVersions(all, isLeftOut);
    }

    /// As [#range], but without the records after `lsn`.
    Iterator<Version> rangeAsOf(RowKey from, RowKey to, long lsn) {
        List<Version> shown = new ArrayList<>();
        boolean deletesRanges = deletesRanges();
        newest(from, to, _ -> false).forEachRemaining(newest -> {
            Version version = newest.lsn <= lsn && !deletesRanges ? newest : getAsOf(newest.key, lsn);
            if (version != null) shown.add(version);
        });
        return shown.iterator();
    }

    private boolean isDeletedLater(Version version) {
        for (Layer layer : layers) if (layer.deletedAt(version.key) > version.lsn) return true;
        return false;
    }

    /// True if any record deletes a range.
    boolean deletesRanges() {
        for (Layer layer : layers) if (layer.rangeCount() > 0) return true;
        return false;
    }

    /// True if any record deletes a range with this row. A version found by [#get] may be newer than that
    /// deletion.
    boolean deletesRangeWith(RowKey key) {
        return deletesRangeWith(key, Long.MAX_VALUE);
    }

    /// As above, but without the records after `lsn`.
    boolean deletesRangeWith(RowKey key, long lsn) {
        for (Layer layer : layers) if (layer.deletedAt(key, lsn) != 0) return true;
        return false;
    }

    /// Puts the next record into a new layer, so that the present layers can be dropped as soon as the store
    /// has their records.
    void seal() {
        isSealed = true;
    }

    /// Adds a record.
    ///
    /// @return number of its rows that a recent record has written, too
    int write(long lsn, WriteSet writeSet) {
        long size = writeSet.bytes();
        if (hasManyChanges(writeSet) || size > Records.ENCODED_BYTES_MAX) {
            Layer own = Layer.ofLarge(lsn, writeSet);
            layers.push(own);
            memory.overlayGrew(own.bytes());
            return 0;
        }
        Layer top = layers.peek();
        if (top == null || top.isFull() || isSealed) {
            top = top == null ? new Layer() : top.next();
            layers.push(top);
            isSealed = false;
        }
        long before = top.bytes();
        int repeatedCount = top.add(lsn, writeSet, size);
        memory.overlayGrew(top.bytes() - before);
        return repeatedCount;
    }

    /// True if the changes of a record would fill a layer.
    static boolean hasManyChanges(WriteSet writeSet) {
        return writeSet.changes().size() >= Layer.CHANGES_MAX;
    }

    /// The newest layer. The overlay must not be empty.
    Layer top() {
        return layers.getFirst();
    }

    /// Drops the layers whose records the store has: all without a record above a sequence number.
    void dropThrough(long lsn) {
        for (Layer oldest; (oldest = layers.peekLast()) != null && oldest.lastLsn() <= lsn; ) {
            layers.removeLast();
            memory.overlayGrew(-oldest.bytes());
        }
    }

    /// Drops all layers.
    void clear() {
        for (Layer layer : layers) memory.overlayGrew(-layer.bytes());
        layers.clear();
    }

    /// Sequence number of the newest record; 0 if there is none.
    long lastLsn() {
        Layer newest = layers.peek();
        return newest == null ? 0 : newest.lastLsn();
    }

    /// Removes the records above a sequence number. A layer with some of them is rebuilt from its other
    /// records, because it does not keep the overwritten versions of a row.
    ///
    /// @return the write sets of the removed records, newest first
    List<WriteSet> cutAfter(long lsn) {
        List<WriteSet> cut = new ArrayList<>();
        for (Layer newest; (newest = layers.peek()) != null && newest.lastLsn() > lsn; ) {
            layers.pop();
            memory.overlayGrew(-newest.bytes());
            Records records = newest.records();
            int keptCount = records.count();
            while (keptCount > 0 && records.lsn(keptCount - 1) > lsn) cut.add(records.writeSet(--keptCount));
            for (int i = 0; i < keptCount; i++) write(records.lsn(i), records.writeSet(i));
        }
        return cut;
    }
}
