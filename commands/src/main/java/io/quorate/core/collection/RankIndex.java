package io.quorate.core.collection;

import io.quorate.core.store.Key;
import io.quorate.core.store.RowReader;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the rank of a place, and the element of a rank, by reading a few hundred rows, whatever the number of
/// elements.
///
/// The order of elements is divided into buckets, each with a count, and the buckets into groups in the same
/// way; a bucket or group that grows too large is split in two. Each is found by its upper end, with one seek:
///
/// ```
/// element:  | 2 | order |
/// bucket:   | 3 | upper end, in it | -> | first element sized | elements varint |
/// group:    | 4 | upper end, in it | -> | first element sized | elements varint |
///     buckets varint | narrow varint |
/// ```
///
/// So an added or removed element writes one bucket and one group. A new score writes only those whose counts change.
/// The last bucket and the last group extend to the end of the order. With 512 in each, 10 million elements have some
/// 80 groups.
///
/// Deleted rows slow down a seek for a while: the store has to skip their deletion marks up to the first living
/// row. A queue, which loses its elements at the front, leaves a mark for nearly every element that it ever had.
/// Therefore each search begins at the first element of a range, not at the range's lower end. An element added
/// in front of that first one gets a narrow bucket of its own, as long as there are few of these: when it is
/// removed, the first element behind it is still known.
///
/// Invariant: a bucket without elements is the last of its group, and a group without elements is the last
/// one.
final class RankIndex {
    static final byte[] ELEMENTS = {2};
    /// The level behind the elements, and so their end.
    static final byte[] BUCKETS = {3};

    private static final byte[] GROUPS = {4};
    /// The end of all levels.
    static final byte[] BEHIND_GROUPS = {5};

    /// The end of the order: no score is that high.
    private static final byte[] END = Scored.bytes(-1);

    /// Most narrow buckets in a group: a few per cent of its buckets.
    private static final int NARROW_MAX = 32;

    /// Most elements that [#count] reads in one step.
    private static final int COUNTED_AT_ONCE_MAX = 1 << 16;

    private static final byte[] NO_BYTES = new byte[0];

    /// A range of elements, or of buckets.
    ///
    /// @param first its first element; no bytes if it has none
    /// @param upper the highest place that belongs to it
    /// @param parts how many buckets a group has; 0 in a bucket
    /// @param narrow how many of these buckets were created for one element, roughly: each removed bucket is
    ///     counted as
    ///     one of them
    record Span(byte[] first, byte[] upper, long count, long parts, long narrow) {
        static Span bucket(byte[] first, byte[] upper, long count) {
            return new Span(first, upper, count, 0, 0);
        }

        boolean isLast() {
            return Arrays.equals(upper, END);
        }

        /// True if some of its elements lie in front of a place.
        boolean beginsBefore(byte[] order) {
            return count > 0 && Arrays.compareUnsigned(first, order) < 0;
        }

        /// True if the range is certain to contain a place; otherwise the place may belong to a range in front
        /// of it.
        boolean surelyHas(byte[] order) {
            return count > 0 && Arrays.compareUnsigned(first, order) <= 0;
        }

        /// True if a place lies in the range, behind its first element.
        boolean hasBehindFirst(byte[] order) {
            return beginsBefore(order) && Arrays.compareUnsigned(order, upper) <= 0;
        }

        Span withMore(byte[] order) {
            return new Span(beginsBefore(order) ? first : order, upper, count + 1, parts, narrow);
        }

        Span withLess(byte[] newFirst) {
            return withLess(1, newFirst);
        }

        Span withLess(int fewer, byte[] newFirst) {
            return new Span(newFirst, upper, count - fewer, parts, narrow);
        }

        Span withNarrow() {
            return new Span(first, upper, count, parts + 1, narrow + 1);
        }

        Span withoutBucket() {
            return new Span(first, upper, count, parts - 1, Math.max(0, narrow - 1));
        }
    }

    private final ElementRows rows;
    /// Elements in a bucket and buckets in a group, at most; at least 2.
    private final int sizeMax;

    RankIndex(ElementRows rows, int sizeMax) {
        this.rows = rows;
        this.sizeMax = sizeMax;
    }

    // ---- Questions ----

    /// Number of elements in front of a place.
    ///
    /// @param order the place; there need not be an element
    /// @param total number of all elements
    long countBelow(byte[] order, long total) {
        long count = 0;
        Span group = containing(GROUPS, order);
        if (group.count() < total) {
            for (Span before : spans(GROUPS, NO_BYTES, order)) count += before.count();
        }
        if (!group.beginsBefore(order)) return count;
        Span bucket = containing(BUCKETS, order);
        if (!Arrays.equals(bucket.first(), group.first())) {
            for (Span before : spans(BUCKETS, group.first(), order)) count += before.count();
        }
        if (!bucket.beginsBefore(order)) return count;
        byte[] from = in(ELEMENTS, bucket.first());
        long cached = rows.cachedCount(from, in(ELEMENTS, order));
        if (cached >= 0) return count + cached;
        // The bound keeps the search from skipping rows that were deleted behind the last element.
        return count
                + rows.range(from, in(ELEMENTS, order), (int) bucket.count(), _ -> 0)
                        .size();
    }

