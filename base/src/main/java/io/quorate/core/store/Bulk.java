package io.quorate.core.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The changes of one large record, in a hash table. They are sorted by key only when a range is first listed.
///
/// Building a tree would take several times as long, within the turn that writes the record. Most such rows are
/// in the store before anything lists them.
final class Bulk {
    private static final int SPACES = 256;

    private final @Nullable Space[] spaces = new Space[SPACES];

    /// Adds a row, or replaces its earlier version.
    void put(Version version) {
        int number = version.key.space();
        Space space = spaces[number];
        if (space == null) {
            space = new Space();
            spaces[number] = space;
        }
        space.put(version);
    }

    @Nullable
    Version get(RowKey key) {
        Space space = spaces[key.space()];
        return space == null ? null : space.get(key);
    }

    /// The rows with `from <= key < to` in order.
    Iterator<Version> range(RowKey from, RowKey to) {
        List<Version> rows = List.of();
        for (int number = from.space(); number <= to.space(); number++) {
            Space space = spaces[number];
            if (space == null) continue;
            List<Version> more = space.range(from, to);
            if (more.isEmpty()) continue;
            if (!rows.isEmpty()) {
                rows = new ArrayList<>(rows);
                rows.addAll(more);
            } else {
                rows = more;
            }
        }
        return rows.iterator();
    }

    /// The rows of one space. Listing a few rows of a space then does not sort all the others.
    private static final class Space {
        private static final int ROWS_MIN = 16;

        private Version[] rows = new Version[ROWS_MIN];
        /// A hash table with linear probing: the index in `rows` plus 1, or 0 for a free slot. At most half
        /// full.
        private int[] places = new int[2 * ROWS_MIN];

        private int count;
        private @Nullable List<Version> sorted;

        void put(Version version) {
            sorted = null;
            int slot = slotOf(version.key);
            if (places[slot] > 0) {
                rows[places[slot] - 1] = version;
                return;
            }
            rows[count++] = version;
            places[slot] = count;
            if (count == rows.length) grow();
        }

        private void grow() {
            rows = Arrays.copyOf(rows, 2 * count);
            places = new int[4 * count];
            int mask = places.length - 1;
            for (int place = 0; place < count; place++) {
                int slot = rows[place].key.hashCode() & mask;
                while (places[slot] != 0) slot = slot + 1 & mask;
                places[slot] = place + 1;
            }
        }

        @Nullable
        Version get(RowKey key) {
            int place = places[slotOf(key)];
            return place == 0 ? null : rows[place - 1];
        }

        private int slotOf(RowKey key) {
            int mask = places.length - 1;
            int slot = key.hashCode() & mask;
            while (places[slot] != 0 && !rows[places[slot] - 1].key.equals(key)) slot = slot + 1 & mask;
            return slot;
        }

        List<Version> range(RowKey from, RowKey to) {
            List<Version> all = sorted;
            if (all == null) {
                all = Placed.inOrder(rows, count);
                sorted = all;
            }
            int first = firstFrom(all, from);
            return all.subList(first, Math.max(first, firstFrom(all, to)));
        }

        private static int firstFrom(List<Version> all, RowKey key) {
            int low = 0;
            for (int high = all.size(); low < high; ) {
                int middle = low + high >>> 1;
                if (all.get(middle).key.compareTo(key) < 0) low = middle + 1;
                else high = middle;
            }
            return low;
        }
    }

    /// A row with the eight bytes of its key that follow the common prefix of all keys. They are nearly always
    /// enough to compare two keys without reading the keys' bytes, which lie elsewhere in memory.
    private record Placed(long order, Version version) implements Comparable<Placed> {
        private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

        static List<Version> inOrder(Version[] rows, int count) {
            int common = commonLength(rows, count);
            var placed = new Placed[count];
            for (int i = 0; i < count; i++) placed[i] = new Placed(order(rows[i].key.bytes(), common), rows[i]);
            Arrays.sort(placed);
            var sorted = new Version[count];
            for (int i = 0; i < count; i++) sorted[i] = placed[i].version;
            return Arrays.asList(sorted);
        }

        private static int commonLength(Version[] rows, int count) {
            byte[] first = rows[0].key.bytes();
            int common = first.length;
            for (int i = 1; i < count; i++) {
                byte[] other = rows[i].key.bytes();
                int difference = Arrays.mismatch(first, 0, common, other, 0, Math.min(common, other.length));
                if (difference >= 0) common = difference;
            }
            return common;
        }

        private static long order(byte[] key, int from) {
            if (key.length - from >= Long.BYTES) return (long) LONG.get(key, from);
            long order = 0;
            for (int i = from; i < key.length; i++) order |= (key[i] & 0xffL) << 56 - 8 * (i - from);
            return order;
        }

        @Override
        public int compareTo(Placed other) {
            int byOrder = Long.compareUnsigned(order, other.order);
            return byOrder != 0 ? byOrder : version.key.compareTo(other.version.key);
        }
    }
}
