package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Node;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.function.BooleanSupplier;

/// All nodes end, and return one by one under new addresses.
///
/// Two nodes are connected only while one of them has the other's address: from its metadata, or because it looks its
/// cluster up by name. Checked: all nodes find each other, and a key is still there.
final class NewAddresses implements ClusterWorkload {
    static final String MOVED = "all nodes have new addresses";

    private static final long DELAY_NANOS_MAX = 5_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;

    NewAddresses(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
    }

    @Override
    public void begin() {}

    @Override
    public void check() {
        callers.insist("SET", "address", "old");
        List<SimNode<NodeProcess>> nodes = run.fleet().nodes().stream()
                .filter(node -> node.isUp() && run.metadata().members().isPresent(node.id()))
                .toList();
        run.fleet().nodes().forEach(SimNode::kill);
        run.moveAll();
        run.fleet()
                .network()
                .hold(message -> !reaches(message.from(), message.to()) && !reaches(message.to(), message.from()));
        for (SimNode<NodeProcess> node : nodes) run.after(chance.between(0, DELAY_NANOS_MAX), () -> run.start(node));

        BooleanSupplier isOver = () -> NodeCluster.isServing(run)
                && nodes.stream()
                        .allMatch(node -> node.process()
                                        .filter(process -> process.node().hasFoundCluster())
                                        .isPresent()
                                && run.metadata().members().isRunning(node.incarnation()));
        if (!run.await(isOver, PATIENCE_NANOS)) run.violate("the nodes do not find each other at their new addresses");
        else if (callers.insist("GET", "address").equals(Reply.NULL))
            run.violate("a key is lost with the old addresses");
        else run.count(MOVED);
    }

    private boolean reaches(NodeId from, NodeId to) {
        Node node = run.fleet().process(from).map(NodeProcess::node).orElse(null);
        if (node == null) return false;
        var present = Addresses.of(
                Draws.newcomer(to, 1, run.level(to), run.moveCount()).description());
        return !node.hasFoundCluster()
                || node.metadata()
                        .members()
                        .find(to)
                        .map(member -> Addresses.of(member.description()))
                        .filter(present::equals)
                        .isPresent();
    }
}