    /// The first element.
    byte[] first() {
        return containing(GROUPS, NO_BYTES).first();
    }

    /// Where to search for the elements from a place on: behind the deleted rows in front of its group.
    byte[] start(byte[] order) {
        Span group = containing(GROUPS, order);
        return group.count() == 0 || group.beginsBefore(order) ? order : group.first();
    }

    /// The element of a rank.
    ///
    /// @param rank 0 to their number - 1
    byte[] at(long rank) {
        if (rank == 0) return first();
        Place group = reach(GROUPS, NO_BYTES, rank);
        Place bucket = reach(BUCKETS, group.span().first(), group.left());
        int left = (int) bucket.left();
        byte[] from = in(ELEMENTS, bucket.span().first());
        List<byte[]> cached = rows.cached(from, BUCKETS, left, 1, RankIndex::order);
        return (cached == null ? rows.range(from, BUCKETS, left + 1, RankIndex::order) : cached).getLast();
    }

    private static byte[] order(RowReader.Row element) {
        return element.key(Key.ELEMENT_PREFIX + ELEMENTS.length);
    }

    /// A range that contains a rank.
    ///
    /// @param span the range
    /// @param left number of elements of the range in front of the rank
    private record Place(Span span, long left) {}

    /// Finds the range that contains a rank.
    private Place reach(byte[] level, byte[] from, long rank) {
        byte[] start = from;
        for (long left = rank; ; ) {
            List<Element> found = rows.range(in(level, start), behindLevel(level), sizeMax);
            if (found.isEmpty()) throw new IllegalStateException("fewer elements than counted");
            for (Element element : found) {
                Span span = span(element);
                if (left < span.count()) return new Place(span, left);
                left -= span.count();
                start = ElementRows.behind(span.upper());
            }
        }
    }

    // ---- Changes ----

    /// Counts a new element, whose own row is written already.
    void added(byte[] order) {
        Span bucket = containing(BUCKETS, order);
        Span group = containing(GROUPS, order).withMore(order);
        if (bucket.count() > 0 && !bucket.beginsBefore(order) && group.narrow() < NARROW_MAX) {
            putNew(Span.bucket(order, order, 1));
            putGrown(group.withNarrow());
            return;
        }
        Span grown = bucket.withMore(order);
        if (grown.count() > sizeMax) {
            part(grown);
            putGrown(new Span(group.first(), group.upper(), group.count(), group.parts() + 1, group.narrow()));
        } else {
            put(BUCKETS, grown);
            put(GROUPS, group);
        }
    }

    /// Counts a move of an element, if it changes only counts. A range that contains both places is not written.
    ///
    /// @return false if nothing was done, because a range would get another first element or too many
    boolean tryMove(byte[] from, byte[] to) {
        Span source = containing(BUCKETS, from);
        if (!source.beginsBefore(from)) return false;
        if (source.hasBehindFirst(to)) return true;
        Span target = containing(BUCKETS, to);
        if (!target.beginsBefore(to) || target.count() >= sizeMax) return false;
        put(BUCKETS, source.withLess(source.first()));
        put(BUCKETS, target.withMore(to));
        Span group = containing(GROUPS, from);
        if (group.hasBehindFirst(to)) return true;
        put(GROUPS, containing(GROUPS, to).withMore(to));
        put(GROUPS, group.withLess(group.first()));
        return true;
    }

    /// Writes a bucket with a new upper end, which the next search will find without a seek.
    private void putNew(Span bucket) {
        put(BUCKETS, bucket);
        rows.remember(in(BUCKETS, bucket.upper()));
    }

    private void part(Span bucket) {
        int half = (int) (bucket.count() / 2);
        List<Element> first = rows.range(in(ELEMENTS, bucket.first()), behindLevel(ELEMENTS), half + 1);
        putNew(Span.bucket(bucket.first(), out(first.get(half - 1).key()), half));
        put(BUCKETS, Span.bucket(out(first.get(half).key()), bucket.upper(), bucket.count() - half));
    }

    /// Writes a group that has one bucket more, or splits it in two if it is too large.
    private void putGrown(Span group) {
        if (group.parts() <= sizeMax) {
            put(GROUPS, group);
            return;
        }
        int half = (int) (group.parts() / 2);
        List<Element> first = rows.range(in(BUCKETS, group.first()), behindLevel(BUCKETS), half + 1);
        long count = 0;
        for (Element element : first.subList(0, half)) count += span(element).count();
        byte[] middle = out(first.get(half - 1).key());
        put(GROUPS, new Span(group.first(), middle, count, half, 0));
        byte[] next = span(first.get(half)).first();
        put(GROUPS, new Span(next, group.upper(), group.count() - count, group.parts() - half, 0));
    }

