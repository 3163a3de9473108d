package io.quorate.core.txn;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The name of one attempt at a transaction. A retry has a new name.
///
/// @param node the coordinator's node
/// @param start start number of its process
/// @param number counts the attempts of the coordinator's shard, from its [ShardId#firstSerial]
public record TxnId(NodeId node, long start, long number) {
    public ShardId coordinator() {
        return ShardId.ofSerial(node, number);
    }

    public void encode(ByteSink sink) {
        node.encode(sink);
        sink.putVarint(start);
        sink.putVarint(number);
    }

    public static TxnId decode(ByteSource source) {
        return new TxnId(NodeId.decode(source), source.getVarint(), source.getVarint());
    }

    @Override
    public String toString() {
        return node + "-" + start + "-" + number;
    }
}
