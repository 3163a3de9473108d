package io.quorate.core.partition;

import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Values by partition number, for lookups with each request and message.
///
/// A lookup searches a sorted array of numbers, which stays in the processor's cache; the nodes of a tree or a hash
/// table do not. A change takes a time that grows with the number of partitions.
///
/// @param <T> the values
public final class PartitionTable<T> {
    private final SortedMap<Integer, T> all = new TreeMap<>();

    private int[] numbers = {};
    private Object[] values = {};

    /// The value for a partition; null if there is none.
    @SuppressWarnings("unchecked") // only values of the type are put in
    public @Nullable T get(int partition) {
        int place = Arrays.binarySearch(numbers, partition);
        return place < 0 ? null : (T) values[place];
    }

    /// The value for a partition, or a substitute if there is none.
    public T getOr(int partition, T substitute) {
        T value = get(partition);
        return value == null ? substitute : value;
    }

    /// Adds or replaces the value for a partition.
    public void put(int partition, T value) {
        all.put(partition, value);
        int place = Arrays.binarySearch(numbers, partition);
        if (place < 0) {
            place = -place - 1;
            resize(place, place + 1);
            numbers[place] = partition;
        }
        values[place] = value;
    }

    /// Removes the value for a partition, if there is one.
    public void remove(int partition) {
        all.remove(partition);
        int place = Arrays.binarySearch(numbers, partition);
        if (place >= 0) resize(place + 1, place);
    }

    /// Moves all entries from an index on to another index, in arrays that end with them.
    private void resize(int from, int to) {
        int moved = numbers.length - from;
        int[] formerNumbers = numbers;
        Object[] formerValues = values;
        numbers = Arrays.copyOf(numbers, to + moved);
        values = Arrays.copyOf(values, to + moved);
        System.arraycopy(formerNumbers, from, numbers, to, moved);
        System.arraycopy(formerValues, from, values, to, moved);
    }

    /// A view of all values, in the order of partition numbers.
    public SortedMap<Integer, T> all() {
        return Collections.unmodifiableSortedMap(all);
    }
}
