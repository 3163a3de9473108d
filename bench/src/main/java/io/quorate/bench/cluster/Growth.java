package io.quorate.bench.cluster;

import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.figures.Series;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Measures how the processor time of a write grows with the number of nodes and of partitions. Three clusters of
/// Quorate run one after the other.
final class Growth {
    /// Most processor time of a write in a larger cluster, as a multiple of that in the usual cluster.
    private static final double FACTOR_MAX = 1.15;

    private static final Shape USUAL = new Shape(3, 0);
    private static final List<Shape> LARGER = List.of(new Shape(7, 0), new Shape(3, 15));
    private static final Load WRITES = new Load(Load.Operation.WRITE, 64, 1);

    /// @param idleTables see [ClusterOptions]
    record Shape(int nodes, int idleTables) {
        String text() {
            int partitions = QuorateNodes.PARTITIONS * (1 + idleTables);
            return String.format(Locale.ROOT, "%d nodes and %,d partitions", nodes, partitions);
        }
    }

    /// Measures the processor time of a write in a cluster, in seconds per million.
    interface Cost {
        double of(Shape shape) throws IOException;
    }

    private Growth() {}

    /// A figure for each larger cluster. No other store may run meanwhile.
    static List<Figure> measure(ClusterOptions options, Settings settings, PrintStream progress) throws IOException {
        return figures(shape -> cost(shape, options, settings, progress));
    }

    static List<Figure> figures(Cost cost) throws IOException {
        double usual = cost.of(USUAL);
        List<Figure> figures = new ArrayList<>();
        for (Shape shape : LARGER) {
            figures.add(new Figure("CPU of a write with " + shape.text(), cost.of(shape) / usual, "x", FACTOR_MAX));
        }
        return figures;
    }

    private static double cost(Shape shape, ClusterOptions options, Settings settings, PrintStream progress)
            throws IOException {
        progress.println("starting quorate with " + shape.text());
        try (Store store = Contender.QUORATE.start(settings.withCluster(shape.nodes(), shape.idleTables()))) {
            // Each node compiles the same code for itself.
            Duration warmUp = options.warmUp().multipliedBy(shape.nodes());
            if (!warmUp.isZero()) store.measure(WRITES, Duration.ZERO, warmUp, 0);
            List<Sample> samples = new ArrayList<>();
            for (int repeat = 0; repeat < options.repeats(); repeat++) {
                samples.add(store.measure(WRITES, Duration.ZERO, options.window(), repeat));
            }
            var series = new Series(samples);
            if (!series.errors().isEmpty()) throw new IOException(shape.text() + ": errors " + series.errors());
            progress.print(Figures.threads(shape.text(), series));
            return series.median(Sample::cpuSecondsPerMillion);
        }
    }
}
