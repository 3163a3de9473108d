package io.quorate.sim.cluster.story;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Unfinished;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/// A cluster that serves and has no faults but those that its caller adds. Nodes are numbered from 1, and all times are
/// simulated. A step that cannot be taken throws an [AssertionError].
///
/// It has one shard, unless `founding` calls [ClusterRun#useShards].
public final class Story {
    public static final long SECOND = 1_000_000_000L;
    private static final long PATIENCE = 900 * SECOND;

    public final ClusterRun<NodeProcess> run;
    public final NodeCluster cluster;
    private final Callers callers;

    public Story(Rules rules, Function<ClusterRun<NodeProcess>, Change.Formed> founding, NodeConfig config) {
        this(1, rules, founding, config);
    }

    public Story(long seed, Rules rules, Function<ClusterRun<NodeProcess>, Change.Formed> founding, NodeConfig config) {
        this(
                seed,
                run -> new NodeCluster(
                        run,
                        rules,
                        founding.apply(run),
                        new NodeCluster.Clocks(Draws.WALL_RIGHT_NANOS, true, LeaseTerms.NONE),
                        RouteConfig.DEFAULT,
                        _ -> config),
                _ -> {});
    }

    /// @param equipment sets up each node's sound machine before its start
    public Story(
            long seed, Function<ClusterRun<NodeProcess>, NodeCluster> nodes, Consumer<SimNode<NodeProcess>> equipment) {
        List<NodeCluster> made = new ArrayList<>();
        run = new ClusterRun<>(seed, its -> {
            its.useShards(1, 1);
            made.add(nodes.apply(its));
            return made.getFirst();
        });
        cluster = made.getFirst();
        callers = new Callers(run);
        run.fleet().nodes().forEach(node -> node.machine().heal());
        run.fleet().nodes().forEach(equipment);
        run.fleet().nodes().forEach(run::start);
        awaitServing();
    }

    /// Nodes whose table `default` has some partitions.
    public static Story of(long seed, int nodeCount, int partitionCount, NodeConfig config) {
        return new Story(seed, Rules.ALL, run -> Draws.founding(run.chance(), nodeCount, partitionCount), config);
    }

    /// Three nodes, whose tables by hash have four partitions unless the policy has another number.
    public static Story of(Rules rules, LayoutPolicy policy, int shardCount) {
        return new Story(
                rules,
                run -> {
                    run.useShards(shardCount, shardCount);
                    return Draws.founding(run.chance(), 3, 4).beginningWith(policy);
                },
                NodeConfig.DEFAULT);
    }

    // ---- The cluster ----

    /// The newest metadata that any node has.
    public Metadata now() {
        return run.metadata();
    }

    public SimNode<NodeProcess> node(int number) {
        return node(new NodeId(number));
    }

    public SimNode<NodeProcess> node(NodeId id) {
        return run.fleet().find(id).orElseThrow();
    }

    /// The node that decides on failovers, once there is one.
    public SimNode<NodeProcess> controller() {
        await(() -> NodeCluster.controller(run).isPresent());
        return NodeCluster.controller(run).orElseThrow();
    }

    public boolean is(NodeId node, Member.State state) {
        return now().members().find(node).filter(member -> member.is(state)).isPresent();
    }

    public Condition condition(int number) {
        return now().members().conditionOf(new NodeId(number));
    }

    public long leads(int number) {
        return now().placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .filter(state -> state.leader().orElseThrow().node().value() == number)
                .count();
    }

    public Placement placement(String table) {
        return now().placements()
                .of(now().tables().find(table).orElseThrow().table().placement())
                .orElseThrow();
    }

    /// Those of the table `default`.
    public Spans spans() {
        return placement(TableName.DEFAULT).spans();
    }

    public List<PartitionState> partitions(String table) {
        return placement(table).partitions();
    }

    /// A partition of the table `default`.
    public PartitionState partition(int number) {
        return partitions(TableName.DEFAULT).get(number);
    }

    /// The leader of a partition of the table `default`.
    public ShardId leader(int number) {
        var id = new PartitionId(placement(TableName.DEFAULT).id(), number);
        return now().shardOf(id, partition(number).leader().orElseThrow().node());
    }

    public List<ReplicaSet> replicaSets(String table) {
        return partitions(table).stream().map(PartitionState::current).toList();
    }

    public List<String> alarms() {
        return node(1).running().node().health().alarms();
    }

    // ---- Clients and operators ----

    /// Repeats a request, through any node, until its reply is no error.
    public Reply ask(String line) {
        return callers.insist(line.split(" ", -1));
    }

    public Reply askAt(SimNode<NodeProcess> node, String line) {
        return tryAt(node, line).orElseThrow(() -> new AssertionError(line + " has no certain reply"));
    }

    /// The reply; empty if it is uncertain, or late.
    public Optional<Reply> tryAt(SimNode<NodeProcess> node, String line) {
        List<Optional<Reply>> replies = new ArrayList<>();
        new NodeCall(run, node.running(), Connection.Kind.PLAIN, replies::add).send(line);
        await(() -> !replies.isEmpty());
        return replies.getFirst();
    }

    public void request(Rearrangement wish) {
        List<MemberRequests.Outcome> outcomes = new ArrayList<>();
        node(1).running().node().members().ask(wish, outcomes::add);
        await(() -> !outcomes.isEmpty());
        if (!(outcomes.getFirst() instanceof MemberRequests.Outcome.Begun))
            throw new AssertionError(wish + " is answered by " + outcomes.getFirst());
    }

    /// Starts a node with an empty folder, which asks to join.
    public SimNode<NodeProcess> join() {
        SimNode<NodeProcess> added = node(cluster.join());
        added.machine().heal();
        return added;
    }

    /// Proposes a change of the metadata, through any node, until it is made.
    public void change(Change change, BooleanSupplier isMade) {
        await(
                () -> {
                    if (isMade.getAsBoolean()) return true;
                    run.fleet().anyProcess(run.chance()).ifPresent(process -> process.propose(change));
                    return false;
                },
                SECOND / 10);
    }

    public void writeUntil(long nanos) {
        while (run.nowNanos() < nanos) {
            askAt(node(1), "SET " + run.nowNanos() + " v");
            run.runUntil(Math.min(nanos, run.nowNanos() + SECOND / 5));
        }
    }

    // ---- Time ----

    public void pass(long seconds) {
        run.pass(seconds * SECOND);
    }

    /// Lets time pass, in which the simulator must find no violation.
    public void passNanos(long nanos) {
        run.pass(nanos);
        if (!run.isClean()) throw new AssertionError(run.violation().orElseThrow());
    }

    public void awaitServing() {
        await(() -> NodeCluster.isServing(run));
    }

    public void awaitRest() {
        awaitFinished();
        pass(10);
        awaitFinished();
    }

    /// Waits until all replicas and leaders are in place.
    public void awaitFinished() {
        run.await(() -> new Unfinished(run).any().isEmpty(), PATIENCE);
        new Unfinished(run).any().ifPresent(what -> {
            throw new AssertionError(what);
        });
    }

    public void await(BooleanSupplier isSo) {
        await(isSo, SECOND / 100);
    }

    /// @param lookNanos time between two looks at the condition
    public void await(BooleanSupplier isSo, long lookNanos) {
        if (!run.await(isSo, PATIENCE, lookNanos))
            throw new AssertionError(run.violation().orElseGet(() -> "the cluster stands still: " + now()));
    }
}
