package io.quorate.sim.cluster.log;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Measures how soon a cluster serves again after a leader's death, and how often leaders change because of a node that
/// comes and goes. All times are simulated; nodes have their default configuration.
public final class FailoverTrial {
    /// A fault of one node that comes and goes during the trial.
    public enum Trouble {
        /// The process ends and is started again.
        RESTARTS,
        /// The node receives no messages, but others receive its own.
        IS_DEAF,
        /// The node receives all messages, but no other node receives its own.
        IS_MUTE,
        /// The node is cut off in both directions.
        IS_CUT_OFF
    }

    /// A leader's death.
    ///
    /// @param millis time without an acknowledged write of the leader's partition
    /// @param wasController true if the node also led `system`
    public record Failover(double millis, boolean wasController) {}

    private static final long SECOND = 1_000_000_000L;
    private static final int PARTITIONS = 4;
    /// Without a write for this long, the cluster counts as lost.
    private static final long PATIENCE_NANOS = 120 * SECOND;

    private FailoverTrial() {}

    /// Kills leaders one after the other, each after the cluster has recovered, and measures the time to the next
    /// write.
    ///
    /// @param nodes number of nodes in the cluster
    /// @param crashes number of leaders to kill
    /// @throws IllegalStateException if the cluster does not recover
    public static List<Failover> crashes(long seed, int nodes, int crashes) {
        var cluster = new QuietCluster(seed, nodes, PARTITIONS, NodeConfig.DEFAULT);
        List<Failover> failovers = new ArrayList<>();
        for (int i = 0; i < crashes; i++) {
            awaitAllWriting(cluster);
            Chance chance = cluster.chance();
            cluster.run(chance.between(2 * SECOND, 4 * SECOND));
            int partition = chance.below(PARTITIONS);
            ProcessId leader = cluster.leader(partition).orElseThrow();
            SimNode<ControlledProcess> victim = cluster.node(leader.node());
            boolean wasController = QuietCluster.isController(victim);
            long crashed = cluster.nowNanos();
            victim.kill();
            boolean isBack = cluster.runUntil(() -> cluster.acknowledgedNanos(partition) > crashed, PATIENCE_NANOS);
            if (!isBack) throw new IllegalStateException("no write for " + PATIENCE_NANOS / SECOND + " s");
            failovers.add(new Failover((cluster.acknowledgedNanos(partition) - crashed) / 1_000_000.0, wasController));
            cluster.run(chance.between(SECOND, 3 * SECOND));
            cluster.start(victim);
        }
        return failovers;
    }

    private static void awaitAllWriting(QuietCluster cluster) {
        if (!cluster.awaitAllWriting(PATIENCE_NANOS)) throw new IllegalStateException("not all partitions write again");
    }

    /// Runs a cluster for ten minutes, with a fault of one node that comes and goes.
    ///
    /// @return the most leader changes of any partition
    public static int leaderChangesMax(long seed, int nodes, Trouble trouble) {
        var cluster = new QuietCluster(seed, nodes, PARTITIONS, NodeConfig.DEFAULT);
        awaitAllWriting(cluster);
        cluster.run(5 * SECOND);
        List<ProcessId> leaders = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) leaders.add(cluster.leader(i).orElseThrow());
        int[] changes = new int[PARTITIONS];
        Chance chance = cluster.chance();
        SimNode<ControlledProcess> node =
                cluster.node(leaders.get(chance.below(PARTITIONS)).node());
        long end = cluster.nowNanos() + 600 * SECOND;
        boolean isInTrouble = false;
        long next = 0;
        while (cluster.nowNanos() < end) {
            if (cluster.nowNanos() >= next) {
                isInTrouble = !isInTrouble;
                if (isInTrouble) begin(cluster, node, trouble);
                else stop(cluster, node);
                next = cluster.nowNanos() + chance.between(SECOND / 5, 20 * SECOND);
            }
            cluster.run(SECOND / 20);
            for (int i = 0; i < PARTITIONS; i++) {
                Optional<ProcessId> leader = cluster.leader(i);
                if (leader.isEmpty() || leader.get().equals(leaders.get(i))) continue;
                leaders.set(i, leader.get());
                changes[i]++;
            }
        }
        int most = 0;
        for (int count : changes) most = Math.max(most, count);
        return most;
    }

    private static void begin(QuietCluster cluster, SimNode<ControlledProcess> node, Trouble trouble) {
        switch (trouble) {
            case RESTARTS -> node.kill();
            case IS_DEAF -> cluster.cut(node, true, false);
            case IS_MUTE -> cluster.cut(node, false, true);
            case IS_CUT_OFF -> cluster.cut(node, true, true);
        }
    }

    private static void stop(QuietCluster cluster, SimNode<ControlledProcess> node) {
        cluster.heal();
        if (!node.isUp()) cluster.start(node);
    }
}
