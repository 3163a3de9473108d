package io.quorate.core.node;

import io.quorate.core.rpc.Timers;
import java.util.function.Supplier;

/// Passes the first shard's knowledge on to the others, in order, and notices a shard that no longer takes it.
final class Briefer {
    /// Time after which a shard is stuck: as long as another thread stands in for a busy first shard.
    private static final long STUCK_NANOS = 5_000_000_000L;

    private final LocalShards shards;
    private final Supplier<Briefing> newest;
    /// For each shard, the time that its last regular briefing has been on its way; 0 once it has arrived.
    private final long[] waitedNanos;

    private boolean isAnyStuck;

    Briefer(LocalShards shards, Supplier<Briefing> newest) {
        this.shards = shards;
        this.newest = newest;
        waitedNanos = new long[shards.count()];
    }

    /// Briefs all shards, because there is news.
    void brief() {
        if (shards.count() == 1) return;
        Briefing briefing = newest.get();
        for (int shard = 1; shard < shards.count(); shard++) shards.post(shard, node -> node.take(briefing));
    }

    /// As [#brief], at the end of the turn.
    void briefSoon(Timers timers) {
        if (shards.count() > 1) timers.schedule(0, this::brief);
    }

    /// Briefs the shards that have taken the last regular briefing. Ticks measure the wait, so that a pause of the
    /// whole process does not count.
    void tick(long periodNanos) {
        if (shards.count() == 1) return;
        Briefing briefing = newest.get();
        isAnyStuck = false;
        for (int shard = 1; shard < shards.count(); shard++) {
            if (waitedNanos[shard] == 0) shards.post(shard, node -> node.takeAndConfirm(briefing));
            waitedNanos[shard] += periodNanos;
            isAnyStuck |= waitedNanos[shard] > STUCK_NANOS;
        }
    }

    /// A shard has taken its regular briefing.
    void confirmed(int shard) {
        waitedNanos[shard] = 0;
    }

    boolean isAnyStuck() {
        return isAnyStuck;
    }
}
