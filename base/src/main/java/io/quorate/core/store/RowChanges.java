package io.quorate.core.store;

import io.quorate.core.store.WriteSet.Change;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The last change to each row that a transaction writes, in the order of first changes.
///
/// Nearly every transaction writes one or two rows. A few changes are searched one by one, more of them through
/// an index.
final class RowChanges {
    /// Most changes that are searched without an index.
    private static final int UNINDEXED_MAX = 8;
    /// Most changes that are searched for a range without being sorted.
    private static final int UNSORTED_MAX = 32;

    private static final long[] NO_INDEX = {};

    /// An array instead of a list: one object less for each transaction that writes.
    private Change.OfRow[] all = new Change.OfRow[2];

    private int size;
    /// A hash table with linear probing: `| hash of the key 32 | index in all + 1, 32 |`, or 0 for a free slot. At most
    /// half full. Empty if there are few changes.
    private long[] index = NO_INDEX;
    /// The changes in order of keys. Null until a range is listed, and again after many changes since the last
    /// listing.
    private @Nullable NavigableMap<RowKey, Version> sorted;
    /// Number of changes since the last listing.
    private int unlistedCount;

    int size() {
        return size;
    }

    /// The change to a row; null if there is none.
    Change.@Nullable OfRow get(RowKey key) {
        int place = placeOf(key);
        return place < 0 ? null : all[place];
    }

    /// Adds a change, or replaces the earlier change to the same row.
    ///
    /// @return the earlier change; null if there was none
    Change.@Nullable OfRow put(Change.OfRow change) {
        int place = placeOf(change.key());
        if (sorted != null) keepOrder(sorted, change);
        if (place >= 0) {
            Change.OfRow former = all[place];
            all[place] = change;
            return former;
        }
        if (size == all.length) all = Arrays.copyOf(all, 2 * size);
        all[size++] = change;
        if (2 * size > index.length && size > UNINDEXED_MAX) {
            index = new long[4 * Integer.highestOneBit(size)];
            for (int i = 0; i < size; i++) addToIndex(i);
        } else if (index.length > 0) {
            addToIndex(size - 1);
        }
        return null;
    }

    private void addToIndex(int place) {
        RowKey key = all[place].key();
        index[slotOf(key)] = (long) key.hashCode() << Integer.SIZE | place + 1;
    }

    /// Forgets the row that was added last. No search for another row passes its slot, which was free for them.
    void removeLast() {
        RowKey key = all[size - 1].key();
        if (index.length > 0) index[slotOf(key)] = 0;
        if (sorted != null) sorted.remove(key);
        size--;
    }

    /// Keeps the order up to date until there are more changes than were listed. After that, most of the order
    /// would be maintained for nothing, so the next listing sorts again.
    private void keepOrder(NavigableMap<RowKey, Version> order, Change.OfRow change) {
        if (++unlistedCount > order.size()) sorted = null;
        else order.put(change.key(), versionOf(change));
    }

    /// Adds all changes to the end of a list.
    void addTo(List<Change> list) {
        for (int i = 0; i < size; i++) list.add(all[i]);
    }

    /// The written rows with `from <= key < to` in order, including deletions. Only a transaction that lists
    /// rows after it has written some pays for sorting.
    Iterator<Version> range(RowKey from, RowKey to) {
        unlistedCount = 0;
        if (sorted == null) {
            sorted = new TreeMap<>();
            for (int i = 0; i < size; i++) sorted.put(all[i].key(), versionOf(all[i]));
        }
        return sorted.subMap(from, true, to, false).values().iterator();
    }

    /// True if a row with `from <= key < to` is changed.
    boolean hasAny(RowKey from, RowKey to) {
        if (size > UNSORTED_MAX) return range(from, to).hasNext();
        for (int i = 0; i < size; i++)
            if (all[i].key().compareTo(from) >= 0 && all[i].key().compareTo(to) < 0) return true;
        return false;
    }

    private static Version versionOf(Change.OfRow change) {
        return new Version(change.key(), change.newValue(), 0);
    }

    private int placeOf(RowKey key) {
        if (index.length > 0) return (int) index[slotOf(key)] - 1;
        for (int i = 0; i < size; i++) if (all[i].key().equals(key)) return i;
        return -1;
    }

    /// The slot of a key in the index, or the free slot where the key would be added.
    private int slotOf(RowKey key) {
        int mask = index.length - 1;
        int slot = key.hashCode() & mask;
        for (long entry; (entry = index[slot]) != 0; slot = slot + 1 & mask)
            if (entry >> Integer.SIZE == key.hashCode()
                    && all[(int) entry - 1].key().equals(key)) break;
        return slot;
    }
}
