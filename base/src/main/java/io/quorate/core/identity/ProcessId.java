package io.quorate.core.identity;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// A single run of a node. Everything granted to a process, above all an epoch, ends with it.
///
/// @param node the node that the process runs
/// @param start number of the node's starts so far, from 1: stored in its folder before other nodes learn of the
///     process
public record ProcessId(NodeId node, long start) {
    public ProcessId {
        if (start < 1) throw new IllegalArgumentException("start " + start + " of node " + node);
    }

    /// Appends the encoded identity to a sink.
    public void encode(ByteSink sink) {
        node.encode(sink);
        sink.putVarint(start);
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a process
    public static ProcessId decode(ByteSource source) {
        NodeId node = NodeId.decode(source);
        long start = source.getVarint();
        if (start < 1) throw new MalformedException("start " + start + " of node " + node);
        return new ProcessId(node, start);
    }

    @Override
    public String toString() {
        return node + "#" + start;
    }
}
