package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.LoadResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A process that drives a store through the store's own Java client. The protocol is described at
/// `io.quorate.bench.clients.Main`.
final class JavaClient implements AutoCloseable {
    private static final int FILL_IN_FLIGHT = 256;

    private final Process process;
    private final BufferedReader answers;
    private final PrintStream orders;
    private final long keys;

    /// Starts the process and waits until it is connected.
    ///
    /// @param store name of the client, as in `io.quorate.bench.clients.Main`
    /// @param nodes addresses of the nodes
    /// @param prefix prefix of all keys
    JavaClient(String store, List<InetSocketAddress> nodes, String prefix, Settings settings) throws IOException {
        keys = settings.keys();
        List<String> words = JavaClients.java(settings.javaClients(), "-Xmx512m", "-XX:+UseSerialGC");
        words.add("io.quorate.bench.clients.Main");
        words.add(store);
        words.add(nodes.stream()
                .map(node -> node.getAddress().getHostAddress() + ":" + node.getPort())
                .collect(Collectors.joining(",")));
        words.add(prefix);
        words.add(Integer.toString(settings.valueBytes()));
        // Logs of the clients are not needed: errors are reported in the replies.
        process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        answers = process.inputReader(StandardCharsets.UTF_8);
        orders = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        expect("ready", new TreeMap<>());
    }

    /// Writes all keys.
    ///
    /// @throws IOException if a write failed
    void fill() throws IOException {
        SortedMap<String, Long> errors = new TreeMap<>();
        orders.println("fill " + FILL_IN_FLIGHT + " " + keys);
        expect("filled", errors);
        if (!errors.isEmpty()) throw new IOException("errors while writing the keys: " + errors);
    }

    /// Measures a load.
    ///
    /// @param gauge reads the resources that the servers consume
    Sample measure(boolean isWrite, int inFlight, Duration warmUp, Duration window, long seed, Gauge gauge)
            throws IOException {
        SortedMap<String, Long> errors = new TreeMap<>();
        String kind = isWrite ? "write" : "read";
        orders.println("run " + kind + " " + inFlight + " " + warmUp.toMillis() + " " + window.toMillis() + " " + keys
                + " " + seed);
        expect("opened", errors);
        gauge.opened();
        expect("closed", errors);
        gauge.closed();
        return gauge.sample(result(expect("result", errors), errors));
    }

    private static LoadResult result(List<Long> figures, SortedMap<String, Long> errors) {
        Duration cpu = Duration.ofNanos(figures.get(7));
        return new LoadResult(
                figures.get(0),
                Duration.ofNanos(figures.get(1)),
                new LoadResult.Latency(
                        figures.get(2) / 1e3, figures.get(3) / 1e3, figures.get(4) / 1e3, figures.get(5) / 1e3),
                figures.get(6),
                errors,
                cpu,
                cpu);
    }

    /// Reads lines up to an expected one.
    ///
    /// @param errors receives the errors that are reported before
    /// @return the figures in the expected line
    private List<Long> expect(String answer, SortedMap<String, Long> errors) throws IOException {
        for (String line = answers.readLine(); line != null; line = answers.readLine()) {
            List<String> words = List.of(line.split(" ", 3));
            if (words.getFirst().equals("error")) {
                errors.merge(words.get(2), Long.parseLong(words.get(1)), Long::sum);
            } else if (words.getFirst().equals(answer)) {
                return List.of(line.split(" ", -1)).stream()
                        .skip(1)
                        .map(Long::valueOf)
                        .toList();
            } else {
                throw new IOException("a Java client sent '" + line + "' instead of " + answer);
            }
        }
        throw new IOException("a Java client ended instead of sending " + answer);
    }

    @Override
    public void close() {
        process.destroy();
    }
}
