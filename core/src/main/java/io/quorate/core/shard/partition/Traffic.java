package io.quorate.core.shard.partition;

import io.quorate.core.partition.KeySpan;
import java.util.ArrayDeque;
import java.util.List;

/// The requests that this node has carried out in a partition, and what was written there. Only counts and a small
/// sample: every request comes by here.
public final class Traffic {
    /// Keys in a full sample.
    public static final int SAMPLE_KEYS = 64;

    /// One in so many requests is sampled on average; a power of two.
    private static final int STRIDE = 8;

    private final ArrayDeque<byte[]> sample = new ArrayDeque<>();
    private long requestCount;
    private long writtenBytes;
    private int random = 1;

    /// Counts a request.
    ///
    /// @return true if its key is wanted: see [#sample(byte[])]
    public boolean count() {
        requestCount++;
        // Not every eighth: clients that take their keys in turn would always show the same ones.
        random = random * 1_103_515_245 + 12_345;
        return (random >>> 16) % STRIDE == 0;
    }

    public void sample(byte[] key) {
        if (key.length > KeySpan.BOUND_BYTES_MAX) return;
        if (sample.size() == SAMPLE_KEYS) sample.removeFirst();
        sample.add(key);
    }

    /// The keys of some of the latest requests.
    public List<byte[]> sample() {
        return List.copyOf(sample);
    }

    public void forgetSample() {
        sample.clear();
    }

    public long requestCount() {
        return requestCount;
    }

    void wrote(long bytes) {
        writtenBytes += bytes;
    }

    /// Bytes of all records since the start of this process.
    public long writtenBytes() {
        return writtenBytes;
    }
}
