package io.quorate.core.log;

import java.util.Arrays;

/// A chunk of a snapshot. The sender chooses how to name the places between chunks, such as by the last key of a chunk;
/// the receiver only repeats them.
///
/// @param after where the chunk begins; empty for the first
/// @param next where the next chunk begins; empty for the last
/// @param bytes content; not copied
public record SnapshotChunk(byte[] after, byte[] next, byte[] bytes) {
    /// Beginning of the first chunk.
    static final byte[] BEGINNING = new byte[0];

    public boolean isLast() {
        return next.length == 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SnapshotChunk that
                && Arrays.equals(after, that.after)
                && Arrays.equals(next, that.next)
                && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Arrays.hashCode(after) + Arrays.hashCode(next)) + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " B after " + Arrays.hashCode(after) + (isLast() ? ", the last" : "");
    }
}
