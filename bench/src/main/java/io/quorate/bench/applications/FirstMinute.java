package io.quorate.bench.applications;

import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.CpuTime;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The start of `quorate dev`, its warm-up under `SET`, and its cost at rest.
final class FirstMinute {
    /// Apart from the usual ports of `dev`, so that a user's own cluster may run.
    private static final int PORT = 25_701;
    private static final Duration STEP = Duration.ofSeconds(1);

    private FirstMinute() {}

    /// @param store the name of the build in tables
    static void measure(String store, String launcher, ApplicationsOptions options, Runner runner)
            throws IOException, InterruptedException {
        var command = new ServerCommand("dev", List.of(launcher, "dev", "--port", "{port}", "--data", "{data}"));
        Duration settle = options.settle();
        long began = System.nanoTime();
        try (var dev = ServerProcess.launch(command, Durability.FSYNC, runner.folder(), PORT)) {
            dev.awaitReady(_ -> dev.logTail().contains("Ctrl-C"));
            double serves = secondsSince(began);
            List<Double> rates = new ArrayList<>();
            List<Double> ends = new ArrayList<>();
            try (var application = new Application(ApplicationRow.SET, PORT, options)) {
                do {
                    rates.add(application.run(STEP).rate());
                    ends.add(secondsSince(began) - serves);
                } while (ends.getLast() < Sample.seconds(settle));
            }
            runner.progress(
                    "SET in each second: " + rates.stream().map(Figures::rate).toList());
            double last = Figures.median(rates.subList(rates.size() * 4 / 5, rates.size()));
            int slow = (int) rates.stream().takeWhile(rate -> rate < last / 2).count();
            runner.add(Reading.of("start: until dev greets", store, "s", List.of(serves)));
            runner.add(Reading.of("start: SET in the last fifth of the load", store, Reading.RATE, List.of(last)));
            runner.add(
                    Reading.of("start: from the greeting to half of that rate", store, "s", List.of(ends.get(slow))));
            double idle = 100 * idleCores(dev, settle.dividedBy(4));
            runner.add(Reading.of("start: three idle nodes", store, "% of a core", List.of(idle)));
        }
    }

    /// Lets the nodes rest for a time, and then measures for as long.
    private static double idleCores(ServerProcess dev, Duration time) throws IOException, InterruptedException {
        List<ProcessHandle> nodes = ProcessHandle.of(dev.pid()).stream()
                .flatMap(ProcessHandle::children)
                .toList();
        Thread.sleep(time);
        Duration used = Duration.ZERO;
        for (ProcessHandle node : nodes) used = used.minus(CpuTime.ofProcess(node.pid()));
        Thread.sleep(time);
        for (ProcessHandle node : nodes) used = used.plus(CpuTime.ofProcess(node.pid()));
        return Sample.seconds(used) / Sample.seconds(time);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
