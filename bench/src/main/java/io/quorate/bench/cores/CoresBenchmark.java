package io.quorate.bench.cores;

import static io.quorate.bench.figures.Figures.figure;

import io.quorate.bench.cores.ShardLoad.Work;
import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Estimate;
import io.quorate.bench.figures.Machine;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.core.identity.ShardId;
import io.quorate.core.report.ScalabilityLaw;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures nodes with one shard, two, four and so on. Each shard generates its own load, so no core goes to clients or
/// sockets. The nodes take turns, and each window is compared with the window of one shard in the same turn.
public final class CoresBenchmark implements Benchmark {
    /// Least gains of two shards.
    private static final double READ_GAIN_MIN = 1.6;

    private static final double WRITE_GAIN_MIN = 0.95;
    private static final int KEYS_MIN = 1_000;
    private static final String ONE = "1 shard";

    private final Runner runner;
    private final Plan plan;
    private final int shardsMax;
    private final List<NodeDriver> nodes = new ArrayList<>();

    /// @param shardsMax is measured after the powers of two below it
    public CoresBenchmark(Runner runner, Rounds rounds, Duration window, Duration warmUp, int keyCount, int shardsMax) {
        Options.within("--shards", shardsMax, 2, ShardId.COUNT_MAX);
        Options.atLeast("--keys", keyCount, KEYS_MIN);
        this.runner = runner;
        this.shardsMax = shardsMax;
        plan = new Plan(rounds, window, warmUp, keyCount, ShardLoad.VALUE_BYTES, List.of());
    }

    @Override
    public void run() throws IOException {
        runner.note(plan.text());
        runner.note("A cluster of one node, buffered. Each shard has " + ShardLoad.CLIENT_COUNT
                + " clients with pipelines of " + ShardLoad.PIPELINE + ".");
        try {
            for (int count = 1; count < shardsMax; count *= 2) start(count);
            start(shardsMax);
            var reads = ScalabilityLaw.amdahl(shardsMax, measure(Work.GET, READ_GAIN_MIN));
            var _ = measure(Work.SET, WRITE_GAIN_MIN);
            if (shardsMax <= Machine.CORES) runner.note(prediction(reads));
        } finally {
            for (NodeDriver node : nodes) node.close();
        }
    }

    private void start(int shardCount) throws IOException {
        nodes.add(new NodeDriver(runner, plan.keys(), shardCount));
        var _ = nodes.getLast().run(Work.FILL, Duration.ZERO);
    }

    /// @return the gain of the most shards
    private double measure(Work work, double gainMin) throws IOException {
        for (NodeDriver node : nodes) {
            var _ = node.run(work, plan.warmUp());
        }
        List<List<Window>> windows = List.copyOf(plan.rounds()
                .alternate(nodes, (node, _) -> node.run(work, plan.window()), Window::perSecond)
                .values());
        for (int i = 0; i < nodes.size(); i++) {
            int count = nodes.get(i).shardCount();
            String store = i == 0 ? ONE : count + " shards";
            List<Window> its = windows.get(i);
            if (i > 0) {
                String row = work + ", " + store;
                runner.add(
                        Reading.of(row, store, Reading.RATE, rates(its)),
                        count == 2 ? new Aim[] {Aim.rate(ONE, gainMin)} : new Aim[0]);
                runner.add(Reading.of(row, ONE, Reading.RATE, rates(windows.getFirst())));
            }
            runner.add(Reading.of(
                    work + ": collector's pauses",
                    store,
                    "%",
                    its.stream().map(window -> 100 * window.pausedShare()).toList()));
            double waits = its.stream().mapToDouble(Window::lockWaitCount).sum();
            runner.add(Reading.of(work + ": waits for locks", store, "", List.of(waits)));
        }
        return Estimate.ratio(rates(windows.getLast()), rates(windows.getFirst()))
                .value();
    }

    private static String prediction(ScalabilityLaw reads) {
        return "Serial share of reads: " + figure("%.1f %%", 100 * reads.sigma())
                + ". A prediction from it, not a measurement: " + figure("%.1f", reads.workOf(8))
                + " x one shard with 8 shards on 8 cores, " + figure("%.1f", reads.workOf(32)) + " x with 32 on 32.";
    }

    private static List<Double> rates(List<Window> windows) {
        return windows.stream().map(Window::perSecond).toList();
    }
}
