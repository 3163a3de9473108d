package io.quorate.core.control.controller;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// A leader's report to the controller on its partition.
///
/// @param epoch epoch in which the sender leads; only reports of the newest epoch count
/// @param isServing whether the epoch's opening entry is committed
/// @param caughtUp replicas, and the learner, that have what was committed a moment ago
/// @param successor the node that is prepared to take over, perhaps the leader itself with another replica set; empty
///     if the leader stays
public record PartitionReport(long epoch, boolean isServing, SortedSet<NodeId> caughtUp, Optional<NodeId> successor) {
    public PartitionReport {
        caughtUp = Collections.unmodifiableSortedSet(new TreeSet<>(caughtUp));
    }
    /// Appends the encoded report to a sink.
    public void encode(ByteSink sink) {
        sink.putVarint(epoch);
        sink.putByte(isServing ? 1 : 0);
        Fields.put(sink, caughtUp, NodeId::encode);
        Fields.put(sink, successor, NodeId::encode);
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a report
    public static PartitionReport decode(ByteSource source) {
        long epoch = source.getVarint();
        boolean isServing = Fields.flag(source);
        SortedSet<NodeId> caughtUp = new TreeSet<>(Fields.list(source, NodeId.BYTES, NodeId::decode));
        return new PartitionReport(epoch, isServing, caughtUp, Fields.optional(source, NodeId::decode));
    }
}
