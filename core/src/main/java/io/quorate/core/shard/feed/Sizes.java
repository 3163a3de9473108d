package io.quorate.core.shard.feed;

import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// The bytes of a partition's events by their age, in at most 64 buckets.
final class Sizes {
    /// The events behind the bucket before, up to a stamp.
    private record Bucket(long stamp, long bytes) {}

    private static final int BUCKETS_MAX = 64;

    /// A bucket grows to this share of all bytes, which is how much a cut may delete too much.
    private static final int GRAIN = 32;

    /// The oldest first.
    private final List<Bucket> buckets = new ArrayList<>();

    private long bytes;

    long bytes() {
        return bytes;
    }

    /// The highest stamp that was added; 0 if nothing is left.
    long newest() {
        return buckets.isEmpty() ? 0 : buckets.getLast().stamp();
    }

    void add(long stamp, long more) {
        boolean joins = !buckets.isEmpty() && (buckets.getLast().bytes() < bytes / GRAIN || stamp <= newest());
        var bucket = new Bucket(
                Math.max(stamp, newest()), more + (joins ? buckets.removeLast().bytes() : 0));
        buckets.add(bucket);
        bytes += more;
        if (buckets.size() > BUCKETS_MAX) mergeSmallest();
    }

    private void mergeSmallest() {
        int best = 1;
        for (int i = 2; i < buckets.size(); i++) if (withFormer(i) < withFormer(best)) best = i;
        buckets.set(best, new Bucket(buckets.get(best).stamp(), withFormer(best)));
        buckets.remove(best - 1);
    }

    private long withFormer(int index) {
        return buckets.get(index - 1).bytes() + buckets.get(index).bytes();
    }

    /// Learns that all events up to a stamp are deleted.
    ///
    /// @param freed the bytes that the last deletion has taken
    void trimmed(long through, long freed) {
        long rest = freed;
        while (!buckets.isEmpty() && buckets.getFirst().stamp() <= through) {
            rest -= buckets.getFirst().bytes();
            bytes -= buckets.removeFirst().bytes();
        }
        if (buckets.isEmpty()) return;
        Bucket first = buckets.getFirst();
        long fewer = Math.clamp(rest, 0, first.bytes());
        buckets.set(0, new Bucket(first.stamp(), first.bytes() - fewer));
        bytes -= fewer;
    }

    /// The highest stamp of a bucket whose clock reading is not above a time; 0 if there is none. After a rewind,
    /// the events in front of it may have later readings.
    long lastUpTo(long millis) {
        for (Bucket bucket : buckets.reversed()) if (HybridTime.millis(bucket.stamp()) <= millis) return bucket.stamp();
        return 0;
    }

    /// The stamp up to which some partitions have to delete, so that at most so many bytes are left; 0 for none.
    static long cut(Collection<Sizes> all, long bytesMax) {
        long excess = -bytesMax;
        for (Sizes each : all) excess += each.bytes;
        if (excess <= 0) return 0;
        List<Bucket> oldestFirst = all.stream()
                .flatMap(each -> each.buckets.stream())
                .sorted(Comparator.comparingLong(Bucket::stamp))
                .toList();
        for (Bucket bucket : oldestFirst) {
            excess -= bucket.bytes();
            if (excess <= 0) return bucket.stamp();
        }
        throw new IllegalStateException("buckets with fewer bytes than their sum");
    }

    Sizes copy() {
        var copy = new Sizes();
        copy.buckets.addAll(buckets);
        copy.bytes = bytes;
        return copy;
    }

    void encode(ByteSink sink) {
        sink.putVarint(buckets.size());
        for (Bucket bucket : buckets) {
            sink.putLong(bucket.stamp());
            sink.putVarint(bucket.bytes());
        }
    }

    static Sizes decode(ByteSource source) {
        var sizes = new Sizes();
        for (int left = source.getCount(Long.BYTES); left > 0; left--) {
            sizes.buckets.add(new Bucket(source.getLong(), source.getVarint()));
            sizes.bytes += sizes.buckets.getLast().bytes();
        }
        return sizes;
    }
}
