package io.quorate.core.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The next row behind a row, for rows that were added at the end of their range. A reader that follows the writer
/// finds it here, without a search in the order of rows.
///
/// A successor may have been deleted since, which a reader notices. No row may ever lie between the two: so all are
/// forgotten when another node may have written. A range gets a new stamp when its end returns to an earlier place.
/// Two partitions may give out the same generation, so each finds only its own pairs.
///
/// Each pair has one place, where a later one replaces it. A map with thousands of short-lived entries would cost the
/// collector more than the searches that it spares.
final class Successors {
    /// Number of places, a power of two.
    private static final int PLACES = 1 << 10;

    private final @Nullable RowKey[] lasts = new RowKey[PLACES];
    private final @Nullable RowKey[] added = new RowKey[PLACES];
    private final int[] partitions = new int[PLACES];
    private final long[] stamps = new long[PLACES];

    /// The row behind a row; null if it is not known under this stamp.
    @Nullable
    RowKey of(int partition, long stamp, RowKey row) {
        int place = placeOf(row);
        if (partitions[place] != partition || stamps[place] != stamp) return null;
        RowKey last = lasts[place];
        return last != null && last.equals(row) ? added[place] : null;
    }

    /// Remembers that a row was added behind another one, which was the last.
    void add(int partition, long stamp, RowKey last, RowKey next) {
        if (next.bytes().length > Signposts.KEY_BYTES_MAX) return;
        int place = placeOf(last);
        lasts[place] = last;
        added[place] = next;
        partitions[place] = partition;
        stamps[place] = stamp;
    }

    /// Forgets all.
    void clear() {
        Arrays.fill(lasts, null);
        Arrays.fill(added, null);
    }

    private static int placeOf(RowKey row) {
        int hash = row.hashCode();
        return (hash ^ hash >>> 16) & PLACES - 1;
    }
}
