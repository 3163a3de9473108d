package io.quorate.client;

import java.time.Duration;

/// The time that the attempts of one request have together.
///
/// @param startNanos of [System#nanoTime()]
record Deadline(long startNanos, Duration length) {
    static Deadline after(Duration length) {
        return new Deadline(System.nanoTime(), length);
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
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
        Duration pause = Failover.pauseAfter(attempt);
        if (left(length).compareTo(pause) <= 0) return false;
        try {
            Failover.pause(pause);
        } catch (QuorateException interrupted) {
            return false;
        }
        return !Thread.currentThread().isInterrupted();
    }
}
