package io.quorate.core.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The next row behind a row, for rows that were added at the end of their range. A reader that follows the writer
/// finds it here, without a search in the order of rows.
///
/// A successor may have been deleted since, which a reader notices. No row may ever lie between the two: so all are
/// forgotten when another node may have written. Only ranges where nothing returns to an earlier place can use this.
///
/// Each pair has one place, where a later one replaces it. A map with thousands of short-lived entries would cost the
/// collector more than the searches that it spares.
public final class Successors {
    /// Number of places, a power of two.
    private static final int PLACES = 1 << 10;

    private final @Nullable RowKey[] lasts = new RowKey[PLACES];
    private final @Nullable RowKey[] added = new RowKey[PLACES];

    Successors() {}

    /// The row behind a row; null if it is not known.
    public @Nullable RowKey of(RowKey row) {
        int place = placeOf(row);
        RowKey last = lasts[place];
        return last != null && last.equals(row) ? added[place] : null;
    }

    /// Remembers that a row was added behind another one, which was the last.
    public void add(RowKey last, RowKey next) {
        if (next.bytes().length > Signposts.KEY_BYTES_MAX) return;
        int place = placeOf(last);
        lasts[place] = last;
        added[place] = next;
    }

    /// Forgets all.
    public void clear() {
        Arrays.fill(lasts, null);
        Arrays.fill(added, null);
    }

    private static int placeOf(RowKey row) {
        int hash = row.hashCode();
        return (hash ^ hash >>> 16) & PLACES - 1;
    }
}
