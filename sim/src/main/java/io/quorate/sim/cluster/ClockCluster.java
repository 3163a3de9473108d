package io.quorate.sim.cluster;

import io.quorate.core.control.Change;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.ShardConfig;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A cluster with the real control plane, commands and routers, whose clocks are right but for faults.
///
/// Either every fault of [ClockFaults] reaches the partitions, as if a majority had agreed with it; or the nodes keep
/// their time as in production, and [OutvotedClock] watches it.
final class ClockCluster implements ClusterRun.Scenario<TableProcess> {
    /// Longest time until the cluster serves after the last fault.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;

    private final ClusterRun<TableProcess> run;
    private final Government<TableProcess> government;
    private final ClockFaults faults;
    private final ClockCalls calls;
    private final ClockClients clients;
    private final ClockLeases leases;
    private final OutvotedClock outvoted;
    private final boolean isSteady;

    ClockCluster(ClusterRun<TableProcess> run, Rules rules, boolean isSteady) {
        this.run = run;
        this.isSteady = isSteady;
        Chance chance = run.chance();
        government = new Government<>(run.fleet());
        faults = new ClockFaults(run);
        calls = new ClockCalls(run);
        clients = new ClockClients(run, calls);
        leases = new ClockLeases(run, calls, faults);
        outvoted = new OutvotedClock(run, calls);
        var terms = new LeaseTerms(chance.between(50_000_000, 300_000_000), ControlledProcess.DRIFT_PPM_MAX);
        Change.Formed founding = Draws.founding(chance, 3, 2);
        founding.founders()
                .forEach(founder -> run.fleet().add(node(founder.process().node(), founding, terms, rules)));
    }

    private SimNode<TableProcess> node(NodeId id, Change.Formed founding, LeaseTerms terms, Rules rules) {
        Chance its = run.chance().split();
        var clocks = new SimClocks(run.time(), its.split(), ControlledProcess.DRIFT_PPM_MAX, 0);
        var shard = new ShardConfig(
                ShardConfig.Durability.FSYNC,
                its.oneOf(List.of(0L, 10_000_000L)),
                10_000_000L,
                1 << 20,
                Duration.ofSeconds(1));
        var settings = new TableProcess.Settings(
                founding, Draws.node(its, terms), Draws.log(its), shard, true, isSteady, rules);
        return new SimNode<>(
                id,
                run.time(),
                () -> Machine.empty(run.time(), its, run.trace(), rules, clocks),
                SimNode.Program.of(
                        (self, life, machine) -> new TableProcess(self, life, machine, settings, its.split(), run),
                        calls::ended));
    }

    @Override
    public void begin() {
        clients.begin();
        if (isSteady) {
            outvoted.begin();
        } else {
            faults.begin();
            leases.begin();
        }
    }

    @Override
    public long operationCount() {
        return calls.count();
    }

    @Override
    public void serving(int partition, Assignment assignment) {
        leases.reignBegan();
    }

    @Override
    public void rush() {
        // The clients already ask any node.
    }

    @Override
    public Optional<SimNode<TableProcess>> usurp() {
        return government.usurp(run.trace());
    }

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
        if (!run.await(calls::isIdle, RECOVERY_NANOS_MAX)) run.violate("a client waits in the calm");
        else if (isSteady) outvoted.finish();
    }

    @Override
    public Optional<String> verdict() {
        return clients.verdict();
    }
}
