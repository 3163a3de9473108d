package io.quorate.sim.cluster.admin;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A supervisor that asks each process whether it has caught up, as before the next step of a rolling restart.
///
/// Checked: a process that says yes has all that was committed a moment ago, in the metadata and in each partition
/// whose replicas it hears. In the calm every process says yes.
public final class Readiness implements ClusterWorkload {
    static final String BEHIND = "a process has not caught up";

    private static final long LOOK_NANOS = 250_000_000;

    /// Looks that span more than the two seconds by which a process that has caught up may be behind.
    private static final int LOOKS_KEPT = 10;

    /// The index of the metadata, and the number of committed entries of each partition.
    private record Progress(long index, Map<PartitionId, Long> committed) {}

    private final ClusterRun<NodeProcess> run;
    private final Deque<Progress> recent = new ArrayDeque<>();

    public Readiness(ClusterRun<NodeProcess> run) {
        this.run = run;
        run.onStart(process -> process.nodes().forEach(node -> askUntilReady(process, node)));
    }

    @Override
    public void begin() {
        Metadata newest = run.metadata();
        Map<PartitionId, Long> committed = new TreeMap<>();
        newest.placements()
                .forEach((id, _) -> committed.put(id, run.oracle(id.code()).committedCount()));
        recent.add(new Progress(newest.index(), committed));
        if (recent.size() > LOOKS_KEPT) recent.remove();
        run.after(LOOK_NANOS, this::begin);
    }

    private void askUntilReady(NodeProcess process, Node node) {
        process.life().after(LOOK_NANOS, () -> {
            if (node.whyNotCaughtUp().isEmpty()) {
                checkRecent(node, process.self());
            } else {
                run.count(BEHIND);
                askUntilReady(process, node);
            }
        });
    }

    private void checkRecent(Node node, ProcessId self) {
        if (recent.size() < LOOKS_KEPT) return;
        Progress past = recent.element();
        if (node.metadata().index() < past.index()) run.violate(self + " has caught up with old metadata");
        node.metadata().placements().forEach((id, state) -> {
            List<NodeId> replicas = state.current().nodes();
            if (!replicas.contains(self.node()) || !replicas.stream().allMatch(node::isAlive)) return;
            if (node.metadata().shardOf(id) != node.shard().number()) return;
            HostedReplica hosted = node.replicas().replica(id.code());
            if (hosted == null || hosted.appliedOffset() < past.committed().getOrDefault(id, 0L)) {
                run.violate(self + " has caught up, but is behind in partition " + id);
            }
        });
    }

    @Override
    public void check() {
        for (Node node : run.fleet()
                .processes()
                .flatMap(process -> process.nodes().stream())
                .toList()) {
            if (!run.await(() -> node.whyNotCaughtUp().isEmpty(), PATIENCE_NANOS, LOOK_NANOS)) {
                run.violate(node.shard() + " does not catch up: " + node.whyNotCaughtUp());
            }
        }
    }
}
