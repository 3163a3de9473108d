package io.quorate.core.shard.cache;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/// The state of a table on one shard, by which all shards agree on the keys to evict.
///
/// @param growth the bytes that writes have added of late, fading
/// @param epoch that of the table's [Ranks.Clock]
/// @param usesInEpoch those on this shard
/// @param keyCount the keys that may be evicted
/// @param quantiles of the coldness of these keys, the coldest first; each is the least of an equal part of them
record Summary(long growth, int epoch, long usesInEpoch, long keyCount, List<Long> quantiles) {
    static final Summary NONE = new Summary(0, 0, 0, 0, List.of());

    private static final int QUANTILES_MAX = 32;
    private static final int SAMPLE_KEYS = 8 * QUANTILES_MAX;

    static Summary of(Collection<Share> shares, Ranks.Clock clock, long growth) {
        long keyCount = shares.stream().mapToLong(Share::evictableCount).sum();
        long[] sample = shares.stream()
                .filter(Share::mayEvict)
                .flatMapToLong(
                        share -> share.sample((int) Math.ceilDiv(SAMPLE_KEYS * share.evictableCount(), keyCount)))
                .sorted()
                .toArray();
        int count = Math.min(QUANTILES_MAX, sample.length);
        List<Long> quantiles = IntStream.rangeClosed(1, count)
                .mapToObj(i -> sample[sample.length - i * sample.length / count])
                .toList();
        return new Summary(growth, clock.epoch(), clock.usesInEpoch(), keyCount, quantiles);
    }

    void encode(ByteSink sink) {
        sink.putVarint(growth);
        sink.putInt(epoch);
        sink.putVarint(usesInEpoch);
        sink.putVarint(keyCount);
        sink.putVarint(quantiles.size());
        quantiles.forEach(sink::putLong);
    }

    static Summary decode(ByteSource source) {
        return new Summary(
                source.getVarint(),
                source.getInt(),
                source.getVarint(),
                source.getVarint(),
                IntStream.range(0, source.getCount(Long.BYTES))
                        .mapToObj(_ -> source.getLong())
                        .toList());
    }
}
