package io.quorate.sim.cluster.fault;

import io.quorate.core.control.Metadata;
import io.quorate.core.control.Newcomer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;

/// Nodes that publish an older feature level, and are upgraded one by one during the storm. Checked: no node is sent
/// a message of the control plane, or belongs to a cluster, above the level of its program.
public final class RollingUpgrade implements ClusterWorkload {
    public static final String UPGRADED = "a node is upgraded";

    /// Longer than a node takes to hand over.
    private static final long STOP_NANOS = 4_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final long nanosMax;

    /// @param nanosMax time at which the last node is asked to stop, well before the end of the storm
    public RollingUpgrade(ClusterRun<NodeProcess> run, long nanosMax) {
        this.run = run;
        this.nanosMax = nanosMax;
        chance = run.chance().split();
    }

    /// Installs the program of a level on about half of the nodes that are to found a cluster.
    public static List<Newcomer> founders(ClusterRun<NodeProcess> run, Chance chance, int count, int oldest) {
        List<Newcomer> founders = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            var node = new NodeId(id);
            run.install(node, chance.oneIn(2) ? oldest : FeatureLevel.NEWEST);
            founders.add(Draws.newcomer(node, 1, run.level(node)));
        }
        return founders;
    }

    @Override
    public void begin() {
        run.fleet().network().watch(this::sent);
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            if (run.level(node.id()) < FeatureLevel.NEWEST) run.after(chance.between(0, nanosMax), () -> stop(node));
        }
    }

    private void sent(WireMessage message) {
        int level = run.level(message.to());
        ControlMessage content = level < FeatureLevel.NEWEST ? message.inControlPlane() : null;
        if (content != null && content.levelNeeded() > level) {
            run.violate(message.to() + " knows level " + level + ", and is sent " + content);
        }
    }

    /// Lets a node hand over first, unless a fault ends it.
    private void stop(SimNode<NodeProcess> node) {
        node.process()
                .ifPresent(process ->
                        process.life().after(0, () -> process.node().leave(() -> run.after(0, () -> upgrade(node)))));
        run.after(node.isUp() ? STOP_NANOS : 0, () -> upgrade(node));
    }

    private void upgrade(SimNode<NodeProcess> node) {
        if (run.level(node.id()) == FeatureLevel.NEWEST) return;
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
