package io.quorate.core.partition;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Values by partition number, for lookups with each request and message.
///
/// A hash table in two arrays, so a lookup follows no chain of nodes or boxed numbers that the processor's cache has
/// lost. The order is kept only from the first call of [#all] on.
///
/// @param <T> the values
public final class PartitionTable<T> {
    /// 2^32 divided by the golden ratio.
    private static final int SPREAD = 0x9E3779B9;

    private static final int SLOTS_MIN = 2;

    private int[] numbers = new int[SLOTS_MIN];
    /// Null in free slots, which are at least half of all.
    private @Nullable Object[] values = new Object[SLOTS_MIN];

    private int size;
    private @Nullable SortedMap<Integer, T> sorted;

    /// The value for a partition; null if there is none.
    public @Nullable T get(int partition) {
        return valueAt(slotOf(partition));
    }

    /// The value for a partition, or a substitute if there is none.
    public T getOr(int partition, T substitute) {
        T value = get(partition);
        return value == null ? substitute : value;
    }

    /// Adds or replaces the value for a partition.
    public void put(int partition, T value) {
        if (sorted != null) sorted.put(partition, value);
        int slot = slotOf(partition);
        if (values[slot] == null && ++size > values.length / 2) {
            grow();
            slot = slotOf(partition);
        }
        numbers[slot] = partition;
        values[slot] = value;
    }

    /// Removes the value for a partition, if there is one.
    public void remove(int partition) {
        int slot = slotOf(partition);
        if (values[slot] == null) return;
        if (sorted != null) sorted.remove(partition);
        size--;
        values[slot] = null;
        // The entries behind the gap may have been pushed past it.
        for (slot = next(slot); values[slot] != null; slot = next(slot)) {
            Object value = values[slot];
            values[slot] = null;
            place(numbers[slot], value);
        }
    }

    /// Removes all values.
    public void clear() {
        if (sorted != null) sorted.clear();
        numbers = new int[SLOTS_MIN];
        values = new Object[SLOTS_MIN];
        size = 0;
    }

    public int size() {
        return size;
    }

    /// A view of all values, in the order of partition numbers.
    public SortedMap<Integer, T> all() {
        if (sorted == null) {
            sorted = new TreeMap<>();
            for (int slot = 0; slot < numbers.length; slot++) {
                T value = valueAt(slot);
                if (value != null) sorted.put(numbers[slot], value);
            }
        }
        return Collections.unmodifiableSortedMap(sorted);
    }

    @SuppressWarnings("unchecked") // only values of the type are put in
    private @Nullable T valueAt(int slot) {
        return (T) values[slot];
    }

    /// The slot that has a partition, or the free one that would get it.
    private int slotOf(int partition) {
        int slot = partition * SPREAD >>> Integer.numberOfLeadingZeros(numbers.length - 1);
        while (numbers[slot] != partition && values[slot] != null) slot = next(slot);
        return slot;
    }

    private int next(int slot) {
        return slot + 1 & numbers.length - 1;
    }

    private void place(int partition, Object value) {
        int slot = slotOf(partition);
        numbers[slot] = partition;
        values[slot] = value;
    }

    private void grow() {
        int[] formerNumbers = numbers;
        @Nullable Object[] formerValues = values;
        numbers = new int[2 * formerNumbers.length];
        values = new Object[numbers.length];
        for (int slot = 0; slot < formerNumbers.length; slot++) {
            Object value = formerValues[slot];
            if (value != null) place(formerNumbers[slot], value);
        }
    }

    @Override
    public String toString() {
        return all().toString();
    }
}
