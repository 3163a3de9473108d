package io.quorate.bench.aging;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Runs each [Churn] on real nodes, and compares aged data with fresh data.
///
/// Short windows alternate between the two, so that a change in the machine's speed affects both alike. The totals
/// count, with all pauses. The fresh data have nodes of their own: garbage slows a whole node, and on a shared node
/// would hide the aging.
public final class AgingBenchmark implements Benchmark {
    private static final int CHANGES_PER_ROUND = 2;
    private static final int PIPELINE_ROUNDS = 100;
    /// Rounds in a pipeline that is not measured. Fewer syncs shorten the run.
    private static final int UNMEASURED_PIPELINE_ROUNDS = 1_000;
    /// Measured changes after which fresh data are replaced.
    private static final int FRESH_CHANGES = 4_000;
    /// Databases of a node. Fresh keys need an unused database, because `SCAN` meets the dead keys of a used one.
    private static final int DATABASES = 16;
    /// Time in which an idle node compacts what `FLUSHALL` has left. Dead keys would slow down the fresh side.
    private static final Duration SETTLING = Duration.ofSeconds(4);

    private static final String FRESH = "quorate, fresh";

    /// Most time of a round on aged data, as a multiple of that on fresh data.
    private static final Aim SLOWER = Aim.atMost(1.5).times(FRESH);

    /// Ten thousand rounds a second.
    private static final Aim TOP_500_MICROS = Aim.atMost(100);

    private final Runner runner;
    private final AgingOptions options;
    private final Side fresh = new Side();
    private final Side aged = new Side();

    public AgingBenchmark(Runner runner, AgingOptions options) {
        this.runner = runner;
        this.options = options;
    }

    /// @throws IOException if a node does not start, refuses a request, or holds data of another size in the end
    @Override
    public void run() throws IOException {
        runner.note("Nodes on each side: " + options.nodes() + ". Changes before the first window: "
                + AgingOptions.YOUNG_CHANGES + " of fresh data, " + options.changes() + " of aged data.");
        runner.note("Measured changes on each side: " + options.measuredChanges() + ", in alternating windows of "
                + AgingOptions.WINDOW_CHANGES + ". An operation is a round, which adds an element and removes one.");
        try (fresh;
                aged) {
            aged.start(runner, options.nodes(), options.ports(0));
            fresh.start(runner, options.nodes(), options.ports(1));
            runner.progress("warming up");
            for (Churn churn : options.workloads()) {
                // The sides take turns, so that one compiles its code while the other works.
                warmUp(fresh, churn);
                warmUp(aged, churn);
            }
            for (Churn churn : options.workloads()) compare(churn, age(churn));
        }
    }

    private void warmUp(Side side, Churn churn) throws IOException {
        begin(side, churn, "warm", options.warmUpChangesOfEach());
        side.call("FLUSHALL");
    }

    /// Empties both sides, and ages the data of one.
    private Churn.Run age(Churn churn) throws IOException {
        fresh.call("FLUSHALL");
        aged.call("FLUSHALL");
        long began = System.nanoTime();
        Churn.Run run = begin(aged, churn, "aged", options.changes());
        // The aged side must not rest here: an idle node compacts its garbage.
        while (churn.isOfKeys() && System.nanoTime() - began < SETTLING.toNanos()) {
            play(aged, run, AgingOptions.WINDOW_CHANGES, PIPELINE_ROUNDS);
        }
        return run;
    }

    private void compare(Churn churn, Churn.Run old) throws IOException {
        int windows = options.measuredChanges() / AgingOptions.WINDOW_CHANGES;
        int windowsPerKey = FRESH_CHANGES / AgingOptions.WINDOW_CHANGES;
        if (churn.isOfKeys()) windowsPerKey = Math.max(windowsPerKey, Math.ceilDiv(windows, DATABASES));
        Duration freshCpu = fresh.cpuTime();
        Duration agedCpu = aged.cpuTime();
        long freshNanos = 0;
        long agedNanos = 0;
        int keys = 0;
        for (int left = windows; left > 0; left -= windowsPerKey, keys++) {
            if (churn.isOfKeys()) fresh.call("SELECT", Integer.toString(keys));
            Churn.Run young = begin(fresh, churn, "f" + keys, AgingOptions.YOUNG_CHANGES);
            for (int i = 0; i < Math.min(left, windowsPerKey); i++) {
                // The aged side is first, so that no fresh window pays for the background work of its preparation.
                agedNanos += play(aged, old, AgingOptions.WINDOW_CHANGES, PIPELINE_ROUNDS);
                freshNanos += play(fresh, young, AgingOptions.WINDOW_CHANGES, PIPELINE_ROUNDS);
            }
            checkSize(fresh, churn, young);
        }
        freshCpu = fresh.cpuTime().minus(freshCpu);
        agedCpu = aged.cpuTime().minus(agedCpu);
        checkSize(aged, churn, old);
        fresh.call("SELECT", "0");
        double rounds = (double) windows * AgingOptions.WINDOW_CHANGES / CHANGES_PER_ROUND;
        // Processor time includes the work between windows, and so the rounds that prepare fresh data.
        double preparing = (double) keys * (churn.size() + AgingOptions.YOUNG_CHANGES) / CHANGES_PER_ROUND;
        judge(
                runner,
                churn.name(),
                Sample.of(agedNanos / 1e3 / rounds, agedCpu.toNanos() / 1e3 / rounds, Map.of()),
                Sample.of(freshNanos / 1e3 / rounds, freshCpu.toNanos() / 1e3 / (rounds + preparing), Map.of()));
    }

    /// Adds a row. The values of the samples are the microseconds of a round.
    static void judge(Runner runner, String row, Sample old, Sample young) {
        Aim[] aims = row.equals(Churn.TOP_500) ? new Aim[] {SLOWER, TOP_500_MICROS} : new Aim[] {SLOWER};
        runner.add(new Reading(row, "quorate, aged", "us", List.of(old)), aims);
        runner.add(new Reading(row, FRESH, "us", List.of(young)));
    }

    /// Fills a new key, and changes its elements.
    private static Churn.Run begin(Side side, Churn churn, String key, long changes) throws IOException {
        Churn.Run run = churn.on(key);
        side.send(run.filling());
        play(side, run, changes, UNMEASURED_PIPELINE_ROUNDS);
        return run;
    }

    /// Makes changes, and returns the nanoseconds that they took.
    private static long play(Side side, Churn.Run run, long changes, int pipelineRounds) throws IOException {
        long began = System.nanoTime();
        for (long left = changes / CHANGES_PER_ROUND; left > 0; left -= pipelineRounds) {
            side.send(run.rounds((int) Math.min(left, pipelineRounds)));
        }
        return System.nanoTime() - began;
    }

    private static void checkSize(Side side, Churn churn, Churn.Run run) throws IOException {
        for (String[] request : run.counting()) {
            Object size = side.call(request);
            if (Objects.equals(size, (long) churn.size())) continue;
            throw new IOException(churn.name() + ": the size is " + size + " in the end, and not " + churn.size());
        }
    }
}
