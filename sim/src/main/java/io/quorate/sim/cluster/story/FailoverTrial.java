package io.quorate.sim.cluster.story;

import static io.quorate.sim.cluster.story.Story.SECOND;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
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

    private static final int PARTITIONS = 4;

    private FailoverTrial() {}

    /// Kills leaders one after the other, each after the cluster has recovered, and measures the time to the next
    /// write.
    ///
    /// @param nodes number of nodes in the cluster
    /// @param crashes number of leaders to kill
    /// @throws AssertionError if the cluster does not recover
    public static List<Failover> crashes(long seed, int nodes, int crashes) {
        var story = Story.of(seed, nodes, PARTITIONS, NodeConfig.DEFAULT);
        var writers = new Writers(story);
        List<Failover> failovers = new ArrayList<>();
        for (int i = 0; i < crashes; i++) {
            writers.awaitAll();
            Chance chance = story.run.chance();
            story.passNanos(chance.between(2 * SECOND, 4 * SECOND));
            int partition = chance.below(PARTITIONS);
            ProcessId leader = story.partition(partition).leader().orElseThrow();
            SimNode<NodeProcess> victim = story.node(leader.node());
            boolean wasController = victim.running().systemReign() > 0;
            long crashed = story.run.nowNanos();
            victim.kill();
            story.await(() -> writers.acknowledgedNanos(partition) > crashed);
            failovers.add(new Failover((writers.acknowledgedNanos(partition) - crashed) / 1_000_000.0, wasController));
            story.passNanos(chance.between(SECOND, 3 * SECOND));
            story.run.start(victim);
        }
        return failovers;
    }

    /// Runs a cluster for ten minutes, with a fault of one node that comes and goes.
    ///
    /// @return the most leader changes of any partition
    public static int leaderChangesMax(long seed, int nodes, Trouble trouble) {
        var story = Story.of(seed, nodes, PARTITIONS, NodeConfig.DEFAULT);
        var writers = new Writers(story);
        writers.awaitAll();
        story.passNanos(5 * SECOND);
        List<ProcessId> leaders = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++)
            leaders.add(story.partition(i).leader().orElseThrow());
        int[] changes = new int[PARTITIONS];
        Chance chance = story.run.chance();
        SimNode<NodeProcess> node =
                story.node(leaders.get(chance.below(PARTITIONS)).node());
        long end = story.run.nowNanos() + 600 * SECOND;
        boolean isInTrouble = false;
        long next = 0;
        while (story.run.nowNanos() < end) {
            if (story.run.nowNanos() >= next) {
                isInTrouble = !isInTrouble;
                if (isInTrouble) begin(story, node, trouble);
                else stop(story, node);
                next = story.run.nowNanos() + chance.between(SECOND / 5, 20 * SECOND);
            }
            story.passNanos(SECOND / 20);
            for (int i = 0; i < PARTITIONS; i++) {
                Optional<ProcessId> leader = story.partition(i).leader();
                if (leader.isEmpty() || leader.get().equals(leaders.get(i))) continue;
                leaders.set(i, leader.get());
                changes[i]++;
            }
        }
        int most = 0;
        for (int count : changes) most = Math.max(most, count);
        return most;
    }

    private static void begin(Story story, SimNode<NodeProcess> node, Trouble trouble) {
        switch (trouble) {
            case RESTARTS -> node.kill();
            case IS_DEAF -> story.run.fleet().cutOff(node.id(), true, false);
            case IS_MUTE -> story.run.fleet().cutOff(node.id(), false, true);
            case IS_CUT_OFF -> story.run.fleet().cutOff(node.id(), true, true);
        }
    }

    private static void stop(Story story, SimNode<NodeProcess> node) {
        story.run.fleet().network().healCuts();
        if (!node.isUp()) story.run.start(node);
    }
}
