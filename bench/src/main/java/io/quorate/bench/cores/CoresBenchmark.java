package io.quorate.bench.cores;

import static io.quorate.bench.figures.Figures.figure;

import io.quorate.bench.cores.ShardLoad.Work;
import io.quorate.bench.figures.FigureTable;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Machine;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// Measures nodes with one shard, two, four and so on. Each shard generates its own load, so no core goes to clients or
/// sockets. The nodes take turns, and each window is compared with the window of one shard in the same turn.
public final class CoresBenchmark {
    /// Least gains of two shards.
    private static final double READ_GAIN_MIN = 1.6;

    private static final double WRITE_GAIN_MIN = 0.95;

    private final CoresOptions options;
    private final PrintStream out;
    private final List<NodeDriver> nodes = new ArrayList<>();
    private final FigureTable table =
            new FigureTable("load", "shards", "/s", "x one shard", "target", "collector's pauses", "waits for locks");
    private boolean isMet = true;

    public CoresBenchmark(CoresOptions options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    /// @return true if two shards meet their targets
    public boolean run() throws IOException {
        int coreCount = Runtime.getRuntime().availableProcessors();
        out.println(Machine.describe(coreCount, options.folder()));
        out.println("A cluster of one node, buffered. " + options.keyCount() + " keys with values of "
                + ShardLoad.VALUE_BYTES + " bytes. Each shard has " + ShardLoad.CLIENT_COUNT
                + " clients with pipelines of " + ShardLoad.PIPELINE + ". Medians of " + options.repeats()
                + " windows.\n");
        try {
            for (int count : options.shardCounts()) {
                nodes.add(new NodeDriver(options, count));
                var _ = nodes.getLast().run(Work.FILL, Duration.ZERO);
            }
            Scaling reads = measure(Work.GET, READ_GAIN_MIN);
            var _ = measure(Work.SET, WRITE_GAIN_MIN);
            out.println(table.text());
            if (reads.shardCount() <= coreCount) out.println(prediction(reads));
        } finally {
            for (NodeDriver node : nodes) node.close();
        }
        return isMet;
    }

    /// @return the gain of the most shards
    private Scaling measure(Work work, double gainMin) throws IOException {
        List<List<Window>> windows = new ArrayList<>();
        for (NodeDriver node : nodes) {
            var _ = node.run(work, options.warmUp());
            windows.add(new ArrayList<>());
        }
        for (int turn = 0; turn < options.repeats(); turn++) {
            for (int i = 0; i < nodes.size(); i++)
                windows.get(i).add(nodes.get(i).run(work, options.window()));
        }
        double gain = 1;
        for (int i = 0; i < nodes.size(); i++) {
            List<Window> its = windows.get(i);
            gain = median(IntStream.range(0, its.size())
                    .mapToDouble(turn -> its.get(turn).perSecond()
                            / windows.getFirst().get(turn).perSecond()));
            int count = nodes.get(i).shardCount();
            isMet &= count != 2 || gain >= gainMin;
            table.add(List.of(
                    work.name(),
                    Integer.toString(count),
                    Figures.rate(median(its.stream().mapToDouble(Window::perSecond))),
                    figure("%.2f", gain),
                    count != 2 ? "-" : ">= " + gainMin + (gain >= gainMin ? "" : " MISSED"),
                    figure("%.1f %%", 100 * median(its.stream().mapToDouble(Window::pausedShare))),
                    Long.toString(its.stream().mapToLong(Window::lockWaitCount).sum())));
        }
        return new Scaling(options.shardsMax(), gain);
    }

    private static String prediction(Scaling reads) {
        return "Serial share of reads: " + figure("%.1f %%", 100 * reads.serialShare())
                + ". A prediction from it, not a measurement: " + figure("%.1f", reads.predicted(8))
                + " x one shard with 8 shards on 8 cores, " + figure("%.1f", reads.predicted(32)) + " x with 32 on 32.";
    }

    private static double median(DoubleStream figures) {
        double[] sorted = figures.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
