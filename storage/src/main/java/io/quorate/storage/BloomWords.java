package io.quorate.storage;

import java.util.concurrent.atomic.AtomicLongArray;

/// A Bloom filter that keeps the bits of each entry in one word, so that a lookup misses the processor's cache once.
/// Thread-safe.
///
/// With [#capacity()] entries, about 3 % of the answers for other entries are wrong. That share grows with more.
final class BloomWords {
    private static final int ENTRIES_PER_WORD = 8;

    private final AtomicLongArray words;

    /// @param capacity entries that it should hold
    BloomWords(long capacity) {
        words = new AtomicLongArray(Math.toIntExact(Math.ceilDiv(capacity, ENTRIES_PER_WORD)));
    }

    /// The capacity of a filter of this size.
    static long capacityOf(long bytes) {
        return bytes / Long.BYTES * ENTRIES_PER_WORD;
    }

    long capacity() {
        return (long) words.length() * ENTRIES_PER_WORD;
    }

    /// @return false if the filter seemed to have the hash already
    boolean add(long hash) {
        int index = indexOf(hash);
        long bits = bitsOf(hash);
        long word;
        do {
            word = words.get(index);
        } while ((word & bits) != bits && !words.compareAndSet(index, word, word | bits));
        return (word & bits) != bits;
    }

    /// False if the hash was never added.
    boolean mayHave(long hash) {
        long bits = bitsOf(hash);
        return (words.get(indexOf(hash)) & bits) == bits;
    }

    /// The word, from the upper half of a hash.
    private int indexOf(long hash) {
        return (int) ((hash >>> Integer.SIZE) * words.length() >>> Integer.SIZE);
    }

    /// Four bits, from the lower half of a hash: a shift uses the lowest six bits of its distance.
    private static long bitsOf(long hash) {
        return 1L << hash | 1L << (hash >>> 6) | 1L << (hash >>> 12) | 1L << (hash >>> 18);
    }
}
