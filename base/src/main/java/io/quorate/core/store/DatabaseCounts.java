package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Numbers of keys in the databases above 0, and numbers of hashes with fields that expire in all databases. A
/// partition keeps them in a row, which is part of each write set that changes one of them. The keys of database 0 are
/// the rest of all keys.
///
/// Format: `| database u8 | keys varint | expiring varint |` for each database above 0 that has keys, and
/// `| 128 + database u8 | hashes varint |` for each that has hashes with fields that expire.
public final class DatabaseCounts {
    /// The row with the counts. There is none if only database 0 has ever had keys, and no field a deadline.
    public static final RowKey ROW = RowKey.startOf(RowKey.STATE_SPACE);

    /// No keys.
    public static final DatabaseCounts NONE = new DatabaseCounts(
            new long[RowKey.DATABASES_MAX], new long[RowKey.DATABASES_MAX], new long[RowKey.DATABASES_MAX]);

    private static final int OF_HASHES = 128;

    private final long[] keys;
    private final long[] expiring;
    /// Hashes with fields that expire.
    private final long[] timedHashes;

    private DatabaseCounts(long[] keys, long[] expiring, long[] timedHashes) {
        this.keys = keys;
        this.expiring = expiring;
        this.timedHashes = timedHashes;
    }

    private DatabaseCounts copy() {
        return new DatabaseCounts(keys.clone(), expiring.clone(), timedHashes.clone());
    }

    /// @param row the value of [#ROW]
    public static DatabaseCounts decode(byte[] row) {
        var source = new ByteSource(row);
        DatabaseCounts counts = NONE.copy();
        while (source.remaining() > 0) {
            int database = source.getByte();
            if (database % OF_HASHES >= RowKey.DATABASES_MAX)
                throw new MalformedException("counts of the database " + database % OF_HASHES);
            if (database >= OF_HASHES) {
                counts.timedHashes[database - OF_HASHES] = source.getVarint();
            } else {
                counts.keys[database] = source.getVarint();
                counts.expiring[database] = source.getVarint();
            }
        }
        return counts;
    }

    /// The value of [#ROW].
    public byte[] encode() {
        var sink = new ByteSink(Long.BYTES);
        for (int database = 0; database < keys.length; database++) {
            if (keys[database] == 0 && expiring[database] == 0) continue; // a difference may have only the latter
            sink.putByte(database);
            sink.putVarint(keys[database]);
            sink.putVarint(expiring[database]);
        }
        for (int database = 0; database < timedHashes.length; database++) {
            if (timedHashes[database] == 0) continue;
            sink.putByte(OF_HASHES + database);
            sink.putVarint(timedHashes[database]);
        }
        return sink.toByteArray();
    }

    /// The row with these counts.
    public WriteSet.Change row() {
        return new WriteSet.Change.Put(ROW, encode());
    }

    /// Number of keys in a database, 1 or higher.
    public long keyCount(int database) {
        return keys[database];
    }

    /// Number of keys with a deadline in a database, 1 or higher.
    public long expiringCount(int database) {
        return expiring[database];
    }

    /// Number of keys in all of these databases.
    public long keyCount() {
        return Arrays.stream(keys).sum();
    }

    /// Number of keys with a deadline in all of these databases.
    public long expiringCount() {
        return Arrays.stream(expiring).sum();
    }

    /// Number of hashes with fields that expire in a database.
    public long timedHashCount(int database) {
        return timedHashes[database];
    }

    /// True if a change to a key changes the counts. Parameters as of [#plus(int, Head, Head)].
    static boolean areChanged(int database, @Nullable Head former, @Nullable Head head) {
        if (isTimed(former) != isTimed(head)) return true;
        return database != 0 && ((former == null) != (head == null) || expires(former) != expires(head));
    }

    /// The counts after a change to a key.
    ///
    /// @param former the head before; null if the key is new
    /// @param head the head afterwards; null if the key was deleted
    public DatabaseCounts plus(int database, @Nullable Head former, @Nullable Head head) {
        if (!areChanged(database, former, head)) return this;
        DatabaseCounts changed = copy();
        changed.timedHashes[database] += one(isTimed(head)) - one(isTimed(former));
        if (database == 0) return changed;
        changed.keys[database] += one(head != null) - one(former != null);
        changed.expiring[database] += one(expires(head)) - one(expires(former));
        return changed;
    }

    private static long one(boolean isCounted) {
        return isCounted ? 1 : 0;
    }

    private static boolean expires(@Nullable Head head) {
        return head != null && head.expires();
    }

    /// True for a hash with fields that expire.
    private static boolean isTimed(@Nullable Head head) {
        return head != null && head.fieldDeadlineMillis() != Head.NO_DEADLINE;
    }

    /// The sums of these counts and those of another partition.
    public DatabaseCounts plus(DatabaseCounts other) {
        if (other.equals(NONE)) return this;
        DatabaseCounts sums = copy();
        for (int database = 0; database < keys.length; database++) {
            sums.keys[database] += other.keys[database];
            sums.expiring[database] += other.expiring[database];
            sums.timedHashes[database] += other.timedHashes[database];
        }
        return sums;
    }

    /// The difference that undoes this one.
    DatabaseCounts negated() {
        UnaryOperator<long[]> negate =
                counts -> Arrays.stream(counts).map(count -> -count).toArray();
        return new DatabaseCounts(negate.apply(keys), negate.apply(expiring), negate.apply(timedHashes));
    }

    /// The counts after all keys of a database were deleted.
    DatabaseCounts without(int database) {
        DatabaseCounts left = copy();
        left.keys[database] = 0;
        left.expiring[database] = 0;
        left.timedHashes[database] = 0;
        return left;
    }

    /// All rows of a database; [#ROW] belongs to none.
    static List<WriteSet.Change.DeleteRange> rowsOf(int database) {
        int first = database * RowKey.SPACES_EACH;
        if (database > 0) return List.of(range(first + RowKey.HEAD_SPACE, first + RowKey.SPACES_EACH));
        return List.of(range(RowKey.HEAD_SPACE, RowKey.STATE_SPACE), range(RowKey.STATE_SPACE + 1, RowKey.SPACES_EACH));
    }

    private static WriteSet.Change.DeleteRange range(int from, int to) {
        return new WriteSet.Change.DeleteRange(RowKey.startOf(from), RowKey.startOf(to));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DatabaseCounts that
                && Arrays.equals(keys, that.keys)
                && Arrays.equals(expiring, that.expiring)
                && Arrays.equals(timedHashes, that.timedHashes);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(keys) + Arrays.hashCode(expiring)) + Arrays.hashCode(timedHashes);
    }
}
