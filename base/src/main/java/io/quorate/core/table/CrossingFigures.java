package io.quorate.core.table;

import io.quorate.core.time.LatencyBuckets;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The requests of a table that had keys in several partitions.
public final class CrossingFigures {
    private final LatencyBuckets times;

    /// The prefix that the keys of a request have in common, if that is the same for most requests (Boyer and Moore).
    private String prefix = "";
    private long prefixLead;

    public CrossingFigures() {
        this(new LatencyBuckets());
    }

    private CrossingFigures(LatencyBuckets times) {
        this.times = times;
    }

    /// Time from the arrival of each request until its commit.
    public LatencyBuckets times() {
        return times;
    }

    /// The prefix that most requests have in all their keys; empty if there is none.
    public String prefix() {
        return 4 * prefixLead > times.count() ? prefix : "";
    }

    /// @param common the prefix of all keys of the request
    public void record(long nanos, String common) {
        times.record(nanos);
        vote(common, 1);
    }

    private void vote(String common, long count) {
        prefixLead += common.equals(prefix) ? count : -count;
        if (prefixLead >= 0) return;
        prefix = common;
        prefixLead = -prefixLead;
    }

    void forgetPrefix() {
        prefix = "";
    }

    public void add(CrossingFigures other) {
        times.add(other.times);
        vote(other.prefix, other.prefixLead);
    }

    void encode(ByteSink sink) {
        times.encode(sink);
        sink.putText(prefix);
        sink.putVarint(prefixLead);
    }

    static CrossingFigures decode(ByteSource source) {
        var read = new CrossingFigures(LatencyBuckets.decode(source));
        read.prefix = source.getText();
        read.prefixLead = source.getVarint();
        return read;
    }
}
