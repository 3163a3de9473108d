package io.quorate.sim.cluster;

import io.quorate.core.control.Change;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Optional;

/// A cluster with the real control plane, commands and routers, for [OnceClients].
final class OnceCluster implements ClusterRun.Scenario<TableProcess> {
    /// Longest time until the cluster serves, and all requests are answered, after the last fault.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;

    private final ClusterRun<TableProcess> run;
    private final Government<TableProcess> government;
    private final OnceClients clients;

    OnceCluster(ClusterRun<TableProcess> run, Rules rules) {
        this.run = run;
        government = new Government<>(run.fleet());
        clients = new OnceClients(run);
        Change.Formed founding = Draws.founding(
                run.chance(), Draws.nodeCount(run.chance()), run.chance().oneOf(List.of(2, 4)));
        founding.founders()
                .forEach(founder -> run.fleet()
                        .add(TableProcess.node(run, founder.process().node(), founding, rules, true, clients::ended)));
    }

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
        clients.check(RECOVERY_NANOS_MAX);
    }

    @Override
    public Optional<String> verdict() {
        return Optional.empty();
    }
}
