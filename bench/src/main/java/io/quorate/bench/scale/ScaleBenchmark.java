package io.quorate.bench.scale;

import static io.quorate.bench.figures.Figures.figure;

import io.quorate.bench.figures.FigureTable;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Machine;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// Gives each node of clusters of several sizes the same load, and counts what the busiest one does for a write. The
/// capacity follows from that, so it is a prediction: the machine need not be able to carry it.
public final class ScaleBenchmark {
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
    private final PrintStream out;
    private final PrintStream progress;
    private final SortedMap<Integer, Usage> real = new TreeMap<>();
    private final SortedMap<Integer, Usage> simulated = new TreeMap<>();
    private final SortedMap<Integer, Duration> repairs = new TreeMap<>();
    private final FigureTable targets = new FigureTable("target", "figure", "must", "aim");
    private boolean isMet = true;

    public ScaleBenchmark(ScaleOptions options, Simulator simulator, PrintStream out, PrintStream progress) {
        this.options = options;
        this.simulator = simulator;
        this.out = out;
        this.progress = progress;
    }

    /// @return true if every target that was measured is met
    public boolean run() throws IOException {
        out.println(Machine.describe(Runtime.getRuntime().availableProcessors(), options.folder()));
        out.println("SET of random keys with 100 bytes, synced on three replicas, through the direct ports. Figures are"
                + " those of the busiest node, for one of the writes that a node gets on average.\n");
        if (!options.realCounts().isEmpty()) measureReal();
        if (!options.simulatedCounts().isEmpty()) simulate();
        predict();
        judge();
        return isMet;
    }

    private void measureReal() throws IOException {
        var table = new FigureTable("real nodes", "CPU us", "busiest thread, us", "frames", "bytes", "syncs");
        for (int count : options.realCounts()) {
            progress.println("starting " + count + " nodes");
            Usage its = RealNodes.measure(options, count, progress);
            real.put(count, its);
            table.add(List.of(
                    Integer.toString(count),
                    figure("%.1f", its.cpuMicros()),
                    figure("%.1f", its.threadMicros()) + " " + its.thread(),
                    figure("%.2f", its.frames()),
                    figure("%.0f", its.bytes()),
                    figure("%.3f", its.syncs())));
        }
        out.println("Each real node gets " + options.rate() + " writes a second, in bursts of " + options.burst()
                + ", on 64 partitions. CPU is without that of an idle node, and without the compilers.");
        out.println(table.text());
    }

    private void simulate() {
        var table = new FigureTable(
                "simulated nodes", "partitions", "CPU us, modelled", "frames", "bytes", "syncs", "repair, s");
        for (int count : options.simulatedCounts()) {
            progress.println("simulating " + count + " nodes");
            Simulator.Result result = simulator.run(count);
            Usage its = result.usage();
            simulated.put(count, its);
            result.repair().ifPresent(time -> repairs.put(count, time));
            table.add(List.of(
                    Integer.toString(count),
                    Integer.toString(result.partitionCount()),
                    figure("%.1f", its.cpuMicros()),
                    figure("%.2f", its.frames()),
                    figure("%.0f", its.bytes()),
                    figure("%.3f", its.syncs()),
                    result.repair()
                            .map(time -> figure("%.1f", (double) time.toMillis() / 1e3))
                            .orElse("-")));
        }
        out.println("Each simulated node has one thread, and gets " + simulator.rate()
                + " writes a second at random moments. Data and move-rate are tiny, and the same on each node.");
        out.println(table.text());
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
        Map<Integer, Double> works = new TreeMap<>(capacities.tailMap(SMALL + 1));
        works.replaceAll((_, capacity) -> SMALL * capacity / base);
        Scalability fit = Scalability.fit(works);

        var table = new FigureTable("nodes", "writes/s", "x three nodes", "by the fit", "from");
        capacities.forEach((count, capacity) -> table.add(List.of(
                Integer.toString(count),
                Figures.rate(capacity),
                figure("%.2f", capacity / base),
                count == SMALL ? "-" : figure("%.2f", fit.workOf(count) / SMALL),
                real.containsKey(count) ? "real nodes" : "the simulator")));
        out.println("A prediction, not a measurement: the capacity with one core for each node.");
        out.println(table.text());
        out.println("Fit of the universal " + fit + "\n");
    }

    private void judge() {
        ratio(real, SMALL, MEDIUM, Usage::capacity)
                .ifPresent(it -> target("predicted capacity of 9 nodes, beside 3", it, ">=", 2, 2.7));
        ratio(simulated, MEDIUM, LARGE, Usage::frames)
                .ifPresent(it -> target("frames for a write at 100 nodes, beside 9", it, "<=", 1.5, 1.1));
        ratio(simulated, MEDIUM, LARGE, Usage::syncs)
                .ifPresent(it -> target("syncs for a write at 100 nodes, beside 9", it, "<=", 1.5, 1.1));
        ratio(repairs, MEDIUM, LARGE, time -> (double) time.toNanos())
                .ifPresent(it -> target("repair of a dead node at 100 nodes, beside 9", it, "<=", 1, 1 / 3.0));
        if (simulated.containsKey(LARGE)) {
            progress.println("balancing " + HUGE + " nodes");
            target("fullest of 1,000 balanced nodes, beside the mean", simulator.fullest(HUGE), "<=", 1.25, 1.1);
        }
        if (!targets.isEmpty()) out.println(targets.text());
    }

    private static <T> Optional<Double> ratio(Map<Integer, T> all, int base, int other, ToDoubleFunction<T> figure) {
        return Optional.ofNullable(all.get(base))
                .flatMap(first -> Optional.ofNullable(all.get(other))
                        .map(second -> figure.applyAsDouble(second) / figure.applyAsDouble(first)));
    }

    private void target(String name, double measured, String relation, double must, double aim) {
        int sign = relation.equals(">=") ? 1 : -1;
        boolean holds = sign * measured >= sign * must;
        isMet &= holds;
        targets.add(List.of(
                name,
                figure("%.2f x", measured),
                relation + figure(" %.2f", must) + (holds ? "" : " MISSED"),
                relation + figure(" %.2f", aim) + (sign * measured >= sign * aim ? "" : " missed")));
    }
}
