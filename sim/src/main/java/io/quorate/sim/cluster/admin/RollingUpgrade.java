package io.quorate.sim.cluster.admin;

import io.quorate.core.control.Metadata;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;

/// Nodes that publish an older feature level, and are upgraded one by one during the storm. Checked: no node is sent
/// a message of the control plane, or belongs to a cluster, above the level of its program.
final class RollingUpgrade implements ClusterWorkload {
    static final String UPGRADED = "a node is upgraded";

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final long nanosMax;

    /// @param nanosMax time of the last upgrade, before the end of the storm
    RollingUpgrade(ClusterRun<NodeProcess> run, long nanosMax) {
        this.run = run;
        this.nanosMax = nanosMax;
        chance = run.chance().split();
    }

    @Override
    public void begin() {
        run.fleet().network().watch(this::sent);
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            if (run.level(node.id()) < FeatureLevel.NEWEST) run.after(chance.between(0, nanosMax), () -> upgrade(node));
        }
    }

    private void sent(WireMessage message) {
        int level = run.level(message.to());
        ControlMessage content = level < FeatureLevel.NEWEST ? message.inControlPlane() : null;
        if (content != null && content.levelNeeded() > level) {
            run.violate(message.to() + " knows level " + level + ", and is sent " + content);
        }
    }

    private void upgrade(SimNode<NodeProcess> node) {
        Metadata newest = new ControlPlaneView<>(run.fleet()).newest();
        // A forced drop raises the level without a silent node.
        boolean isForced =
                newest.level() == FeatureLevel.OUTAGES && newest.tables().lastGone() > 0;
        if (newest.level() > run.level(node.id()) && newest.members().isPresent(node.id()) && !isForced) {
            run.violate("the cluster is at level " + newest.level() + " before " + node.id() + " is upgraded");
        }
        run.count(UPGRADED);
        node.kill();
        run.install(node.id(), FeatureLevel.NEWEST);
        run.startLater(node);
    }
}
