package io.quorate.sim.cluster.scale;

import io.quorate.core.command.Reply;
import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.cluster.node.SimThread;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// Whole nodes in three zones, each with one shard and the same load: writes of single keys, which go straight to their
/// leaders. The number of partitions grows with the nodes, and the [EvenLoads] balance them first.
public final class LoadTrial {
    /// Writes a second for each node, which keep its thread nearly busy.
    public static final int RATE = 8_000;

    /// A model of the processor time. Without batches a write takes 115 microseconds on all nodes together, about as
    /// on the manual's machine.
    private static final SimThread.Costs COSTS = new SimThread.Costs(15_000, 15_000, 5_000, 8_000);

    /// The slowest frame and the slowest step of a disk.
    private static final long DELAY_NANOS = 150_000;

    private static final int KEYS_A_NODE = 500;
    private static final String VALUE = "v".repeat(100);
    private static final int PARTITIONS_A_NODE = 7;
    private static final int PARTITIONS_MIN = 64;
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;
    private static final long WARM_NANOS = 50 * MILLISECOND;

    /// Two rounds of heartbeats.
    private static final long WINDOW_NANOS = 200 * MILLISECOND;

    /// The data are tiny, and so is `move-rate`: the bytes decide the time of a repair, as in production.
    private static final long MOVE_BYTES_A_SECOND = 8 << 10;

    /// Long enough for the nodes to notice that the load has ended. Busy ones share a flush every 8 s, which would
    /// outweigh so little data.
    private static final Duration REPAIR_AFTER = Duration.ofSeconds(12);

    /// Logs are cut this often, so that a new replica needs a snapshot.
    private static final long RECYCLE_BYTES = 64 << 10;

    /// The work of the busiest node in each respect, for one of the writes that a node gets on average.
    ///
    /// @param frames that it sends, as are the bytes
    public record Work(double cpuMicros, double frames, double bytes, double syncs) {}

    private record Counts(long cpuNanos, long frames, long bytes, long syncs) {}

    private final int nodeCount;
    private final ClusterRun<NodeProcess> run;
    private final Map<NodeId, OpenConnection> connections = new TreeMap<>();
    private long sentCount;
    private long answeredCount;

