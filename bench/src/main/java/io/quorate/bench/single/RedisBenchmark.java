package io.quorate.bench.single;

import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.CpuTime;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/// The load generator that comes with Redis, for a cross-check of ours.
///
/// Uses the same keys (see `KeySpace`) and does not report the 99.9th percentile.
final class RedisBenchmark {
    private static final String PROGRAM = "redis-benchmark";

    private RedisBenchmark() {}

    /// A run, and its longest request.
    record Result(Sample sample, double longestMillis) {}

    /// True if redis-benchmark is installed.
    static boolean isThere() throws InterruptedException {
        return ServerCommand.isInstalled(PROGRAM);
    }

    /// Sends the load of one of our rows to a server.
    ///
    /// @param requests number of requests to send, since the tool has no time limit
    static Sample run(ServerProcess server, SingleNodeRow.Load row, long keys, int valueBytes, long requests)
            throws IOException, InterruptedException {
        String load = String.format(
                Locale.ROOT,
                "-t %s -c %d -P %d -d %d -r %d",
                row.command().name().toLowerCase(Locale.ROOT),
                row.connections(),
                row.pipeline(),
                valueBytes,
                keys);
        return run(server, load, row.command().name(), requests).sample();
    }

    /// Sends any load.
    ///
    /// @param load options and command, with spaces between their words
    /// @param test the first word of the name that the tool gives the load
    static Result run(ServerProcess server, String load, String test, long requests)
            throws IOException, InterruptedException {
        Duration ownBefore = CpuTime.ofOwnChildren();
        Duration serverBefore = server.cpuTime();
        Duration machineBefore = CpuTime.ofMachine();
        long began = System.nanoTime();
        String line = String.format(
                Locale.ROOT,
                "%s -h %s -p %d -n %d --csv %s",
                PROGRAM,
                server.address().getAddress().getHostAddress(),
                server.address().getPort(),
                requests,
                load);
        Process process = new ProcessBuilder(line.split(" ", -1))
                .redirectErrorStream(true)
                .start();
        String output;
        try (InputStream out = process.getInputStream()) {
            output = new String(out.readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            process.destroy();
        }
        int status = process.waitFor();
        double seconds = (System.nanoTime() - began) / 1e9;
        Optional<List<Double>> figures = figures(output, test);
        if (status != 0 || figures.isEmpty()) {
            return new Result(
                    Sample.failed(PROGRAM + " ended with status " + status + ": " + output.strip()), Double.NaN);
        }
        double serverCpu = Sample.seconds(server.cpuTime().minus(serverBefore));
        double ownCpu = Sample.seconds(CpuTime.ofOwnChildren().minus(ownBefore));
        double machineCpu = Sample.seconds(CpuTime.ofMachine().minus(machineBefore));
        var sample = new Sample(
                figures.get().get(0),
                figures.get().get(3) * 1e3,
                figures.get().get(5) * 1e3,
                Double.NaN,
                serverCpu * 1e6 / requests,
                ownCpu / seconds,
                Math.max(0, (machineCpu - serverCpu - ownCpu) / seconds),
                new TreeMap<>());
        return new Result(sample, figures.get().get(6));
    }

    /// Extracts the figures of a test: requests per second, then average, minimum, p50, p95, p99 and maximum of the
    /// latency in milliseconds.
    ///
    /// @param csv output of `--csv`, possibly with warnings around it: `"GET","87412.59","0.384",...`
    static Optional<List<Double>> figures(String csv, String test) {
        return csv.lines()
                .filter(line -> line.matches("\"" + test + "( [^\"]*)?\"(,\"[0-9.]+\"){7}"))
                .findFirst()
                .map(line -> List.of(line.substring(line.indexOf('"', 1) + 2)
                                .replace("\"", "")
                                .split(","))
                        .stream()
                        .map(Double::valueOf)
                        .toList());
    }
}
