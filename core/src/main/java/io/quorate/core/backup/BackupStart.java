package io.quorate.core.backup;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.coordinator.Cuts;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.slots.SlotMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Finds the partitions of a backup, and takes a cut of them if the cluster can.
final class BackupStart {
    /// Interval at which to check whether this node knows all partitions.
    private static final long LOOK_NANOS = 50_000_000;

    /// The partitions to copy.
    ///
    /// @param cut 0 if there is none
    /// @param inCut the partitions that have its marker
    /// @param map says which keys each of them owns
    record Scope(List<Layout.Area> areas, long cut, List<Integer> inCut, Optional<SlotMap> map) {
        /// True for a partition that was unavailable at the cut. It is left out even if it returns, because its keys
        /// would be of a later moment.
        boolean misses(Layout.Area area) {
            return cut != 0 && !PartitionId.of(area.partition()).isLeaderless() && !inCut.contains(area.partition());
        }
    }

    private final ShardEnv env;
    private final KnownCluster cluster;
    private final boolean mayHaveGaps;
    private final long beganNanos;
    private final long untilNanos;
    private final Consumer<Scope> then;
    private final Consumer<String> failed;

    /// @param mayHaveGaps whether partitions without a majority are left out of the cut, and the cut if it fails
    BackupStart(
            ShardEnv env,
            KnownCluster cluster,
            boolean mayHaveGaps,
            long patienceNanos,
            Consumer<Scope> then,
            Consumer<String> failed) {
        this.env = env;
        this.cluster = cluster;
        this.mayHaveGaps = mayHaveGaps;
        this.then = then;
        this.failed = failed;
        beganNanos = env.monotonicNanos();
        untilNanos = beganNanos + patienceNanos;
    }

    void begin() {
        whenKnown(env.monotonicNanos(), this::cut);
    }

    /// Waits until this node knows all partitions: there may be writes in one that it has not learned of yet.
    private void whenKnown(long nanos, Runnable next) {
        if (cluster.isKnownUntil(nanos)) next.run();
        else if (isLate()) failed.accept("this node finds no leader of the cluster's metadata");
        else env.schedule(LOOK_NANOS, () -> whenKnown(nanos, next));
    }

    private boolean isLate() {
        return env.monotonicNanos() - untilNanos > 0;
    }

    private void cut() {
        List<Layout.Area> areas = cluster.partitions();
        Optional<SlotMap> map = cluster.fixedMap();
        var withoutCut = new Scope(areas, 0, List.of(), map);
        if (!cluster.hasCuts()) {
            then.accept(withoutCut);
            return;
        }
        boolean hasBegunInOutage = cluster.outage().isPresent();
        List<Integer> inCut = toCut(areas);
        if (inCut.size() < Cuts.withLeaders(areas).size()
                && env.monotonicNanos() - beganNanos < BackupRun.OUTAGE_NANOS) {
            env.schedule(LOOK_NANOS, this::cut);
            return;
        }
        cluster.cut(() -> inCut, taken -> {
            if (taken.cut() != 0)
                whenKnown(env.monotonicNanos(), () -> takeIfWhole(new Scope(areas, taken.cut(), inCut, map)));
            else if (!isLate() && !inCut.equals(toCut(areas))) cut();
            else if (mayHaveGaps && cluster.outage().isPresent()) then.accept(withoutCut);
            else if (isLate() || hasBegunInOutage && cluster.outage().isPresent())
                failed.accept(whyNoCut(taken.error()));
            else cut();
        });
    }

    private List<Integer> toCut(List<Layout.Area> areas) {
        return Cuts.withLeaders(areas).stream()
                .filter(number -> !mayHaveGaps || cluster.tablesInOutage(number).isEmpty())
                .toList();
    }

    /// A partition that was made before the cut may have the cause of a write in another one. And the markers of a
    /// move's two partitions must lie on the same side of it.
    private void takeIfWhole(Scope scope) {
        boolean isWhole =
                scope.areas().containsAll(cluster.partitions()) && scope.inCut().containsAll(toCut(scope.areas()));
        if (isWhole && cluster.isStill(scope.map())) then.accept(scope);
        else if (isLate()) failed.accept("tables keep being created, moved or dropped; try again afterwards");
        else cut();
    }

    private String whyNoCut(String error) {
        return "the partitions cannot pause together ("
                + error.substring(error.indexOf(' ') + 1).replaceFirst(": nothing was done.*", "") + "); "
                + cluster.outage()
                        .map(why -> why + ". BACKUP folder PARTIAL leaves out what cannot be read")
                        .orElse("see TRANSACTIONS and quorate status, and try again");
    }
}
