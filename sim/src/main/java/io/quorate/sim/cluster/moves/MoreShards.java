package io.quorate.sim.cluster.moves;

import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;

/// An operator who restarts the nodes one by one with more shards. Checked: the cluster then has them. That its keys
/// move there is part of [Convergence].
public final class MoreShards implements ClusterWorkload {
    public static final String RAISED = "the cluster gains shards";

    private static final long BEGIN_NANOS_MAX = 12_000_000_000L;
    private static final long STEP_NANOS_MAX = 2_500_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;

    public MoreShards(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
    }

    /// Has every third seed with several shards begin with fewer. Called before the nodes are added.
    ///
    /// @return true if the run needs this workload
    public static boolean isDrawn(ClusterRun<NodeProcess> run, Rules rules, long seed) {
        run.drawShards(rules);
        int later = run.shardCount();
        if (later == 1 || seed % 3 != 0) return false;
        run.useShards(later / 2, later);
        return true;
    }

    @Override
    public void begin() {
        run.after(chance.between(0, BEGIN_NANOS_MAX), () -> {
            run.addShards();
            restartNext();
        });
    }

    private void restartNext() {
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            if (!node.isUp() || node.running().shards().size() == run.shardCount()) continue;
            node.kill();
            run.startLater(node);
            run.after(chance.between(1, STEP_NANOS_MAX), this::restartNext);
            return;
        }
    }

    @Override
    public void check() {
        if (run.await(() -> run.metadata().shards().count() == run.shardCount(), PATIENCE_NANOS)) run.count(RAISED);
        else
            run.violate("the cluster has " + run.metadata().shards() + " and the members "
                    + run.metadata().members());
    }
}
