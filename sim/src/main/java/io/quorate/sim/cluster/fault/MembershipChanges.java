package io.quorate.sim.cluster.fault;

import io.quorate.core.control.Member;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.List;

/// An [Operator] of whole nodes. A node that is removed stops, as in production.
public final class MembershipChanges implements ClusterWorkload {
    public static final String REMOVED = "a removed node stops";

    private static final long LOOK_NANOS = 500_000_000;

    private final ClusterRun<NodeProcess> run;
    private final ControlPlaneView<NodeProcess> view;
    /// Lower seeds are recorded for the rules that they catch, and keep their traces.
    private static final long KNOWN_SEEDS_MAX = 1_000;

    private final Operator<NodeProcess> operator;

    /// @param losesFolders see [Operator]
    public MembershipChanges(ClusterRun<NodeProcess> run, NodeCluster cluster, Rules rules, boolean losesFolders) {
        this.run = run;
        view = new ControlPlaneView<>(run.fleet());
        operator = new Operator<>(run, view, cluster::join, rules, losesFolders);
        if (Math.floorMod(run.seed(), 3) == 0 && run.seed() > KNOWN_SEEDS_MAX) operator.changeWeights();
        cluster.goneIf(operator::isGone);
    }

    @Override
    public void begin() {
        operator.begin();
        stopRemoved();
    }

    private void stopRemoved() {
        for (SimNode<NodeProcess> node : List.copyOf(run.fleet().nodes())) {
            if (view.newest()
                    .members()
                    .find(node.id())
                    .filter(member -> member.is(Member.State.REMOVED))
                    .isEmpty()) continue;
            run.count(REMOVED);
            operator.switchOff(node);
            run.fleet().remove(node);
        }
        run.after(LOOK_NANOS, this::stopRemoved);
    }
}
