package io.quorate.core.shard.readindex;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A leader's word that a read of its own would run on the committed state at an offset, and wait for nothing.
///
/// @param epoch the leader's epoch; 0 if it gives no such word
/// @param time the hybrid time that its read would have
record ReadIndex(long epoch, long offset, long time) {
    static final ReadIndex NONE = new ReadIndex(0, 0, 0);

    /// The index of a partition now, for a read on a follower.
    static ReadIndex of(Partition partition, NodeId follower, Rules rules) {
        long offset = partition.takesWrites() ? partition.log().readIndexFor(follower) : 0;
        if (offset == 0 || !partition.ownership().isSettled()) return NONE;
        boolean isHeld = partition.locks().gate(LockTable.Access.READ) != null;
        if (isHeld && rules.hold(Rule.READ_INDEX_AWAITS_HOLDS)) return NONE;
        return new ReadIndex(partition.log().epoch(), offset, partition.nextTime());
    }

    void encode(ByteSink sink) {
        sink.putVarint(epoch);
        if (epoch == 0) return;
        sink.putVarint(offset);
        sink.putLong(time);
    }

    static ReadIndex decode(ByteSource source) {
        long epoch = source.getVarint();
        return epoch == 0 ? NONE : new ReadIndex(epoch, source.getVarint(), source.getLong());
    }
}
