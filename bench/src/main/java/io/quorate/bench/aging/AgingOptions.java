package io.quorate.bench.aging;

import io.quorate.bench.cluster.LocalCluster;
import io.quorate.bench.figures.Options;
import io.quorate.bench.peer.Ports;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// The options of [AgingBenchmark].
///
/// @param nodes nodes on each side: 1 for a node alone, or the size of a cluster; at most 9
/// @param changes elements that each workload adds and removes to age its data, two in each round; at least 1,000
/// @param measuredChanges changes in all windows of a side, rounded down to whole windows; at least 1,000
/// @param warmUpChanges changes of each workload before any is measured, so that the nodes have compiled their code;
///     empty for a million, divided among the workloads
/// @param only the workloads to measure; see [Options#select]
/// @param firstPort the first of four ports for each node of both sides; empty for free ones
public record AgingOptions(
        int nodes,
        long changes,
        int measuredChanges,
        OptionalInt warmUpChanges,
        List<String> only,
        OptionalInt firstPort) {
    /// Changes of fresh data before their first window.
    static final int YOUNG_CHANGES = 1_000;
    /// Changes in a window: five pipelines.
    static final int WINDOW_CHANGES = 1_000;

    private static final int NODES_MAX = 9;
    /// Changes of all workloads that warm up a side. A fresh side with uncompiled code is slow, and hides the aging.
    private static final int WARM_UP_CHANGES = 1_000_000;

    private static final int SIDES = 2;
    private static final int PORT_MAX = 65_535;

    /// @throws IllegalArgumentException if a number is out of its range, or a text of `only` names no workload
    public AgingOptions {
        only = List.copyOf(only);
        Options.within("--nodes", nodes, 1, NODES_MAX);
        Options.atLeast("--window", measuredChanges, WINDOW_CHANGES);
        Options.atLeast("--changes", (double) changes, YOUNG_CHANGES);
        Options.atLeast("--warm-up", warmUpChanges.orElse(0), 0);
        Options.within("--port", firstPort.orElse(1), 1, PORT_MAX + 1 - SIDES * nodes * LocalCluster.PORTS_A_NODE);
        var _ = Options.select("--only", only, Churn.ALL, Churn::name);
    }

    int warmUpChangesOfEach() {
        return warmUpChanges.orElse(WARM_UP_CHANGES / workloads().size());
    }

    /// The ports of a side, which is 0 or 1.
    List<Integer> ports(int side) throws IOException {
        int count = nodes * LocalCluster.PORTS_A_NODE;
        if (firstPort.isEmpty()) return Ports.free(count);
        int first = firstPort.getAsInt() + side * count;
        return IntStream.range(first, first + count).boxed().toList();
    }

    List<Churn> workloads() {
        return Options.select("--only", only, Churn.ALL, Churn::name);
    }
}
