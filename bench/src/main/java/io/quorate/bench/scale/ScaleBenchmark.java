package io.quorate.bench.scale;

import static io.quorate.bench.figures.Figures.figure;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Runner;
import io.quorate.core.report.ScalabilityLaw;
import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/// Gives each node of clusters of several sizes the same load, and counts what the busiest one does for a write. The
/// capacity follows from that, so it is a prediction: the machine need not be able to carry it.
public final class ScaleBenchmark implements Benchmark {
    /// The simulator, which this module cannot see.
    public interface Simulator {
        /// @param repair the time to replace the replicas of a dead node; empty with three nodes
        record Result(Usage usage, int partitionCount, Optional<Duration> repair) {}

        /// The load of each simulated node, in writes a second.
        int rate();

        Result run(int nodeCount);

        /// The replicas of the fullest of so many nodes once they are balanced, as a multiple of the mean.
        double fullest(int nodeCount);
    }

    private static final int SMALL = 3;
    private static final int MEDIUM = 9;
    private static final int LARGE = 100;
    private static final int HUGE = 1_000;

    private final ScaleOptions options;
    private final Simulator simulator;
    private final Runner runner;
    private final SortedMap<Integer, Usage> real = new TreeMap<>();
    private final SortedMap<Integer, Usage> simulated = new TreeMap<>();
    private final SortedMap<Integer, Duration> repairs = new TreeMap<>();

    public ScaleBenchmark(Runner runner, ScaleOptions options, Simulator simulator) {
        this.runner = runner;
        this.options = options;
        this.simulator = simulator;
    }

    @Override
    public void run() throws IOException {
        runner.note("SET of random keys with 100 bytes, synced on three replicas, through the direct ports. Figures are"
                + " those of the busiest node, for one of the writes that a node gets on average.");
        if (!options.realCounts().isEmpty()) measureReal();
        if (!options.simulatedCounts().isEmpty()) simulate();
        predict();
        judge();
    }

    private void measureReal() throws IOException {
        var table = new TextTable("real nodes", "CPU us", "busiest thread, us", "frames", "bytes", "syncs");
        for (int count : options.realCounts()) {
            runner.progress("starting " + count + " nodes");
            Usage its = RealNodes.measure(options, count, runner);
            real.put(count, its);
            table.add(
                    count,
                    figure("%.1f", its.cpuMicros()),
                    figure("%.1f", its.threadMicros()) + " " + its.thread(),
                    figure("%.2f", its.frames()),
                    figure("%.0f", its.bytes()),
                    figure("%.3f", its.syncs()));
        }
        runner.note("Each real node gets " + options.rate() + " writes a second, in bursts of " + options.burst()
                + ", on 64 partitions. CPU is without that of an idle node, and without the compilers.");
        runner.add(table);
    }

    private void simulate() {
        var table = new TextTable(
                "simulated nodes", "partitions", "CPU us, modelled", "frames", "bytes", "syncs", "repair, s");
        for (int count : options.simulatedCounts()) {
            runner.progress("simulating " + count + " nodes");
            Simulator.Result result = simulator.run(count);
            Usage its = result.usage();
            simulated.put(count, its);
            result.repair().ifPresent(time -> repairs.put(count, time));
            table.add(
                    count,
                    result.partitionCount(),
                    figure("%.1f", its.cpuMicros()),
                    figure("%.2f", its.frames()),
                    figure("%.0f", its.bytes()),
                    figure("%.3f", its.syncs()),
                    result.repair()
                            .map(time -> figure("%.1f", (double) time.toMillis() / 1e3))
                            .orElse("-"));
        }
        runner.note("Each simulated node has one thread, and gets " + simulator.rate()
                + " writes a second at random moments. Data and move-rate are tiny, and the same on each node.");
        runner.add(table);
    }

    /// Beyond the largest real cluster, the cost of a write grows as it does in the simulator.
    private SortedMap<Integer, Double> capacities() {
        SortedMap<Integer, Double> all = new TreeMap<>();
        real.forEach((count, its) -> all.put(count, its.capacity()));
        Usage link = real.isEmpty() ? null : simulated.get(real.lastKey());
        if (link == null) return all;
        double times = real.lastEntry().getValue().capacity() / link.capacity();
        simulated.tailMap(link.nodeCount() + 1).forEach((count, its) -> all.put(count, times * its.capacity()));
        return all;
    }

    private void predict() {
        SortedMap<Integer, Double> capacities = capacities();
        Double base = capacities.get(SMALL);
        if (base == null || capacities.size() == 1) return;

        // Three nodes have all keys, and are the unit: the step from there is in gamma.
        List<ScalabilityLaw.Point> works = capacities.tailMap(SMALL + 1).entrySet().stream()
                .map(each -> new ScalabilityLaw.Point(each.getKey(), SMALL * each.getValue() / base))
                .toList();
        // A curve through all points would take their noise for a trend.
        ScalabilityLaw fit =
                ScalabilityLaw.fit(works, Math.max(1, works.size() - 1)).orElse(new ScalabilityLaw(1, 0, 0));

        var table = new TextTable("nodes", "writes/s", "x three nodes", "by the fit", "from");
        capacities.forEach((count, capacity) -> table.add(
                count,
                Figures.rate(capacity),
                figure("%.2f", capacity / base),
                count == SMALL ? "-" : figure("%.2f", fit.workOf(count) / SMALL),
                real.containsKey(count) ? "real nodes" : "the simulator"));
        runner.note("The writes/s are a prediction, not a measurement: the capacity with one core for each node.");
        runner.add(table);
        runner.note("Fit of the universal " + fit);
    }

    private void judge() {
        ratio(real, SMALL, MEDIUM, Usage::capacity)
                .ifPresent(it -> target("predicted capacity of 9 nodes, beside 3", it, Aim::atLeast, 2, 2.7));
        ratio(simulated, MEDIUM, LARGE, Usage::frames)
                .ifPresent(it -> target("frames for a write at 100 nodes, beside 9", it, Aim::atMost, 1.5, 1.1));
        ratio(simulated, MEDIUM, LARGE, Usage::syncs)
                .ifPresent(it -> target("syncs for a write at 100 nodes, beside 9", it, Aim::atMost, 1.5, 1.1));
        ratio(repairs, MEDIUM, LARGE, time -> (double) time.toNanos())
                .ifPresent(it -> target("repair of a dead node at 100 nodes, beside 9", it, Aim::atMost, 1, 0.33));
        if (simulated.containsKey(LARGE)) {
            runner.progress("balancing " + HUGE + " nodes");
            target("fullest of 1,000 balanced nodes, beside the mean", simulator.fullest(HUGE), Aim::atMost, 1.25, 1.1);
        }
    }

    private static <T> Optional<Double> ratio(Map<Integer, T> all, int base, int other, ToDoubleFunction<T> figure) {
        return Optional.ofNullable(all.get(base))
                .flatMap(first -> Optional.ofNullable(all.get(other))
                        .map(second -> figure.applyAsDouble(second) / figure.applyAsDouble(first)));
    }

    /// A missed `must` fails the run, and a missed `aim` does not.
    private void target(String name, double measured, DoubleFunction<Aim> relation, double must, double aim) {
        runner.add(
                name, measured, "x", relation.apply(must), relation.apply(aim).notBinding());
    }
}
