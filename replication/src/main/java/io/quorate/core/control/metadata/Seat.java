package io.quorate.core.control.metadata;

import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A replica of a partition without a leader.
///
/// @param since version of the replica sets that brought it. A copy from before, which the node may still have, is not
///     this replica.
public record Seat(NodeId node, long since) {
    /// Smallest encoding of a seat.
    static final int BYTES_MIN = NodeId.BYTES + 1;

    void encode(ByteSink sink) {
        node.encode(sink);
        sink.putVarint(since);
    }

    static Seat decode(ByteSource source) {
        return new Seat(NodeId.decode(source), source.getVarint());
    }
}
