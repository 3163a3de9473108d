package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;

/// The positions of a list's elements, which name their rows and keep them in order.
///
/// Positions come in runs of successive numbers, so an index gives its position without a read. Most lists have one
/// run. A removal in the middle leaves a gap between two runs. An insertion there takes a fraction between two
/// positions, which is a run of its own.
///
/// ```
/// in the head: | first position signed varint | and if there are gaps: run ... |
/// run:         | distance from the start of the run before varint | fraction varint | count varint |
/// element:     | position i64 | fraction u64, unless it is 0 |
/// ```
final class Positions {
    /// The fraction that stands for a whole position.
    private static final long WHOLE = 1L << 62;

    /// @param fraction above 0 only in a run of one element
    private record Run(long first, long fraction, long count) {
        long last() {
            return first + count - 1;
        }

        boolean adjoins(Run next) {
            return fraction == 0 && next.fraction == 0 && last() + 1 == next.first;
        }

        /// True if the run can take the next position.
        boolean hasRoomBefore(Run next) {
            return fraction == 0 && last() + 1 < next.first + Long.signum(next.fraction);
        }
    }

    /// In order; no run adjoins the next one.
    private final List<Run> runs = new ArrayList<>(2);

    private Positions() {}

    /// So many positions without a gap.
    static Positions from(long first, long count) {
        var positions = new Positions();
        positions.runs.add(new Run(first, 0, count));
        return positions;
    }

    /// Reads all that is left of a head.
    static Positions read(ByteSource rest, long count) {
        long first = rest.getSignedVarint();
        if (rest.remaining() == 0) return from(first, count);
        var positions = new Positions();
        while (rest.remaining() > 0) {
            first += rest.getVarint();
            positions.runs.add(new Run(first, rest.getVarint(), rest.getVarint()));
        }
        return positions;
    }

    void writeTo(ByteSink sink) {
        long before = runs.getFirst().first;
        sink.putSignedVarint(before);
        if (!hasGaps()) return;
        for (Run run : runs) {
            sink.putVarint(run.first - before);
            sink.putVarint(run.fraction);
            sink.putVarint(run.count);
            before = run.first;
        }
    }

    boolean hasGaps() {
        return runs.size() > 1 || runs.getFirst().fraction != 0;
    }

    int runCount() {
        return runs.size();
    }

    /// The position of the first element, without its fraction.
    long first() {
        return runs.getFirst().first;
    }

    /// The element of an index. An index outside the list gives a bound that is as far in front of it or behind it.
    byte[] element(long index) {
        long left = index;
        int at = 0;
        while (at < runs.size() - 1 && left >= runs.get(at).count) left -= runs.get(at++).count;
        Run run = runs.get(at);
        byte[] position = Scored.bytes(run.first + left ^ Long.MIN_VALUE); // in unsigned order
        return run.fraction == 0 || left != 0 ? position : ElementRows.join(position, Scored.bytes(run.fraction));
    }

    // ---- Places for a change ----

    /// The index at which the run of an element begins.
    long startOfRun(long index) {
        long start = 0;
        for (int at = 0; start + runs.get(at).count <= index; at++) start += runs.get(at).count;
        return start;
    }

    /// The index behind the run of an element.
    long endOfRun(long index) {
        long end = 0;
        for (int at = 0; end <= index; at++) end += runs.get(at).count;
        return end;
    }

    /// The nearest index at which [#insert] fills a gap, or lengthens the list at an end.
    long nearestRoom(long index) {
        long nearest = 0;
        long end = 0;
        for (int at = 0; at < runs.size(); at++) {
            end += runs.get(at).count;
            boolean hasRoom = at == runs.size() - 1 || runs.get(at).hasRoomBefore(runs.get(at + 1));
            if (hasRoom && Math.abs(end - index) <= Math.abs(nearest - index)) nearest = end;
        }
        return nearest;
    }

    /// False if so many elements were inserted at an inner index that no fraction is left there.
    boolean fits(long index) {
        int at = split(index);
        Run before = runs.get(at - 1);
        Run made = between(before, runs.get(at));
        join(at);
        return made.first > before.last() || made.fraction > before.fraction;
    }

    // ---- Changes ----

    /// Adds a position at an end, or at an index where one [#fits].
    void insert(long index) {
        int at = split(index);
        Run first = runs.getFirst();
        if (at == 0) runs.addFirst(new Run(first.fraction == 0 ? first.first - 1 : first.first, 0, 1));
        else if (at == runs.size()) runs.add(new Run(runs.getLast().last() + 1, 0, 1));
        else runs.add(at, between(runs.get(at - 1), runs.get(at)));
        join(at + 1);
        join(at);
    }

    private static Run between(Run before, Run behind) {
        long last = before.last();
        if (last + 1 < behind.first + Long.signum(behind.fraction)) return new Run(last + 1, 0, 1);
        return new Run(last, (before.fraction + (behind.first == last ? behind.fraction : WHOLE)) / 2, 1);
    }

    /// Removes the positions with `from <= index < to`. At least one must stay.
    void remove(long from, long to) {
        int at = split(from);
        runs.subList(at, split(to)).clear();
        join(at);
    }

    /// Has a run begin at an index.
    ///
    /// @return the number of runs in front of the index
    private int split(long index) {
        int at = 0;
        for (long left = index; left > 0; left -= runs.get(at++).count) {
            Run run = runs.get(at);
            if (left >= run.count) continue;
            runs.set(at, new Run(run.first, 0, left));
            runs.add(at + 1, new Run(run.first + left, 0, run.count - left));
        }
        return at;
    }

    /// Joins a run with the one in front of it, if they adjoin.
    private void join(int at) {
        if (at == 0 || at >= runs.size() || !runs.get(at - 1).adjoins(runs.get(at))) return;
        Run before = runs.get(at - 1);
        runs.set(at - 1, new Run(before.first, 0, before.count + runs.remove(at).count));
    }
}
