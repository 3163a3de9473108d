package io.quorate.core.store;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The keys of range tables in the order of their bytes. Each key has two rows without a value, because the store
/// reads only forwards. All other rows of a key are the same in every table, so they move unchanged.
///
///     ascending   | 7 u8 | 0 u8 | key |
///     descending  | 7 u8 | 1 u8 | inverted key | 255 u8 | 255 u8 |
///
/// Inverted, a byte b is 255 - b, and a 0 is followed by another 0. So a key comes after all that begin with it.
public final class OrderIndex {
    private static final int PREFIX = 2;
    private static final byte HIGHEST = (byte) 0xff;
    private static final byte[] NO_BYTES = {};

    private OrderIndex() {}

    private static byte[] prefix(int database, int direction, int length) {
        var row = new byte[PREFIX + length];
        row[0] = (byte) (database * RowKey.SPACES_EACH + RowKey.ORDER_SPACE);
        row[1] = (byte) direction;
        return row;
    }

    private static RowKey ascending(int database, byte[] key) {
        byte[] row = prefix(database, 0, key.length);
        System.arraycopy(key, 0, row, PREFIX, key.length);
        return new RowKey(row);
    }

    private static RowKey descending(int database, byte[] key) {
        int length = key.length + 2;
        for (byte each : key) if (each == 0) length++;
        byte[] row = prefix(database, 1, length);
        int at = PREFIX;
        for (byte each : key) {
            row[at] = (byte) ~each;
            at += each == 0 ? 2 : 1;
        }
        row[at] = HIGHEST;
        row[at + 1] = HIGHEST;
        return new RowKey(row);
    }

    /// The rows of the keys between two bounds.
    ///
    /// @param from the first possible key
    /// @param to the key behind the last; not empty
    public static WriteSet.Change.DeleteRange rows(int database, byte[] from, byte[] to, boolean isDescending) {
        return isDescending
                ? new WriteSet.Change.DeleteRange(behind(descending(database, to)), behind(descending(database, from)))
                : new WriteSet.Change.DeleteRange(ascending(database, from), ascending(database, to));
    }

    private static RowKey behind(RowKey row) {
        return Scan.prefixOf(row).to();
    }

    /// The first keys of a span: so many, unless there are no more. They may have expired.
    ///
    /// @param span has an upper bound
    public static List<Key> first(
            Transaction transaction, int database, KeySpan span, boolean isDescending, int count) {
        transaction.pass(RowGate.ALL_KEYS, false);
        WriteSet.Change.DeleteRange rows =
                rows(database, KeySpan.bytes(span.from()), KeySpan.bytes(span.to()), isDescending);
        List<Key> keys = new ArrayList<>();
        Optional<RowKey> next = Optional.of(rows.from());
        // Deleted rows count towards the bound of a read, and many may lie in front of the next key.
        for (int size = count;
                next.isPresent() && keys.size() < count;
                size = Math.max(count, Math.min(8 * size, Scan.LOOKED_ROWS_MAX))) {
            Page page = transaction.read(
                    new Scan(next.get(), rows.to(), size, Scan.ALL),
                    new Scan(next.get(), rows.to(), Scan.wider(size), Scan.ALL));
            page.rows().stream()
                    .limit(count - keys.size())
                    .forEach(row -> keys.add(Key.of(database, keyOf(row.key()))));
            next = page.next();
        }
        return keys;
    }

    /// The key of a row.
    static byte[] keyOf(RowKey row) {
        byte[] bytes = row.bytes();
        if (bytes[1] == 0) return Arrays.copyOfRange(bytes, PREFIX, bytes.length);
        var key = new ByteSink(bytes.length);
        for (int at = PREFIX; at < bytes.length - 2; at += bytes[at] == HIGHEST ? 2 : 1) key.putByte(~bytes[at] & 0xff);
        return key.toByteArray();
    }

    /// Adds the changes by which a key enters the index, or leaves it.
    public static void change(RowKey head, boolean exists, Consumer<WriteSet.Change.OfRow> into) {
        byte[] key = Key.bytesOfHead(head.bytes());
        for (RowKey row : List.of(ascending(head.database(), key), descending(head.database(), key))) {
            into.accept(exists ? new WriteSet.Change.Put(row, NO_BYTES) : new WriteSet.Change.Delete(row));
        }
    }

    /// A write set together with its changes of the index. One that only replaces values has none.
    ///
    /// @param isOrdered true for the heads of range tables
    public static WriteSet following(WriteSet writeSet, Predicate<RowKey> isOrdered) {
        boolean mayCreate = writeSet.keyCountChange() != 0;
        for (int i = 0; !mayCreate && i < writeSet.changes().size(); i++) {
            WriteSet.Change change = writeSet.changes().get(i);
            mayCreate = change instanceof WriteSet.Change.DeleteRange
                    || change instanceof WriteSet.Change.Delete(RowKey row) && row.kind() == RowKey.HEAD_SPACE;
        }
        if (!mayCreate) return writeSet;
        List<WriteSet.Change> all = new ArrayList<>(writeSet.changes());
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.OfRow row
                    && row.key().kind() == RowKey.HEAD_SPACE
                    && isOrdered.test(row.key())) {
                change(row.key(), row instanceof WriteSet.Change.Put, all::add);
            }
        }
        return new WriteSet(writeSet.time(), writeSet.keyCountChange(), writeSet.expiringCountChange(), all);
    }
}
