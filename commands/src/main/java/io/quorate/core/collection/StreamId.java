package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.ByteBuffer;

/// The id of a stream's entry: a time and a number that distinguishes the entries of a millisecond.
///
/// @param millis usually milliseconds since 1970; unsigned
/// @param sequence unsigned
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {
    /// Below the ids of all entries.
    public static final StreamId MIN = new StreamId(0, 0);
    /// The highest id.
    public static final StreamId MAX = new StreamId(-1, -1);

    static final int BYTES = 2 * Long.BYTES;

    @Override
    public int compareTo(StreamId other) {
        int byMillis = Long.compareUnsigned(millis, other.millis);
        return byMillis != 0 ? byMillis : Long.compareUnsigned(sequence, other.sequence);
    }

    public boolean isBelow(StreamId other) {
        return compareTo(other) < 0;
    }

    /// The next id; [#MIN] behind [#MAX].
    public StreamId next() {
        return new StreamId(sequence == -1 ? millis + 1 : millis, sequence + 1);
    }

    /// The id before this one; [#MAX] before [#MIN].
    public StreamId previous() {
        return new StreamId(sequence == 0 ? millis - 1 : millis, sequence - 1);
    }

    /// An id between this one and a higher one, or the higher one itself.
    StreamId middle(StreamId higher) {
        if (millis == higher.millis) return new StreamId(millis, sequence + (higher.sequence - sequence + 1 >>> 1));
        return new StreamId(millis + (higher.millis - millis + 1 >>> 1), 0);
    }

    public static StreamId lower(StreamId one, StreamId other) {
        return one.isBelow(other) ? one : other;
    }

    static StreamId higher(StreamId one, StreamId other) {
        return one.isBelow(other) ? other : one;
    }

    // ---- Bytes ----

    /// Writes the id in as few bytes as it needs.
    public void encode(ByteSink sink) {
        sink.putVarint(millis);
        sink.putVarint(sequence);
    }

    /// Reads what [#encode] wrote.
    public static StreamId decode(ByteSource source) {
        return new StreamId(source.getVarint(), source.getVarint());
    }

    /// Bytes in the order of ids behind a prefix.
    byte[] behind(byte[] prefix) {
        return ByteBuffer.allocate(prefix.length + BYTES)
                .put(prefix)
                .putLong(millis)
                .putLong(sequence)
                .array();
    }

    /// Reads the id at the end of some bytes.
    public static StreamId atEnd(byte[] bytes) {
        var source = new ByteSource(bytes, bytes.length - BYTES, BYTES);
        return new StreamId(source.getLong(), source.getLong());
    }

    /// The id whose order among others is reversed.
    StreamId reversed() {
        return new StreamId(~millis, ~sequence);
    }

    /// The id as clients know it.
    @Override
    public String toString() {
        if (millis >= 0 && sequence >= 0) return millis + "-" + sequence; // one string instead of three
        return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
    }
}
