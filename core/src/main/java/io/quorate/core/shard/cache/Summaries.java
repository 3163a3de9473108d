package io.quorate.core.shard.cache;

import io.quorate.core.identity.ShardId;
import io.quorate.core.table.Eviction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// The newest [Summary] of a table from each other shard.
final class Summaries {
    /// The age at which a summary is dropped: its shard has failed, or leads none of the table's partitions.
    private static final int KEPT_MILLIS = 2_500;

    /// The coldest keys of a whole table.
    ///
    /// @param coldness the least of these keys
    /// @param ownPart the part of them on this shard, 0 to 1
    record Coldest(long coldness, double ownPart) {}

    private record Heard(Summary summary, int millis) {}

    private record Quantile(long coldness, double keyCount, boolean isOwn) {}

    private final Ranks.Clock clock;
    private final Map<ShardId, Heard> heard = new TreeMap<>();

    Summaries(Ranks.Clock clock) {
        this.clock = clock;
    }

    void hear(ShardId from, Summary summary) {
        heard.put(from, new Heard(summary, clock.millis()));
        clock.follow(summary.epoch());
    }

    void clear() {
        heard.clear();
    }

    /// Drops old summaries, and ages the frequencies by the uses on all shards.
    void tick(long ownKeyCount) {
        int now = clock.millis();
        heard.values().removeIf(each -> now - each.millis() > KEPT_MILLIS);
        clock.tick(
                sum(each -> each.epoch() == clock.epoch() ? each.usesInEpoch() : 0),
                ownKeyCount + sum(Summary::keyCount));
    }

    long sum(ToLongFunction<Summary> figure) {
        return heard.values().stream().map(Heard::summary).mapToLong(figure).sum();
    }

    /// The coldest part of the keys, with all others that are as cold as one of them.
    ///
    /// @param part all keys from 1 on
    Coldest coldest(Summary own, double part, Eviction eviction) {
        List<Quantile> all = new ArrayList<>();
        add(own, 0, true, all);
        int now = clock.millis();
        for (Heard each : heard.values())
            add(each.summary(), Ranks.isAge(eviction) ? now - each.millis() : 0, false, all);
        all.sort(Comparator.comparingLong(Quantile::coldness).reversed());
        double wanted = part * (double) (own.keyCount() + sum(Summary::keyCount));
        double count = 0;
        double ownCount = 0;
        long coldness = Ranks.COLDEST;
        for (Quantile next : all) {
            if (count >= wanted && next.coldness() < coldness) return new Coldest(coldness, ownCount / count);
            coldness = next.coldness();
            count += next.keyCount();
            if (next.isOwn()) ownCount += next.keyCount();
        }
        return new Coldest(Long.MIN_VALUE, count == 0 ? 0 : ownCount / count);
    }

    private static void add(Summary summary, long agedMillis, boolean isOwn, List<Quantile> into) {
        double keyCount = (double) summary.keyCount() / summary.quantiles().size();
        for (long coldness : summary.quantiles())
            into.add(new Quantile(coldness == Ranks.COLDEST ? coldness : coldness + agedMillis, keyCount, isOwn));
    }
}
