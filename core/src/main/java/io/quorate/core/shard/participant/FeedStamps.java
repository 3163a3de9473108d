package io.quorate.core.shard.participant;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.store.Transaction;
import io.quorate.core.time.HybridTime;
import io.quorate.core.txn.Share;
import java.time.Duration;

/// A leader's part in the stamps of transactions that have events in change feeds.
public final class FeedStamps {
    private final ShardEnv env;
    private final Partitions partitions;
    private final Rules rules;
    private long skewMillisMax;

    public FeedStamps(ShardEnv env, Partitions partitions, Rules rules) {
        this.env = env;
        this.partitions = partitions;
        this.rules = rules;
    }

    /// Sets how far a stamp may advance a partition's clock beyond its own time and this node's.
    public void allow(Duration skewMax) {
        skewMillisMax = skewMax.toMillis();
    }

    /// The time that the stamp must not fall below; 0 without feeds.
    long timeOfRead(Transaction read) {
        return partitions.feeds().digest() == 0 || !rules.hold(Rule.STAMP_COVERS_ALL_READS) ? 0 : read.time();
    }

    /// @throws Refusing if a share may lack events, or if its stamp would expire keys early
    void admit(Partition partition, Share share) {
        if (share.feeds() != partitions.feeds().digest() && rules.hold(Rule.SHARE_KNOWS_FEEDS))
            throw Refusing.later("a table or its change feed has changed");
        long aheadMillis = HybridTime.millis(share.stamp())
                - Math.max(env.wallMillis(), HybridTime.millis(partition.latestTime()));
        if (share.stamp() > partition.latestTime()
                && aheadMillis > skewMillisMax
                && rules.hold(Rule.FAR_STAMP_IS_REFUSED)) {
            throw Refusing.later("a change feed needs one stamp, and the time of another partition is " + aheadMillis
                    + " ms ahead, beyond max-clock-skew (see CLOCKS)");
        }
    }
}
