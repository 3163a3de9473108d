package io.quorate.core.quorum;

import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Digests of a partition's rows, updated by every write: two copies with equal sums hold the same rows.
///
/// A leaf is a fixed range of rows, and its digest the sum of theirs. So an idle partition is compared by one number,
/// and only ranges that differ are read.
final class Leaves {
    static final int COUNT = 1_024;

    private final long firstPlace;
    private final long placesEach;
    private final long[] digests = new long[COUNT];
    /// Rows of each leaf with something to forget.
    private final int[] prunable = new int[COUNT];
    /// The first row that is not counted yet, after a start; null once all are.
    private @Nullable RowKey countedTo;

    /// @param firstSlot first hash slot of the partition
    /// @param slotCount number of its slots, a power of two
    Leaves(int firstSlot, int slotCount) {
        firstPlace = (long) firstSlot << 48;
        placesEach = ((long) slotCount << 48) / COUNT;
        countedTo = from(0);
    }

    // ---- Ranges ----

    /// The first possible row of a leaf; for [#COUNT], the end of the last one.
    RowKey from(int leaf) {
        return CellRow.at(firstPlace + leaf * placesEach);
    }

    private int leafOf(RowKey row) {
        return (int) ((CellRow.placeOf(row) - firstPlace) / placesEach);
    }

    // ---- Updates ----

    /// A row has changed.
    ///
    /// @param digest difference between its new and its old digest
    /// @param prunableCount 1 if it has something to forget now and had not before, -1 for the opposite, else 0
    void changed(RowKey row, long digest, int prunableCount) {
        if (countedTo == null || row.compareTo(countedTo) < 0) add(row, digest, prunableCount);
    }

    private void add(RowKey row, long digest, int prunableCount) {
        int leaf = leafOf(row);
        digests[leaf] += digest;
        if (prunableCount != 0) prunable[leaf] += prunableCount; // seldom, and the array is not in the cache
    }

    /// Counts a row that was there at the start. Rows are counted in order.
    void count(RowKey row, long digest, boolean isPrunable) {
        add(row, digest, isPrunable ? 1 : 0);
    }

    /// All rows in front of this one are counted.
    ///
    /// @param next null once all rows are
    void countedTo(@Nullable RowKey next) {
        countedTo = next;
    }

    /// The first row that is not counted yet; null once all are.
    @Nullable
    RowKey countedTo() {
        return countedTo;
    }

    // ---- Reads ----

    /// The digest of all rows.
    long sum() {
        long sum = 0;
        for (int i = 0; i < COUNT; i++) sum += digests[i] * (2L * i + 1); // equal rows in other leaves differ
        return sum;
    }

    List<Long> digests() {
        List<Long> all = new ArrayList<>(COUNT);
        for (long digest : digests) all.add(digest);
        return all;
    }

    long digest(int leaf) {
        return digests[leaf];
    }

    boolean isPrunable(int leaf) {
        return prunable[leaf] > 0;
    }

    boolean isAnyPrunable() {
        for (int count : prunable) if (count > 0) return true;
        return false;
    }
}
