package io.quorate.core.shard.feed;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.time.HybridTime;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keeps the feeds within `changes-bytes`, and lets go of the placements that their tables have left.
///
/// Each second the leaders tell their sizes to the leader of a feed's [Site#keeper]. That one finds the stamp up to
/// which all have to delete: a reader needs every partition, so events behind a gap in one would be useless in others.
final class Budgets {
    private static final long ROUND_NANOS = 1_000_000_000;

    private final ShardContext shard;
    private final FeedNetwork network;
    private final LedFeeds led;

    /// The last reports for the feeds whose keepers this shard leads: by feed, and by partition.
    private final SortedMap<Integer, SortedMap<Integer, Sizes>> reported = new TreeMap<>();

    private long roundNanos;

    Budgets(ShardContext shard, FeedNetwork network, LedFeeds led) {
        this.shard = shard;
        this.network = network;
        this.led = led;
        roundNanos = shard.env().monotonicNanos();
    }

    void tick() {
        if (shard.env().monotonicNanos() - roundNanos < ROUND_NANOS) return;
        roundNanos = shard.env().monotonicNanos();
        FeedMap map = shard.partitions().feeds();
        reported.keySet().removeIf(feed -> map.find(feed) == null);
        for (Site site : map.sites()) {
            if (site.partitions().isEmpty()) continue;
            int keeper = site.keeper();
            if (site.partitions().size() > 1) report(site, network.leaderOf(keeper));
            if (led.ledger(site.number(), keeper) == null) {
                reported.remove(site.number());
                continue;
            }
            cut(site);
            release(site);
        }
    }

    private void report(Site site, @Nullable ShardId to) {
        if (to == null) return;
        for (Ledger ledger : led.ledgersOf(site.number()))
            network.send(
                    to,
                    new FeedMessage.Size(
                            ledger.feed,
                            ledger.closing.partition.number(),
                            ledger.sizes().copy()));
    }

    void receive(FeedMessage.Size size) {
        reported.computeIfAbsent(size.feed(), _ -> new TreeMap<>()).put(size.partition(), size.sizes());
    }

    private void cut(Site site) {
        SortedMap<Integer, Sizes> all = reported.get(site.number());
        if (all == null) return;
        all.keySet().removeIf(partition -> !site.has(partition));
        long stamp = Sizes.cut(all.values(), site.retention().bytesMax());
        if (stamp == 0) return;
        long doomed = Ledger.doomed(all.values(), site.retention());
        for (int partition : site.partitions()) {
            ShardId leader = network.leaderOf(partition);
            if (leader != null) network.send(leader, new FeedMessage.Cut(site.number(), partition, stamp, doomed));
        }
    }

    private void release(Site site) {
        long oldMillis = shard.env().wallMillis() - site.retention().millis();
        site.feed().former().forEach((placement, untilMillis) -> {
            if (HybridTime.millis(HybridTime.of(untilMillis, 0)) > oldMillis) return;
            shard.partitions()
                    .map()
                    .orElseThrow()
                    .release(new Change.FeedReleased(site.table(), placement, untilMillis));
        });
    }
}
