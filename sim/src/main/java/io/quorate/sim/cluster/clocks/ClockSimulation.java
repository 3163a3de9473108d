package io.quorate.sim.cluster.clocks;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.fault.ClockFaults;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimProcess;
import io.quorate.sim.cluster.log.Cluster;
import io.quorate.sim.cluster.log.ReplicaProcess;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.quorum.QuorumCluster;
import io.quorate.sim.cluster.quorum.QuorumCounters;
import io.quorate.sim.cluster.quorum.QuorumMembers;
import io.quorate.sim.cluster.quorum.QuorumProcess;
import io.quorate.sim.cluster.quorum.QuorumRegisters;
import io.quorate.sim.cluster.quorum.QuorumSiblings;
import io.quorate.sim.cluster.quorum.QuorumTable;
import io.quorate.sim.cluster.quorum.QuorumWork;
import io.quorate.sim.cluster.watermark.WatermarkClients;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import io.quorate.sim.run.SeedResult;
import java.util.List;
import java.util.function.BiFunction;

/// Runs seeds of clusters whose clocks go wrong ([ClockFaults]), beside all other faults. No promise may break but
/// those for which `TABLE EXPLAIN` names a clock.
///
/// | seed modulo 8 | cluster |
/// | --- | --- |
/// | 0 | the real commands, on nodes that keep their time as in production ([OutvotedClock]) |
/// | 4 | the real commands: locks, fences, `ONCE`, `reads=confirmed` and `reads=lease` ([ClockWorkload]) |
/// | 1 | the log protocol with each kind of `ack` and `durability`, often with leases ([Cluster]) |
/// | 2, 3, 5, 6 | no leaders: `lww`, `siblings`, counters, sets ([QuorumCluster]) |
/// | 7 | watermarks ([WatermarkClients]) |
public final class ClockSimulation {
    /// Number of seeds after which the kinds of clusters repeat.
    public static final int KINDS = 8;

    private static final List<String> RARE_EVENTS = List.of(
            ClockFaults.AHEAD,
            ClockFaults.BACK,
            ClockFaults.DRIFTS,
            ClockFaults.REPEATS,
            ClockLeases.JUMPED,
            OutvotedClock.STARTS,
            OutvotedClock.REWOUND,
            ClockClients.FENCED,
            ClockClients.RETRIED);

    public static final Plan PLAN = new Plan(Rule.of(Rule.Part.CLOCK), RARE_EVENTS, ClockSimulation::run);

    private ClockSimulation() {}

    private static SeedResult run(long seed, Rules rules) {
        return switch (Math.floorMod(seed, KINDS)) {
            case 1 -> ClockSimulation.<ReplicaProcess>withFaults(seed, rules, Cluster::new);
            case 2 -> withoutLeaders(seed, rules, QuorumRegisters::new);
            case 3 -> withoutLeaders(seed, rules, QuorumSiblings::new);
            case 5 -> withoutLeaders(seed, rules, QuorumCounters::new);
            case 6 -> withoutLeaders(seed, rules, QuorumMembers::new);
            case 7 -> ClockSimulation.<NodeProcess>withFaults(seed, rules, WatermarkClients::cluster);
            case 4 ->
                new ClusterRun<NodeProcess>(seed, rules, (run, its) -> ClockWorkload.cluster(run, its, false)).run();
            default ->
                new ClusterRun<NodeProcess>(seed, rules, (run, its) -> ClockWorkload.cluster(run, its, true)).run();
        };
    }

    private static SeedResult withoutLeaders(long seed, Rules rules, BiFunction<QuorumTable, Chance, QuorumWork> work) {
        return ClockSimulation.<QuorumProcess>withFaults(seed, rules, (run, its) -> new QuorumCluster(run, its, work));
    }

    private static <P extends SimProcess> SeedResult withFaults(
            long seed, Rules rules, BiFunction<ClusterRun<P>, Rules, ClusterRun.Scenario<P>> scenarios) {
        return new ClusterRun<P>(seed, rules, (run, its) -> {
                    new ClockFaults(run).begin();
                    return scenarios.apply(run, its);
                })
                .run();
    }
}
