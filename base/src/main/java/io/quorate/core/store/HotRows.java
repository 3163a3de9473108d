package io.quorate.core.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Data about single rows that are read again and again: a long value or the head of a key, which the [RowCache] would
/// search and copy for each read, and a number that is derived from a key's value.
///
/// Each row has one place, where another row replaces it. A short head gives way to all else. A write
/// replaces a short head, and else empties the place.
final class HotRows {
    /// Shortest value that counts as long. Of shorter ones only heads are kept, which every command reads.
    static final int VALUE_BYTES_MIN = 4_096;

    /// Reads of a row in a row, among those of its place, from which on its value is kept. Values that are kept only
    /// briefly would burden the garbage collector.
    static final int READS_MIN = 3;

    /// Value of [Entry#derived] without a number.
    static final long UNKNOWN = -1;

    /// A power of two.
    private static final int PLACES = 1 << 10;

    private static final class Entry {
        private final int partition;
        private final RowKey key;
        private @Nullable Version version;
        private long derived = UNKNOWN;

        Entry(int partition, RowKey key) {
            this.partition = partition;
            this.key = key;
        }
    }

    private final long bytesMax;
    private final @Nullable Entry[] entries = new Entry[PLACES];
    private final Repeats reads = new Repeats(PLACES);

    /// The reads of short heads. They are so many that they would hide those of long values.
    private final Repeats shortReads = new Repeats(PLACES);

    /// Memory of the values.
    private long bytes;

    private boolean isEmpty = true;

    /// The place that is emptied next to make room.
    private int hand;

    /// @param bytesMax most memory for values
    HotRows(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// The newest version of a row; null if it is not kept.
    @Nullable
    Version version(int partition, RowKey key) {
        Entry entry = find(partition, key);
        return entry == null ? null : entry.version;
    }

    /// Learns that the newest version of a row was copied for a read.
    void copied(int partition, Version version) {
        RowKey key = version.key;
        boolean isShort = version.value().length < VALUE_BYTES_MIN;
        if (isShort && key.kind() != RowKey.HEAD_SPACE) return;
        if ((isShort ? shortReads : reads).count(key.hashCode()) >= READS_MIN) keep(partition, version);
    }

    private void keep(int partition, Version version) {
        int length = version.value().length;
        if (length > bytesMax || bytesMax == 0 || !fits(version.key)) return;
        Entry other = entries[placeOf(version.key)];
        boolean isTaken = other != null
                && (other.derived != UNKNOWN && !other.key.equals(version.key)
                        || other.version != null && other.version.value().length >= VALUE_BYTES_MIN);
        if (length < VALUE_BYTES_MIN && (isTaken || bytes + length > bytesMax)) return;
        for (; bytes + length > bytesMax; hand = (hand + 1) % PLACES) empty(hand);
        Entry entry = entryOf(partition, version.key);
        if (entry.version != null) return;
        entry.version = new Version(version.key, version.value(), version.lsn); // without the records that it came from
        bytes += length;
    }

    /// The number that was [derived][#derive] from the newest version of a row, or [#UNKNOWN].
    long derived(int partition, RowKey key) {
        Entry entry = find(partition, key);
        return entry == null ? UNKNOWN : entry.derived;
    }

    void derive(int partition, RowKey key, long number) {
        if (bytesMax > 0 && fits(key)) entryOf(partition, key).derived = number;
    }

    /// Learns of a write to a row, in any partition.
    void wrote(int partition, Version version) {
        RowKey key = version.key;
        Entry entry = isEmpty ? null : entries[placeOf(key)];
        if (entry == null || entry.key.hashCode() != key.hashCode()) return;
        int length = version.value().length;
        long more = entry.version == null ? 0 : length - entry.version.value().length;
        boolean stays = entry.version != null
                && key.kind() == RowKey.HEAD_SPACE
                && length < VALUE_BYTES_MIN
                && bytes + more <= bytesMax
                && entry.partition == partition
                && entry.key.equals(key);
        if (!stays) {
            empty(placeOf(key));
            return;
        }
        entry.version = version;
        entry.derived = UNKNOWN;
        bytes += more;
    }

    void clear() {
        if (isEmpty) return;
        Arrays.fill(entries, null);
        bytes = 0;
        isEmpty = true;
    }

    private static boolean fits(RowKey key) {
        return key.bytes().length <= Signposts.KEY_BYTES_MAX;
    }

    private @Nullable Entry find(int partition, RowKey key) {
        Entry entry = isEmpty ? null : entries[placeOf(key)];
        return entry != null && entry.partition == partition && entry.key.equals(key) ? entry : null;
    }

    private Entry entryOf(int partition, RowKey key) {
        Entry entry = find(partition, key);
        if (entry != null) return entry;
        empty(placeOf(key));
        entry = new Entry(partition, key);
        entries[placeOf(key)] = entry;
        isEmpty = false;
        return entry;
    }

    private void empty(int place) {
        Entry entry = entries[place];
        if (entry != null && entry.version != null) bytes -= entry.version.value().length;
        entries[place] = null;
    }

    private static int placeOf(RowKey key) {
        return key.hashCode() & PLACES - 1;
    }
}
