package io.quorate.core.lateness;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// A histogram of delays from a millisecond to thousands of years.
///
/// Each power of two has 32 buckets, so a quantile is at most 1/32 too high. Only the buckets from the lowest to the
/// highest delay take memory.
///
/// @see <a href="https://github.com/HdrHistogram/HdrHistogram">HdrHistogram, for the division into buckets</a>
public final class Delays {
    private static final int STEP_BITS = 5;
    private static final int BUCKET_LAST = bucketOf(Long.MAX_VALUE);

    /// Counts of the buckets from [#firstBucket] on.
    private long[] counts = new long[0];

    private int firstBucket;
    private long count;
    private long maxMillis;

    /// Counts a delay.
    ///
    /// @param millis 0 or more
    void record(long millis) {
        add(bucketOf(millis), 1);
        maxMillis = Math.max(maxMillis, millis);
    }

    /// Adds the counts of another histogram.
    void add(Delays other) {
        for (int i = 0; i < other.counts.length; i++) add(other.firstBucket + i, other.counts[i]);
        maxMillis = Math.max(maxMillis, other.maxMillis);
    }

    private void add(int bucket, long more) {
        if (more == 0) return;
        if (counts.length == 0) firstBucket = bucket;
        int first = Math.min(firstBucket, bucket);
        int length = Math.max(firstBucket + counts.length, bucket + 1) - first;
        if (length > counts.length) {
            long[] grown = new long[length];
            System.arraycopy(counts, 0, grown, firstBucket - first, counts.length);
            counts = grown;
            firstBucket = first;
        }
        counts[bucket - firstBucket] += more;
        count += more;
    }

    private static int bucketOf(long millis) {
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(millis) - STEP_BITS);
        return (shift << STEP_BITS) + (int) (millis >>> shift);
    }

    private static long highestIn(int bucket) {
        int shift = Math.max(0, (bucket >> STEP_BITS) - 1);
        return (bucket - (shift << STEP_BITS) + 1L << shift) - 1;
    }

    /// Number of delays.
    public long count() {
        return count;
    }

    /// The longest delay, exactly; 0 if there is none.
    public long maxMillis() {
        return maxMillis;
    }

    /// A delay that a share of the delays does not exceed; 0 if there is none.
    ///
    /// @param percent 1 to 100
    public long percentileMillis(int percent) {
        long wanted = Math.ceilDiv(count * percent, 100);
        long seen = 0;
        for (int i = 0; i < counts.length; i++) {
            seen += counts[i];
            if (seen >= wanted) return Math.min(highestIn(firstBucket + i), maxMillis);
        }
        return 0;
    }

    /// Appends `| longest varint | first bucket varint | buckets varint | count of each varint |`.
    void encode(ByteSink sink) {
        sink.putVarint(maxMillis);
        sink.putVarint(firstBucket);
        sink.putVarint(counts.length);
        for (long each : counts) sink.putVarint(each);
    }

    /// Adds the histogram that [#encode] wrote.
    void add(ByteSource source) {
        maxMillis = Math.max(maxMillis, source.getVarint());
        long first = source.getVarint();
        int length = source.getCount(1);
        if (first < 0 || first > BUCKET_LAST + 1 - length) throw new MalformedException("buckets from " + first);
        for (int i = 0; i < length; i++) add((int) first + i, source.getVarint());
    }
}
