package io.quorate.core.membership;

/// The difference between a peer's wall clock and ours, with a bound on its error.
///
/// A message contains the peer's clock reading at its departure. It was on its way for some part of the round trip, so
/// the middle is wrong by at most half of the round trip. The best measurement is kept. Its error bound grows with the
/// possible drift of two clocks, until a newer measurement is better. A measurement that contradicts it shows that a
/// clock was set, and replaces it.
///
/// @see <a href="https://www.rfc-editor.org/rfc/rfc5905#section-8">RFC 5905, sections 8 and 10</a>
public final class ClockOffset {
    /// Bound on the drift between two computers' clocks; NTP's own limit is 500 ppm for each of them.
    static final long DRIFT_PPM = 1_000;

    /// Error from reading two wall clocks in microseconds.
    private static final long RESOLUTION_MICROS = 2;

    private final long offsetMicros;
    private final long errorMicros;
    private final long measuredNanos;

    private ClockOffset(long offsetMicros, long errorMicros, long measuredNanos) {
        this.offsetMicros = offsetMicros;
        this.errorMicros = errorMicros;
        this.measuredNanos = measuredNanos;
    }

    /// Computes the offset from one message.
    ///
    /// @param peerWallMicros the peer's wall clock when it sent the message
    /// @param wallMicros our wall clock when the message arrived
    /// @param roundTripNanos time on our monotonic clock since we sent the message that this one echoes, less the
    ///     time for which the peer held it; at least 0
    /// @param heldNanos how long the peer held our message, in which the clocks may have drifted; at least 0
    /// @param nowNanos our monotonic clock when the message arrived
    static ClockOffset measured(
            long peerWallMicros, long wallMicros, long roundTripNanos, long heldNanos, long nowNanos) {
        long halfMicros = roundTripNanos / 2_000;
        long error = halfMicros + RESOLUTION_MICROS + driftMicros(heldNanos + roundTripNanos);
        return new ClockOffset(peerWallMicros + halfMicros - wallMicros, error, nowNanos);
    }

    /// The better one of this measurement and a newer one.
    ClockOffset improvedBy(ClockOffset newer) {
        boolean isContradicted = unexplainedMicros(newer) > 0;
        return isContradicted || newer.errorMicros <= errorMicros(newer.measuredNanos) ? newer : this;
    }

    /// The part of the difference to a newer measurement that errors and drift do not explain; at most 0 if they do.
    long unexplainedMicros(ClockOffset newer) {
        return Math.abs(newer.offsetMicros - offsetMicros) - errorMicros(newer.measuredNanos) - newer.errorMicros;
    }

    /// Our monotonic clock at the time of the measurement.
    long measuredNanos() {
        return measuredNanos;
    }

    /// Bound on the error at the time of the measurement, in microseconds.
    long ownErrorMicros() {
        return errorMicros;
    }

    /// The peer's wall clock minus ours, in microseconds.
    public long offsetMicros() {
        return offsetMicros;
    }

    /// Bound on the error of the offset, in microseconds, unless a clock was set since the measurement.
    public long errorMicros(long nowNanos) {
        return errorMicros + driftMicros(nowNanos - measuredNanos);
    }

    private static long driftMicros(long nanos) {
        return Math.max(0, nanos) / 1_000 * DRIFT_PPM / 1_000_000;
    }
}
