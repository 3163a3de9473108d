package io.quorate.core.collection;

import io.quorate.core.partition.KeyHash;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The order of names by hash. A place in it is a number, and a random place is equally likely to lie near any name.
///
/// `| prefix | hash u48 | name |`
final class Places {
    /// Bits of a place.
    static final int BITS = 48;

    static final int BYTES = BITS / 8;
    private static final long END = 1L << BITS;
    /// The last place.
    static final long LAST = END - 1;

    /// The fewest names that are merged with rows, and the most rows that are read for each.
    private static final int MERGED_MIN = 32;

    private static final int MERGED_EACH = 4;

    /// Elements from a place in the order.
    ///
    /// @param elements in a list that may be changed
    /// @param next where the next portion begins; 0 at the end
    record Portion<T>(List<T> elements, long next) {}

    /// Notes the place of the last row that it has read, and the number of rows at that place.
    private static final class Placing<T> implements RowReader<T> {
        private final int prefixLength;
        private final RowReader<T> reader;
        private long place = -1;
        private int count;

        Placing(int prefixLength, RowReader<T> reader) {
            this.prefixLength = prefixLength;
            this.reader = reader;
        }

        @Override
        public T read(Row row) {
            long its = placeAt(row.keyBytes(), row.keyFrom() + Key.ELEMENT_PREFIX + prefixLength);
            count = its == place ? count + 1 : 1;
            place = its;
            return reader.read(row);
        }
    }

    private Places() {}

    /// The element key of a name.
    static byte[] element(byte[] prefix, byte[] name) {
        byte[] element = Arrays.copyOf(prefix, prefix.length + BYTES + name.length);
        put(of(name), element, prefix.length);
        System.arraycopy(name, 0, element, prefix.length + BYTES, name.length);
        return element;
    }

    /// The place of a name.
    static long of(byte[] name) {
        return KeyHash.of(name) & LAST;
    }

    /// The rows of some names, which need not exist.
    static List<RowKey> rows(ElementRows rows, byte[] prefix, List<byte[]> names) {
        List<RowKey> all = new ArrayList<>(names.size());
        byte[] start = rows.key().element(rows.generation(), prefix).bytes();
        for (byte[] name : names) all.add(new RowKey(element(start, name)));
        return all;
    }

    /// The values of some names, null for each that does not exist. Names in their order, as a portion of another
    /// collection has them, are merged with the rows among them if these are not many more.
    ///
    /// @param extent of a collection with short values
    static byte[] @Nullable [] values(ElementRows rows, byte[] prefix, Extent extent, List<byte[]> names) {
        Transaction transaction = rows.transaction();
        List<RowKey> keys = rows(rows, prefix, names);
        int countMax = MERGED_EACH * names.size();
        if (names.size() < transaction.rules().limit(MERGED_MIN, 2)
                || extent.count() * ((double) (of(names.getLast()) - of(names.getFirst())) / END) > countMax / 2.0
                || !transaction.hasRoomForRows(4 * extent.count(), 4 * extent.bytes())
                || !isAscending(keys)) return transaction.rows(keys);
        byte[] end = ElementRows.behind(element(prefix, names.getLast()));
        List<Element> found = rows.range(element(prefix, names.getFirst()), end, countMax);
        if (found.size() == countMax) return transaction.rows(keys);
        var values = new byte[names.size()] @Nullable [];
        int next = 0;
        for (Element each : found) {
            int order;
            while ((order = compare(keys.get(next), each.key())) < 0) next++;
            if (order == 0) values[next] = each.value();
        }
        return values;
    }

    private static boolean isAscending(List<RowKey> keys) {
        for (int i = 1; i < keys.size(); i++) if (keys.get(i - 1).compareTo(keys.get(i)) >= 0) return false;
        return true;
    }

    private static int compare(RowKey row, byte[] element) {
        return Arrays.compareUnsigned(row.bytes(), Key.ELEMENT_PREFIX, row.bytes().length, element, 0, element.length);
    }

    /// The name that a row belongs to.
    static byte[] nameOf(byte[] element, byte[] prefix) {
        return Arrays.copyOfRange(element, prefix.length + BYTES, element.length);
    }

    /// A place as bytes in the same order.
    static byte[] bytes(long place) {
        byte[] bytes = new byte[BYTES];
        put(place, bytes, 0);
        return bytes;
    }

    private static void put(long place, byte[] bytes, int at) {
        for (int i = 0; i < BYTES; i++) bytes[at + i] = (byte) (place >>> BITS - 8 - 8 * i);
    }

    /// The elements from a place. Those that share a place are never parted: a cursor cannot point between them.
    ///
    /// @param end no bytes for the end of the rows
    /// @param countMax number wanted, at least 1; more are returned if they share a place
    static <T> Portion<T> from(
            ElementRows rows, byte[] prefix, byte[] end, long place, int countMax, RowReader<T> reader) {
        if (place < 0 || place >= END) return new Portion<>(new ArrayList<>(), 0);
        var last = new Placing<>(prefix.length, reader);
        List<T> found = rows.range(at(prefix, place), end, countMax + 1, last);
        if (found.size() <= countMax) return new Portion<>(found, 0);
        if (last.place == place) {
            byte[] behind = place == LAST ? end : at(prefix, place + 1);
            return new Portion<>(rows.few(at(prefix, place), behind, reader), place + 1);
        }
        found.subList(Math.max(0, found.size() - last.count), found.size()).clear();
        return new Portion<>(found, last.place);
    }

    private static byte[] at(byte[] prefix, long place) {
        return ElementRows.join(prefix, bytes(place));
    }

    /// The place in the key of a row, which is read with the two bytes in front of it.
    private static long placeAt(byte[] key, int at) {
        return Scored.number(key, at + BYTES - Long.BYTES) & LAST;
    }
}
