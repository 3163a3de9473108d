package io.quorate.core.collection;

import io.quorate.core.partition.KeyHash;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

    /// Elements from a place in the order.
    ///
    /// @param elements in a list that may be changed
    /// @param next where the next portion begins; 0 at the end
    record Portion<T>(List<T> elements, long next) {}

    private record Placed<T>(long place, T element) {}

    private Places() {}

    /// The element key of a name.
    static byte[] element(byte[] prefix, byte[] name) {
        byte[] element = Arrays.copyOf(prefix, prefix.length + BYTES + name.length);
        put(KeyHash.of(name), element, prefix.length);
        System.arraycopy(name, 0, element, prefix.length + BYTES, name.length);
        return element;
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
        List<Placed<T>> found = rows.range(
                at(prefix, place), end, countMax + 1, row -> new Placed<>(placeOf(row, prefix), reader.read(row)));
        long next = found.size() <= countMax ? END : found.getLast().place();
        if (next == place) {
            byte[] behind = place == LAST ? end : at(prefix, place + 1);
            return new Portion<>(rows.few(at(prefix, place), behind, reader), place + 1);
        }
        List<T> elements = new ArrayList<>(found.size());
        for (Placed<T> each : found) if (each.place() < next) elements.add(each.element());
        return new Portion<>(elements, next == END ? 0 : next);
    }

    private static byte[] at(byte[] prefix, long place) {
        return ElementRows.join(prefix, bytes(place));
    }

    private static long placeOf(RowReader.Row row, byte[] prefix) {
        int from = row.keyFrom() + Key.ELEMENT_PREFIX + prefix.length;
        long place = 0;
        for (int i = from; i < from + BYTES; i++) place = place << 8 | row.keyBytes()[i] & 0xff;
        return place;
    }
}
