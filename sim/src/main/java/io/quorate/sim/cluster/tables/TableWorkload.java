package io.quorate.sim.cluster.tables;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.membership.Sight;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Unfinished;
import java.util.Optional;

/// Tables that are created, altered and dropped while clients use their keys.
public final class TableWorkload implements ClusterWorkload {
    /// Longest time until all replica sets are as they should be, changed one after the other, and every node has
    /// dropped the replicas that moved away.
    private static final long UPKEEP_NANOS_MAX = 240_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final TableClients clients;

    public TableWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;

        run.onServing((_, _) -> {
            boolean isUnderWay = run.metadata().tables().byName().values().stream()
                    .anyMatch(entry -> entry.phase().isClosing());
            if (isUnderWay) run.count("a takeover while a table comes or goes");
        });
        clients = new TableClients(run);
    }

    // ---- The storm ----

    @Override
    public void begin() {
        clients.begin();
    }

    @Override
    public void rush() {
        clients.rush();
    }

    // ---- The calm ----

    @Override
    public void check() {
        if (!run.await(this::isSettled, PATIENCE_NANOS)) {
            run.violate("changes of tables are not complete " + PATIENCE_NANOS / 1_000_000_000
                    + " s after the last fault: " + run.metadata().tables());
        }
        countPlacements(run.metadata().placements());
        define("TABLE CREATE c");
        define("TABLE ALTER c ack=all");
        define("TABLE DROP c");
        clients.readAll(PATIENCE_NANOS);
        new Unfinished(run).await(UPKEEP_NANOS_MAX);
        if (run.isClean()) clients.verdict().ifPresent(run::violate);
    }

    private boolean isSettled() {
        return !clients.isAnyWaiting()
                && run.metadata().tables().byName().values().stream()
                        .allMatch(entry -> entry.phase() == TableEntry.Phase.OPEN)
                && hasOnlyWhatIsNeeded()
                && doAllHearEachOther();
    }

    /// True if no process is paused any more, and every node hears all others. Until then a definition may be answered
    /// before every node knows it, since the controller does not wait for nodes that are not heard.
    private boolean doAllHearEachOther() {
        return run.fleet()
                .processes()
                .allMatch(process -> !process.life().isStandingStill()
                        && process.node().membership().verdicts().stream()
                                .allMatch(verdict -> verdict.sight() == Sight.HEARD));
    }

    /// True if partitions are gone that neither a table nor its feed needs, and nodes have dropped their replicas.
    private boolean hasOnlyWhatIsNeeded() {
        Metadata newest = run.metadata();
        return newest.placements().byId().values().stream()
                        .allMatch(placement -> newest.tables().use(placement.of())
                                || newest.tables().feeds().keep(placement.id()))
                && run.fleet().nodes().stream()
                        .flatMap(node -> node.process().stream())
                        .allMatch(process -> process.hasDroppedWhatEnded(newest.placements()));
    }

    private void countPlacements(Placements placements) {
        if (placements.lastId() > 1) run.count("a table has partitions of its own");
        if (placements.lastId() > placements.byId().size()) run.count("partitions that no table needs are dropped");
    }

    /// Changes a table when all is at rest. Since every node is heard, all must know the change when it is answered.
    private void define(String line) {
        clients.defineAtRest(PATIENCE_NANOS, () -> checkKnown(line), line);
    }

    private void checkKnown(String line) {
        String table = line.split(" ", -1)[2];
        Optional<TableEntry> decided = run.metadata().tables().find(table);
        boolean isKnown = run.fleet()
                .processes()
                .flatMap(process -> process.nodes().stream())
                .allMatch(node -> node.metadata().tables().find(table).equals(decided));
        if (!isKnown) run.violate(line + " is answered before every shard knows it");
    }
}
