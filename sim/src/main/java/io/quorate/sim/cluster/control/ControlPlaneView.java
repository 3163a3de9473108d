package io.quorate.sim.cluster.control;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.ProcessId;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.run.Trace;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The decisions of the real control plane, as far as any node knows them, and its leader.
public final class ControlPlaneView<P extends GovernedProcess> {
    private final Fleet<P> fleet;

    public ControlPlaneView(Fleet<P> fleet) {
        this.fleet = fleet;
    }

    /// The newest metadata that any node has.
    public Metadata newest() {
        Metadata newest = Metadata.EMPTY;
        for (SimNode<P> node : fleet.nodes()) {
            Metadata known =
                    node.process().map(process -> process.node().metadata()).orElse(Metadata.EMPTY);
            if (known.index() > newest.index()) newest = known;
        }
        return newest;
    }

    /// True if every partition has a leader that serves.
    public boolean isServing() {
        Metadata newest = newest();
        if (newest.index() == 0) return false;
        Map<Integer, PartitionState> partitions = new TreeMap<>();
        newest.placements().forEach((id, state) -> partitions.put(id.code(), state));
        return partitions.entrySet().stream().allMatch(entry -> isServing(entry.getKey(), entry.getValue()));
    }

    private boolean isServing(int partition, PartitionState state) {
        return state.leader()
                .map(ProcessId::node)
                .flatMap(fleet::process)
                .filter(process -> process.isServing(partition, state.epoch()))
                .isPresent();
    }

    /// The node that leads `system`, or believes so; empty if there is none.
    public Optional<SimNode<P>> controller() {
        return fleet.nodes().stream()
                .filter(node ->
                        node.process().filter(it -> it.systemReign() > 0).isPresent())
                .findFirst();
    }

    /// Cuts off the leader of `system`, which nobody can unseat from outside: the other nodes elect another one.
    ///
    /// @return the node that was cut off; empty if there was no leader
    public Optional<SimNode<P>> usurp(Trace trace) {
        Optional<SimNode<P>> controller = controller();
        controller.ifPresent(node -> {
            trace.count("the leader of system is cut off");
            fleet.cutOff(node.id(), true, true);
        });
        return controller;
    }
}
