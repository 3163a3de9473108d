package io.quorate.bench.aging;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/// The options of [AgingBenchmark].
///
/// @param launcher path of the script `quorate`
/// @param nodes 1 for a node alone, or the size of a cluster; at most 9
/// @param changes elements that each workload adds and removes in all, two in each round
/// @param windowChanges changes in the first window, and in the last; at least 1,000
/// @param warmUpChanges changes of each workload before any is measured, so that the nodes have compiled their code
/// @param only workloads whose name contains one of these, ignoring case; empty for all
/// @param firstPort the first of four ports for each node; empty for free ones
/// @param folder folder of the nodes' data; decides which disk is measured
public record AgingOptions(
        String launcher,
        int nodes,
        long changes,
        int windowChanges,
        int warmUpChanges,
        List<String> only,
        OptionalInt firstPort,
        boolean markdown,
        Path folder) {
    /// Changes before the first window.
    static final int YOUNG_CHANGES = 1_000;

    static final int PORTS_PER_NODE = 4;

    private static final int NODES_MAX = 9;
    private static final int WINDOW_CHANGES_MIN = 1_000;
    private static final int PORT_MAX = 65_535;

    /// @throws IllegalArgumentException if a number is out of its range, or a text of `only` names no workload
    public AgingOptions {
        only = List.copyOf(only);
        requireWithin("--nodes", nodes, 1, NODES_MAX);
        requireAtLeast("--window", windowChanges, WINDOW_CHANGES_MIN);
        requireAtLeast("--changes", changes, YOUNG_CHANGES + 2L * windowChanges);
        requireAtLeast("--warm-up", warmUpChanges, 0);
        requireWithin("--port", firstPort.orElse(1), 1, PORT_MAX + 1 - nodes * PORTS_PER_NODE);
        for (String text : only) {
            if (Churn.ALL.stream().anyMatch(churn -> isNamed(churn, text))) continue;
            throw new IllegalArgumentException("--only: no workload has '" + text + "' in its name; there are: "
                    + String.join("; ", Churn.ALL.stream().map(Churn::name).toList()));
        }
    }

    private static void requireAtLeast(String option, long value, long min) {
        if (value < min) throw new IllegalArgumentException(option + ": " + value + " (must be at least " + min + ")");
    }

    private static void requireWithin(String option, int value, int min, int max) {
        if (value >= min && value <= max) return;
        throw new IllegalArgumentException(option + ": " + value + " (must be from " + min + " to " + max + ")");
    }

    List<Churn> workloads() {
        return Churn.ALL.stream()
                .filter(churn -> only.isEmpty() || only.stream().anyMatch(text -> isNamed(churn, text)))
                .toList();
    }

    private static boolean isNamed(Churn churn, String text) {
        return churn.name().toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }
}
