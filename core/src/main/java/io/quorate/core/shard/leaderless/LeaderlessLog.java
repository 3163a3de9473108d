package io.quorate.core.shard.leaderless;

import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Demand;
import org.jspecify.annotations.Nullable;

/// The commit log as the log of a copy without a leader: offsets are sequence numbers, and nothing is ever cut off.
final class LeaderlessLog implements PartitionLog {
    static final long EPOCH = PartitionId.LEADERLESS_EPOCH;

    private static final Reply NOT_READY =
            Reply.error("TRYAGAIN this node's replica of these keys is not ready yet: nothing was done");

    private final int partition;
    private final CommitLog log;
    private final PartitionContext parts;
    private final Runnable appended;
    private final LeaderlessPartition owner;

    /// @param appended runs after each record
    LeaderlessLog(int partition, PartitionContext parts, Runnable appended, LeaderlessPartition owner) {
        this.partition = partition;
        this.log = parts.log();
        this.parts = parts;
        this.appended = appended;
        this.owner = owner;
    }

    @Override
    public @Nullable Reply refusal() {
        return owner.isReady() ? null : NOT_READY;
    }

    @Override
    public long epoch() {
        return owner.isReady() ? EPOCH : 0;
    }

    @Override
    public long append(WriteSet writeSet, Demand demand) {
        long lsn = log.append(partition, EPOCH, log.appendedLsn() + 1, writeSet::encode, demand.isSynced());
        appended.run();
        return lsn;
    }

    @Override
    public void startWrite() {
        log.endTurn();
    }

    @Override
    public boolean hasKeys() {
        return false;
    }

    LeaderlessPartition owner() {
        return owner;
    }

    @Override
    public long settledOffset() {
        return parts.rules().hold(Rule.STORE_BEHIND_LOG) ? log.syncedLsn() : log.writtenLsn();
    }
}
