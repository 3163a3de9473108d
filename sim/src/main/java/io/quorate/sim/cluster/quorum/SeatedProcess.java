package io.quorate.sim.cluster.quorum;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.shard.leaderless.LeaderlessPartition;
import io.quorate.core.store.RowKey;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A whole node as a [QuorumProcess]: a [SeatPlan] names the replicas, and the checks see the copy's rows.
final class SeatedProcess implements QuorumProcess {
    private static final int PARTITION = new PartitionId(PartitionId.LEADERLESS_MIN, 0).code();
    private static final long BEAT_NANOS = 200_000_000;
    /// Silence after which a node counts as down.
    private static final long SILENCE_NANOS = 1_500_000_000;

    private static final byte[] BEAT = {0};
    private static final long LOOK_NANOS = 400_000_000;
    private static final int ROWS_MAX = 100_000;

    private final SimNodeEnv env;
    private final SimStore store;
    private final SeatPlan.Knowledge knowledge;
    private final Replicas replicas;
    private final NodeProcess process;
    private final Map<NodeId, Long> heard = new TreeMap<>();
    private final long beganNanos;
    private @Nullable LeaderlessPartition partition;
    private SortedMap<RowKey, Cell> rows = new TreeMap<>();
    private List<Discard> discards = List.of();

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    SeatedProcess(
            ProcessId self,
            Life life,
            Machine machine,
            SeatPlan.Knowledge knowledge,
            Settings settings,
            Chance chance,
            ClusterRun<?> around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.knowledge = knowledge;
        store = machine.store();

        beganNanos = env.monotonicNanos();
        var whole = new Partitioning(1);
        var control = new NodeProcess.Control.Simulated(new OneTable(whole, settings.table()), List.of());
        process = new NodeProcess(
                env,
                machine,
                new NodeProcess.Settings(
                        control,
                        whole,
                        Draws.idleNode(chance, settings.config()),
                        RouteConfig.DEFAULT,
                        false,
                        settings.rules()),
                chance);
        replicas = process.node().replicas();
        replicas.reachedIf(this::isReachable);
        partition = (LeaderlessPartition) replicas.find(PARTITION);
        knowledge.restart();
        learn();
        beat();
        look();
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    /// Limits the pace at which new replicas take their rows.
    void fillAt(LongSupplier bytesASecond) {
        process.limitMoves(bytesASecond);
    }

    // ---- The copy ----

    @Override
    public Optional<QuorumReplica> replica() {
        return Optional.ofNullable(partition).flatMap(LeaderlessPartition::running);
    }

    @Override
    public boolean isStoreSound() {
        return store.isSound();
    }

    @Override
    public long version() {
        return knowledge.version();
    }

    @Override
    public Edits edits() {
        if (partition == null) throw new IllegalStateException("no copy");
        return partition.edits();
    }

    @Override
    public SortedMap<RowKey, Cell> rows() {
        return Collections.unmodifiableSortedMap(rows);
    }

    @Override
    public List<Discard> discards() {
        return discards;
    }

    /// Reads the own rows again and again, once the storm is over.
    private void look() {
        env.life().after(LOOK_NANOS, this::look);
        if (knowledge.isStorm()) return;
        if (partition != null) lookForDiscards(partition, Optional.empty(), new ArrayList<>());
        // If the read fails, the next look may succeed.
        var answer = new LocalRead(found -> rows = new TreeMap<>(found.rows()), () -> {});
        replica()
                .filter(QuorumReplica::isReady)
                .ifPresent(replica ->
                        replica.read(CellRow.startOf(0), CellRow.startOf(HashSlot.COUNT), ROWS_MAX, 1, answer));
    }

    private void lookForDiscards(LeaderlessPartition in, Optional<RowKey> from, List<Discard> found) {
        in.discards(from, part -> {
            found.addAll(part.discards());
            if (part.next().isPresent()) lookForDiscards(in, part.next(), found);
            else discards = found;
        });
    }

    /// Learns the newest replica sets, sooner or later.
    private void learn() {
        Seating seating = knowledge.learn();
        if (seating.of(env.self().node()).isPresent()) {
            partition = (LeaderlessPartition) replicas.host(PARTITION);
            partition.seated(seating);
        } else if (partition != null) {
            partition.dismiss();
        }
        env.life().after(knowledge.delayNanos(), this::learn);
    }

    // ---- Frames ----

    private void beat() {
        for (NodeId node : knowledge.nodes()) if (!node.equals(env.self().node())) env.send(node, BEAT, false);
        env.life().after(BEAT_NANOS, this::beat);
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        heard.put(from, env.monotonicNanos());
        if (frame.length > BEAT.length) process.receive(from, frame);
    }

    private boolean isReachable(NodeId node) {
        return env.monotonicNanos() - heard.getOrDefault(node, beganNanos) < SILENCE_NANOS;
    }
}
