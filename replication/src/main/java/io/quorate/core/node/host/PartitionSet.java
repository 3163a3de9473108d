package io.quorate.core.node.host;

import java.util.Arrays;

/// A set of partition numbers in ascending order, each with an optional LSN.
///
/// Sorted arrays, because each record and each message adds a number: a tree took a twentieth of a node's time.
final class PartitionSet {
    private static final int FIRST_CAPACITY = 16;
    private static final int[] NONE = {};

    private int[] numbers = new int[FIRST_CAPACITY];
    private long[] lsns = new long[FIRST_CAPACITY];
    private int size;

    boolean isEmpty() {
        return size == 0;
    }

    /// Adds a partition without an LSN.
    void add(int partition) {
        put(partition, 0);
    }

    /// Adds a partition, or replaces its LSN.
    void put(int partition, long lsn) {
        int place = Arrays.binarySearch(numbers, 0, size, partition);
        if (place < 0) {
            place = -place - 1;
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * size);
                lsns = Arrays.copyOf(lsns, 2 * size);
            }
            move(place, place + 1);
            numbers[place] = partition;
        }
        lsns[place] = lsn;
    }

    void remove(int partition) {
        int place = Arrays.binarySearch(numbers, 0, size, partition);
        if (place >= 0) move(place + 1, place);
    }

    /// Moves all entries from an index on to another index.
    private void move(int from, int to) {
        System.arraycopy(numbers, from, numbers, to, size - from);
        System.arraycopy(lsns, from, lsns, to, size - from);
        size += to - from;
    }

    /// Removes the partitions whose LSN is at or below a bound.
    void removeThrough(long lsn) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (lsns[i] <= lsn) continue;
            numbers[kept] = numbers[i];
            lsns[kept++] = lsns[i];
        }
        size = kept;
    }

    /// A copy of the numbers.
    int[] toArray() {
        return size == 0 ? NONE : Arrays.copyOf(numbers, size);
    }

    /// Removes all numbers, and returns them.
    int[] takeAll() {
        int[] all = toArray();
        size = 0;
        return all;
    }
}
