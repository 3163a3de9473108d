package io.quorate.sim.cluster.clocks;

import io.quorate.core.log.LeaseTerms;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.fault.ClockFaults;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;

/// The clients of a cluster whose clocks are right but for faults.
///
/// Either every fault of [ClockFaults] reaches the partitions, as if a majority had agreed with it; or the nodes keep
/// their time as in production, and [OutvotedClock] watches it.
final class ClockWorkload implements ClusterWorkload {

    private final ClusterRun<NodeProcess> run;
    private final ClockFaults faults;
    private final Callers calls;
    private final ClockClients clients;
    private final ClockLeases leases;
    private final OutvotedClock outvoted;
    private final boolean isSteady;

    static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules, boolean isSteady) {
        var terms = new LeaseTerms(run.chance().between(50_000_000, 300_000_000), Draws.DRIFT_PPM_MAX);
        return new NodeCluster(
                        run, rules, Draws.founding(run.chance(), 3, 2), new NodeCluster.Clocks(0, isSteady, terms))
                .with(new ClockWorkload(run, isSteady));
    }

    private ClockWorkload(ClusterRun<NodeProcess> run, boolean isSteady) {
        this.run = run;
        this.isSteady = isSteady;
        faults = new ClockFaults(run);
        calls = new Callers(run);
        clients = new ClockClients(run, calls);
        leases = new ClockLeases(run, calls, faults);
        outvoted = new OutvotedClock(run, calls);
        run.onServing((_, _) -> leases.reignBegan());
        run.countOperations(calls::count);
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
    public void check() {
        calls.awaitIdle();
        if (isSteady && run.isClean()) outvoted.finish();
        clients.verdict().ifPresent(run::violate);
    }
}
