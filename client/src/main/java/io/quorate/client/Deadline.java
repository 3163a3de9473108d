package io.quorate.client;

import java.time.Duration;
import java.util.List;

/// The time that the attempts of one request have together.
///
/// @param startNanos of [System#nanoTime()]
record Deadline(long startNanos, Duration length) {
    /// Pauses between attempts: short while a failover may end. The last one is repeated.
    private static final List<Integer> PAUSES_MILLIS = List.of(0, 0, 10, 25, 50, 100, 200, 200, 500);

    static Deadline after(Duration length) {
        return new Deadline(System.nanoTime(), length);
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    boolean isOver() {
        return elapsed().compareTo(length) > 0;
    }

    /// The time that is left, but at most `most`; negative if the time is over.
    Duration left(Duration most) {
        Duration left = length.minus(elapsed());
        return left.compareTo(most) < 0 ? left : most;
    }

    /// Pauses after a failed attempt.
    ///
    /// @param attempt 0 for the first one
    /// @return false if there is no time for another attempt, or the thread is interrupted
    boolean pause(int attempt) {
        Duration pause = Duration.ofMillis(PAUSES_MILLIS.get(Math.min(attempt, PAUSES_MILLIS.size() - 1)));
        if (left(length).compareTo(pause) <= 0) return false;
        try {
            Failover.pause(pause);
        } catch (QuorateException interrupted) {
            return false;
        }
        return !Thread.currentThread().isInterrupted();
    }
}
