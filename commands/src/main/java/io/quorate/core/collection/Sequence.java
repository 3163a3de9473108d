package io.quorate.core.collection;

import static io.quorate.core.collection.InlineElements.Form.NAME;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The elements of a list, by index from 0.
///
/// ```
/// rest of the head: | traits u8 | count varint | bytes varint | and if they are few: (value sized) ... |
///                                                             | else: position of the first, signed varint |
/// element:          | position i64, so that they lie in order | -> value
/// ```
///
/// Positions have no gaps, so that an index gives the position directly. An insertion or removal in the middle moves
/// the elements on the shorter side.
///
/// Changes to elements are part of the transaction at once; [#save()] adds the changed head.
public final class Sequence {
    /// A fetched range is wider by this many elements on each side: other clients may push and pop meanwhile, which
    /// moves the elements.
    private static final int MOVED_MAX = 1_024;

    /// Most elements that are fetched from another node for one of them: they cost about as much as the round trip.
    private static final int NEIGHBOURS_MAX = 64;

    private static final long NEIGHBOUR_BYTES = 8 << 10;

    /// Most elements that are looked up one by one: the row cache may have them, and a seek costs as much as they do.
    private static final int LOOKED_UP_MAX = 16;

    private static final byte[] NO_BYTES = new byte[0];

    /// Builds a list.
    public static final Shape<byte[]> SHAPE = (transaction, key, made, more) -> {
        var sequence = new Sequence(transaction, key, made);
        more.forEach(sequence::addLast);
        return sequence.head();
    };

    private final Transaction transaction;
    private final CollectionHead head;
    /// All elements if they lie in the head row; else null.
    private @Nullable InlineElements few;

    /// Position of the first element, if the elements lie in rows.
    private long first;

    /// Reads the list of a key.
    ///
    /// @param stored of a list; null if the key does not exist: then [#save()] creates it if there are elements
    public Sequence(Transaction transaction, Key key, @Nullable Head stored) {
        this.transaction = transaction;
        head = new CollectionHead(transaction, key, Head.LIST, stored);
        if (stored == null) {
            few = new InlineElements(NAME);
            return;
        }
        ByteSource rest = head.read(stored);
        few = head.readElements(NAME, stored, rest);
        if (few == null) first = rest.getSignedVarint();
    }

    /// Number of elements.
    public long count() {
        return head.count();
    }

    /// Bytes of all elements together.
    long bytes() {
        return head.bytes();
    }

    /// An element.
    ///
    /// @param index 0 to [#count()] - 1
    public byte[] get(long index) {
        if (few != null) return few.name((int) index);
        byte[] value = transaction.spansPartitions() ? withNeighbours(index) : rows().get(element(index));
        if (value == null) throw new IllegalStateException("element " + index + " of " + count() + " is not there");
        return value;
    }

    /// An element from another node. Its neighbours are fetched with it, since pops and walks need these next.
    private byte @Nullable [] withNeighbours(long index) {
        try {
            return rows().get(element(index));
        } catch (NotResidentException _) {
            int count = Math.clamp(NEIGHBOUR_BYTES * count() / Math.max(1, bytes()), 1, NEIGHBOURS_MAX);
            long from = index - Math.floorMod(first + index, count); // many reads share a fetch
            var _ = rows().range(element(from), element(from + count), count);
            return rows().get(element(index));
        }
    }

    /// Elements in order.
    ///
    /// @param from the first index, at least 0
    /// @param to behind the last one, at most [#count()]
    /// @throws TooLargeException if they are more than a transaction may read
    public List<byte[]> range(long from, long to) {
        if (from >= to) return List.of();
        if (few != null) return few.list((int) from, (int) to, few::name);
        if (to - from == 1) return List.of(get(from));
        if (to - from > LOOKED_UP_MAX || transaction.spansPartitions()) return inRows(from, to, RowReader.Row::value);
        List<byte[]> elements = new ArrayList<>((int) (to - from));
        for (long index = from; index < to; index++) elements.add(element(index));
        List<byte[]> values = new ArrayList<>(elements.size());
        for (byte[] value : transaction.rows(rows().of(elements))) values.add(Objects.requireNonNull(value));
        return values;
    }

    /// For each element of a range, whether it equals a value. No element is copied. Otherwise as [#range].
    public List<Boolean> compare(long from, long to, byte[] value) {
        InlineElements all = few;
        if (all != null) return all.list((int) from, (int) to, index -> all.compareName(index, value, 0) == 0);
        return inRows(from, to, row -> row.hasValue(value));
    }

    private <T> List<T> inRows(long from, long to, RowReader<T> reader) {
        if (to - from == count()) transaction.requireReadable(bytes());
        int wanted = (int) Math.min(Integer.MAX_VALUE, to - from);
        byte[] widerFrom = element(from - MOVED_MAX);
        return rows().range(element(from), element(to), wanted, widerFrom, element(to + MOVED_MAX), reader);
    }

    /// The first elements of a range, at most as many as fit into a portion.
    ///
    /// @param from index of the first, below `to`
    /// @param countMax number wanted, at least 1
    /// @return at least one
    public List<byte[]> portion(long from, long to, int countMax) {
        return range(from, Math.min(to, from + head.portion(countMax)));
    }

