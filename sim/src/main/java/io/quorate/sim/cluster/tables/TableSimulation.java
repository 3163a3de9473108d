package io.quorate.sim.cluster.tables;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose tables are created, altered and dropped while clients use their keys.
public final class TableSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a clock runs at another speed",
            "a confirmation is asked for after a newer promise",
            "a definition of unknown outcome",
            "a key is refused while its table comes or goes",
            "a key is refused while its table moves to other partitions",
            "a node is cut off",
            "a process is killed",
            "a process stands still",
            "a snapshot is switched in",
            "a table: ALTER",
            "a table: CREATE",
            "a table: DROP",
            "a table: DROP FORCE",
            "a table has partitions of its own",
            "a table is kept closed by keys",
            "a tail is cut",
            "a takeover while a table comes or goes",
            "a transaction over two slots",
            "a transaction over two tables",
            "a wall clock jumps",
            "frame doubled",
            "frame lost",
            "partitions that no table needs are dropped",
            "snapshot during a takeover",
            "snapshot during load",
            "the leader of system is cut off",
            "the power of a node goes",
            "the power of all nodes goes");

    public static final Plan PLAN =
            new Plan(List.of(Rule.TABLE_OPENS_AFTER_CLOSE), RARE_EVENTS, ClusterRun.runner(TableSimulation::cluster));

    private TableSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        return new NodeCluster(run, rules).with(new TableWorkload(run));
    }
}
