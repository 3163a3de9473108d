package io.quorate.sim.cluster.scale;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.controller.Controller;
import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.control.controller.Decisions;
import io.quorate.core.control.controller.Observations;
import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSink;
import io.quorate.sim.cluster.harness.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/// Runs the real placement, metadata and controller for a cluster that is too large for whole nodes. The leaders are a
/// model: they serve while a majority lives, and their learners catch up at once.
public final class ScaleTrial {
    private static final long ROUND_NANOS = 1_000_000_000;

    /// Rounds without a decision after which the cluster is at rest: longer than a new node has to prove itself.
    private static final int QUIET_ROUNDS = 3;

    private static final long QUIET_NANOS = 300 * ROUND_NANOS;
    private static final int ROUNDS_MAX = 2_000;

    /// The work of the control plane for one event.
    ///
    /// @param rounds decisions that changed something
    /// @param copyCount replicas that were made
    /// @param decisionNanos median time of a decision
    /// @param changeNanos average time in which a node applies a change
    /// @param replicasMax most replicas of one node afterwards
    /// @param leadersMax most partitions that one node leads
    public record Step(
            String event,
            int rounds,
            int changeCount,
            int copyCount,
            long decisionNanos,
            long changeNanos,
            int replicasMax,
            int leadersMax,
            int metadataBytes) {}

    private final int nodeCount;
    private final LongSupplier stopwatch;
    private final Controller controller = new Controller(ControllerConfig.DEFAULT, Rules.ALL, 0);
    private final SortedSet<NodeId> down = new TreeSet<>();
    private final Map<PartitionId, NodeId> ready = new TreeMap<>();
    private Metadata metadata;
    private long nowNanos;

    /// @param stopwatch gives real time, for the report only
    public ScaleTrial(int nodeCount, int partitionCount, LongSupplier stopwatch) {
        this.nodeCount = nodeCount;
        this.stopwatch = stopwatch;
        List<Newcomer> founders = IntStream.rangeClosed(1, nodeCount)
                .mapToObj(ScaleTrial::newcomer)
                .toList();
        metadata = Founding.metadata(
                Founding.formed(1, new Partitioning(partitionCount), founders, Preset.STRONG.table(TableName.DEFAULT)));
    }

    private static Newcomer newcomer(int number) {
        return Draws.newcomer(new NodeId(number), 1);
    }

    /// The replicas of the fullest node of a new cluster once that is balanced, as a multiple of the mean.
    public double fullestOnceBalanced() {
        var _ = settle("formed");
        int most = settle("balanced", new EvenLoads()::next).replicasMax();
        int[] all = {0};
        metadata.placements().forEach((_, state) -> all[0] += state.current().size());
        return (double) most * nodeCount / all[0];
    }

    /// Forms the cluster, adds a node, fails one, removes it, and balances the rest.
    ///
    /// @throws IllegalStateException if a partition is left without a leader, or the controller never rests
    public void run(Consumer<Step> report) {
        report.accept(settle("formed"));
        make(new Change.Joined(newcomer(nodeCount + 1)));
        make(new Change.Admitted(new NodeId(nodeCount + 1)));
        report.accept(settle("a node is added"));
        var lost = new NodeId(nodeCount / 2);
        down.add(lost);
        report.accept(settle("a node fails"));
        make(new Change.Leaving(lost));
        report.accept(settle("it is removed"));
        if (metadata.members().isPresent(lost)) throw new IllegalStateException(lost + " has not left");
        report.accept(settle("balanced", new EvenLoads()::next));
    }

    private void make(Change change) {
        metadata = switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata after) -> after;
            case Metadata.Outcome.Refused(String reason) -> throw new IllegalStateException(change + ": " + reason);
        };
    }

    private Step settle(String event) {
        return settle(event, _ -> List.of());
    }

    /// @param balancer gives further changes whenever the controller has none
    private Step settle(String event, Function<Metadata, List<Change>> balancer) {
        List<Change> changes = new ArrayList<>();
        List<Long> decisionNanos = new ArrayList<>();
        long changeNanos = 0;
        int rounds = 0;
        for (int quiet = 0; quiet < QUIET_ROUNDS; ) {
            var seen = new Observations(down, reports());
            long began = stopwatch.getAsLong();
            Decisions decisions = controller.decide(nowNanos, metadata, seen);
            long decided = stopwatch.getAsLong();
            decisions.changes().forEach(this::make);
            changeNanos += stopwatch.getAsLong() - decided;
            decisionNanos.add(decided - began);
            changes.addAll(decisions.changes());
            ready.clear();
            decisions.handOvers().forEach(wish -> ready.put(wish.partition(), wish.successor()));
            boolean isIdle = decisions.changes().isEmpty() && ready.isEmpty();
            List<Change> pins = isIdle ? balancer.apply(metadata) : List.of();
            began = stopwatch.getAsLong();
            pins.forEach(this::make);
            changeNanos += stopwatch.getAsLong() - began;
            changes.addAll(pins);
            quiet = isIdle && pins.isEmpty() ? quiet + 1 : 0;
            nowNanos += quiet == 0 ? ROUND_NANOS : QUIET_NANOS;
            if (quiet == 0 && ++rounds > ROUNDS_MAX)
                throw new IllegalStateException(event + ": the controller does not come to rest");
        }
        Collections.sort(decisionNanos);
        return step(
                event,
                rounds,
                changes,
                decisionNanos.get(decisionNanos.size() / 2),
                changeNanos / Math.max(1, changes.size()));
    }

    private Step step(String event, int rounds, List<Change> changes, long decisionNanos, long changeNanos) {
        Map<NodeId, Integer> replicas = new TreeMap<>();
        Map<NodeId, Integer> leaders = new TreeMap<>();
        metadata.placements().forEach((id, state) -> {
            state.current().nodes().forEach(node -> replicas.merge(node, 1, Integer::sum));
            leaders.merge(
                    leaderOf(state).orElseThrow(() -> new IllegalStateException(id + " has no leader")),
                    1,
                    Integer::sum);
        });
        var sink = new ByteSink(1 << 20);
        metadata.encode(sink);
        int copyCount = (int)
                changes.stream().filter(Change.LearnerAdded.class::isInstance).count();
        return new Step(
                event,
                rounds,
                changes.size(),
                copyCount,
                decisionNanos,
                changeNanos,
                Collections.max(replicas.values()),
                Collections.max(leaders.values()),
                sink.size());
    }

    private Optional<NodeId> leaderOf(PartitionState state) {
        return state.leader().map(ProcessId::node).filter(node -> !down.contains(node));
    }

    private SortedMap<PartitionId, PartitionReport> reports() {
        SortedMap<PartitionId, PartitionReport> reports = new TreeMap<>();
        metadata.placements().forEach((id, state) -> {
            if (leaderOf(state).isEmpty()) return;
            var living = new TreeSet<>(state.current().nodes());
            living.removeAll(down);
            boolean isServing = living.size() >= state.current().majority();
            state.learner().ifPresent(living::add);
            reports.put(id, new PartitionReport(state.epoch(), isServing, living, Optional.ofNullable(ready.get(id))));
        });
        return reports;
    }
}
