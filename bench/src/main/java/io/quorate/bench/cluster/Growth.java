package io.quorate.bench.cluster;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Measures how the processor time of a write grows with the number of partitions. Two clusters of Quorate run one
/// after the other. More nodes would share the same cores, and so get smaller batches: `bench scale` measures those.
final class Growth {
    /// Most processor time of a write in a larger cluster, as a multiple of that in the usual cluster.
    private static final double FACTOR_MAX = 1.15;

    /// Largest share of the compilers in the processor time of a window that counts.
    private static final double COMPILING_SHARE_MAX = 0.05;

    private static final int WINDOWS_PER_SAMPLE_MAX = 10;

    private static final Shape USUAL = new Shape(3, 0);
    private static final Shape LARGER = new Shape(3, 15);
    private static final Load WRITES = new Load(Load.Operation.WRITE, 64, 1);

    /// @param idleTables see [ClusterBenchmark.Setup]
    record Shape(int nodes, int idleTables) {
        String text() {
            int partitions = QuorateStore.PARTITIONS * (1 + idleTables);
            return String.format(Locale.ROOT, "%d nodes and %,d partitions", nodes, partitions);
        }
    }

    /// Measures one window.
    interface Window {
        Sample measure(int number) throws IOException;
    }

    private Growth() {}

    static void measure(Runner runner, Plan plan, Settings settings) throws IOException {
        List<Sample> usual = windows(USUAL, runner, plan, settings);
        judge(runner, usual, usual.isEmpty() ? List.of() : windows(LARGER, runner, plan, settings));
    }

    /// The windows of the two clusters are not pairs, so their medians are compared. Without any, the target is
    /// missed.
    static void judge(Runner runner, List<Sample> usual, List<Sample> larger) {
        runner.add(
                "growth: CPU of a write with " + LARGER.text(), cpu(larger) / cpu(usual), "x", Aim.atMost(FACTOR_MAX));
    }

    private static double cpu(List<Sample> windows) {
        return Figures.median(windows.stream().map(Sample::cpuSecondsPerMillion).toList());
    }

    private static List<Sample> windows(Shape shape, Runner runner, Plan plan, Settings settings) throws IOException {
        runner.progress("starting quorate with " + shape.text());
        try (Store store = Contender.QUORATE.start(settings.withCluster(shape.nodes(), shape.idleTables()))) {
            // Each node compiles the same code for itself.
            Duration warmUp = plan.warmUp().multipliedBy(shape.nodes());
            if (!warmUp.isZero()) store.measure(WRITES, Duration.ZERO, warmUp, 0);
            List<Sample> windows = steady(
                    number -> store.measure(WRITES, Duration.ZERO, plan.window(), number),
                    plan.rounds().unpaired());
            if (windows.isEmpty())
                runner.note(shape.text() + ": no figure, the machine was busy or the nodes still compiled");
            else runner.add(new Reading("growth: " + shape.text(), Reading.QUORATE, Reading.RATE, windows));
            return windows;
        }
    }

    /// Windows in which the machine was quiet and the nodes had compiled their code. The clusters do not take turns,
    /// so any other window would make one of them look worse than the others.
    ///
    /// @return empty if too few windows were steady
    /// @throws IOException if a window has errors
    static List<Sample> steady(Window window, int count) throws IOException {
        List<Sample> samples = new ArrayList<>();
        for (int number = 0; number < count * WINDOWS_PER_SAMPLE_MAX && samples.size() < count; number++) {
            Sample sample = window.measure(number);
            if (!sample.errors().isEmpty()) throw new IOException("errors in the row growth: " + sample.errors());
            double compiling = sample.threads().getOrDefault("JIT", 0.0) / sample.cpuSecondsPerMillion();
            if (!sample.isDisturbed() && compiling <= COMPILING_SHARE_MAX) samples.add(sample);
        }
        return samples.size() < count ? List.of() : samples;
    }
}
