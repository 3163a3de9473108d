package io.quorate.server.script;

import io.quorate.core.store.TooLargeException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Decides how long a run may go on.
@FunctionalInterface
interface Limit {
    /// The exception that ends a run after some time; null if the run may go on. Called often.
    ///
    /// @param nanos the time since the run began
    /// @param moreNanos the time of work that is about to begin, and cannot be interrupted
    @Nullable
    RuntimeException endAfter(long nanos, long moreNanos);

    /// A limit for runs that are refused if they take longer.
    static Limit of(Duration longest) {
        long nanosMax = longest.toNanos();
        return (nanos, moreNanos) -> nanos + moreNanos > nanosMax
                ? TooLargeException.of("may run for at most " + longest.toMillis() + " ms")
                : null;
    }
}
