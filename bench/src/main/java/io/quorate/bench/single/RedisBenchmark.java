package io.quorate.bench.single;

import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.LoadResult;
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

/// A load from the generator that comes with Redis. It uses the same keys as ours (see `KeySpace`), and does
/// not report the 99.9th percentile.
///
/// @param load options and command, with spaces between their words
/// @param test the first word of the name that the tool gives the load
/// @param perSecond requests for each second of a window, because the tool has no time limit
record RedisBenchmark(String load, String test, long perSecond, Duration warmUp) implements SingleNodeRow.Drive {
    static final String PROGRAM = "redis-benchmark";
    static final int CONNECTIONS = 50;
    static final int PIPELINE = 16;

    /// The requests for Kvrocks are divided by this, or it would take nearly half of the time. So its
    /// collections stay smaller than those of the other servers.
    private static final int KVROCKS_PARTS = 4;

    /// The warm-up of the six pipelined rows together is as long as that of the other benchmarks.
    private static final int WARM_UP_PARTS = 6;

    private static final int REQUESTS_MIN = CONNECTIONS * PIPELINE;

    /// The load of one of our own rows, which shows the influence of the generator on the figures. It has fewer
    /// requests
    /// than either server can handle, so that its run is not longer than a window.
    static RedisBenchmark crossCheck(String command, Plan plan) {
        String load =
                "-t " + command.toLowerCase(Locale.ROOT) + " -c 64 -P 1 -d " + plan.valueBytes() + " -r " + plan.keys();
        return new RedisBenchmark(load, command, 40_000, Duration.ZERO);
    }

    static RedisBenchmark pipelined(String request, long keyCount, Plan plan) {
        String load = "-c " + CONNECTIONS + " -P " + PIPELINE + " -r " + keyCount + " " + request;
        return new RedisBenchmark(
                load,
                request.substring(0, request.indexOf(' ')),
                200_000,
                plan.warmUp().dividedBy(WARM_UP_PARTS));
    }

    @Override
    public void prepare(ServerProcess server) throws IOException, InterruptedException {
        if (warmUp.isPositive()) window(server, warmUp, 0);
    }

    @Override
    public Sample window(ServerProcess server, Duration length, int round) throws IOException, InterruptedException {
        int parts = server.name().equals(ServerCommand.KVROCKS.name()) ? KVROCKS_PARTS : 1;
        long requests = Math.max(REQUESTS_MIN, perSecond * length.toMillis() / 1_000 / parts);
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
        if (status != 0 || figures.isEmpty())
            return Sample.failed(PROGRAM + " ended with status " + status + ": " + output.strip());
        List<Double> its = figures.get();
        double serverCpu = Sample.seconds(server.cpuTime().minus(serverBefore));
        double ownCpu = Sample.seconds(CpuTime.ofOwnChildren().minus(ownBefore));
        double machineCpu = Sample.seconds(CpuTime.ofMachine().minus(machineBefore));
        return new Sample(
                its.get(0),
                new LoadResult.Latency(its.get(3) * 1e3, its.get(5) * 1e3, Double.NaN, its.get(6) * 1e3),
                serverCpu * 1e6 / requests,
                ownCpu / seconds,
                Math.max(0, (machineCpu - serverCpu - ownCpu) / seconds),
                new TreeMap<>(),
                new TreeMap<>());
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
