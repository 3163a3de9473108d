package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.Change;
import io.quorate.core.control.Condition;
import io.quorate.core.control.LayoutPolicy;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.PartitionState;
import io.quorate.core.control.Placement;
import io.quorate.core.control.Rearrangement;
import io.quorate.core.control.ReplicaSet;
import io.quorate.core.control.Spans;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// A cluster that serves and has no faults but those of a test. All times are simulated.
///
/// It has one shard, unless `founding` calls [ClusterRun#useShards].
final class Story {
    static final long SECOND = 1_000_000_000L;
    private static final long PATIENCE = 900 * SECOND;

    final ClusterRun<NodeProcess> run;
    final NodeCluster cluster;
    private final ControlPlaneView<NodeProcess> view;
    private final Callers callers;

    Story(Rules rules, Function<ClusterRun<NodeProcess>, Change.Formed> founding, NodeConfig config) {
        this(1, rules, founding, config);
    }

    Story(long seed, Rules rules, Function<ClusterRun<NodeProcess>, Change.Formed> founding, NodeConfig config) {
        List<NodeCluster> made = new ArrayList<>();
        run = new ClusterRun<>(seed, its -> {
            its.useShards(1, 1);
            Change.Formed formed = founding.apply(its);
            made.add(new NodeCluster(
                    its,
                    rules,
                    formed,
                    new NodeCluster.Clocks(Draws.WALL_RIGHT_NANOS, true, LeaseTerms.NONE),
                    RouteConfig.DEFAULT,
                    _ -> config));
            return made.getFirst();
        });
        cluster = made.getFirst();
        view = new ControlPlaneView<>(run.fleet());
        callers = new Callers(run);
        run.fleet().nodes().forEach(node -> node.machine().heal());
        run.fleet().nodes().forEach(run::start);
        await(view::isServing);
    }

    /// Three nodes, whose tables by hash have four partitions unless the policy has another number.
    static Story of(Rules rules, LayoutPolicy policy, int shardCount) {
        return new Story(
                rules,
                run -> {
                    run.useShards(shardCount, shardCount);
                    return Draws.founding(run.chance(), 3, 4).beginningWith(policy);
                },
                NodeConfig.DEFAULT);
    }

    Metadata now() {
        return view.newest();
    }

    SimNode<NodeProcess> node(int number) {
        return run.fleet().find(new NodeId(number)).orElseThrow();
    }

    Condition condition(int number) {
        return now().members().conditionOf(new NodeId(number));
    }

    long leads(int number) {
        return now().placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .filter(state -> state.leader().orElseThrow().node().value() == number)
                .count();
    }

    Placement placement(String table) {
        return now().placements()
                .of(now().tables().find(table).orElseThrow().table().placement())
                .orElseThrow();
    }

    /// Those of the table `default`.
    Spans spans() {
        return placement(TableName.DEFAULT).spans();
    }

    List<PartitionState> partitions(String table) {
        return placement(table).partitions();
    }

    /// The leader of a partition of the table `default`.
    ShardId leader(int number) {
        Placement placement = placement(TableName.DEFAULT);
        return now().shardOf(
                        new PartitionId(placement.id(), number),
                        placement
                                .partitions()
                                .get(number)
                                .leader()
                                .orElseThrow()
                                .node());
    }

    List<ReplicaSet> replicaSets(String table) {
        return partitions(table).stream().map(PartitionState::current).toList();
    }

    List<String> alarms() {
        return node(1).running().node().health().alarms();
    }

    Reply ask(String line) {
        return callers.insist(line.split(" ", -1));
    }

    Reply askAt(SimNode<NodeProcess> node, String line) {
        Optional<Reply> reply = tryAt(node, line);
        assertThat(reply).as(line).isPresent();
        return reply.orElseThrow();
    }

    /// The reply; empty if it is uncertain, or late.
    Optional<Reply> tryAt(SimNode<NodeProcess> node, String line) {
        List<Optional<Reply>> replies = new ArrayList<>();
        new NodeCall(run, node.running(), Connection.Kind.PLAIN, replies::add).send(line);
        await(() -> !replies.isEmpty());
        return replies.getFirst();
    }

    void request(Rearrangement wish) {
        List<MemberRequests.Outcome> outcomes = new ArrayList<>();
        node(1).running().node().members().ask(wish, outcomes::add);
        await(() -> !outcomes.isEmpty());
        assertThat(outcomes.getFirst()).isInstanceOf(MemberRequests.Outcome.Begun.class);
    }

    void writeUntil(long nanos) {
        while (run.nowNanos() < nanos) {
            askAt(node(1), "SET " + run.nowNanos() + " v");
            run.runUntil(Math.min(nanos, run.nowNanos() + SECOND / 5));
        }
    }

    void pass(long seconds) {
        run.runUntil(run.nowNanos() + seconds * SECOND);
    }

    void awaitRest() {
        awaitFinished();
        pass(10);
        awaitFinished();
    }

    private void awaitFinished() {
        run.await(() -> NodeCluster.unfinished(run.fleet()).any().isEmpty(), PATIENCE);
        assertThat(NodeCluster.unfinished(run.fleet()).any()).isEmpty();
    }

    void await(BooleanSupplier isSo) {
        assertThat(run.await(isSo, PATIENCE))
                .as(() -> run.violation().orElseGet(() -> now().toString()))
                .isTrue();
    }
}
