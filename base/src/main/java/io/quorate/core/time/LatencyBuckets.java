package io.quorate.core.time;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// A histogram of durations, in buckets that are powers of two of a microsecond.
///
/// The cost is an addition per sample, and 34 numbers in all: fine enough to show a tail, cheap enough for every
/// command.
public final class LatencyBuckets {
    /// The last bucket takes everything above 2^29 us, which is 9 minutes.
    private static final int BUCKET_COUNT = 31;

    private final long[] counts = new long[BUCKET_COUNT];
    private long count;
    private long sumNanos;
    private long maxNanos;

    /// Counts a duration.
    public void record(long nanos) {
        record(nanos, 1);
    }

    /// Counts a duration that stands for several.
    public void record(long nanos, long weight) {
        long micros = nanos / 1_000;
        int bucket = micros <= 1 ? 0 : 64 - Long.numberOfLeadingZeros(micros - 1);
        counts[Math.min(bucket, BUCKET_COUNT - 1)] += weight;
        count += weight;
        sumNanos += nanos * weight;
        if (nanos > maxNanos) maxNanos = nanos;
    }

    /// Adds the counts of another histogram.
    public void add(LatencyBuckets other) {
        for (int bucket = 0; bucket < BUCKET_COUNT; bucket++) counts[bucket] += other.counts[bucket];
        count += other.count;
        sumNanos += other.sumNanos;
        maxNanos = Math.max(maxNanos, other.maxNanos);
    }

    /// Appends the encoded histogram to a sink: `| sum varint | longest varint | count of each bucket varint |`.
    public void encode(ByteSink sink) {
        sink.putVarint(sumNanos);
        sink.putVarint(maxNanos);
        for (long each : counts) sink.putVarint(each);
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a histogram
    public static LatencyBuckets decode(ByteSource source) {
        var read = new LatencyBuckets();
        read.sumNanos = source.getVarint();
        read.maxNanos = source.getVarint();
        for (int bucket = 0; bucket < BUCKET_COUNT; bucket++) {
            read.counts[bucket] = source.getVarint();
            read.count += read.counts[bucket];
        }
        return read;
    }

    public static int bucketCount() {
        return BUCKET_COUNT;
    }

    /// The longest duration that belongs to a bucket, in microseconds; the last bucket has no limit.
    public static long upperMicros(int bucket) {
        return bucket == BUCKET_COUNT - 1 ? Long.MAX_VALUE : 1L << bucket;
    }

    public long countIn(int bucket) {
        return counts[bucket];
    }

    public long count() {
        return count;
    }

    public long sumNanos() {
        return sumNanos;
    }

    public long maxNanos() {
        return maxNanos;
    }

    /// The duration, in microseconds and to the precision of the buckets, that a given share of the samples did not
    /// exceed.
    ///
    /// @param share from 0 to 1
    public long quantileMicros(double share) {
        long wanted = (long) Math.ceil(share * count);
        long seen = 0;
        for (int bucket = 0; bucket < BUCKET_COUNT; bucket++) {
            seen += counts[bucket];
            if (seen >= wanted) return Math.min(upperMicros(bucket), maxNanos / 1_000 + 1);
        }
        return maxNanos / 1_000 + 1;
    }
}
