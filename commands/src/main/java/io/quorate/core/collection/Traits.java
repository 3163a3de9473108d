package io.quorate.core.collection;

import io.quorate.core.store.Head;

/// Properties that a collection has had since it was created and by which Redis chooses its encoding, for `OBJECT
/// ENCODING`. They are independent of how this package stores the collection.
///
/// Stored as one byte in the head row.
public final class Traits {
    /// An element or a value of more than [#SHORT_BYTES_MAX] bytes.
    public static final int LONG = 1;
    /// More than [#FEW_MAX] elements.
    public static final int MANY = 2;
    /// An element that is no whole number.
    public static final int TEXT = 4;
    /// More than [#FEW_NUMBERS_MAX] elements.
    public static final int VERY_MANY = 8;

    /// Redis's `hash-max-listpack-value` and the same bounds of other types.
    static final int SHORT_BYTES_MAX = 64;
    /// Redis's `hash-max-listpack-entries` and the same bounds of other types.
    static final int FEW_MAX = 128;
    /// Redis's `set-max-intset-entries`.
    static final int FEW_NUMBERS_MAX = 512;

    private Traits() {}

    /// True if a collection has had at least one of the given traits.
    ///
    /// @param head of a collection
    public static boolean have(Head head, int traits) {
        return (head.rest()[0] & traits) != 0;
    }

    /// The traits of a number of elements.
    static int ofCount(long count) {
        return (count > FEW_MAX ? MANY : 0) | (count > FEW_NUMBERS_MAX ? VERY_MANY : 0);
    }

    /// The trait of an element or value of this length.
    static int ofLength(int bytes) {
        return bytes > SHORT_BYTES_MAX ? LONG : 0;
    }
}
