package io.quorate.sim;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.rule.Rules;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Run;
import io.quorate.sim.run.SeedResult;
import io.quorate.sim.workload.Script;
import io.quorate.sim.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A run of a single node with its clients and faults, all drawn from one seed.
///
/// First the storm: faults while clients work. Then the calm: everything is read, the node is restarted, and
/// everything is read again.
final class World {
    /// Shortest simulated time of the storm.
    private static final long STORM_NANOS_MIN = 30_000_000_000L;

    private static final long STORM_NANOS_MAX = 45_000_000_000L;
    private static final int FAULTS_MIN = 5;
    private static final int FAULTS_MAX = 14;
    /// Fewest operations of a run; the storm goes on until then.
    private static final int OPERATIONS_MIN = 500;
    /// Bursts of requests that all clients together send in a second.
    private static final int BURSTS_PER_SECOND = 12;
    /// Longest time until the node answers again after the last fault.
    private static final long CALM_NANOS = 20_000_000_000L;
    /// Longest time until requests from before the calm are answered: listings run one after the other, in pieces.
    private static final long LINE_NANOS = 120_000_000_000L;
    /// Longest time without a new operation, at the end of a storm that is extended to reach [#OPERATIONS_MIN]. On the
    /// slowest disk a long request can take most of a minute, and all clients may wait for it.
    private static final long PATIENCE_NANOS = 120_000_000_000L;

    private static final long LOOK_NANOS = 100_000_000;
    /// The database of the keys in some runs.
    private static final int DATABASE = 7;

    private final Run run = new Run();
    private final Chance faultChance;
    private final SingleNode node;
    private final Workload workload;
    private final LossWindow answers;
    private final List<SimClient> clients = new ArrayList<>();
    private final Faults faults;
    private final FinalChecks checks;

    World(long seed, Rules rules) {
        this(seed, rules, null);
    }

    /// @param script script of the first client; null if that client does as the others do
    World(long seed, Rules rules, @Nullable Script script) {
        var chance = new Chance(seed);
        faultChance = chance.split();
        var hardware = SingleNode.Hardware.draw(run, chance, rules);
        workload = script == null
                ? new Workload(chance.split(), run.trace(), run.time())
                : Workload.withScript(chance.split(), run.trace(), run.time(), script);
        var settings = SingleNode.Settings.draw(chance);
        answers = new LossWindow(settings.isBuffered());
        node = new SingleNode(run, rules, chance, hardware, settings, new NodeEvents());
        // Not from the chance of the rest: known seeds keep their runs.
        int database = new Chance(~seed).oneIn(4) ? DATABASE : 0;
        int clientCount = 2 + chance.below(10);
        long meanThinkNanos = clientCount * 1_000_000_000L / BURSTS_PER_SECOND;
        for (int i = 0; i < clientCount; i++) {
            clients.add(new SimClient(i, run, node, answers, workload, database, meanThinkNanos, chance.split()));
        }
        faults = new Faults(run, node, workload, answers, faultChance, () -> clients.forEach(SimClient::act));
        checks = new FinalChecks(run, node, workload, database, CALM_NANOS);
    }

    SeedResult run(long seed) {
        try {
            storm();
            calm();
        } catch (RuntimeException | DamagedLogException e) {
            run.threw(e);
        }
        if (run.isClean()) workload.violation().ifPresent(run::violate);
        return new SeedResult(
                seed,
                run.violation(),
                run.trace().hash(),
                run.nowNanos(),
                workload.operationCount(),
                faults.count(),
                run.trace().counts());
    }

    private void storm() throws DamagedLogException {
        node.start();
        for (SimClient client : clients) run.after(faultChance.between(0, 1_000_000_000), client::act);
        long end = faultChance.between(STORM_NANOS_MIN, STORM_NANOS_MAX);
        int faultCount = (int) faultChance.between(FAULTS_MIN, FAULTS_MAX);
        for (int i = 0; i < faultCount; i++) {
            run.runUntil(end * (i + 1) / (faultCount + 2) + faultChance.between(0, 1_000_000_000));
            faults.next();
        }
        long operations = workload.operationCount();
        long lastOperationNanos = end;
        while (run.isClean() && (run.nowNanos() < end || workload.operationCount() < OPERATIONS_MIN)) {
            run.pass(1_000_000_000);
            node.restart();
            if (workload.operationCount() > operations) {
                operations = workload.operationCount();
                lastOperationNanos = Math.max(end, run.nowNanos());
            }
            if (run.nowNanos() > lastOperationNanos + PATIENCE_NANOS) {
                run.violate("the clients have sent only " + operations + " operations");
            }
        }
    }

    private void calm() throws DamagedLogException {
        workload.setOpen(false);
        node.store().heal();
        node.restart();
        settle();
        checks.readAll();
        faults.crash("the power goes at the end", true);
        node.restart();
        settle();
        checks.readAll();
        checks.checkKeyCount();
        checks.checkLeftovers();
    }

    private void settle() {
        boolean _ = run.await(node::isServing, CALM_NANOS, LOOK_NANOS);
        run.pass(5_000_000_000L);
        if (!node.isServing()) run.violate("the node does not serve " + CALM_NANOS + " ns after the last fault");
        boolean _ = run.await(() -> !isAnyClientWaiting(), LINE_NANOS, LOOK_NANOS);
        if (isAnyClientWaiting()) {
            run.violate("a client waits for an answer " + LINE_NANOS + " ns after the last fault");
        }
        // If replies do not wait for a sync, the last ones depended on writes that could still be lost.
        run.pass(2 * node.settings().shard().bufferedSyncInterval().toNanos());
        workload.settled();
    }

    private boolean isAnyClientWaiting() {
        return clients.stream().anyMatch(SimClient::isWaiting);
    }

    private final class NodeEvents implements SingleNode.Listener {
        @Override
        public void starting() {
            workload.restarted();
        }

        @Override
        public void serving() {
            workload.settled();
        }

        @Override
        public void ended() {
            clients.forEach(SimClient::disconnected);
        }

        @Override
        public void powerLost(long syncedLsn) {
            if (answers.powerLost(syncedLsn) > 0) run.count("answers are lost by right");
        }
    }
}
