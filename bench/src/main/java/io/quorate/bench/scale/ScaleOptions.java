package io.quorate.bench.scale;

import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Sample;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/// The options of [ScaleBenchmark].
///
/// @param realCounts the sizes of the real clusters; none if only the simulator is to run
/// @param simulatedCounts those of the simulated ones; the size of the largest real cluster is added if any is larger
/// @param rate writes a second for each real node
/// @param burst writes for each node that are sent together
/// @param warmUpWrites writes for each node before the first window
public record ScaleOptions(
        List<Integer> realCounts,
        List<Integer> simulatedCounts,
        int rate,
        int burst,
        int warmUpWrites,
        Duration window) {
    /// @throws IllegalArgumentException if a number is out of its range
    public ScaleOptions {
        realCounts = counts("--nodes", realCounts, 16);
        simulatedCounts = linked(counts("--simulated", simulatedCounts, 128), realCounts);
        Options.require(
                !realCounts.isEmpty() || !simulatedCounts.isEmpty(), "--nodes or --simulated must be other than 0");
        Options.atLeast("--rate", rate, 1);
        Options.within("--burst", burst, 1, 1_024);
        Options.atLeast("--warm-up-writes", warmUpWrites, 0);
        Options.atLeast("--window", Sample.seconds(window), 0.1);
    }

    private static List<Integer> counts(String option, List<Integer> given, int max) {
        if (given.equals(List.of(0))) return List.of();
        Options.require(
                given.stream().allMatch(count -> count >= 3 && count <= max),
                option + " must be from 3 to " + max + ", or 0");
        return List.copyOf(new TreeSet<>(given));
    }

    /// The prediction passes from real to simulated clusters at a size that both have.
    private static List<Integer> linked(List<Integer> simulated, List<Integer> real) {
        if (real.isEmpty() || simulated.isEmpty() || simulated.getLast() <= real.getLast()) return simulated;
        var all = new TreeSet<>(simulated);
        all.add(real.getLast());
        return List.copyOf(all);
    }
}
