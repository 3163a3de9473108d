package io.quorate.cli.deploy;

import static io.quorate.core.Waiting.await;

import java.io.IOException;
import java.time.Duration;

/// Waits for a condition of other processes.
public final class Await {
    /// Many checks start a program.
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);

    /// Assertions about the condition.
    public interface Check {
        void run() throws IOException, InterruptedException;
    }

    private Await() {}

    /// Repeats a check until it passes. A process that does not answer yet fails no test.
    public static void until(Check check) {
        await().pollInterval(LOOK_EVERY)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(check::run);
    }
}
