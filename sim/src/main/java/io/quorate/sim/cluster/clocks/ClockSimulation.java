package io.quorate.sim.cluster.clocks;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.fault.ClockFaults;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimProcess;
import io.quorate.sim.cluster.log.Cluster;
import io.quorate.sim.cluster.log.ReplicaProcess;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.quorum.QuorumCluster;
import io.quorate.sim.cluster.quorum.QuorumCounters;
import io.quorate.sim.cluster.quorum.QuorumMembers;
import io.quorate.sim.cluster.quorum.QuorumProcess;
import io.quorate.sim.cluster.quorum.QuorumRegisters;
import io.quorate.sim.cluster.quorum.QuorumSiblings;
import io.quorate.sim.cluster.watermark.WatermarkClients;
import io.quorate.sim.run.SeedResult;
import java.util.List;
import java.util.function.Function;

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

    /// The rules of a node's time.
    public static final List<Rule> RULES = Rule.of(Rule.Part.CLOCK);

    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            ClockFaults.AHEAD,
            ClockFaults.BACK,
            ClockFaults.DRIFTS,
            ClockFaults.REPEATS,
            ClockLeases.JUMPED,
            OutvotedClock.STARTS,
            OutvotedClock.REWOUND,
            ClockClients.FENCED,
            ClockClients.RETRIED);

    private ClockSimulation() {}

    /// Runs one seed with every rule in force. The same seed gives the same result.
    public static SeedResult run(long seed) {
        return run(seed, Rules.ALL);
    }

    /// Runs one seed with one rule switched off.
    public static SeedResult runWithout(Rule rule, long seed) {
        return run(seed, Rules.without(rule));
    }

    private static SeedResult run(long seed, Rules rules) {
        return switch (Math.floorMod(seed, KINDS)) {
            case 1 ->
                ClockSimulation.<ReplicaProcess>withFaults(
                        seed, run -> new Cluster(run, run.faults().in(rules)));
            case 2 ->
                ClockSimulation.<QuorumProcess>withFaults(
                        seed, run -> new QuorumCluster(run, run.faults().in(rules), QuorumRegisters::new));
            case 3 ->
                ClockSimulation.<QuorumProcess>withFaults(
                        seed, run -> new QuorumCluster(run, run.faults().in(rules), QuorumSiblings::new));
            case 5 ->
                ClockSimulation.<QuorumProcess>withFaults(
                        seed, run -> new QuorumCluster(run, run.faults().in(rules), QuorumCounters::new));
            case 6 ->
                ClockSimulation.<QuorumProcess>withFaults(
                        seed, run -> new QuorumCluster(run, run.faults().in(rules), QuorumMembers::new));
            case 7 ->
                ClockSimulation.<NodeProcess>withFaults(
                        seed, run -> new NodeCluster(run, run.faults().in(rules)).with(new WatermarkClients(run)));
            case 4 ->
                new ClusterRun<NodeProcess>(
                                seed,
                                run -> ClockWorkload.cluster(run, run.faults().in(rules), false))
                        .run();
            default ->
                new ClusterRun<NodeProcess>(
                                seed,
                                run -> ClockWorkload.cluster(run, run.faults().in(rules), true))
                        .run();
        };
    }

    private static <P extends SimProcess> SeedResult withFaults(
            long seed, Function<ClusterRun<P>, ClusterRun.Scenario<P>> scenarios) {
        return new ClusterRun<P>(seed, run -> {
                    new ClockFaults(run).begin();
                    return scenarios.apply(run);
                })
                .run();
    }
}
