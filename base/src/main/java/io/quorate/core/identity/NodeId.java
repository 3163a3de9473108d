package io.quorate.core.identity;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The identity of a node: a random number drawn when its folder was created. A node that has lost its folder is
/// therefore a new node.
///
/// @param value all 64 bits, ordered as an unsigned number
public record NodeId(long value) implements Comparable<NodeId> {
    /// Size of an encoded identity.
    public static final int BYTES = Long.BYTES;

    /// Appends the encoded identity to a sink.
    public void encode(ByteSink sink) {
        sink.putLong(value);
    }

    /// Reads what [#encode] wrote.
    public static NodeId decode(ByteSource source) {
        return new NodeId(source.getLong());
    }

    @Override
    public int compareTo(NodeId other) {
        return Long.compareUnsigned(value, other.value);
    }

    /// An `n` and the value in hexadecimal digits.
    @Override
    public String toString() {
        return "n" + Long.toHexString(value);
    }
}
