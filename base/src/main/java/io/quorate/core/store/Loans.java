package io.quorate.core.store;

import io.quorate.core.store.WriteSet.Change.DeleteRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The collections whose rows `MOVE` has left in their former database. A flush of that database spares these rows, and
/// a flush of the key's database buries them.
///
/// Only a single node has loans. A flush over several partitions deletes the same ranges in all of them.
///
/// @param row the value of [#ROW]: `| key of the row that would bury the rows | database of the key u8 |` for each loan
public record Loans(byte[] row) {

    /// `FLUSHALL` deletes this row, and `FLUSHDB` does not.
    public static final RowKey ROW = new RowKey(new byte[] {RowKey.STATE_SPACE, 0});

    static final Loans NONE = new Loans(new byte[0]);

    /// Each change rewrites the row, and a flush deletes two more ranges for each loan.
    private static final int COUNT_MAX = 1_024;

    private static final int BYTES = Key.ELEMENT_PREFIX + 1;

    boolean isFull() {
        return row.length == COUNT_MAX * BYTES;
    }

    /// The loans after one was added for a [borrowed][Head#isBorrowed] value.
    Loans with(Key key, Head value) {
        byte[] more = Arrays.copyOf(row, row.length + BYTES);
        System.arraycopy(key.buried(value).bytes(), 0, more, row.length, Key.ELEMENT_PREFIX);
        more[more.length - 1] = (byte) key.database();
        return new Loans(more);
    }

    /// @param buried names the rows of one of the loans
    Loans without(RowKey buried) {
        int at = 0;
        while (!Arrays.equals(row, at, at + Key.ELEMENT_PREFIX, buried.bytes(), 0, Key.ELEMENT_PREFIX)) at += BYTES;
        byte[] fewer = Arrays.copyOf(row, row.length - BYTES);
        System.arraycopy(row, at + BYTES, fewer, at, fewer.length - at);
        return new Loans(fewer);
    }

    /// The rows that would bury the loans of a database's keys.
    List<RowKey> borrowedBy(int database) {
        List<RowKey> found = new ArrayList<>();
        for (int at = 0; at < row.length; at += BYTES) if (row[at + BYTES - 1] == database) found.add(buried(at));
        return found;
    }

    /// The rows that would bury all loans, in order.
    public List<RowKey> all() {
        List<RowKey> all = new ArrayList<>();
        for (int at = 0; at < row.length; at += BYTES) all.add(buried(at));
        all.sort(null);
        return all;
    }

    private RowKey buried(int at) {
        return new RowKey(Arrays.copyOfRange(row, at, at + Key.ELEMENT_PREFIX));
    }

    /// The ranges that a flush of a database deletes. Lent elements and their buried ranges are left out. Other burials
    /// are deleted: a command that builds a value in pieces notices a flush by its missing burial.
    List<DeleteRange> rowsOf(int database) {
        List<RowKey> lent = all();
        lent.removeIf(buried -> buried.database() != database);
        List<DeleteRange> ranges = new ArrayList<>(DatabaseCounts.rowsOf(database));

        for (RowKey buried : lent) spare(ranges, Key.elementsOf(buried, false), Key.elementsOf(buried, true));
        for (RowKey buried : lent) spare(ranges, buried, Key.endOfRanges(buried));
        return ranges;
    }

    /// Cuts the rows with `from <= key < to` out of the last range.
    private static void spare(List<DeleteRange> ranges, RowKey from, RowKey to) {
        DeleteRange last = ranges.removeLast();
        if (last.from().compareTo(from) < 0) ranges.add(new DeleteRange(last.from(), from));
        ranges.add(new DeleteRange(to, last.to()));
    }
}
