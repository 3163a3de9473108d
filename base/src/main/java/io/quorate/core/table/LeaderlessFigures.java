package io.quorate.core.table;

import io.quorate.core.identity.NodeId;
import io.quorate.core.time.LatencyBuckets;
import io.quorate.core.time.RecentCount;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Figures of a table without leaders, from one node or from several together.
public final class LeaderlessFigures {
    /// The share of the reads that users are told about: all but one in 1,000.
    public static final double USUAL = 0.999;

    /// Smallest encoding of a node with its hints.
    private static final int HINT_BYTES_MIN = NodeId.BYTES + 1;

    /// Events that are counted.
    public enum Event {
        /// A command was answered `-CONFLICT`.
        CONFLICT,
        /// A merge has left one more concurrent value.
        SIBLING,
        /// A concurrent write was discarded, because another one counts as later.
        DISCARD,
        /// A write was refused because its key would have too many or too large concurrent values.
        SIBLING_REFUSED
    }

    private final LatencyBuckets late;
    private long predictedMisses;
    private long measuredCount;
    private long measuredMisses;
    private final SortedMap<NodeId, Long> hints = new TreeMap<>();
    private long differingRows;
    private long mendNanos;
    private long equalNanos;
    private boolean isCompared = true;
    private final SortedMap<Event, Long> totals = new TreeMap<>();
    private final SortedMap<Event, Long> lastMinute = new TreeMap<>();

    private LeaderlessFigures(LatencyBuckets late) {
        this.late = late;
    }

    /// No figures.
    public LeaderlessFigures() {
        this(new LatencyBuckets());
    }

    // ---- Collecting ----

    /// Adds a simulated read that begins when a write is acknowledged.
    ///
    /// @param lateNanos by how much it is too early to find the write; 0 if it finds it
    public void predicted(long lateNanos) {
        late.record(lateNanos);
        if (lateNanos > 0) predictedMisses++;
    }

    /// Adds a sampled write.
    ///
    /// @param isMissed whether a read that began when it was acknowledged would have missed it
    public void measured(boolean isMissed) {
        measuredCount++;
        if (isMissed) measuredMisses++;
    }

    /// Adds hints that wait for a node.
    public void hints(NodeId node, long count) {
        hints.merge(node, count, Long::sum);
    }

    /// Adds rows that are being mended.
    ///
    /// @param nanos estimated time until they are equal
    public void differ(long rows, long nanos) {
        differingRows += rows;
        mendNanos = Math.max(mendNanos, nanos);
    }

    /// Notes how long ago a comparison began after which two replicas had the same rows. The longest time counts.
    public void equalSince(long agoNanos) {
        equalNanos = Math.max(equalNanos, agoNanos);
    }

    /// Notes that two replicas have not been found equal since a node's start.
    public void isNotCompared() {
        isCompared = false;
    }

    /// Adds counted events.
    public void events(Event event, RecentCount count, long nowNanos) {
        add(event, count.total(), count.lastMinute(nowNanos));
    }

    private void add(Event event, long total, long inLastMinute) {
        totals.merge(event, total, Long::sum);
        lastMinute.merge(event, inLastMinute, Long::sum);
    }

    /// Adds the figures of another node.
    public void add(LeaderlessFigures other) {
        late.add(other.late);
        predictedMisses += other.predictedMisses;
        measuredCount += other.measuredCount;
        measuredMisses += other.measuredMisses;
        other.hints.forEach(this::hints);
        differ(other.differingRows, other.mendNanos);
        equalSince(other.equalNanos);
        isCompared &= other.isCompared;
        other.totals.forEach((event, total) -> add(event, total, other.lastMinute.getOrDefault(event, 0L)));
    }

    // ---- Reading ----

    /// Number of writes that were measured, the newest ones of each partition.
    public long measuredCount() {
        return measuredCount;
    }

    /// Share of the measured writes that a read right after the acknowledgement would have missed; 0 if there are none.
    public double measuredShare() {
        return share(measuredMisses, measuredCount);
    }

    /// Predicted share of the reads that miss a write if they begin when it is acknowledged.
    public double predictedShare() {
        return share(predictedMisses, late.count());
    }

    private static double share(long part, long of) {
        return of == 0 ? 0 : (double) part / of;
    }

    /// Predicted time after an acknowledgement from which on a share of the reads finds the write, microseconds.
    ///
    /// @param share from 0 to 1
    public long foundAfterMicros(double share) {
        return 1 - predictedShare() >= share ? 0 : late.quantileMicros(share);
    }

    /// Number of hints by the node that they are for. Each partition has at most 10,000 for each node.
    public SortedMap<NodeId, Long> hints() {
        return Collections.unmodifiableSortedMap(hints);
    }

    /// Estimated number of rows that comparisons have found to differ, and that are not mended yet.
    public long differingRows() {
        return differingRows;
    }

    /// Estimated time until these rows are equal.
    public long mendNanos() {
        return mendNanos;
    }

    /// All replicas have every write that is older than this; only where [#isCompared()].
    public long equalNanos() {
        return equalNanos;
    }

    /// False while some replicas have not been compared since a node's start.
    public boolean isCompared() {
        return isCompared;
    }

    /// Number of events since the nodes' starts.
    public long total(Event event) {
        return totals.getOrDefault(event, 0L);
    }

    /// Events per second in the last minute.
    public double perSecond(Event event) {
        return lastMinute.getOrDefault(event, 0L) / 60.0;
    }

    // ---- Encoding ----

    /// Appends the encoded figures to a sink.
    public void encode(ByteSink sink) {
        late.encode(sink);
        sink.putVarint(predictedMisses);
        sink.putVarint(measuredCount);
        sink.putVarint(measuredMisses);
        sink.putVarint(hints.size());
        hints.forEach((node, count) -> {
            node.encode(sink);
            sink.putVarint(count);
        });
        sink.putVarint(differingRows);
        sink.putVarint(mendNanos);
        sink.putVarint(equalNanos);
        sink.putByte(isCompared ? 1 : 0);
        for (Event event : Event.values()) {
            sink.putVarint(total(event));
            sink.putVarint(lastMinute.getOrDefault(event, 0L));
        }
    }

    /// Decodes what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not figures
    public static LeaderlessFigures decode(ByteSource source) {
        var read = new LeaderlessFigures(LatencyBuckets.decode(source));
        read.predictedMisses = source.getVarint();
        read.measuredCount = source.getVarint();
        read.measuredMisses = source.getVarint();
        int count = source.getCount(HINT_BYTES_MIN);
        for (int i = 0; i < count; i++) read.hints(NodeId.decode(source), source.getVarint());
        read.differingRows = source.getVarint();
        read.mendNanos = source.getVarint();
        read.equalNanos = source.getVarint();
        read.isCompared = source.getByte() != 0;
        for (Event event : Event.values()) read.add(event, source.getVarint(), source.getVarint());
        return read;
    }
}
