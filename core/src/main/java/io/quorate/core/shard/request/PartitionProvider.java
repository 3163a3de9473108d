package io.quorate.core.shard.request;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.shard.partition.Partitions;
import java.util.Iterator;

/// The source of a shard's partitions: a single node's own commit log, or the replicas of a cluster's node.
public interface PartitionProvider {

    /// The partitions of the shard.
    Partitions partitions();

    /// The id of a connection.
    ///
    /// @param count number of the connection among those of the shard, from 1
    default long connectionId(long count) {
        return count;
    }

    /// The way from a request to its partition.
    TargetResolver resolver();

    /// Replays the records that the store lacks. Does not wait for the store inside the call.
    ///
    /// @param records the recovered records above those in the store, in order
    void replay(Iterator<LogRecord> records, Runnable whenDone);

    /// Learns that the commit log has written or synced more.
    void progressed();

    /// Does periodic work, as far as there is room for its writes.
    void tick();

    /// Releases the replies whose records are durable already, because nothing more will become durable.
    void stopping();

    /// Bytes of the commit log that would be replayed after a crash, roughly.
    long replayBytes();

    /// Learns that more of the data is flushed.
    void flushed();
}