    /// Changes an element.
    public void set(long index, byte[] value) {
        head.change(0, value.length - (long) get(index).length);
        head.mark(Traits.ofLength(value.length));
        if (few != null) few.remove((int) index, (int) index + 1);
        write(index, value);
    }

    /// Adds an element at the front.
    public void addFirst(byte[] value) {
        insert(0, value);
    }

    /// Adds an element at the end.
    public void addLast(byte[] value) {
        insert(count(), value);
    }

    /// Inserts an element. The index of each element from there on grows by one.
    ///
    /// @param index 0 to [#count()]
    public void insert(long index, byte[] value) {
        if (few == null) makeRoom(index);
        head.change(1, value.length);
        head.mark(Traits.ofLength(value.length));
        write(index, value);
    }

    /// Writes an element that is counted already into a gap. If the head row has no room, each element gets a row.
    private void write(long index, byte[] value) {
        if (few == null) {
            rows().put(element(index), value);
        } else if (head.isSmall()) {
            few.insert((int) index, 0, value, NO_BYTES);
        } else {
            List<byte[]> all = few.list(0, few.count(), few::name);
            all.add((int) index, value);
            head.spread();
            first = 0;
            few = null;
            for (int i = 0; i < all.size(); i++) rows().put(element(i), all.get(i));
        }
    }

    private void makeRoom(long index) {
        boolean isFrontShorter = index < count() - index;
        List<byte[]> moved = isFrontShorter ? range(0, index) : range(index, count());
        long offset = isFrontShorter ? 0 : index + 1;
        if (isFrontShorter) first--;
        for (int i = 0; i < moved.size(); i++) rows().put(element(offset + i), moved.get(i));
    }

    /// Removes elements.
    ///
    /// @param indices in ascending order, each once
    public void remove(List<Long> indices) {
        if (indices.isEmpty()) return;
        long lowest = indices.getFirst();
        long highest = indices.getLast();
        if (few != null) {
            for (int i = 0; i < indices.size(); i++) drop(indices.get(i) - i, indices.get(i) - i + 1);
            return;
        }
        if (highest + 1 < count() - lowest) removeFromFront(indices, highest);
        else removeFromBack(indices, lowest);
    }

    /// Number of elements that [#remove] would move or remove.
    public long touchedByRemoving(List<Long> indices) {
        if (indices.isEmpty()) return 0;
        return Math.min(indices.getLast() + 1, count() - indices.getFirst());
    }

    /// Moves the elements in front of the last removed one towards the end.
    private void removeFromFront(List<Long> indices, long highest) {
        List<byte[]> kept = without(indices, range(0, highest + 1), 0);
        for (int i = 0; i < indices.size(); i++) rows().remove(element(i));
        first += indices.size();
        for (int i = 0; i < kept.size(); i++) rows().put(element(i), kept.get(i));
    }

    /// Moves the elements behind the first removed one towards the front.
    private void removeFromBack(List<Long> indices, long lowest) {
        long countBefore = count();
        List<byte[]> kept = without(indices, range(lowest, countBefore), lowest);
        for (int i = 0; i < indices.size(); i++) rows().remove(element(countBefore - 1 - i));
        for (int i = 0; i < kept.size(); i++) rows().put(element(lowest + i), kept.get(i));
    }

    private List<byte[]> without(List<Long> indices, List<byte[]> all, long offset) {
        List<byte[]> kept = new ArrayList<>(all.size());
        int next = 0;
        for (int i = 0; i < all.size(); i++) {
            if (next < indices.size() && indices.get(next) == offset + i) {
                head.change(-1, -all.get(i).length);
                next++;
            } else {
                kept.add(all.get(i));
            }
        }
        return kept;
    }

    /// Keeps a range of elements and removes the others. As in Redis it counts as a change, and ends a `WATCH`, even if
    /// nothing is removed.
    ///
    /// @param from index of the first element to keep
    /// @param to index behind the last element to keep
    public void trim(long from, long to) {
        if (count() > 0) head.change(0, 0);
        if (from >= to) {
            drop(0, count());
            return;
        }
        drop(to, count());
        drop(0, from);
    }

    private void drop(long from, long to) {
        // The key of an empty list is deleted, and the rows later with their generation.
        if (from < to && few == null && to - from == count()) head.change(-count(), -bytes());
        else take(from, to);
    }

    /// Removes a range of elements, and returns them. If they lie in rows, it must be at one of the two ends.
    public List<byte[]> take(long from, long to) {
        List<byte[]> taken = range(from, to);
        if (taken.isEmpty()) return taken;
        for (byte[] value : taken) head.change(-1, -value.length);
        if (few != null) {
            few.remove((int) from, (int) to);
        } else if (count() > 0) {
            for (long index = from; index < to; index++) rows().remove(element(index));
            if (from == 0) first += to;
        }
        return taken;
    }

    /// Writes the head if anything has changed; deletes the key if no elements are left.
    public void save() {
        head.save(this::head);
    }

    /// The head of a key with these elements.
    Head head() {
        ByteSink rest = head.write(few == null ? Long.BYTES : few.bytes());
        if (few == null) rest.putSignedVarint(first);
        else few.writeTo(rest);
        return head.with(rest);
    }

    private ElementRows rows() {
        return head.rows();
    }

    private byte[] element(long index) {
        return Scored.bytes(first + index ^ Long.MIN_VALUE); // in unsigned order
    }
}