    /// Starts and balances a cluster.
    ///
    /// @throws IllegalStateException here and in all methods, if a check of the simulator fails
    public LoadTrial(int nodeCount) {
        this.nodeCount = nodeCount;
        run = new ClusterRun<>(1, its -> {
            its.useShards(1, 1);
            its.useAmpleBuffers();
            return new NodeCluster(
                    its,
                    Rules.ALL,
                    Draws.founding(its.chance(), nodeCount, partitionCount(nodeCount)),
                    new NodeCluster.Clocks(Draws.WALL_RIGHT_NANOS, true, LeaseTerms.NONE),
                    RouteConfig.DEFAULT,
                    _ -> config());
        });
        run.fleet().network().deliverWithin(DELAY_NANOS);
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            node.machine().heal();
            node.machine().disk().answerWithin(DELAY_NANOS);
            node.machine().store().answerWithin(DELAY_NANOS);
            run.start(node);
        }
        await("leaders", () -> NodeCluster.isServing(run));
        balance();
    }

    /// The least power of two that gives each node some seven leads, as nine nodes have with 64 partitions.
    public static int partitionCount(int nodeCount) {
        return Math.max(PARTITIONS_MIN, Integer.highestOneBit(2 * PARTITIONS_A_NODE * nodeCount - 1));
    }

    /// The defaults, but nodes are trusted after a second, so that the balancing takes little simulated time.
    private static NodeConfig config() {
        NodeConfig usual = NodeConfig.DEFAULT;
        ControllerConfig control = usual.controller();
        return new NodeConfig(
                usual.membership(),
                new ControllerConfig(
                        control.failAfterNanos(),
                        control.takeOverNanos(),
                        15 * SECOND,
                        control.setChangesMax(),
                        control.handOversMax()),
                usual.election(),
                usual.controlInterval(),
                usual.stuckAfter(),
                LeaseTerms.NONE,
                usual.logLimits(),
                RECYCLE_BYTES);
    }

    private void balance() {
        var loads = new EvenLoads();
        for (List<Change> pins = loads.next(run.metadata()); !pins.isEmpty(); pins = loads.next(run.metadata())) {
            long last = run.metadata().index() + pins.size();
            pins.forEach(NodeCluster.controller(run).orElseThrow().running()::propose);
            await("the pins", () -> run.metadata().index() >= last);
            await("the balanced replicas", this::areReplicasInPlace);
        }

        // Leads follow their pins after the replicas, and as far as the bound on their number allows.
        long index;
        do {
            index = run.metadata().index();
            run.pass(3 * SECOND / 2);
        } while (run.isClean() && run.metadata().index() > index);
        await("leaders", () -> NodeCluster.isServing(run));
    }

    private Placement placement() {
        return run.metadata().placements().byId().firstEntry().getValue();
    }

    private boolean areReplicasInPlace() {
        Placement placement = placement();
        if (placement.partitions().stream().anyMatch(PartitionState::isChanging)) return false;
        Ring ring = Ring.of(run.metadata());
        return IntStream.range(0, placement.partitions().size())
                .allMatch(number -> ring.replicas(placement, number)
                        .containsAll(
                                placement.partitions().get(number).current().nodes()));
    }

    /// Measures the writes, which arrive at random moments. They leave equal data on each node.
    public Work writes() {
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            SimShard shard = node.running().shards().getFirst();
            shard.charge(COSTS);
            connections.put(node.id(), new OpenConnection(node.running(), shard, 0, Connection.Kind.DIRECT));
        }
        long endNanos = run.nowNanos() + WARM_NANOS + WINDOW_NANOS;
        writeUntil(endNanos, placement());

        run.runUntil(endNanos - WINDOW_NANOS);
        List<Counts> before = counts();
        long answeredBefore = answeredCount;
        run.runUntil(endNanos);
        List<Counts> after = counts();
        double writes = (double) (answeredCount - answeredBefore) / nodeCount;
        await("the replies", () -> answeredCount == sentCount);

        return new Work(
                most(before, after, Counts::cpuNanos) / 1_000 / writes,
                most(before, after, Counts::frames) / writes,
                most(before, after, Counts::bytes) / writes,
                most(before, after, Counts::syncs) / writes);
    }

    private void writeUntil(long endNanos, Placement placement) {
        if (run.nowNanos() >= endNanos) return;
        String key = "key:" + run.chance().below(KEYS_A_NODE * nodeCount);
        int number = placement.spans().numberOf(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)));
        NodeId leader =
                placement.partitions().get(number).leader().orElseThrow().node();
        sentCount++;
        Objects.requireNonNull(connections.get(leader)).send(List.of("SET", key, VALUE), reply -> {
            if (!reply.equals(Reply.OK)) run.violate("a write was answered with " + reply);
            answeredCount++;
        });
        run.after(run.chance().between(0, 2 * SECOND / RATE / nodeCount), () -> writeUntil(endNanos, placement));
    }

    private List<Counts> counts() {
        return run.fleet().nodes().stream()
                .map(node -> {
                    SimThread thread = node.running().shards().getFirst().thread();
                    return new Counts(
                            thread.totalNanos(),
                            thread.frameCount(),
                            thread.frameBytes(),
                            node.machine().disk().syncCount());
                })
                .toList();
    }

    private static double most(List<Counts> before, List<Counts> after, ToLongFunction<Counts> figure) {
        return (double) IntStream.range(0, before.size())
                .mapToLong(node -> figure.applyAsLong(after.get(node)) - figure.applyAsLong(before.get(node)))
                .max()
                .orElseThrow();
    }

    /// Kills a node with the median number of replicas, after [#writes]. The cluster needs more than three nodes.
    ///
    /// @return the time from the decision that it is dead until its last replica is replaced
    public Duration repair() {
        run.fleet().processes().forEach(process -> {
            process.node().health().repairAfter(REPAIR_AFTER);
            process.limitMoves(() -> MOVE_BYTES_A_SECOND);
        });
        List<PartitionState> partitions = placement().partitions();
        NodeId controller = NodeCluster.controller(run).orElseThrow().id();
        NodeId victim = run.fleet().ids().stream()
                .filter(node -> !node.equals(controller))
                .sorted(Comparator.comparingLong(node ->
                        partitions.stream().filter(its -> its.involves(node)).count()))
                .toList()
                .get(nodeCount / 2);

        long[] deadNanos = {-1};
        long[] repairedNanos = {-1};
        run.onMetadata((Metadata _, Metadata after) -> {
            if (deadNanos[0] < 0 && after.members().conditionOf(victim).isDead()) deadNanos[0] = run.nowNanos();
            if (repairedNanos[0] < 0 && !after.isInvolved(victim)) repairedNanos[0] = run.nowNanos();
        });
        run.fleet().find(victim).orElseThrow().kill();
        await("the repair", () -> repairedNanos[0] >= 0);
        return Duration.ofNanos(repairedNanos[0] - deadNanos[0]);
    }

    private void await(String what, BooleanSupplier isSo) {
        if (run.await(isSo, 120 * SECOND, 100 * MILLISECOND)) return;
        throw new IllegalStateException(run.violation().orElse(nodeCount + " nodes have waited in vain for " + what));
    }
}
