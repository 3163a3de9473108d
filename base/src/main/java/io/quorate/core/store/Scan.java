package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request for rows in order. Scans have value equality, so that the page of a repeated scan is found again.
///
/// @param from first possible key
/// @param to end of the range, exclusive
/// @param rowCountMax most rows that are read, at least 1; [#UNBOUNDED] only if the filter keeps few of them, or
///     has a [bound][Filter#keptCountMax]
/// @param filter selects the part of each row to keep; has value equality
public record Scan(RowKey from, RowKey to, int rowCountMax, Filter filter) {
    /// No limit to the number of rows that are read.
    public static final int UNBOUNDED = Integer.MAX_VALUE;

    /// Selects the part of each row that a scan keeps. Runs on a reader's thread, so its answers must depend on
    /// the row alone; has value equality.
    @FunctionalInterface
    public interface Filter {
        /// @param key the row key's bytes
        /// @param value the row's value
        Keep keep(byte[] key, byte[] value);

        /// Number of kept rows after which a page from the store may end.
        default int keptCountMax() {
            return UNBOUNDED;
        }

        /// The kept part of a value in the form in which the page has it.
        ///
        /// @param length length of the whole value
        default byte[] converted(byte[] key, byte[] part, int length) {
            return part;
        }

        /// Bytes of keys and values, kept or not, after which a page from the store ends.
        default long pageBytesMax() {
            return equals(ALL) ? PAGE_BYTES_MAX : Long.MAX_VALUE;
        }

        /// True for the scans of a bulk read: their rows are not read again, and other reads must not wait for them.
        default boolean isBulk() {
            return false;
        }

        /// True if the filter needs only the [#PREFIX_BYTES] of a value, keeps no more, and may run on the shard's
        /// thread. A short scan with such a filter may be answered at once, from cached ranges.
        default boolean needsOnlyPrefixes() {
            return false;
        }

        /// True if the reader's thread should offer its processor to other threads every few rows.
        default boolean givesWay() {
            return false;
        }
    }

    /// The part of a row that a scan keeps.
    public enum Keep {
        /// Nothing: the row is left out.
        NOTHING,
        /// The key, with an empty value.
        KEY,
        /// The key and the first [#PREFIX_BYTES] bytes of the value. Of a head row, these are all but the
        /// content.
        PREFIX,
        /// The key and the value.
        ROW
    }

    /// Most bytes of a value that [Keep#PREFIX] keeps: the part of a [Head] in front of its payload.
    public static final int PREFIX_BYTES = Head.PREFIX_BYTES_MAX;

    private static final byte[] NO_BYTES = new byte[0];

    /// Scans of at most this many rows are cached whatever their filter, because the same rows are likely to be
    /// read again soon. That is a few blocks of small rows.
    private static final int CACHED_ROWS_MAX = 256;

    /// Most rows that are searched in memory in one go, which takes some ten microseconds of the shard's time.
    /// Larger scans are fetched.
    public static final int LOOKED_ROWS_MAX = 1_024;

    /// A page of whole rows ends after this many bytes. It has at least one row.
    public static final long PAGE_BYTES_MAX = 8L << 20;

    /// True if the scan reads at most [#LOOKED_ROWS_MAX] rows.
    boolean isShort() {
        return rowCountMax <= LOOKED_ROWS_MAX;
    }

    /// True if a page with this many bytes of keys and values is full.
    public boolean isFull(long bytes) {
        return bytes >= filter.pageBytesMax();
    }

    /// A page whose next scan begins directly behind its last row, whether there are more rows or not.
    ///
    /// @param rows at least one
    public Page endingWith(List<Page.Row> rows) {
        return new Page(rows, Optional.of(behind(rows.getLast().key())));
    }

    /// The part of this scan up to a row, inclusive.
    Scan endingWith(RowKey last) {
        return between(from, behind(last));
    }

