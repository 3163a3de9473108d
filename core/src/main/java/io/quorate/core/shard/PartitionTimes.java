package io.quorate.core.shard;

import io.quorate.core.commitlog.Room;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.leaderless.LeaderlessPartition;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.time.HybridTime;
import java.util.List;

/// The times of a shard's partitions: whether they are ahead of the node's time, and the way back.
///
/// A rewind begins the next era (see [HybridTime]). A cluster decides that in its metadata; a single node appends a
/// record.
public final class PartitionTimes {
    private static final Demand SYNCED = new Demand(Ack.MAJORITY, true, true);

    /// The partitions whose time is too far ahead of the node's.
    ///
    /// @param count 0 if there are none
    /// @param millis the largest distance
    public record Lead(int count, long millis) {}

    private final ShardEnv env;
    private final Partitions partitions;
    private final Backpressure backpressure;

    PartitionTimes(ShardEnv env, Partitions partitions, Backpressure backpressure) {
        this.env = env;
        this.partitions = partitions;
        this.backpressure = backpressure;
    }

    /// The local copies whose time is ahead of `nowMillis` by more than `allowedMillis`.
    public Lead lead(long nowMillis, long allowedMillis) {
        partitions.takeTimes();
        int count = 0;
        long most = 0;
        for (Partition partition : partitions.all()) {
            long ahead = HybridTime.millis(latestOf(partition)) - nowMillis;
            if (ahead <= allowedMillis) continue;
            count++;
            most = Math.max(most, ahead);
        }
        return new Lead(count, most);
    }

    private static long latestOf(Partition partition) {
        LeaderlessPartition copy = LeaderlessPartition.of(partition);
        return Math.max(partition.latestTime(), copy == null ? 0 : copy.latestTime());
    }

    /// The newest era of any local copy.
    public int era() {
        int era = partitions.era();
        for (Partition partition : partitions.all()) era = Math.max(era, HybridTime.era(latestOf(partition)));
        return era;
    }

    /// True if the data are of a newer era than the cluster knows: they have come from a backup or a single node.
    public boolean isEraUnknown() {
        return era() > partitions.era();
    }

    /// The time at which a rewind would go on now. Only before the last era.
    public long rewound() {
        return HybridTime.inEra(era() + 1, env.wallMillis());
    }

    /// True if a single node's log can take the record of a rewind now.
    public boolean canRewindAlone() {
        return only().takesWrites() && backpressure.room(rewindRecord()) == Room.READY;
    }

    /// True if a single node's log will soon have room for that record, as just after a start.
    public boolean isRoomComing() {
        return only().takesWrites() && backpressure.room(rewindRecord()) == Room.COMING;
    }

    /// Rewinds the time of a single node, where [#canRewindAlone()]. The record is durable after the next checkpoint.
    public void rewindAlone() {
        only().append(rewindRecord(), SYNCED);
    }

    private Partition only() {
        return partitions.all().iterator().next();
    }

    private WriteSet rewindRecord() {
        return new WriteSet(rewound(), 0, 0, List.of());
    }
}
