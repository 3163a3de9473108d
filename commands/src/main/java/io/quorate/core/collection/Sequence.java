package io.quorate.core.collection;

import static io.quorate.core.collection.InlineElements.Form.NAME;

import io.quorate.core.rule.Rules;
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
///                                                             | else: their positions |
/// element:          | position | -> value
/// ```
///
/// An insertion or removal in the middle moves the elements up to the nearest place where the [Positions] can change.
/// If that is far, and the list has few runs, it begins a new run instead.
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

    /// Most elements that are moved to spare a run.
    private static final int SHIFTED_MAX = 16;

    /// Runs from which on an edit begins no other. Each change of the list writes all of them.
    private static final int RUNS_MAX = 128;

    /// Most removed elements that may leave a gap each.
    private static final int GAPS_AT_ONCE_MAX = 16;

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

    /// Null if the elements lie in the head row.
    private @Nullable Positions positions;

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
        if (few == null) positions = Positions.read(rest, count());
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
            long from = index - Math.floorMod(positions().first() + index, count); // many reads share a fetch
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
        for (byte[] value : rows().getAll(elements)) values.add(Objects.requireNonNull(value));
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
        if (few == null) makeRoom(index, roomFor(index));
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
            positions = Positions.from(0, all.size());
            few = null;
            put(0, all);
        }
    }

    /// Number of elements that [#insert] would move.
    public long touchedByInserting(long index) {
        return few == null ? Math.abs(roomFor(index) - index) : 0;
    }

    /// The index at which an insertion gets its position.
    private long roomFor(long index) {
        if (index == 0 || index == count()) return index;
        long nearest = positions().nearestRoom(index);
        return beginsRun(Math.abs(nearest - index)) && positions().fits(index) ? index : nearest;
    }

    /// True if an edit begins a run, instead of moving so many elements.
    private boolean beginsRun(long shiftedCount) {
        Rules rules = transaction.rules();
        return transaction.isUpgraded()
                && shiftedCount > rules.limit(SHIFTED_MAX, 1)
                && positions().runCount() < rules.limit(RUNS_MAX, 2);
    }

    private void makeRoom(long index, long room) {
        List<byte[]> moved = range(Math.min(room, index), Math.max(room, index));
        positions().insert(room);
        put(room < index ? room : index + 1, moved);
    }

    private void put(long from, List<byte[]> values) {
        for (int i = 0; i < values.size(); i++) rows().put(element(from + i), values.get(i));
    }

    /// Removes elements.
    ///
    /// @param indices in ascending order, each once
    public void remove(List<Long> indices) {
        if (few != null) {
            for (int i = 0; i < indices.size(); i++) drop(indices.get(i) - i, indices.get(i) - i + 1);
            return;
        }
        for (List<Long> some : groupsOf(indices)) {
            Shift shift = shiftFor(some);
            List<byte[]> kept = without(some, range(shift.from, shift.to), shift.from);
            long gap = shift.isForward ? shift.from : shift.to - some.size();
            free(gap, gap + some.size());
            put(shift.from, kept);
        }
    }

    /// About as many elements as [#remove] would move or remove.
    public long touchedByRemoving(List<Long> indices) {
        if (few != null) return 0;
        return groupsOf(indices).stream()
                .map(this::shiftFor)
                .mapToLong(shift -> shift.to - shift.from)
                .sum();
    }

    /// The indices that are removed together, the highest first. Few are removed one by one, which leaves the
    /// elements between them alone.
    private List<List<Long>> groupsOf(List<Long> indices) {
        if (indices.isEmpty()) return List.of();
        boolean areApart = transaction.isUpgraded() && indices.size() <= GAPS_AT_ONCE_MAX;
        return areApart ? indices.reversed().stream().map(List::of).toList() : List.of(indices);
    }

    /// The elements with `from <= index < to`, which move to adjacent positions.
    ///
    /// @param isForward true if they move towards the end of the list, and free the first positions
    private record Shift(long from, long to, boolean isForward) {}

    private Shift shiftFor(List<Long> removed) {
        long from = removed.getFirst();
        long to = removed.getLast() + 1;
        long start = positions().startOfRun(from);
        long end = positions().endOfRun(to - 1);
        if (beginsRun(Math.min(from - start, end - to))) return new Shift(from, to, true);
        return from - start < end - to ? new Shift(start, to, true) : new Shift(from, end, false);
    }

    /// Deletes the rows of elements that are not counted any more. An empty list has no rows: they are deleted with
    /// their generation.
    private void free(long from, long to) {
        if (count() == 0) {
            head.gather();
            few = new InlineElements(NAME);
            positions = null;
            return;
        }
        for (long index = from; index < to; index++) rows().remove(element(index));
        positions().remove(from, to);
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
        if (from < to && few == null && to - from == count()) {
            head.change(-count(), -bytes());
            free(from, to);
        } else {
            take(from, to);
        }
    }

    /// Removes a range of elements, and returns them. If they lie in rows, it must be at one of the two ends.
    public List<byte[]> take(long from, long to) {
        List<byte[]> taken = range(from, to);
        if (taken.isEmpty()) return taken;
        for (byte[] value : taken) head.change(-1, -value.length);
        if (few != null) few.remove((int) from, (int) to);
        else free(from, to);
        return taken;
    }

    /// Writes the head if anything has changed; deletes the key if no elements are left.
    public void save() {
        head.save(this::head);
    }

    /// The head of a key with these elements.
    Head head() {
        ByteSink rest = head.write(few == null ? Long.BYTES : few.bytes());
        if (few == null) positions().writeTo(rest);
        else few.writeTo(rest);
        return few == null && positions().hasGaps() ? head.withGaps(rest) : head.with(rest);
    }

    private ElementRows rows() {
        return head.rows();
    }

    private Positions positions() {
        return Objects.requireNonNull(positions);
    }

    private byte[] element(long index) {
        return positions().element(index);
    }
}
