package io.quorate.sim.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// A run's time and trace, and the violations that were found in it.
///
/// Time stops at the first violation: later events prove nothing.
public final class Run {
    private static final int FRAMES_MAX = 12;

    private final VirtualTime time = new VirtualTime();
    private final Trace trace = new Trace(time);
    private final List<String> violations = new ArrayList<>();

    public VirtualTime time() {
        return time;
    }

    public long nowNanos() {
        return time.nowNanos();
    }

    public Trace trace() {
        return trace;
    }

    /// Counts a rare event.
    public void count(String rare) {
        trace.count(rare);
    }

    public void violate(String violation) {
        violations.add(violation);
    }

    /// Reports an exception that has ended the run, with the calls that have led to it.
    public void threw(Exception e) {
        violate(Arrays.stream(e.getStackTrace())
                .limit(FRAMES_MAX)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining("", e.toString(), "")));
    }

    public boolean isClean() {
        return violations.isEmpty();
    }

    /// The first violation; empty if the run is clean.
    public Optional<String> violation() {
        return violations.stream().findFirst();
    }

    /// Runs an action after a delay.
    public void after(long delayNanos, Runnable action) {
        time.after(delayNanos, action);
    }

    /// Runs all tasks up to a moment, or up to the first violation.
    public void runUntil(long nanos) {
        while (isClean() && time.step(nanos)) {}
    }

    /// Lets time pass, up to the first violation.
    public void pass(long nanos) {
        runUntil(nowNanos() + nanos);
    }

    /// Lets time pass until a condition holds.
    ///
    /// @param nanosMax longest time to wait
    /// @param lookNanos time between two looks at the condition
    /// @return true if the condition holds and the run is clean
    public boolean await(BooleanSupplier condition, long nanosMax, long lookNanos) {
        long deadline = time.nowNanos() + nanosMax;
        while (isClean() && !condition.getAsBoolean()) {
            if (time.nowNanos() >= deadline) return false;
            runUntil(Math.min(deadline, time.nowNanos() + lookNanos));
        }
        return isClean();
    }
}
