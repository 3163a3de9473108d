package io.quorate.cli.deploy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Waits for a condition of other processes.
public final class Await {
    /// Long enough for a machine that builds and tests at the same time.
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    /// Assertions about the condition.
    public interface Check {
        void run() throws IOException, InterruptedException;
    }

    private Await() {}

    /// Repeats a check until it passes. If it never does, its last failure is the test's.
    public static void until(Check check) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (true) {
            try {
                check.run();
                return;
            } catch (AssertionError | IOException notYet) {
                if (System.nanoTime() - began > PATIENCE.toNanos()) throw notYet;
            }
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            if (Thread.interrupted()) throw new InterruptedException();
        }
    }
}
