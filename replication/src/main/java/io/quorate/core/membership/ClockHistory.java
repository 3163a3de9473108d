package io.quorate.core.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The newest measurement of a peer's clock, and enough older ones to tell the drift.
///
/// The drift is the slope between two measurements, so its error is at most the sum of theirs, divided by the time
/// between them. A jump is no drift: it starts the history anew.
final class ClockHistory {
    /// Length of a period, of which the measurement with the smallest error is kept.
    private static final long PERIOD_NANOS = 5_000_000_000L;

    /// Five minutes: with errors of 0.3 ms the drift is then known within 2 ppm.
    private static final int PERIODS_MAX = 60;

    /// Smallest step that counts as a jump. Smaller ones count as drift, so that a clock that is far too fast has one.
    private static final long JUMP_MICROS_MIN = 10_000;

    private static final double PPM_PER_MICRO_PER_NANO = 1e9;

    /// The best measurement of each period, oldest first.
    private final List<ClockOffset> best = new ArrayList<>();

    private long periodBeganNanos;
    private @Nullable ClockOffset newest;

    void add(ClockOffset next) {
        if (newest != null && newest.unexplainedMicros(next) > JUMP_MICROS_MIN) best.clear();
        newest = next;
        if (best.isEmpty() || next.measuredNanos() - periodBeganNanos >= PERIOD_NANOS) {
            periodBeganNanos = next.measuredNanos();
            best.add(next);
            if (best.size() > PERIODS_MAX) best.removeFirst();
        } else if (next.ownErrorMicros() < best.getLast().ownErrorMicros()) {
            best.set(best.size() - 1, next);
        }
    }

    /// The newest measurement; empty if there is none.
    Optional<ClockReading> reading() {
        return Optional.ofNullable(newest).map(it -> new ClockReading(it.offsetMicros(), it.ownErrorMicros(), drift()));
    }

    /// True if the peer has certainly read its clock for the newest measurement after a moment of our monotonic clock.
    boolean isReadAfter(long nanos) {
        return newest != null && newest.measuredNanos() - 2_000 * newest.ownErrorMicros() - nanos > 0;
    }

    /// The better slope from the oldest period to the last two: the last one may have few measurements yet.
    private Optional<ClockReading.Drift> drift() {
        ClockOffset first = best.getFirst();
        ClockReading.Drift found = null;
        for (ClockOffset last : best.subList(Math.max(1, best.size() - 2), best.size())) {
            long nanos = last.measuredNanos() - first.measuredNanos();
            if (nanos < PERIOD_NANOS) continue;
            double scale = PPM_PER_MICRO_PER_NANO / nanos;
            long ppm = Math.round((last.offsetMicros() - first.offsetMicros()) * scale);
            long errorPpm = 1 + Math.round((last.ownErrorMicros() + first.ownErrorMicros()) * scale);
            if (found == null || errorPpm < found.errorPpm()) found = new ClockReading.Drift(ppm, errorPpm);
        }
        return Optional.ofNullable(found);
    }
}
