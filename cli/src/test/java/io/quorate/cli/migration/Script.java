package io.quorate.cli.migration;

import io.quorate.cli.clients.Packages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A script of `src/test/applications` at work, and the lines that it has printed.
final class Script implements AutoCloseable {
    /// Far longer than any step takes, even on a busy machine.
    private static final long WITHIN_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final String command;
    private final Process process;
    private final List<String> lines = new ArrayList<>();
    private boolean isAtEnd;

    Script(String... words) throws IOException {
        command = String.join(" ", words);
        process = new ProcessBuilder(words)
                .directory(Packages.installed("applications").toFile())
                .redirectErrorStream(true)
                .start();
        Thread.ofPlatform().daemon().start(this::read);
    }

    private void read() {
        try (var output = process.inputReader()) {
            for (String line; (line = output.readLine()) != null; ) add(line);
        } catch (IOException _) {
            // The process was killed.
        }
        synchronized (this) {
            isAtEnd = true;
            notifyAll();
        }
    }

    private synchronized void add(String line) {
        lines.add(line);
        notifyAll();
    }

    void tell(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /// Waits until so many more lines are printed.
    synchronized void awaitMore(int count) throws InterruptedException {
        int wanted = lines.size() + count;
        await(() -> lines.size() >= wanted);
    }

    synchronized void awaitLine(String line) throws InterruptedException {
        await(() -> lines.contains(line));
    }

    /// Ends its input, and waits for its end.
    synchronized List<String> finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        await(() -> isAtEnd);
        return List.copyOf(lines);
    }

    private synchronized void await(BooleanSupplier isSo) throws InterruptedException {
        for (long until = System.nanoTime() + WITHIN_NANOS; !isSo.getAsBoolean(); ) {
            if (isAtEnd || until - System.nanoTime() < 0) throw new AssertionError(command + " has said only " + lines);
            TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
