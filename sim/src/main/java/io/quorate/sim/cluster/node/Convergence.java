package io.quorate.sim.cluster.node;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.sim.cluster.check.ReplayedRows;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The check that a cluster comes to rest after the faults: all nodes have the same metadata, no change is unfinished,
/// each replica has the rows that its log gives, and each node counts their keys.
public final class Convergence implements ClusterWorkload {
    /// Replica sets change one after the other.
    public static final long REST_NANOS_MAX = 240_000_000_000L;

    /// Longer than a router offers a request, or the operator pauses between two steps.
    private static final long QUIET_NANOS = 4_000_000_000L;

    private static final long LOOK_NANOS = 500_000_000;

    private final ClusterRun<NodeProcess> run;
    private long index;
    private long changedNanos;

    public Convergence(ClusterRun<NodeProcess> run) {
        this.run = run;
    }

    @Override
    public void begin() {}

    @Override
    public void check() {
        if (!run.await(() -> unrest().isEmpty(), REST_NANOS_MAX, LOOK_NANOS)) unrest().ifPresent(run::violate);
        run.fleet()
                .nodes()
                .forEach(node -> node.machine()
                        .stores()
                        .forEach(store -> store.miscount().ifPresent(run::violate)));
    }

    private Optional<String> unrest() {
        Metadata newest = run.metadata();
        if (newest.index() != index) changedNanos = run.nowNanos();
        index = newest.index();
        if (run.nowNanos() - changedNanos < QUIET_NANOS) return Optional.of("the metadata keeps changing: " + newest);
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            boolean isCurrent = node.process()
                    .filter(process -> !process.life().isStandingStill()
                            && process.nodes().stream()
                                    .allMatch(its -> its.metadata().index() == index))
                    .isPresent();
            if (!isCurrent) return Optional.of(node.id() + " lacks the metadata " + newest);
        }
        return new Unfinished(run).any().or(() -> early(newest)).or(() -> wrongRows(newest));
    }

    /// Keys that have yet to move to the partitions of new shards.
    private static Optional<String> early(Metadata newest) {
        List<String> found = new ArrayList<>();
        newest.placements().forEach((id, state) -> {
            if (newest.shards().isEarly(state)
                    && !id.isWhole()
                    && newest.placements().spanOf(id).isPresent())
                found.add("the keys of " + id + " have not reached the new shards");
        });
        return found.stream().findFirst();
    }

    private Optional<String> wrongRows(Metadata newest) {
        List<String> wrong = new ArrayList<>();
        List<ReplayedRows> all = new ArrayList<>();
        newest.placements().forEach((id, state) -> {
            var replayed = new ReplayedRows(run.oracle(id.code()).committedEntries());
            all.add(replayed);
            replayed.leftover().ifPresent(row -> wrong.add("partition " + id + ": the row " + row + " is not swept"));
            for (NodeId node : state.copies()) {
                replayed.difference(
                                run.fleet()
                                        .find(node)
                                        .orElseThrow()
                                        .machine()
                                        .drive(newest.shardOf(id))
                                        .store(),
                                id.code())
                        .ifPresent(what ->
                                wrong.add("L5: partition " + id + " of " + node + " differs from the log: " + what));
            }
        });
        long keyCount = all.stream().mapToLong(ReplayedRows::keyCount).sum();
        run.fleet().processes().forEach(process -> {
            long counted = process.shards().stream()
                    .mapToLong(its -> its.runtime().wholeCluster().keys().keyCount())
                    .sum();
            if (counted != keyCount) wrong.add(process.self() + " counts " + counted + " of " + keyCount + " keys");
        });
        return wrong.stream().findFirst();
    }
}
