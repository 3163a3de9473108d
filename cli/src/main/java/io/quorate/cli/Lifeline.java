package io.quorate.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/// Ends this process when its standard input ends, which means that its parent has ended, even by `kill -9`.
final class Lifeline {
    /// A node that takes longer to stop hangs, and its parent can no longer kill it.
    private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

    private Lifeline() {}

    /// Starts to watch the standard input.
    static void hold() {
        Thread.ofPlatform().daemon().name("lifeline").start(Lifeline::watch);
    }

    private static void watch() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException broken) {
            // Also the end of the input.
        }
        Thread exit = Thread.ofPlatform().daemon().name("exit").start(() -> System.exit(0));
        try {
            exit.join(STOP_WITHIN);
        } catch (InterruptedException nobodyInterrupts) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(1);
    }
}
