package io.quorate.sim.cluster.fault;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;

/// Nodes that publish the level of the last release, and are upgraded one by one during the storm. Checked: no such
/// node is sent a proposal that it cannot read, and the cluster is not raised above it.
public final class RollingUpgrade implements ClusterWorkload {
    public static final String OUTDATED = "the cluster begins below the level of the last release";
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

    /// The founders of a cluster. In two runs of three, about half of the nodes run the last release. In half of these
    /// runs an older one has founded the cluster, which the first processes then have to raise.
    public static List<Newcomer> founders(ClusterRun<NodeProcess> run, Chance chance, int count) {
        boolean isMixed = !chance.oneIn(3);
        int formed = isMixed && chance.oneIn(2) ? chance.below(FeatureLevel.PREVIOUS) : FeatureLevel.CURRENT;
        if (formed < FeatureLevel.PREVIOUS) run.count(OUTDATED);
        List<Newcomer> founders = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            var node = new NodeId(id);
            boolean isOld = formed < FeatureLevel.PREVIOUS;
            run.install(node, isOld ? formed : isMixed ? eitherRelease(chance) : FeatureLevel.CURRENT);
            founders.add(Draws.newcomer(node, 1, run.level(node)));
        }
        return founders;
    }

    private static int eitherRelease(Chance chance) {
        return chance.oneIn(2) ? FeatureLevel.PREVIOUS : FeatureLevel.CURRENT;
    }

    @Override
    public void begin() {
        run.fleet().network().watch(this::sent);
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            if (run.level(node.id()) < FeatureLevel.PREVIOUS) { // such an upgrade stops all nodes
                node.kill();
                run.install(node.id(), eitherRelease(chance));
                run.startLater(node);
            }
            if (run.level(node.id()) < FeatureLevel.CURRENT) run.after(chance.between(0, nanosMax), () -> stop(node));
        }
    }

    private void sent(WireMessage message) {
        int level = run.level(message.to());
        ControlMessage content = level < FeatureLevel.CURRENT ? message.inControlPlane() : null;
        if (content instanceof ControlMessage.Proposed its && its.change() instanceof Change.RaisedByMajority) {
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
        if (run.level(node.id()) == FeatureLevel.CURRENT) return;
        Metadata newest = run.metadata();
        // An outdated cluster is raised without the silent nodes that its metadata show with an older release.
        boolean isForced = newest.members().level() < FeatureLevel.PREVIOUS;
        if (newest.level() > run.level(node.id()) && newest.members().isPresent(node.id()) && !isForced) {
            run.violate("the cluster is at level " + newest.level() + " before " + node.id() + " is upgraded");
        }
        run.count(UPGRADED);
        node.kill();
        run.install(node.id(), FeatureLevel.CURRENT);
        run.startLater(node);
    }
}
