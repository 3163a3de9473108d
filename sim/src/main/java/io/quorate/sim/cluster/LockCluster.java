package io.quorate.sim.cluster;

import io.quorate.core.control.Change;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.ShardConfig;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A cluster with the real control plane, commands and routers, for [LockClients].
final class LockCluster implements ClusterRun.Scenario<TableProcess> {
    /// Longest time until the cluster serves, and every lock can be taken, after the last fault.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;

    /// Largest error of a wall clock that is right, after it was set.
    private static final long RIGHT_WITHIN_NANOS = 10_000_000;

    private static final long TROUBLE_NANOS_MAX = 3_000_000_000L;

    private final ClusterRun<TableProcess> run;
    private final Chance chance;
    private final Government<TableProcess> government;
    private final LockLog log;
    private final LockClients clients;

    LockCluster(ClusterRun<TableProcess> run, Rules rules, boolean areClocksRight) {
        this.run = run;
        chance = run.chance().split();
        government = new Government<>(run.fleet());
        log = new LockLog(run, areClocksRight);
        clients = new LockClients(run, log);
        Change.Formed founding = Draws.founding(chance, Draws.nodeCount(chance), 2);
        long wallOffNanosMax = areClocksRight ? RIGHT_WITHIN_NANOS : ControlledProcess.WALL_OFF_NANOS_MAX;
        founding.founders()
                .forEach(founder -> run.fleet().add(node(founder.process().node(), founding, wallOffNanosMax, rules)));
    }

    private SimNode<TableProcess> node(NodeId id, Change.Formed founding, long wallOffNanosMax, Rules rules) {
        Chance its = chance.split();
        var clocks = new SimClocks(run.time(), its.split(), ControlledProcess.DRIFT_PPM_MAX, wallOffNanosMax);
        long cacheBytes = its.oneOf(List.of(0L, 10_000_000L));
        var shard =
                new ShardConfig(ShardConfig.Durability.FSYNC, cacheBytes, 10_000_000L, 1 << 20, Duration.ofSeconds(1));
        var settings = new TableProcess.Settings(
                founding, Draws.node(its, LeaseTerms.NONE), Draws.log(its), shard, true, rules);
        return new SimNode<>(
                id,
                run.time(),
                () -> Machine.empty(run.time(), its, run.trace(), rules, clocks),
                SimNode.Program.of(
                        (self, life, machine) -> new TableProcess(self, life, machine, settings, its.split(), run),
                        clients::ended));
    }

    @Override
    public void started(SimNode<TableProcess> node) {
        TableProcess process = node.running();
        process.shard().listen((writes, _) -> log.executed(writes, lock -> clients.waitingEpoch(process, lock)));
    }

    @Override
    public void begin() {
        clients.begin();
        trouble();
    }

    /// Faults in the middle of leases, more often than the [Nemesis] has them.
    private void trouble() {
        if (!run.isOpen()) return;
        SimNode<TableProcess> node = chance.oneOf(run.fleet().nodes());
        if (chance.oneIn(3)) {
            run.count("a wall clock jumps");
            node.clocks().setWall();
        } else {
            node.life().ifPresent(life -> life.pauseUntil(run.nowNanos() + chance.between(50_000_000, 500_000_000)));
        }
        run.after(chance.between(1, TROUBLE_NANOS_MAX), this::trouble);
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
        clients.takeAll(RECOVERY_NANOS_MAX);
    }

    @Override
    public Optional<String> verdict() {
        return clients.verdict();
    }
}