    /// Counts a removed element, whose own row is deleted already.
    void removed(byte[] order) {
        Span bucket = containing(BUCKETS, order);
        Span group = containing(GROUPS, order);
        boolean endsGroup = Arrays.equals(bucket.upper(), group.upper());
        if (group.count() == 1 && !group.isLast()) {
            remove(BUCKETS, bucket);
            if (!endsGroup) remove(BUCKETS, group); // the last bucket of the group, which has the same upper end
            remove(GROUPS, group);
            return;
        }
        boolean isEmptied = bucket.count() == 1;
        boolean beganGroup = Arrays.equals(order, group.first());
        if (beganGroup && !isEmptied) rows.readAhead(in(ELEMENTS, ElementRows.behind(order)), behindLevel(ELEMENTS));
        byte[] first = firstWithout(order, bucket);
        Span left = group.withLess(!beganGroup ? group.first() : isEmptied ? firstBehind(bucket, group) : first);
        if (isEmptied && !endsGroup) {
            remove(BUCKETS, bucket);
            put(GROUPS, left.withoutBucket());
        } else {
            put(BUCKETS, bucket.withLess(first));
            put(GROUPS, left);
        }
    }

    /// Counts the removal of successive elements, whose own rows are still there, if their bucket keeps others.
    ///
    /// @return false if nothing was done
    boolean tryRemove(byte[] lowest, byte[] highest, int count) {
        Span bucket = containing(BUCKETS, lowest);
        if (bucket.count() <= count || Arrays.compareUnsigned(highest, bucket.upper()) > 0) return false;
        Span group = containing(GROUPS, lowest);
        boolean beganGroup = Arrays.equals(lowest, group.first());
        byte[] behind = in(ELEMENTS, ElementRows.behind(highest));
        if (beganGroup) rows.readAhead(behind, behindLevel(ELEMENTS));
        byte[] first = Arrays.equals(lowest, bucket.first())
                ? rows.range(behind, behindLevel(ELEMENTS), 1, RankIndex::order).getFirst()
                : bucket.first();
        put(BUCKETS, bucket.withLess(count, first));
        put(GROUPS, group.withLess(count, beganGroup ? first : group.first()));
        return true;
    }

    /// The first element of a group whose first bucket is now empty; no bytes if the group has no elements.
    private byte[] firstBehind(Span bucket, Span group) {
        return group.count() == 1
                ? NO_BYTES
                : containing(BUCKETS, ElementRows.behind(bucket.upper())).first();
    }

    /// The first element of a range without one that was removed; no bytes if that was the only one.
    private byte[] firstWithout(byte[] order, Span span) {
        if (span.count() == 1) return NO_BYTES;
        if (!Arrays.equals(order, span.first())) return span.first();
        byte[] from = in(ELEMENTS, ElementRows.behind(order));

        return out(rows.range(from, behindLevel(ELEMENTS), 1).getFirst().key());
    }

    // ---- For RankChanges ----

    /// The groups from the one that contains a place to the last.
    List<Span> groupsFrom(byte[] order) {
        return rows.few(in(GROUPS, order), behindLevel(GROUPS)).stream()
                .map(RankIndex::span)
                .toList();
    }

    List<Span> bucketsOf(Span group) {
        byte[] from = group.count() == 0 ? group.upper() : group.first();
        return spans(BUCKETS, from, ElementRows.behind(group.upper()));
    }

    /// The elements of a bucket that has some.
    List<byte[]> elementsOf(Span bucket) {
        byte[] from = in(ELEMENTS, bucket.first());
        byte[] to = in(ELEMENTS, ElementRows.behind(bucket.upper()));
        return rows.range(from, to, (int) bucket.count()).stream()
                .map(element -> out(element.key()))
                .toList();
    }

    void putBucket(Span bucket) {
        put(BUCKETS, bucket);
    }

    void removeBucket(Span bucket) {
        remove(BUCKETS, bucket);
    }

    void putGroup(byte[] first, byte[] upper, long count, long buckets, long narrow) {
        put(GROUPS, new Span(first, upper, count, buckets, narrow));
    }

    /// Removes a group without elements and its last bucket, which is all that it has.
    void removeGroup(Span group) {
        remove(BUCKETS, group); // both have the same upper end
        remove(GROUPS, group);
    }

    // ---- Many at a time ----

