package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Successive records of a partition that wait for the store, encoded in one array. Records are only ever added.
///
/// As objects, the waiting records would outlive the young generation, and fill the old one. A large record is not
/// worth a copy: it stays an object, and is the only record here.
///
/// The index of a record counts from 0. The place of a change is its offset in the array.
public final class Records {
    /// Most bytes of keys and values in a record that is encoded.
    static final int ENCODED_BYTES_MAX = 256 << 10;

    private static final int FIRST_RECORDS = 8;
    private static final int FIRST_BYTES = 256;

    /// A record without its changes.
    ///
    /// @param bytes see [#bytes(int)]
    public record Summary(long time, long keyCountChange, long expiringCountChange, int changeCount, long bytes) {}

    private final ByteSink encoded;
    private final @Nullable WriteSet large;
    private long[] lsns;
    /// Offset of each record in the array.
    private int[] starts;

    private int count;

    private Records(int bytes, int records, @Nullable WriteSet large) {
        encoded = new ByteSink(bytes);
        lsns = new long[records];
        starts = new int[records];
        this.large = large;
    }

    /// An empty array.
    Records() {
        this(FIRST_BYTES, FIRST_RECORDS, null);
    }

    /// An empty array, with room for an eighth more records than this array has.
    Records next() {
        return new Records(FIRST_BYTES + encoded.size() + encoded.size() / 8, FIRST_RECORDS + count + count / 8, null);
    }

    /// A single record that is not encoded. The write set is kept, not copied.
    public static Records ofOne(long lsn, WriteSet writeSet) {
        var records = new Records(0, 1, writeSet);
        records.lsns[records.count++] = lsn;
        return records;
    }

    /// Begins a record. [#put] must follow for each of its changes.
    void begin(long lsn, WriteSet writeSet) {
        if (large != null) throw new IllegalStateException("a record behind a large one");
        if (count == lsns.length) {
            lsns = Arrays.copyOf(lsns, 2 * count);
            starts = Arrays.copyOf(starts, 2 * count);
        }
        lsns[count] = lsn;
        starts[count++] = encoded.size();
        writeSet.encodeHead(encoded);
    }

    /// Adds a change to the last record.
    ///
    /// @return its place, above 0
    int put(WriteSet.Change change) {
        int place = encoded.size();
        WriteSet.encode(change, encoded);
        return place;
    }

    /// Number of records.
    public int count() {
        return count;
    }

    /// The sequence number of a record.
    public long lsn(int index) {
        return lsns[index];
    }

    /// The encoded size of a record; of a large one, the size of its keys and values.
    public long bytes(int index) {
        return large != null ? large.bytes() : end(index) - starts[index];
    }

    /// The figures of a record.
    public Summary summary(int index) {
        long bytes = bytes(index);
        if (large != null) {
            int changes = large.changes().size();
            return new Summary(large.time(), large.keyCountChange(), large.expiringCountChange(), changes, bytes);
        }
        ByteSource source = from(starts[index]);
        return new Summary(
                source.getLong(), source.getSignedVarint(), source.getSignedVarint(), (int) source.getVarint(), bytes);
    }

    /// The write sets of the records with `from <= index < to`; at least one. Further records may be added while
    /// another thread reads them.
    public WriteSets writeSets(int from, int to) {
        if (large != null) return WriteSets.of(List.of(large));
        return new WriteSets.Encoded(encoded.array(), starts[from], end(to - 1));
    }

    WriteSet writeSet(int index) {
        return large != null ? large : WriteSet.decode(from(starts[index]));
    }

    private int end(int index) {
        return index + 1 < count ? starts[index + 1] : encoded.size();
    }

    /// True if the change at a place is to this row.
    boolean hasKey(int place, RowKey key) {
        ByteSource source = from(place + 1);
        int length = source.getCount(1);
        int start = source.position();
        return Arrays.equals(encoded.array(), start, start + length, key.bytes(), 0, key.bytes().length);
    }

    /// The row of the change at a place.
    RowKey key(int place) {
        return new RowKey(from(place + 1).getSized());
    }

    /// True if the change at a place deletes its row.
    boolean isDeletion(int place) {
        return encoded.array()[place] == WriteSet.DELETE;
    }

    /// A copy of the value that the change at a place puts.
    byte[] newValue(int place) {
        ByteSource source = from(place + 1);
        source.skip(source.getCount(1));
        return source.getSized();
    }

    private ByteSource from(int place) {
        return new ByteSource(encoded.array(), place, encoded.size() - place);
    }
}
