package io.quorate.core.store;

import io.quorate.core.wire.ByteSource;
import java.util.Arrays;

/// Rows that a partition keeps for its clients beside their keys. `FLUSHALL` leaves them, and snapshots and backups
/// have them.
///
///     lock           | 3 u8 | 2 u8 | database u8 | name |
///     token of ONCE  | 3 u8 | 3 u8 | token |
///
/// Each value begins with `| until u64 |`: the last millisecond since 1970 in which the row is in use.
public final class KeptRows {
    private static final byte LOCK = 2;
    private static final byte ONCE = 3;
    private static final int LOCK_PREFIX = 3;

    /// The first possible row.
    public static final RowKey FROM = start(LOCK);

    /// The first possible reply to a waiter. These rows lie directly before [#FROM], and `FLUSHALL` leaves them, too.
    public static final RowKey WAITER_REPLIES = start((byte) 1);

    /// The end of the locks.
    public static final RowKey END_OF_LOCKS = start(ONCE);

    /// The end of the rows.
    public static final RowKey TO = TransactionRows.FROM;

    private KeptRows() {}

    private static RowKey start(byte kind) {
        return new RowKey(new byte[] {RowKey.STATE_SPACE, kind});
    }

    /// True for a row of either kind.
    public static boolean isKept(RowKey row) {
        return row.space() == RowKey.STATE_SPACE && row.compareTo(FROM) >= 0 && row.compareTo(TO) < 0;
    }

    /// True for the row of a lock.
    public static boolean isLock(RowKey row) {
        return isKept(row) && row.compareTo(END_OF_LOCKS) < 0;
    }

    /// True for the row of a token of `ONCE`.
    public static boolean isOnce(RowKey row) {
        return isOnce(row.bytes(), 0, row.bytes().length);
    }

    /// As above, for the key that has the bytes with `from <= index < to`.
    public static boolean isOnce(byte[] bytes, int from, int to) {
        return to - from > 1 && bytes[from] == RowKey.STATE_SPACE && bytes[from + 1] == ONCE;
    }

    /// The row of a lock.
    public static RowKey lock(int database, byte[] name) {
        return row(new byte[] {RowKey.STATE_SPACE, LOCK, (byte) database}, name);
    }

    /// The first possible row of a database's locks.
    public static RowKey locksOf(int database) {
        return lock(database, new byte[0]);
    }

    /// The name of a lock, from the bytes of its row's key.
    public static byte[] nameOfLock(byte[] row) {
        return Arrays.copyOfRange(row, LOCK_PREFIX, row.length);
    }

    /// The row of a token of `ONCE`.
    public static RowKey once(byte[] token) {
        return row(END_OF_LOCKS.bytes(), token);
    }

    /// The token of `ONCE` that a row has.
    public static byte[] tokenOf(RowKey row) {
        return Arrays.copyOfRange(row.bytes(), END_OF_LOCKS.bytes().length, row.bytes().length);
    }

    private static RowKey row(byte[] prefix, byte[] rest) {
        byte[] bytes = Arrays.copyOf(prefix, prefix.length + rest.length);
        System.arraycopy(rest, 0, bytes, prefix.length, rest.length);
        return new RowKey(bytes);
    }

    /// The last millisecond in which a row is in use.
    ///
    /// @param value the row's value, or its prefix
    public static long untilMillis(byte[] value) {
        return new ByteSource(value).getLong();
    }
}