    /// How far the elements of a new sorted set are counted, and the group that is being filled.
    ///
    /// @param next the first element that is not counted yet; no bytes at the beginning
    /// @param first the first element of the group; no bytes if it has none yet
    record Counted(byte[] next, byte[] first, long count, long parts) {
        static final Counted NOTHING = new Counted(NO_BYTES, NO_BYTES, 0, 0);

        private Counted with(Span bucket) {
            return new Counted(next, parts == 0 ? bucket.first() : first, count + bucket.count(), parts + 1);
        }
    }

    /// Counts the elements of a new sorted set in their order. Its buckets and groups are half full, so that
    /// there is room for more.
    ///
    /// @param countMax number of elements to read, at least 1
    /// @return how far the elements are counted now; null at the end
    @Nullable
    Counted count(Counted before, int countMax) {
        int wanted = Math.min(countMax, COUNTED_AT_ONCE_MAX) + 1;
        int half = sizeMax / 2;
        int size = Math.min(half, wanted - 1);
        List<byte[]> orders = rows.range(in(ELEMENTS, before.next()), behindLevel(ELEMENTS), wanted, RankIndex::order);
        Dealt dealt = deal(orders, size, before);
        if (orders.size() < wanted) {
            end(orders, dealt);
            return null;
        }
        Counted group = dealt.group();
        return new Counted(orders.get(dealt.from()), group.first(), group.count(), group.parts());
    }

    /// Counts the elements of a new sorted set that are all known, without reading them.
    ///
    /// @param orders of all elements, in their order; at least one
    void count(List<byte[]> orders) {
        end(orders, deal(orders, sizeMax / 2, Counted.NOTHING));
    }

    /// @param group of the last buckets, which is not full yet
    /// @param from the first element that lies in no bucket yet
    private record Dealt(Counted group, int from) {}

    /// Divides elements into buckets of `size`. The last ones are left over: the last bucket has to extend to
    /// the end of the order.
    private Dealt deal(List<byte[]> orders, int size, Counted before) {
        Counted group = before;
        int from = 0;
        for (; orders.size() - from > size; from += size) {
            Span bucket = Span.bucket(orders.get(from), orders.get(from + size - 1), size);
            put(BUCKETS, bucket);
            group = group.with(bucket);
            if (group.parts() < sizeMax / 2) continue;
            put(GROUPS, new Span(group.first(), bucket.upper(), group.count(), group.parts(), 0));
            group = Counted.NOTHING;
        }
        return new Dealt(group, from);
    }

    private void end(List<byte[]> orders, Dealt dealt) {
        Span last = Span.bucket(orders.get(dealt.from()), END, orders.size() - dealt.from());
        put(BUCKETS, last);
        Counted group = dealt.group().with(last);
        put(GROUPS, new Span(group.first(), END, group.count(), group.parts(), 0));
    }

    // ---- Rows ----

    /// The range that contains a place: the first one that ends at or behind it.
    private Span containing(byte[] level, byte[] order) {
        List<Span> cached = rows.cached(in(level, order), behindLevel(level), 0, 1, RankIndex::span);
        if (cached != null && !cached.isEmpty()) return cached.getFirst();
        Element known = rows.signpost(in(level, order));
        if (known != null && known.key()[0] == level[0]) {
            Span span = span(known);
            if (span.surelyHas(order)) return span;
        }
        List<Element> found = rows.range(in(level, order), behindLevel(level), 1);
        if (found.isEmpty()) throw new IllegalStateException("no range of ranks ends behind the place");
        rows.remember(found.getFirst().key());
        return span(found.getFirst());
    }

    /// The ranges that end in front of a place.
    private List<Span> spans(byte[] level, byte[] from, byte[] to) {
        return rows.few(in(level, from), in(level, to)).stream()
                .map(RankIndex::span)
                .toList();
    }

    private void put(byte[] level, Span span) {
        var sink = new ByteSink(span.first().length + 24);
        sink.putSized(span.first());
        sink.putVarint(span.count());
        sink.putVarint(span.parts());
        sink.putVarint(span.narrow());
        rows.put(in(level, span.upper()), sink.toByteArray());
    }

    private void remove(byte[] level, Span span) {
        rows.remove(in(level, span.upper()));
    }

    private static Span span(Element element) {
        return span(out(element.key()), new ByteSource(element.value()));
    }

    private static Span span(RowReader.Row row) {
        return span(order(row), new ByteSource(row.valueBytes(), row.valueFrom(), row.valueLength()));
    }

    private static Span span(byte[] upper, ByteSource source) {
        return new Span(source.getSized(), upper, source.getVarint(), source.getVarint(), source.getVarint());
    }

    private static byte[] behindLevel(byte[] level) {
        return new byte[] {(byte) (level[0] + 1)};
    }

    private static byte[] in(byte[] level, byte[] order) {
        return ElementRows.join(level, order);
    }

    private static byte[] out(byte[] element) {
        return Arrays.copyOfRange(element, 1, element.length);
    }
}
