package io.quorate.core.control.metadata;

import io.quorate.core.wire.Digests;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/// The virtual nodes of the ring: 64 arcs, each with one virtual node of every seat, in a fixed order.
///
/// The order is the same for all clusters at all times; members join and leave by taking and freeing seats. A new
/// member is therefore inserted into the order of each arc, and the order of the others never changes. The order is not
/// hashed but balanced: seat by seat, each is placed in the arcs such that it and all earlier seats are among the first
/// k of equally many arcs, for every k. Hashed places would be as uneven as 64 throws of a die
/// (docs/internals/decisions/0006-seats-on-the-ring.md).
///
/// The order affects a cluster's decisions, not its data format: a version with another order moves data, but loses
/// none.
final class SeatOrder {
    /// Number of arcs, which is also the default number of partitions.
    static final int ARCS = 64;

    /// Most seats that are balanced. [Ring] places further ones by a hash.
    static final int SEATS_MAX = 256;

    /// Most passes over the arcs in the search for better places. After two or three, hardly anything improves.
    private static final int PASSES_MAX = 8;

    /// The seats of each arc, in order.
    private final int[][] order;

    /// At `[seat][k]`: number of arcs in which the seat is among the first k.
    private final int[][] among;

    private SeatOrder(int seats) {
        order = new int[ARCS][seats];
        among = new int[seats][seats + 1];
    }

    /// @param seats number of seats, 0 to 256
    /// @return the order of these seats in each arc; the cost grows with the square of their number, 30 ms for 256
    static int[][] of(int seats) {
        if (seats > SEATS_MAX) throw new IllegalArgumentException("seats " + seats);
        SeatOrder building = new SeatOrder(seats);
        for (int seat = 0; seat < seats; seat++) building.insert(seat);
        return building.order;
    }

    /// Adds a seat behind all others, then moves it forward in one arc after the other as long as that evens out
    /// the counts. Each move reduces the sum of the squares of all counts, so the search ends.
    private void insert(int seat) {
        int[] rank = new int[ARCS];
        Arrays.fill(rank, seat);
        int[] shuffled = arcsShuffledFor(seat);
        boolean isImproved = true;
        for (int pass = 0; pass < PASSES_MAX && isImproved; pass++) {
            isImproved = false;
            for (int arc : shuffled) {
                int before = rank[arc];
                shift(arc, seat, before, -1);
                rank[arc] = bestRank(arc, seat, before);
                shift(arc, seat, rank[arc], 1);
                isImproved |= rank[arc] != before;
            }
        }
        for (int arc = 0; arc < ARCS; arc++) {
            System.arraycopy(order[arc], rank[arc], order[arc], rank[arc] + 1, seat - rank[arc]);
            order[arc][rank[arc]] = seat;
        }
        for (int each = 0; each <= seat; each++) among[each][seat + 1] = ARCS;
    }

    /// With this rank in the arc, the seat is among the first k for each k above the rank, and displaces the seat
    /// that was the last of these k.
    private void shift(int arc, int seat, int rank, int by) {
        for (int k = rank + 1; k <= seat; k++) {
            among[seat][k] += by;
            among[order[arc][k - 1]][k] -= by;
        }
    }

    private int bestRank(int arc, int seat, int current) {
        int best = seat;
        int bestGain = 0;
        int gain = 0;
        for (int k = seat; k >= 1; k--) {
            gain += among[order[arc][k - 1]][k] - among[seat][k] - 1; // half of the decrease in the sum of squares
            int rank = k - 1;
            if (gain > bestGain || gain == bestGain && rank == current) {
                bestGain = gain;
                best = rank;
            }
        }
        return best;
    }

    /// Each seat starts with different arcs; otherwise the newest seats would be in front in the first arcs.
    private static int[] arcsShuffledFor(int seat) {
        return IntStream.range(0, ARCS)
                .boxed()
                .sorted(Comparator.comparingLong(arc -> mixed((long) seat * ARCS + arc)))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /// One step of SplitMix64 (Steele, Lea and Flood 2014), which spreads neighbouring values.
    static long mixed(long value) {
        return Digests.mixed(value + 0x9E3779B97F4A7C15L);
    }
}
