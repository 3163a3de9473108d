package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.wire.ByteSource;

/// The size of a collection, or of a string in [Blocks].
///
/// @param count number of elements; of a string the number of blocks, those of zeros included
/// @param bytes of all elements together
public record Extent(long count, long bytes) {
    /// Bytes of elements in a portion, roughly.
    static final long PORTION_BYTES = 4L << 20;

    /// The extent of a key's value.
    ///
    /// @param head of a collection, or of a string in [Blocks]: the rest of each begins with
    ///     `| traits u8 | count varint | bytes varint |`
    public static Extent of(Head head) {
        var source = new ByteSource(head.rest());
        source.getByte();
        return new Extent(source.getVarint(), source.getVarint());
    }

    /// Number of elements in a portion: fewer than wanted if they are large.
    ///
    /// @param countMax number wanted, at least 1
    /// @return at least 1
    int portion(int countMax) {
        long mean = Math.max(1, bytes / Math.max(1, count));
        return Math.clamp(PORTION_BYTES / mean, 1, countMax);
    }
}
