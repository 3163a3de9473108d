package io.quorate.core.shard.load;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Traffic;
import io.quorate.core.table.LoadReport;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The size and the load of a partition while this node leads it.
public final class Gauge {
    private static final long WINDOW_NANOS = 1_000_000_000;

    /// Requests a second from which a partition is hot, and up to which it is cold.
    private static final int HOT_RATE = 1_000;

    private static final int COLD_RATE = 50;

    /// Windows in a row that make it so.
    private static final int HOT_WINDOWS = 5;

    private static final int COLD_WINDOWS = 20;

    /// Least time between two samples, and the same for a partition that may have to split.
    private static final long SAMPLE_NANOS = 2_000_000_000;

    private static final long URGENT_NANOS = 100_000_000;

    private final Partition partition;
    private final Traffic traffic;
    private final ShardEnv env;
    private final int hotRate;
    private final int coldWindowsMin;
    private long windowNanos;
    private long windowRequests;
    private long rate;
    private int hotWindows;
    private int coldWindows;

    /// Null until the first sample after the start of the reign, or after a move.
    private @Nullable Sample sample;

    /// The bytes of an average key, by the last sample of any span.
    private double keyBytes;

    /// The share of each prefix in the bytes of the last sample; empty until it is asked for.
    private final Map<String, Double> shares = new TreeMap<>();

    /// True if the last two samples agree: the writes only replace values.
    private boolean isSteady;

    private long sampledNanos;
    private long sampledWrittenBytes;
    private boolean isSampling;
    private boolean isOver;

    public Gauge(Partition partition, ShardEnv env, Rules rules) {
        hotRate = rules.rate(HOT_RATE);
        coldWindowsMin = rules.limit(COLD_WINDOWS, 1);
        this.partition = partition;
        this.env = env;
        traffic = partition.traffic();
        windowNanos = env.monotonicNanos();
        sampledNanos = windowNanos - SAMPLE_NANOS;
        windowRequests = traffic.requestCount();
    }

    /// Measures what is due; to be called several times a second while the partition has no strays.
    public void tick(LongSupplier splitBytes) {
        long now = env.monotonicNanos();
        closeWindow(now);
        if (isSampling || sample != null && written() == 0 || now - sampledNanos < URGENT_NANOS) return;
        boolean isUrgent = sample == null
                || sample.bytes() + written() > splitBytes.getAsLong() / 4 * 3 && written() > sample.bytes() / 16;
        boolean isDue =
                sample != null && now - sampledNanos >= SAMPLE_NANOS * (mayHaveGrown(sample) ? 1 : COLD_WINDOWS / 2);
        if (!isUrgent && !isDue) return;
        isSampling = true;
        long written = traffic.writtenBytes();
        Sample.take(partition, env.random(), () -> !isOver, taken -> {
            isSampling = false;
            sampledNanos = env.monotonicNanos();
            if (taken.isEmpty() || !partition.ownership().isClean()) return;
            isSteady = sample != null && sample.resembles(taken.get());
            sample = taken.get();
            shares.clear();
            sampledWrittenBytes = written;
            if (sample.keyCount() > 0) keyBytes = (double) sample.bytes() / (double) sample.keyCount();
        });
    }

    private boolean mayHaveGrown(Sample last) {
        return written() > last.bytes() / 4 && !(isSteady && partition.rows().keyCount() == last.keyCount());
    }

    private long written() {
        return traffic.writtenBytes() - sampledWrittenBytes;
    }

    private void closeWindow(long now) {
        if (now - windowNanos < WINDOW_NANOS) return;
        long last = Math.round((double) (traffic.requestCount() - windowRequests) * 1e9 / (double) (now - windowNanos));
        windowNanos = now;
        windowRequests = traffic.requestCount();
        rate = (rate + last) / 2;
        hotWindows = last >= hotRate ? hotWindows + 1 : 0;
        coldWindows = last <= COLD_RATE ? coldWindows + 1 : 0;
    }

