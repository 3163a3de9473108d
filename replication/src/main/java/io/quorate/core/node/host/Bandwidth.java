package io.quorate.core.node.host;

import io.quorate.core.table.UseReport;
import java.util.function.LongSupplier;

/// The limit on the bytes that one node sends for moves: of spans, and of whole copies to new replicas. While clients
/// keep the cluster busy, moves also rest after each step, because small rows cost more time than bandwidth.
public final class Bandwidth {
    /// A quarter of a link of 1 Gbit/s.
    public static final long USUAL_BYTES_A_SECOND = 32L << 20;

    /// Longest single wait, so that a higher limit takes effect soon.
    private static final long WAIT_NANOS_MAX = 100_000_000;

    /// Requests a second from which moves rest, and below which they no longer do. Moves lower the rate themselves.
    private static final int BUSY_RATE = 250;

    private static final int CALM_RATE = 50;

    /// Each step is followed by a rest of so many times its length: it also causes compactions, on several nodes.
    private static final int REST_FACTOR = 7;
    /// The factor while processors have time left.
    private static final int SPARE_REST_FACTOR = 1;
    /// Time for which a measurement of the processors counts: three rounds of the controller.
    private static final long MEASURED_NANOS = 15_000_000_000L;
    /// Time is left if the shard's thread uses at most 70 % of a core, and its machine has half a core idle.
    private static final int THREAD_PERCENT_MAX = 70;
    private static final int IDLE_PERCENT_MIN = 50;

    private static final long REST_NANOS_MAX = 5_000_000_000L;
    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nowNanos;
    private LongSupplier bytesASecond = () -> USUAL_BYTES_A_SECOND;

    /// Bytes that were sent ahead of the limit, at the time beside it.
    private double debt;

    private long debtNanos;
    private long meanRate;
    private boolean isYielding;
    /// Whether the last measurement has found time left, and when it was made.
    private boolean hasTimeLeft;
    private long measuredNanos;
    private long restedNanos;

    public Bandwidth(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    /// Sets the source of the limit, which may change at any time; 0 stands for none.
    public void follow(LongSupplier limit) {
        bytesASecond = limit;
    }

    /// Learns of the requests a second in the partitions that this node leads.
    public void leads(long rate) {
        isYielding = Math.max(rate, meanRate) >= (isYielding ? CALM_RATE : BUSY_RATE);
    }

    /// Learns of the requests a second that the nodes lead on average. A node that leads few still follows, and its
    /// moves burden others.
    public void othersLead(long rate) {
        meanRate = rate;
    }

    /// See [#othersLead].
    public long meanRate() {
        return meanRate;
    }

    /// Learns of the use of processors in the last seconds. Clients that leave time over lose little to a move.
    public void measured(UseReport.Work work) {
        hasTimeLeft = work.threadPercent() <= THREAD_PERCENT_MAX && work.idlePercent() >= IDLE_PERCENT_MIN;
        measuredNanos = nowNanos.getAsLong();
    }

    /// True while clients keep the cluster busy.
    boolean isYielding() {
        return isYielding;
    }

    /// Learns of a step that has ended now.
    public void worked(long beganNanos) {
        if (!isYielding) return;
        long now = nowNanos.getAsLong();
        int factor = hasTimeLeft && now - measuredNanos < MEASURED_NANOS ? SPARE_REST_FACTOR : REST_FACTOR;
        restedNanos = now + restNanos() + factor * Math.min(now - beganNanos, WAIT_NANOS_MAX);
    }

    /// The time for which a step that can wait should do so, beside [#waitNanos].
    public long restNanos() {
        long nanos = restedNanos - nowNanos.getAsLong();
        return isYielding && nanos < REST_NANOS_MAX ? Math.max(0, nanos) : 0;
    }

    public void sent(long bytes) {
        pay();
        debt += (double) bytes;
    }

    /// The time after which to ask again; 0 if more may be sent now.
    public long waitNanos() {
        long limit = pay();
        long nanos = limit == 0 ? 0 : (long) (debt * NANOS_PER_SECOND / (double) limit);
        return nanos < WAIT_NANOS_MAX / 100 ? 0 : Math.min(nanos, WAIT_NANOS_MAX);
    }

    /// The most bytes of one piece: those of a tenth of a second, so that a slow move is never silent for long.
    public int pieceBytes(int usual) {
        long limit = bytesASecond.getAsLong();
        return limit == 0 ? usual : Math.clamp(limit / 10, 1, usual);
    }

    private long pay() {
        long now = nowNanos.getAsLong();
        long limit = bytesASecond.getAsLong();
        debt = limit == 0 || debt == 0
                ? 0
                : Math.max(0, debt - (double) (now - debtNanos) * (double) limit / NANOS_PER_SECOND);
        debtNanos = now;
        return limit;
    }
}
