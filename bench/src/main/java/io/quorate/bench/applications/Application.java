package io.quorate.bench.applications;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/// A running script with the load of one row.
///
/// Its arguments are the row, the port, the numbers of callers and of keys, and the length of a value. Each line of its
/// input is the length of a window in milliseconds. Every caller makes at least one call, and completes its last one.
/// The script then prints `done OPERATIONS SECONDS`. It ends at an error, at a wrong result, and with its input.
final class Application implements AutoCloseable {
    static final int CALLERS = 32;
    /// A call that takes longer is lost.
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int LAST_LINES = 5;
    private static final String DONE = "done ";

    /// The work of one or more windows.
    record Work(long operations, double seconds) {
        double rate() {
            return operations / seconds;
        }

        Work plus(Work other) {
            return new Work(operations + other.operations, seconds + other.seconds);
        }
    }

    private final Process process;
    /// The result of each window, and at the end the last other lines of the output.
    private final BlockingQueue<String> results = new LinkedBlockingQueue<>();
    private Duration window = Duration.ZERO;

    Application(ApplicationRow row, int port, ApplicationsOptions options) throws IOException {
        List<String> command = new ArrayList<>(Programs.command(row));
        command.add(Names.of(row));
        LongStream.of(port, CALLERS, options.plan().keys(), options.plan().valueBytes())
                .mapToObj(Long::toString)
                .forEach(command::add);
        process = new ProcessBuilder(command)
                .directory(options.scripts().toFile())
                .redirectErrorStream(true)
                .start();
        Thread.ofPlatform().daemon().name("application").start(this::readOutput);
    }

    private void readOutput() {
        Deque<String> last = new ArrayDeque<>();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(DONE)) results.add(line);
                else if (!line.isBlank()) last.add(line.strip());
                if (last.size() > LAST_LINES) last.removeFirst();
            }
        } catch (IOException closed) {
            last.add(closed.toString());
        }
        results.add("the application ended: " + String.join(" ", last));
    }

    /// Begins a window, without waiting for its end.
    void begin(Duration length) {
        window = length;
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(length.toMillis() + "\n")
                    .flush();
        } catch (IOException ended) {
            // The caller learns the reason when it awaits the window.
        }
    }

    /// Waits for the end of the window.
    ///
    /// @throws IOException if the application has failed
    Work await() throws IOException, InterruptedException {
        String result = results.poll(window.plus(PATIENCE).toMillis(), TimeUnit.MILLISECONDS);
        if (result == null) throw new IOException("a call did not complete within " + PATIENCE.toSeconds() + " s");
        if (!result.startsWith(DONE)) throw new IOException(result);
        String[] words = result.split(" ", -1);
        return new Work(Long.parseLong(words[1]), Double.parseDouble(words[2]));
    }

    Work run(Duration length) throws IOException, InterruptedException {
        begin(length);
        return await();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
