package io.quorate.tools.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/// A step that a thread of its own repeats, with a pause in between.
final class Chore implements AutoCloseable {
    interface Step {
        /// @throws IOException if a check has failed, which ends the chore
        void run() throws IOException;
    }

    private final Thread thread;
    private volatile boolean isOver;

    /// @param wrong receives the failure, on the chore's thread
    Chore(Duration pause, Step step, Consumer<String> wrong) {
        thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!isOver) {
                    step.run();
                    Thread.sleep(pause);
                }
            } catch (IOException failure) {
                wrong.accept(String.valueOf(failure.getMessage()));
            } catch (InterruptedException | RuntimeException failure) {
                wrong.accept(failure.toString());
            }
        });
    }

    /// Waits for the end of the present step.
    @Override
    public void close() {
        isOver = true;
        try {
            thread.join();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}
