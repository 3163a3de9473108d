package io.quorate.core.shard.cache;

import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;

/// A number for each of many keys, in 12 bytes a slot. A key is known by its *spot*: its database and 60 bits of its
/// place among the rows, by which a short scan finds it.
final class Spots {
    /// Stands for the number of a spot that has none.
    static final long NONE = Long.MIN_VALUE;

    private static final int DATABASE_BITS = 4;
    private static final int DROPPED_BITS = 2;
    private static final long SPREAD = 0x9E3779B97F4A7C15L;
    private static final int SLOTS_MIN = 16;

    interface Visitor {
        void visit(long spot, int number);
    }

    /// Open addressing with linear probing; 0 marks a free slot.
    private long[] spots = new long[SLOTS_MIN];

    private int[] numbers = new int[SLOTS_MIN];
    private int count;
    private int hand;

    /// The spot of a head row; never 0.
    static long of(RowKey head) {
        long spot = Key.placeOf(head) >>> DROPPED_BITS << DATABASE_BITS | head.database();
        return spot == 0 ? 1L << DATABASE_BITS : spot;
    }

    /// A scan that finds the keys of a spot.
    static Scan scanOf(long spot, Scan.Filter filter) {
        int database = (int) spot & (1 << DATABASE_BITS) - 1;
        long place = spot >>> DATABASE_BITS << DROPPED_BITS;
        return new Scan(
                Key.headsFrom(database, place), Key.headsFrom(database, place + (1 << DROPPED_BITS)), 2, filter);
    }

    int count() {
        return count;
    }

    /// The number of a spot, or [#NONE].
    long get(long spot) {
        int slot = slotOf(spot);
        return spots[slot] == 0 ? NONE : numbers[slot];
    }

    void put(long spot, int number) {
        int slot = slotOf(spot);
        if (spots[slot] == 0) count++;
        spots[slot] = spot;
        numbers[slot] = number;
        if (count > spots.length / 4 * 3) grow();
    }

    /// @return the number that the spot had, or [#NONE]
    long remove(long spot) {
        int free = slotOf(spot);
        if (spots[free] == 0) return NONE;
        int number = numbers[free];
        int mask = spots.length - 1;
        for (int slot = free + 1 & mask; spots[slot] != 0; slot = slot + 1 & mask) {
            if ((slot - homeOf(spots[slot]) & mask) < (slot - free & mask)) continue;
            spots[free] = spots[slot];
            numbers[free] = numbers[slot];
            free = slot;
        }
        spots[free] = 0;
        count--;
        return number;
    }

    /// Visits the next spots in turn, each at most once. The visitor must not change this table.
    void visit(int countMax, Visitor visitor) {
        // The step is odd, and so reaches all slots. Removing neighbours would crowd the rest of the table.
        int step = (int) (SPREAD >>> Long.numberOfLeadingZeros(spots.length - 1L)) | 1;
        for (int left = Math.min(countMax, count); left > 0; ) {
            hand = hand + step & spots.length - 1;
            if (spots[hand] == 0) continue;
            visitor.visit(spots[hand], numbers[hand]);
            left--;
        }
    }

    private int slotOf(long spot) {
        int slot = homeOf(spot);
        while (spots[slot] != 0 && spots[slot] != spot) slot = slot + 1 & spots.length - 1;
        return slot;
    }

    private int homeOf(long spot) {
        return (int) (spot * SPREAD >>> Long.numberOfLeadingZeros(spots.length - 1L));
    }

    private void grow() {
        long[] formerSpots = spots;
        int[] formerNumbers = numbers;
        spots = new long[2 * formerSpots.length];
        numbers = new int[spots.length];
        count = 0;
        for (int i = 0; i < formerSpots.length; i++) if (formerSpots[i] != 0) put(formerSpots[i], formerNumbers[i]);
    }
}
