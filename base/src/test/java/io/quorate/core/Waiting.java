package io.quorate.core;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/// Awaitility, as all tests use it. Tests import [#await] instead of the library's own method.
public final class Waiting {
    /// Far longer than any step takes, even on a busy machine.
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final int PAUSE_MILLIS_MAX = 50;

    private Waiting() {}

    /// Waits for a condition of other threads or processes.
    ///
    /// The first look is at once, and each pause is a millisecond longer than the one before. So a short wait
    /// stays short, and a long one leaves the processor to the nodes. The condition runs in the caller's
    /// thread, which owns its connections. Exceptions of other threads are left to [NoBugs]. The library would
    /// ignore the interrupt by which JUnit ends a test at its time-out.
    public static ConditionFactory await() {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval((count, _) -> Duration.ofMillis(Math.min(count, PAUSE_MILLIS_MAX)))
                .failFast("the test was interrupted", Thread.currentThread()::isInterrupted)
                .atMost(PATIENCE);
    }
}
