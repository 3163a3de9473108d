package io.quorate.core.shard.partition;

import io.quorate.core.command.Reply;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Demand;
import org.jspecify.annotations.Nullable;

/// Stands for the log where there is none.
///
/// @param refusal null if requests run all the same
public record NoLog(@Nullable Reply refusal) implements PartitionLog {
    /// The log under requests that name no key: they write nothing and wait for nothing.
    public static final NoLog WITHOUT_KEYS = new NoLog(null);
    /// The log under partitions that this node has no copy of.
    public static final NoLog ABSENT =
            new NoLog(Reply.error("CLUSTERDOWN this node has no replica of these slots: nothing was done"));

    @Override
    public long epoch() {
        return 0;
    }

    @Override
    public long append(WriteSet writeSet, Demand demand) {
        throw new IllegalStateException("a write without a key, or where there is no copy: " + writeSet);
    }

    @Override
    public void startWrite() {}

    @Override
    public long settledOffset() {
        return 0;
    }
}