    /// Learns that the partition has gained or lost keys.
    public void moved() {
        sample = null;
        hotWindows = 0;
        traffic.forgetSample();
    }

    /// Learns that the reign is over.
    public void end() {
        isOver = true;
    }

    /// The size of the keys and their values, estimated.
    public long bytes() {
        return Math.round(keyBytes * (double) partition.rows().keyCount());
    }

    /// The part of the [#bytes] that some keys have; all while there is no sample.
    public long bytesOf(Predicate<byte[]> keys) {
        long all = Sample.bytesOf(stored());
        long own = Sample.bytesOf(
                stored().stream().filter(entry -> keys.test(entry.key())).toList());
        return all == 0 ? bytes() : Math.round((double) own / (double) all * (double) bytes());
    }

    /// Divides the [#bytes] among the prefixes of the keys: see [io.quorate.core.table.Distribution#weigh].
    public void weigh(ObjLongConsumer<String> sizes) {
        if (shares.isEmpty()) {
            double all = (double) Sample.bytesOf(stored());
            for (Sample.Entry entry : stored()) {
                String key = KeySpan.bound(entry.key());
                shares.merge(
                        key.substring(0, Math.max(0, key.indexOf(':'))), (double) entry.bytes() / all, Double::sum);
            }
        }
        shares.forEach((prefix, share) -> sizes.accept(prefix, Math.round(share * (double) bytes())));
    }

    /// True if [#stored] is a sample of the present span.
    public boolean isFresh() {
        return sample != null;
    }

    /// Requests a second, over the last few seconds.
    public long rate() {
        closeWindow(env.monotonicNanos());
        return rate;
    }

    public boolean isHot() {
        return hotWindows >= HOT_WINDOWS && traffic.sample().size() == Traffic.SAMPLE_KEYS;
    }

    /// True if the partition has had few requests for a while, and its size is known.
    public boolean isCold() {
        return coldWindows >= coldWindowsMin && isFresh();
    }

    /// Some keys with their sizes.
    public List<Sample.Entry> stored() {
        return sample == null ? List.of() : sample.entries();
    }

    /// The keys of some of the latest requests, all with the same weight.
    public List<Sample.Entry> requested() {
        return traffic.sample().stream().map(key -> new Sample.Entry(key, 1)).toList();
    }

    /// The key from which on new keys are appended; empty unless many of the latest requests lie above all keys of the
    /// sample.
    public Optional<byte[]> growingEnd() {
        if (sample == null || partition.rows().keyCount() <= sample.keyCount() || !isGrowing()) return Optional.empty();
        byte[] highest = stored().stream()
                .map(Sample.Entry::key)
                .max(Arrays::compareUnsigned)
                .orElseThrow();
        List<byte[]> above = traffic.sample().stream()
                .filter(key -> Arrays.compareUnsigned(key, highest) > 0)
                .toList();
        return 8 * above.size() >= traffic.sample().size()
                ? above.stream().min(Arrays::compareUnsigned)
                : Optional.empty();
    }

    /// True if the latest requests are for many keys, nearly all of them at the upper end of the stored ones.
    public boolean isGrowing() {
        List<String> requested = traffic.sample().stream()
                .map(KeySpan::bound)
                .distinct()
                .sorted()
                .toList();
        if (requested.size() < Traffic.SAMPLE_KEYS / 2 || stored().isEmpty()) return false;
        String lowest = requested.get(requested.size() / 4);
        return stored().stream()
                        .filter(each -> KeySpan.bound(each.key()).compareTo(lowest) > 0)
                        .count()
                <= stored().size() / 4;
    }

    public LoadReport.Led led(long epoch) {
        long now = rate();
        return new LoadReport.Led(
                partition.number(), epoch, partition.rows().keyCount(), bytes(), now, now > 0 && isGrowing());
    }
}
