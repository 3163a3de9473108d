package io.quorate.sim.cluster.log;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Message;
import io.quorate.core.log.Position;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.rule.Fault;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNetwork;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Gives up a learner that has caught up, and adds it again in the same epoch once it has dropped its copy.
///
/// The leader then hears only a late acknowledgement of the former copy. In half of the cases it has missed both
/// decisions, and gets the metadata by a snapshot. Nobody may write meanwhile, so this runs after the storm.
final class ReturningLearner {
    /// Longest wait for each step. The episode goes on without a step that does not come.
    private static final long STEP_NANOS_MAX = 4_000_000_000L;

    /// Time in which a leader reports a learner, and the controller promotes it.
    private static final long PROMOTION_NANOS = 1_500_000_000;

    private final ClusterRun<NodeProcess> run;
    private final SimNetwork network;

    /// The partitions at the last look.
    private final Map<PartitionId, PartitionState> last = new TreeMap<>();

    private long lastIndex;

    ReturningLearner(ClusterRun<NodeProcess> run) {
        this.run = run;

        network = run.fleet().network();
    }

    /// Checks that each learner that was promoted since the last look has the log of its leader.
    void look() {
        Metadata newest = run.metadata();
        if (newest.index() <= lastIndex) return;
        lastIndex = newest.index();
        newest.placements().forEach((id, state) -> {
            PartitionState before = last.put(id, state);
            if (before == null) return;
            before.learner()
                    .filter(state.current()::contains)
                    .flatMap(learner -> end(learner, id))
                    .filter(end -> end.epoch() < before.epoch())
                    .ifPresent(end -> run.violate(
                            "a learner counts although its log of " + id + " ends at " + end + ": " + state));
        });
    }

    /// Plays the episode with a partition that has a learner, if there is one.
    void play(boolean missesDecisions) {
        look();
        last.keySet().stream()
                .filter(id -> state(id).learner().isPresent())
                .findFirst()
                .ifPresent(id -> play(id, missesDecisions));
    }

    private void play(PartitionId id, boolean missesDecisions) {
        NodeId learner = state(id).learner().orElseThrow();
        NodeId leader = state(id).leader().orElseThrow().node();
        run.faults().force(Fault.DROPPED_LEARNER);
        run.faults().force(Fault.POSTPONED_MOVE);
        await(() -> !isEmpty(learner, id));
        Runnable inform = network.hold(message -> missesDecisions
                && message.to().equals(leader)
                && message.inLog(PartitionId.SYSTEM.code()) instanceof Message.Append);
        await(() -> state(id).learner().isEmpty());
        Predicate<WireMessage> isAnswer = message -> message.from().equals(learner) && message.inLog(id.code()) != null;
        List<WireMessage> late =
                network.newestMessages().stream().filter(isAnswer).toList();
        await(() -> isEmpty(learner, id));
        Runnable answer = network.hold(isAnswer);
        run.faults().release(Fault.DROPPED_LEARNER);
        run.faults().release(Fault.POSTPONED_MOVE);
        await(() -> state(id).learner().isPresent());
        if (isEmpty(learner, id) && state(id).involves(learner)) run.count("a learner returns without its copy");
        awaitMetadata(leader);
        inform.run();
        late.stream()
                .filter(message -> message.inLog(id.code()) instanceof Message.Accepted)
                .forEach(network::replay);
        run.pass(PROMOTION_NANOS);
        answer.run();
    }

    private void awaitMetadata(NodeId node) {
        long index = run.metadata().index();
        run.faults().force(Fault.NEEDLESS_SNAPSHOT);
        await(() -> run.fleet()
                .process(node)
                .filter(process -> process.node().metadata().index() >= index)
                .isPresent());
        run.faults().release(Fault.NEEDLESS_SNAPSHOT);
    }

    private void await(BooleanSupplier step) {
        boolean _ = run.await(step, STEP_NANOS_MAX);
    }

    private PartitionState state(PartitionId id) {
        return run.metadata().placements().find(id).orElseThrow();
    }

    private boolean isEmpty(NodeId node, PartitionId id) {
        return end(node, id).equals(Optional.of(Position.START));
    }

    /// The end of a node's log; empty if the node is down.
    Optional<Position> end(NodeId node, PartitionId id) {
        return run.fleet()
                .process(node)
                .map(process -> process.copyOf(id.code()) instanceof HostedReplica copy
                        ? copy.replica().log().end()
                        : Position.START);
    }
}
