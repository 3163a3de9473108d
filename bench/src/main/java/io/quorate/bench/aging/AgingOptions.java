package io.quorate.bench.aging;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/// The options of [AgingBenchmark].
///
/// @param launcher path of the script `quorate`
/// @param nodes nodes on each side: 1 for a node alone, or the size of a cluster; at most 9
/// @param changes elements that each workload adds and removes to age its data, two in each round; at least 1,000
/// @param measuredChanges changes in all windows of a side, rounded down to whole windows; at least 1,000
/// @param warmUpChanges changes of each workload before any is measured, so that the nodes have compiled their code;
///     empty for a million, divided among the workloads
/// @param only workloads whose name contains one of these, ignoring case; empty for all
/// @param firstPort the first of four ports for each node of both sides; empty for free ones
/// @param folder folder of the nodes' data; decides which disk is measured
public record AgingOptions(
        String launcher,
        int nodes,
        long changes,
        int measuredChanges,
        OptionalInt warmUpChanges,
        List<String> only,
        OptionalInt firstPort,
        boolean markdown,
        Path folder) {
    /// Changes of fresh data before their first window.
    static final int YOUNG_CHANGES = 1_000;
    /// Changes in a window: five pipelines.
    static final int WINDOW_CHANGES = 1_000;

    static final int PORTS_PER_NODE = 4;

    private static final int NODES_MAX = 9;
    /// Changes of all workloads that warm up a side. A fresh side with uncompiled code is slow, and hides the aging.
    private static final int WARM_UP_CHANGES = 1_000_000;

    private static final int SIDES = 2;
    private static final int PORT_MAX = 65_535;

    /// @throws IllegalArgumentException if a number is out of its range, or a text of `only` names no workload
    public AgingOptions {
        only = List.copyOf(only);
        requireWithin("--nodes", nodes, 1, NODES_MAX);
        requireAtLeast("--window", measuredChanges, WINDOW_CHANGES);
        requireAtLeast("--changes", changes, YOUNG_CHANGES);
        requireAtLeast("--warm-up", warmUpChanges.orElse(0), 0);
        requireWithin("--port", firstPort.orElse(1), 1, PORT_MAX + 1 - SIDES * nodes * PORTS_PER_NODE);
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

    int warmUpChangesOfEach() {
        return warmUpChanges.orElse(WARM_UP_CHANGES / workloads().size());
    }

    int portCount() {
        return SIDES * nodes * PORTS_PER_NODE;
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
