package io.quorate.sim.cluster;

import io.quorate.core.control.Change;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.Placements;
import io.quorate.core.control.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Sight;
import io.quorate.core.rule.Rules;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/// A cluster with the real control plane and the real commands: tables are created, altered and dropped while clients
/// use their keys, leaders change and nodes restart.
final class TableCluster implements ClusterRun.Scenario<TableProcess> {
    /// Longest time until the cluster serves, and completes all changes of tables, after the last fault.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;
    /// Longest time until all replica sets are as they should be, changed one after the other, and every node has
    /// dropped the replicas that moved away.
    private static final long UPKEEP_NANOS_MAX = 240_000_000_000L;

    /// The store's entry for the unneeded part of the commit log, which is no partition.
    private static final int RECYCLING = -1;

    private final ClusterRun<TableProcess> run;
    private final Chance chance;
    private final Government<TableProcess> government;
    private final Unfinished<TableProcess> unfinished;
    private final TableClients clients;

    TableCluster(ClusterRun<TableProcess> run, Rules rules) {
        this.run = run;
        chance = run.chance();
        government = new Government<>(run.fleet());
        unfinished = new Unfinished<>(run.fleet(), government, TableCluster::kept);
        Change.Formed founding = Draws.founding(chance, Draws.nodeCount(chance), chance.oneOf(List.of(2, 4)));
        founding.founders()
                .forEach(founder -> run.fleet().add(node(founder.process().node(), founding, rules)));
        clients = new TableClients(run);
    }

    private SimNode<TableProcess> node(NodeId id, Change.Formed founding, Rules rules) {
        return TableProcess.node(run, id, founding, rules, false, process -> clients.ended(process));
    }

    // ---- The storm ----

    @Override
    public void begin() {
        clients.begin();
    }

    @Override
    public long operationCount() {
        return clients.operationCount();
    }

    @Override
    public void rush() {
        clients.rush();
    }

    @Override
    public Optional<SimNode<TableProcess>> usurp() {
        return government.usurp(run.trace());
    }

    // ---- The calm ----

    @Override
    public long recoveryNanosMax() {
        return RECOVERY_NANOS_MAX;
    }

    @Override
    public boolean isServing() {
        return government.isServing();
    }

    @Override
    public void check() {
        if (!run.await(this::isSettled, RECOVERY_NANOS_MAX)) {
            run.violate("changes of tables are not complete " + RECOVERY_NANOS_MAX / 1_000_000_000
                    + " s after the last fault: " + government.newest().tables());
        }
        countPlacements(government.newest().placements());
        define("TABLE", "CREATE", "c");
        define("TABLE", "ALTER", "c", "ack=all");
        define("TABLE", "DROP", "c");
        clients.readAll(RECOVERY_NANOS_MAX);
        unfinished.await(run, UPKEEP_NANOS_MAX);
    }

    private boolean isSettled() {
        return !clients.isAnyWaiting()
                && government.newest().tables().byName().values().stream()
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

    /// True if unneeded partitions are gone, and nodes have dropped their replicas of them.
    private boolean hasOnlyWhatIsNeeded() {
        Metadata newest = government.newest();
        return newest.placements().byId().values().stream()
                        .allMatch(placement -> newest.tables().use(placement.of()))
                && run.fleet().nodes().stream()
                        .flatMap(node -> node.process().stream())
                        .allMatch(process -> process.hasDroppedWhatEnded(newest.placements()));
    }

    private static SortedSet<Integer> kept(SimNode<TableProcess> node) {
        SortedSet<Integer> kept = node.machine().store().partitions();
        kept.remove(RECYCLING);
        return kept;
    }

    private void countPlacements(Placements placements) {
        if (placements.lastId() > 1) run.count("a table has partitions of its own");
        if (placements.lastId() > placements.byId().size()) run.count("partitions that no table needs are dropped");
    }

    /// Changes a table when all is at rest. Since every node is heard, all must know the change when it is answered.
    private void define(String... words) {
        clients.defineAtRest(RECOVERY_NANOS_MAX, () -> checkKnown(words), words);
    }

    private void checkKnown(String... words) {
        Optional<TableEntry> decided = government.newest().tables().find(words[2]);
        boolean isKnown = run.fleet()
                .processes()
                .allMatch(process ->
                        process.node().metadata().tables().find(words[2]).equals(decided));
        if (!isKnown) run.violate(String.join(" ", words) + " is answered before every node knows it");
    }

    @Override
    public Optional<String> verdict() {
        return clients.verdict();
    }
}
