package io.quorate.core.membership;

/// Estimates how unlikely a peer's current silence is, from the arrival times of its heartbeats.
///
/// `phi` is `-log10` of the probability that a heartbeat arrives even later. At 1, one alarm in ten is false; at 8, one
/// in 10^8, provided that the gaps between heartbeats are normally distributed. They are not, since lost heartbeats
/// make gaps multiples of the interval. The threshold is therefore chosen by measurement, see
/// docs/internals/testing.md.
///
/// Times are passed in, in nanoseconds of the local monotonic clock. Single-threaded, with constant cost.
///
/// @see <a href="https://dspace.jaist.ac.jp/dspace/bitstream/10119/4784/1/IS-RR-2004-010.pdf">Hayashibara et
///     al. 2004, section 4</a>
public final class PhiDetector {
    /// Longest gap that is recorded, in heartbeat intervals. Otherwise a single pause would blind the detector for
    /// a whole window.
    static final int GAP_INTERVALS_MAX = 5;

    private final MembershipConfig config;
    private final long intervalMicros;
    private final double deviationMinMicros;
    /// Ring buffer of the last gaps, in microseconds. Whole numbers keep the sums below exact.
    private final long[] gaps;

    private int gapCount;
    private int nextGap;
    private long sum;
    private long sumOfSquares;
    private long lastHeardNanos;

    /// A detector for a peer without any history. Until there are samples, it expects the configured interval, plus
    /// or minus a quarter.
    ///
    /// @param nowNanos counts as the last heartbeat, so that the peer has time to send its first one
    public PhiDetector(MembershipConfig config, long nowNanos) {
        this.config = config;
        this.intervalMicros = config.heartbeatIntervalNanos() / 1_000;
        this.deviationMinMicros = config.deviationMinNanos() / 1_000.0;
        this.gaps = new long[config.windowSamples()];
        this.lastHeardNanos = nowNanos;
        sample(intervalMicros * 3 / 4);
        sample(intervalMicros * 5 / 4);
    }

    /// Records the arrival of a heartbeat.
    public void heard(long nowNanos) {
        long gapMicros = (nowNanos - lastHeardNanos) / 1_000;
        lastHeardNanos = Math.max(lastHeardNanos, nowNanos);
        // A heartbeat close behind another was delayed, on its way or in our own queue. Such gaps say nothing about the
        // length of silences.
        if (gapMicros < intervalMicros / 2) return;
        sample(Math.min(gapMicros, GAP_INTERVALS_MAX * intervalMicros));
    }

    /// Discounts a time in which this process was stopped, and could not have heard the peer.
    ///
    /// @param nanos at least 0, and less than the time since the peer was last heard
    public void excuse(long nanos) {
        lastHeardNanos += nanos;
    }

    /// The improbability of the current silence: `-log10` of its probability.
    ///
    /// @return finite, at least 0; grows until the next heartbeat
    public double phi(long nowNanos) {
        return phiOfSilence(nowNanos - lastHeardNanos);
    }

    /// The improbability of a silence of the given length.
    double phiOfSilence(long nanos) {
        double mean = (double) sum / gapCount;
        double variance = Math.max(0, (double) sumOfSquares / gapCount - mean * mean);
        double deviation = Math.max(deviationMinMicros, Math.sqrt(variance));
        return NormalTail.minusLog10((nanos / 1_000.0 - mean) / deviation);
    }

    /// True if the current silence is at least as improbable as the threshold.
    public boolean isSuspect(long nowNanos, double threshold) {
        return isSilence(nowNanos - lastHeardNanos, threshold);
    }

    /// True if a silence of the given length would be at least as improbable as the threshold.
    boolean isSilence(long nanos, double threshold) {
        // The usual case, checked for every peer at every tick.
        if (nanos < config.heartbeatIntervalNanos()) return false;
        return phiOfSilence(nanos) >= threshold;
    }

    /// When the peer was last heard, moved forward by discounted pauses.
    public long lastHeardNanos() {
        return lastHeardNanos;
    }

    private void sample(long gapMicros) {
        if (gapCount == gaps.length) {
            long oldest = gaps[nextGap];
            sum -= oldest;
            sumOfSquares -= oldest * oldest;
        } else {
            gapCount++;
        }
        gaps[nextGap] = gapMicros;
        nextGap = (nextGap + 1) % gaps.length;
        sum += gapMicros;
        sumOfSquares += gapMicros * gapMicros;
    }
}
