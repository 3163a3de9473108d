package io.quorate.core.membership;

import java.util.Optional;

/// One measurement of a peer's wall clock against this node's.
///
/// @param offsetMicros the peer's clock minus ours
/// @param errorMicros bound on the error of the offset at the time of the measurement: half of the round trip, and the
///     possible drift during the exchange
/// @param drift empty until the clocks have been compared for some seconds without a jump
public record ClockReading(long offsetMicros, long errorMicros, Optional<Drift> drift) {
    /// The mean change of the offset over the last minutes, in microseconds a second.
    ///
    /// @param ppm positive if the peer's clock is faster than ours
    /// @param errorPpm bound on the error of `ppm`
    public record Drift(long ppm, long errorPpm) {}

    /// True if the clocks differ by more than `allowedMicros`, wherever the true offset lies within the bound.
    public boolean exceeds(long allowedMicros) {
        return Math.abs(offsetMicros) - errorMicros > allowedMicros;
    }
}
