package io.quorate.core.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Finds the changes to each row in encoded [Records]: a hash table of numbers with the newest change, and a list
/// of the changes that were replaced. Nothing is ever removed.
///
/// A slot holds `| low bits of the key's hash 28 | index of the record 14 | place of the change 22 |`, or 0 if it is
/// free.
final class ChangeTable {
    private static final int PLACE_BITS = 22;
    private static final int INDEX_BITS = 14;
    private static final int HASH_SHIFT = PLACE_BITS + INDEX_BITS;
    /// A power of two.
    private static final int FIRST_SLOTS = 16;

    private final Records records;
    private long[] slots;
    private int count;
    /// Places of the changes that replaced another change, ascending.
    private int[] replacing = {};
    /// Former content of the slot, for each place in [#replacing].
    private long[] replaced = {};

    private int replacedCount;

    /// @param expectedCount rows for which there is room from the start
    ChangeTable(Records records, int expectedCount) {
        this.records = records;
        slots = new long[Math.max(FIRST_SLOTS, 4 * Integer.highestOneBit(expectedCount))];
    }

    /// Number of rows.
    int count() {
        return count;
    }

    /// The version of a row after the record `lsn`; null if no record up to there has written the row. The cost grows
    /// with the number of later changes to the row.
    @Nullable
    Version get(RowKey key, long lsn) {
        long entry = slots[slotOf(key)];
        while (entry != 0 && lsnOf(entry) > lsn) {
            int at = Arrays.binarySearch(replacing, 0, replacedCount, placeOf(entry));
            entry = at < 0 ? 0 : replaced[at];
        }
        return entry == 0 ? null : new Version(key, records, placeOf(entry), lsnOf(entry));
    }

    private long lsnOf(long entry) {
        return records.lsn((int) (entry >>> PLACE_BITS) & (1 << INDEX_BITS) - 1);
    }

    /// Notes a change of the last record.
    ///
    /// @return true if it replaces a change to the same row
    boolean put(RowKey key, int place) {
        int index = records.count() - 1;
        if (index >>> INDEX_BITS != 0 || place >>> PLACE_BITS != 0) {
            throw new IllegalStateException("a layer with record " + index + " at " + place);
        }
        int slot = slotOf(key);
        boolean isThere = slots[slot] != 0;
        if (isThere) noteReplaced(slots[slot], place);
        slots[slot] = (long) key.hashCode() << HASH_SHIFT | (long) index << PLACE_BITS | place;
        if (!isThere && ++count > slots.length / 2) grow();
        return isThere;
    }

    private void noteReplaced(long entry, int newPlace) {
        if (replacedCount == replaced.length) {
            replacing = Arrays.copyOf(replacing, Math.max(FIRST_SLOTS, 2 * replacedCount));
            replaced = Arrays.copyOf(replaced, replacing.length);
        }
        replacing[replacedCount] = newPlace;
        replaced[replacedCount++] = entry;
    }

    /// The slot of a row; for a new row, a free slot.
    private int slotOf(RowKey key) {
        long hash = (long) key.hashCode() << HASH_SHIFT >>> HASH_SHIFT;
        int mask = slots.length - 1;
        int slot = (int) hash & mask;
        for (long entry; (entry = slots[slot]) != 0; slot = slot + 1 & mask) {
            if (entry >>> HASH_SHIFT == hash && records.hasKey(placeOf(entry), key)) break;
        }
        return slot;
    }

    private static int placeOf(long entry) {
        return (int) entry & (1 << PLACE_BITS) - 1;
    }

    private void grow() {
        long[] former = slots;
        slots = new long[2 * former.length];
        int mask = slots.length - 1;
        for (long entry : former) {
            if (entry == 0) continue;
            int slot = (int) (entry >>> HASH_SHIFT) & mask;
            while (slots[slot] != 0) slot = slot + 1 & mask;
            slots[slot] = entry;
        }
    }
}
