package io.quorate.core.rpc;

/// The monotonic clock and the timers of one thread.
public interface Timers {
    /// Monotonic time in nanoseconds from an arbitrary start. It may stop while the process is stopped.
    long monotonicNanos();

    /// Runs a task on this thread, after a delay and never from inside the call.
    ///
    /// @param delayNanos 0 for the end of the current turn
    void schedule(long delayNanos, Runnable task);
}
