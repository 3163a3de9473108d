package io.quorate.sim.cluster.moves;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.log.LogLimits;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Writes that never pause, to a table that is larger than the memory of the logs, and faster than `move-rate`. They go
/// on when the faults end. Checked under that load: each copy catches up, and a split and a relocation end.
///
/// The workload has to come first, because the checks of other workloads need a cluster at rest.
public final class SteadyWrites implements ClusterWorkload {
    public static final String CAUGHT_UP = "a copy catches up under steady writes";

    private static final String TABLE = "steady";
    private static final int KEYS = 150;
    private static final int WRITERS = 4;

    /// With the pause, 20 kB a second.
    private static final String VALUE = "v".repeat(1_000);

    private static final long PAUSE_NANOS = 50_000_000;
    private static final long MOVE_BYTES_A_SECOND = 15_000;
    private static final int LOG_BYTES = 30_000;
    private static final long LOOK_NANOS = 200_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Callers callers;
    private final List<NodeClient> writers;
    private int count;
    private boolean isOver;

    public SteadyWrites(ClusterRun<NodeProcess> run) {
        this.run = run;
        callers = new Callers(run);
        writers = Stream.generate(callers::newClient).limit(WRITERS).toList();
    }

    /// A configuration whose logs keep the writes of a few seconds, as those of a busy node do.
    public static NodeConfig withShortLogs(NodeConfig drawn) {
        return withShortLogs(drawn, LOG_BYTES);
    }

    /// As above, with another [LogLimits#viewBytesMax].
    public static NodeConfig withShortLogs(NodeConfig drawn, long viewBytesMax) {
        return new NodeConfig(
                drawn.membership(),
                drawn.controller(),
                drawn.election(),
                drawn.controlInterval(),
                drawn.stuckAfter(),
                drawn.leaseTerms(),
                new LogLimits(256 << 10, 4 << 20, 4_000, viewBytesMax),
                LOG_BYTES);
    }

    @Override
    public void begin() {
        run.fleet().processes().forEach(this::limitMoves);
        run.onStart(this::limitMoves);
        callers.create(TABLE + " partition=range", this::write);
    }

    private void limitMoves(NodeProcess process) {
        process.limitMoves(() -> isOver ? 0 : MOVE_BYTES_A_SECOND * run.shardCount());
    }

    private void write() {
        if (isOver) return;
        writers.stream()
                .filter(writer -> !writer.isWaiting())
                .findFirst()
                .ifPresent(writer -> callers.ask(writer, "SET " + TABLE + ":" + count++ % KEYS + " " + VALUE, _ -> {}));
        run.after(PAUSE_NANOS, this::write);
    }

    @Override
    public void check() {
        require(() -> count > 0, "the table is not created");
        boolean wasBehind = !isEachCopyClose();
        require(this::isEachCopyClose, "a copy does not catch up");
        if (wasBehind && run.isClean()) run.count(CAUGHT_UP);
        order(
                () -> owners().anyMatch(id -> run.metadata()
                        .placements()
                        .spanOf(id)
                        .orElseThrow()
                        .from()
                        .endsWith("5")),
                "TABLE SPLIT steady steady:5");
        order(
                () -> owners().allMatch(PartitionId::isWhole) && NodeCluster.isOpen(run, TABLE),
                "TABLE ALTER steady partition=one");
        isOver = true;
        callers.awaitIdle();
    }

    private void order(BooleanSupplier isDone, String command) {
        NodeClient operator = callers.newClient();
        require(
                () -> {
                    if (isDone.getAsBoolean()) return true;
                    if (!operator.isWaiting()) callers.ask(operator, command, _ -> {});
                    return false;
                },
                command + " does not end");
    }

    private void require(BooleanSupplier isSo, String otherwise) {
        if (run.isClean() && !run.await(isSo, 2 * PATIENCE_NANOS, LOOK_NANOS))
            run.violate(otherwise + " while the writes go on");
    }

    private Stream<PartitionId> owners() {
        Metadata now = run.metadata();
        return now
                .tables()
                .find(TABLE)
                .flatMap(entry -> now.placements().of(entry.table().placement()))
                .stream()
                .flatMap(placement -> placement.spans().owners().stream()
                        .map(owner -> new PartitionId(placement.id(), owner.number())));
    }

    /// True if no running replica or learner lacks more than the writes that are under way.
    private boolean isEachCopyClose() {
        return owners().allMatch(id -> {
            PartitionState state = run.metadata().placements().find(id).orElseThrow();
            long due = run.oracle(id.code()).committedCount() - WRITERS;
            return run.fleet()
                    .processes()
                    .filter(process -> state.involves(process.self().node()))
                    .allMatch(process -> process.copyOf(id.code()) instanceof HostedReplica copy
                            && copy.replica().log().end().offset() >= due);
        });
    }
}