    /// The same scan of another range.
    Scan between(RowKey first, RowKey end) {
        return new Scan(first, end, rowCountMax, filter);
    }

    static RowKey behind(RowKey key) {
        return new RowKey(Arrays.copyOf(key.bytes(), key.bytes().length + 1));
    }

    /// True if the rows are likely to be read again soon. That is so for a scan of few rows, and for a scan of
    /// whole rows that is no larger than one fetched after a search in memory.
    public boolean isWorthCaching() {
        if (filter.isBulk()) return false;
        return rowCountMax <= CACHED_ROWS_MAX || rowCountMax <= wider(LOOKED_ROWS_MAX) && filter.equals(ALL);
    }

    /// The number of rows to fetch after a search in memory has missed some. It is larger than the number
    /// searched, because other clients may add and delete rows meanwhile.
    public static int wider(int rowCountMax) {
        long wider = rowCountMax + rowCountMax / 8L + LOOKED_ROWS_MAX;
        return (int) Math.min(Integer.MAX_VALUE, wider);
    }

    /// Derives the page of this scan from the page of another scan.
    ///
    /// @return null if the other page does not have all of it
    @Nullable
    Page partOf(Scan other, Page found) {
        boolean isInside =
                filter.equals(other.filter) && from.compareTo(other.from) >= 0 && to.compareTo(other.to) <= 0;
        Page part = isInside && filter.equals(ALL) ? partOf(found) : null;
        return part == null ? null : part.withDead(found.deadCount());
    }

    private @Nullable Page partOf(Page found) {
        List<Page.Row> rows = new ArrayList<>();
        for (Page.Row row : found.rows()) {
            if (row.key().compareTo(from) < 0) continue;
            if (row.key().compareTo(to) >= 0) return new Page(rows, Optional.empty());
            if (rows.size() == rowCountMax) return new Page(rows, Optional.of(row.key()));
            rows.add(row);
        }
        boolean isWhole = found.next().isEmpty() || found.next().get().compareTo(to) >= 0;
        if (isWhole) return new Page(rows, Optional.empty());
        return rows.isEmpty() ? null : new Page(rows, found.next());
    }

    /// Adds the part of a row that the filter keeps to the rows of a page.
    ///
    /// @return the bytes that count for [#isFull]: those of the row, or of its converted form if that is longer
    public long keep(byte[] key, byte[] value, List<Page.Row> rows) {
        byte[] kept = kept(key, value);
        if (kept != null) rows.add(new Page.Row(new RowKey(key), kept, value.length));
        return key.length + (long) Math.max(value.length, kept == null ? 0 : kept.length);
    }

    /// The part of a value that the filter keeps; null if it leaves the row out.
    byte @Nullable [] kept(byte[] key, byte[] value) {
        byte[] part = switch (filter.keep(key, value)) {
            case NOTHING -> null;
            case KEY -> NO_BYTES;
            case PREFIX -> value.length <= PREFIX_BYTES ? value : Arrays.copyOf(value, PREFIX_BYTES);
            case ROW -> value;
        };
        return part == null ? null : filter.converted(key, part, value.length);
    }

    /// Keeps the prefix of each value. A constant, so that equal scans are equal.
    public static final Filter PREFIXES = (key, value) -> Keep.PREFIX;

    /// A scan for the prefix of one head row. Its cost in memory does not depend on the size of the value.
    public static Scan prefixOf(RowKey key) {
        return new Scan(key, behind(key), 1, PREFIXES);
    }

    /// True for a scan made by [#prefixOf]. To look up the one row costs less than to seek to it.
    public boolean isPrefixOfOneRow() {
        return rowCountMax == 1 && filter.equals(PREFIXES);
    }

    /// Keeps the keys alone. A constant, so that equal scans are equal.
    public static final Filter KEYS = (key, value) -> Keep.KEY;

    /// Keeps every row whole. A constant, so that equal scans are equal.
    public static final Filter ALL = (key, value) -> Keep.ROW;
}
