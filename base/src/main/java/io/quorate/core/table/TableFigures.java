package io.quorate.core.table;

import io.quorate.core.time.LatencyBuckets;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Measurements of a table by one node, or by several nodes together, each since its start.
public final class TableFigures {
    /// No change of a leader is known.
    private static final long NEVER = -1;

    private final LatencyBuckets writes;
    private final LatencyBuckets reads;
    private final CrossingFigures crossing = new CrossingFigures();
    private long lagEntries;
    private long takeoverNanos;
    private long sinceTakeoverNanos;
    /// Null for a table with leaders.
    private @Nullable LeaderlessFigures leaderless;

    private TableFigures(
            LatencyBuckets writes, LatencyBuckets reads, long lagEntries, long takeoverNanos, long sinceTakeoverNanos) {
        this.writes = writes;
        this.reads = reads;
        this.lagEntries = lagEntries;
        this.takeoverNanos = takeoverNanos;
        this.sinceTakeoverNanos = sinceTakeoverNanos;
    }

    /// No measurements.
    public TableFigures() {
        this(new LatencyBuckets(), new LatencyBuckets(), 0, NEVER, 0);
    }

    /// Time that writes waited after their execution until enough replicas had them to be acknowledged.
    public LatencyBuckets writes() {
        return writes;
    }

    /// Time that reads waited after their execution until the leader had confirmed that they may be answered.
    public LatencyBuckets reads() {
        return reads;
    }

    /// The requests over several partitions, which are not among the writes and reads.
    public CrossingFigures crossing() {
        return crossing;
    }

    /// Number of log entries that the slowest follower lacks.
    public long lagEntries() {
        return lagEntries;
    }

    /// Duration of the last change of a partition's leader, from the decision until the new leader served; empty if
    /// there was none.
    public OptionalLong takeoverNanos() {
        return takeoverNanos == NEVER ? OptionalLong.empty() : OptionalLong.of(takeoverNanos);
    }

    /// Records the number of log entries that a follower lacks.
    public void lags(long entries) {
        lagEntries = Math.max(lagEntries, entries);
    }

    /// Records a change of a leader; only the latest one counts.
    public void tookOver(long nanos, long sinceNanos) {
        if (takeoverNanos != NEVER && sinceNanos >= sinceTakeoverNanos) return;
        takeoverNanos = nanos;
        sinceTakeoverNanos = sinceNanos;
    }

    /// Figures of a table without leaders; empty for other tables.
    public Optional<LeaderlessFigures> leaderless() {
        return Optional.ofNullable(leaderless);
    }

    /// Adds figures of a table without leaders.
    public void add(LeaderlessFigures more) {
        if (leaderless == null) leaderless = new LeaderlessFigures();
        leaderless.add(more);
    }

    /// Adds the measurements of another node.
    public void add(TableFigures other) {
        writes.add(other.writes);
        reads.add(other.reads);
        crossing.add(other.crossing);
        lags(other.lagEntries);
        if (other.takeoverNanos != NEVER) tookOver(other.takeoverNanos, other.sinceTakeoverNanos);
        if (other.leaderless != null) add(other.leaderless);
    }

    /// Appends the encoded figures to a sink.
    public void encode(ByteSink sink) {
        writes.encode(sink);
        reads.encode(sink);
        sink.putVarint(lagEntries);
        sink.putSignedVarint(takeoverNanos);
        sink.putVarint(sinceTakeoverNanos);
        if (leaderless != null) {
            leaderless.encode(sink);
        } else if (crossing.times().count() > 0) {
            new LeaderlessFigures().encode(sink); // only keeps its place
            crossing.encode(sink);
        }
    }

    /// Decodes what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not figures
    public static TableFigures decode(ByteSource source) {
        var read = new TableFigures(
                LatencyBuckets.decode(source),
                LatencyBuckets.decode(source),
                source.getVarint(),
                source.getSignedVarint(),
                source.getVarint());
        if (source.remaining() == 0) return read;
        LeaderlessFigures more = LeaderlessFigures.decode(source);
        if (source.remaining() == 0) read.add(more);
        else read.crossing.add(CrossingFigures.decode(source));
        return read;
    }
}
