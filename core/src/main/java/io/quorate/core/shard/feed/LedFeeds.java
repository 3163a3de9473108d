package io.quorate.core.shard.feed;

import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.WriteSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The feeds in the partitions that this shard leads.
final class LedFeeds implements PartitionObserver {
    /// A partition during one reign.
    private record Led(Closing closing, Leftovers leftovers, SortedMap<Integer, Ledger> ledgers) {}

    private final ShardContext shard;
    private final PartitionContext storage;
    private final FeedNetwork network;

    /// By partition. Only those that were looked at since a table has had a feed.
    private final SortedMap<Integer, Led> led = new TreeMap<>();

    LedFeeds(ShardContext shard, PartitionContext storage, FeedNetwork network) {
        this.shard = shard;
        this.storage = storage;
        this.network = network;
    }

    private @Nullable Led of(Partition partition) {
        if (partition.log().epoch() == 0 || !partition.log().hasKeys()) return null;
        return led.computeIfAbsent(partition.number(), _ -> {
            var closing = new Closing(partition, storage);
            return new Led(closing, new Leftovers(closing, shard.partitions(), shard.env()), new TreeMap<>());
        });
    }

    /// Null unless this shard leads the partition, and the feed has a part there.
    @Nullable
    Ledger ledger(int feed, int number) {
        Site site = shard.partitions().feeds().find(feed);
        if (site == null || !site.has(number)) return null;
        Partitions partitions = shard.partitions();
        Led its = of(partitions.isAlone() ? partitions.all().iterator().next() : partitions.copyOf(number));
        if (its == null) return null;
        Ledger ledger = its.ledgers().computeIfAbsent(feed, _ -> new Ledger(feed, its.closing(), shard.env()));
        if (!ledger.isLoaded()) ledger.tick(site.retention());
        return ledger;
    }

    /// The ledgers of a feed that know their sizes.
    List<Ledger> ledgersOf(int feed) {
        return led.values().stream()
                .map(its -> its.ledgers().get(feed))
                .filter(ledger -> ledger != null && ledger.isLoaded())
                .toList();
    }

    void tick() {
        FeedMap map = shard.partitions().feeds();
        shard.partitions().takeTimes();
        for (Partition partition : shard.partitions().all()) {
            Led its = of(partition);
            if (its == null) continue;
            its.ledgers().values().removeIf(ledger -> hasEnded(ledger, map.find(ledger.feed)));
            for (Site site : map.sites()) {
                Ledger ledger = ledger(site.number(), partition.number());
                if (ledger != null) ledger.tick(site.retention());
            }
            its.leftovers().tick();
        }
    }

    private static boolean hasEnded(Ledger ledger, @Nullable Site site) {
        if (site == null || !site.has(ledger.closing.partition.number())) ledger.end();
        return ledger.isOver();
    }

    /// Counts the events of a record, and tells the shards that wait for one.
    @Override
    public void recorded(Partition partition, WriteSet writeSet) {
        Led its = led.get(partition.number());
        if (its == null) return;
        for (WriteSet.Change change : writeSet.changes()) {
            if (!(change instanceof WriteSet.Change.Put put) || !FeedRows.isEvent(put.key())) continue;
            Ledger ledger = its.ledgers().get(FeedRows.feedOf(put.key()));
            if (ledger == null) continue;
            ledger.wrote(put);
            for (ShardId listener : ledger.listeners)
                network.send(listener, new FeedMessage.News(ledger.feed, partition.number(), ledger.newest()));
            ledger.listeners.clear();
        }
    }

    @Override
    public void deposed(Partition partition) {
        Led former = led.remove(partition.number());
        if (former != null) former.closing().end();
    }
}
