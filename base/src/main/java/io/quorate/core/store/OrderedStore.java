package io.quorate.core.store;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The port to the rows on disk. The store has committed data only. Each partition has its own rows, in order
/// of row keys.
///
/// Operations that take time pass their result to a consumer, on the shard's thread and never from inside the call.
/// After a crash, the store has the result of a prefix of its changes, which includes at
/// least all changes up to the last completed flush. The [Applied] mark of each partition matches its rows.
///
/// The store knows partitions only by number. Rows of different partitions are different rows, even if their
/// keys are equal.
public interface OrderedStore {
    /// Returned by [#get(int, RowKey)] for a row that does not exist. Compared by identity.
    byte[] ABSENT = new byte[0];
    /// Returned by [#get(int, RowKey)] if the row is not in memory and would have to be read from disk.
    /// Compared by identity.
    byte[] NOT_RESIDENT = new byte[0];

    /// True for [#ABSENT].
    @SuppressWarnings("ReferenceEquality") // a row may well have an empty value
    static boolean isAbsent(byte[] value) {
        return value == ABSENT;
    }

    /// True for [#NOT_RESIDENT].
    @SuppressWarnings("ReferenceEquality")
    static boolean isNotResident(byte[] value) {
        return value == NOT_RESIDENT;
    }

    /// The position up to which a partition's log is applied, with counts. Stored in the same batch as the
    /// rows.
    ///
    /// @param lsn the offset of the last applied record in the partition's log; 0 before the first
    /// @param keyCount number of keys, including expired keys that are not yet deleted
    /// @param expiringCount number of keys that have a deadline, passed or not
    /// @param time highest hybrid time of an applied record
    /// @param outline further data about the log, in a format of the layer above; kept, not copied; empty if
    ///     the log is never truncated
    record Applied(long lsn, long keyCount, long expiringCount, long time, byte[] outline) {
        private static final byte[] NO_OUTLINE = new byte[0];

        /// The mark of a partition without data in the store.
        public static final Applied NOTHING = new Applied(0, 0, 0, 0);

        /// A mark for a log that is never truncated.
        public Applied(long lsn, long keyCount, long expiringCount, long time) {
            this(lsn, keyCount, expiringCount, time, NO_OUTLINE);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Applied that
                    && lsn == that.lsn
                    && keyCount == that.keyCount
                    && expiringCount == that.expiringCount
                    && time == that.time
                    && Arrays.equals(outline, that.outline);
        }

        @Override
        public int hashCode() {
            return 31 * Long.hashCode(lsn) + Arrays.hashCode(outline);
        }
    }

    /// Write sets that are applied to one partition in one step.
    ///
    /// @param writeSets in order
    /// @param mark the partition's mark afterwards
    record Batch(WriteSets writeSets, Applied mark) {
        public Batch(List<WriteSet> writeSets, Applied mark) {
            this(WriteSets.of(writeSets), mark);
        }
    }

    /// The rows of a partition as they were when it was opened.
    interface View {
        /// The mark that belongs to these rows.
        Applied applied();

        /// Reads rows in order, from disk if necessary: as many as fit into `bytesMax`, but at least one if
        /// there is one.
        ///
        /// @param from the first possible key
        /// @param bytesMax approximate limit for the bytes of keys and values
        /// @param then not called after the view was closed
        void read(RowKey from, int bytesMax, Consumer<Fetched<Page>> then);

        /// As above, for a reader that wants only the rows below `to`. The page may have others, but a store need not
        /// step over the deleted rows behind that key, which older views may keep in great numbers.
        default void read(RowKey from, RowKey to, int bytesMax, Consumer<Fetched<Page>> then) {
            read(from, bytesMax, then);
        }

        /// Releases the view. Until then, the store keeps rows that were overwritten since it was opened.
        void close();
    }

    /// The result of an operation that takes time.
    sealed interface Outcome {
        /// The operation succeeded.
        record Done() implements Outcome {}

        /// The disk is full. Nothing was done, and the operation may be tried again later.
        record NoSpace(String message) implements Outcome {}

        /// The store is broken, and the shard stops.
        record Failed(String message) implements Outcome {}
    }

    /// The marks of all partitions at the start, by partition number.
    SortedMap<Integer, Applied> applied();

    /// The mark of one partition at the start.
    default Applied applied(int partition) {
        return applied().getOrDefault(partition, Applied.NOTHING);
    }

    /// The row's value, from memory. A store may also read its files while that is as fast as the kernel's page cache.
    ///
    /// @return the value, not to be changed; [#ABSENT]; or [#NOT_RESIDENT]
    byte[] get(int partition, RowKey key);

    /// Whole rows in order, from where [#get] reads. Meant for a few rows, since the shard waits meanwhile.
    ///
    /// @return null if some rows would have to be read from disk; a full page may name a next row although
    ///     there are no more rows
    default @Nullable Page look(int partition, Scan scan) {
        return null;
    }

    /// All rows of a partition, against which answers from caches are checked; null unless they are at hand.
    default @Nullable SortedMap<RowKey, byte[]> shown(int partition) {
        return null;
    }

    /// Learns that [#get] will soon be called for a row. The store may read it into its memory meanwhile.
    default void expect(int partition, RowKey key) {}

    /// Reads one row, from disk if necessary.
    ///
    /// @param then receives the value or [#ABSENT], no older than the last change whose outcome was reported
    void fetch(int partition, RowKey key, Consumer<Fetched<byte[]>> then);

    /// Reads rows in order, from disk if necessary. All are from one moment after the last reported change.
    void fetch(int partition, Scan scan, Consumer<Fetched<Page>> then);

    /// Applies the write sets and marks of all given partitions, or none of them.
    ///
    /// At most one change of a partition may be in progress at a time: a call of this method, [#replace] or
    /// [#clear].
    ///
    /// @param batches by partition number
    void apply(SortedMap<Integer, Batch> batches, Consumer<Outcome> then);

    /// Replaces the rows of one partition by those of another, atomically and at a cost that does not depend on
    /// their number. The other partition is empty afterwards.
    ///
    /// @param by the other partition
    /// @param mark the new mark of `partition`
    void replace(int partition, int by, Applied mark, Consumer<Outcome> then);

    /// Deletes the rows and the mark of a partition, at a cost that does not depend on the number of rows.
    void clear(int partition, Consumer<Outcome> then);

    /// Opens a view of a partition's rows, to be read in pieces.
    ///
    /// @param then receives the rows and their mark as they are at some time after this call
    void open(int partition, Consumer<View> then);

    /// Makes all changes that were made before this call durable. Flushes complete in the order of the calls.
    void flush(Consumer<Outcome> then);

    /// The result of a fetch.
    sealed interface Fetched<T> {
        /// The row or page was read.
        record Value<T>(T value) implements Fetched<T> {}

        /// The data cannot be read: it is damaged, or the disk fails.
        record Unreadable<T>(String message) implements Fetched<T> {}
    }
}
