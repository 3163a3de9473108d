package io.quorate.sim.cluster.quorum;

import io.quorate.core.control.metadata.Seat;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.QuorumCodec;
import io.quorate.core.quorum.QuorumEnv;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.quorum.Seats;
import io.quorate.core.quorum.Stamps;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.fault.QuorumAudit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A process with the replica alone: its rows are in a [CellDisk], which loses what real disks may lose.
final class BareQuorumProcess implements QuorumProcess, QuorumEnv {
    private static final long BEAT_NANOS = 200_000_000;
    /// Silence after which a node counts as down.
    private static final long SILENCE_NANOS = 1_500_000_000;

    private static final byte[] BEAT = {0};

    private final SimNodeEnv env;
    private final SeatPlan.Knowledge knowledge;
    private final CellDisk disk;
    private final QuorumAudit audit;
    private final Settings settings;
    private final Map<NodeId, Long> heard = new TreeMap<>();
    private final long beganNanos;
    private Stamps stamps;
    private @Nullable QuorumReplica replica;
    /// Number of replicas that this process has had.
    private int replicaCount;

    BareQuorumProcess(
            SimNodeEnv env, SeatPlan.Knowledge knowledge, CellDisk disk, QuorumAudit audit, Settings settings) {
        this.env = env;
        this.knowledge = knowledge;
        this.disk = disk;
        this.audit = audit;
        this.settings = settings;
        beganNanos = env.monotonicNanos();
        stamps = newStamps();
        knowledge.restart();
        learn();
        beat();
        tick();
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    @Override
    public Optional<QuorumReplica> replica() {
        return Optional.ofNullable(replica);
    }

    @Override
    public boolean isStoreSound() {
        return true;
    }

    @Override
    public long version() {
        return knowledge.version();
    }

    @Override
    public Edits edits() {
        return new Edits(stamps, settings.rules());
    }

    @Override
    public SortedMap<RowKey, Cell> rows() {
        return disk.rows();
    }

    @Override
    public List<Discard> discards() {
        return disk.discards();
    }

    private Stamps newStamps() {
        ProcessId writer = settings.rules().hold(Rule.EVERY_COPY_IS_A_WRITER)
                ? Stamps.writer(env.self(), replicaCount++)
                : new ProcessId(env.self().node(), 1);
        return new Stamps(writer, this::wallMillis, settings.config().skewMax().toMillis());
    }

    /// Learns the newest replica sets, sooner or later.
    private void learn() {
        Optional<Seat> before = knowledge.seat();
        knowledge.learn();
        if (!knowledge.seat().equals(before)) {
            disk.clear();
            replica = null;
        }
        Seats seats = knowledge.seats();
        if (!seats.all().contains(env.self().node())) {
            replica = null;
        } else if (replica == null) {
            stamps = newStamps();
            replica = new QuorumReplica(
                    env.self(),
                    seats,
                    0,
                    HashSlot.COUNT,
                    settings.readers(),
                    settings.writers(),
                    disk.open(env.life()),
                    stamps,
                    this,
                    settings.config(),
                    settings.rules());
            replica.start();
        } else {
            replica.seats(seats);
        }
        env.life().after(knowledge.delayNanos(), this::learn);
    }

    private void beat() {
        for (NodeId node : knowledge.nodes()) if (!node.equals(env.self().node())) env.send(node, BEAT, false);
        env.life().after(BEAT_NANOS, this::beat);
    }

    private void tick() {
        if (replica != null) {
            replica.tick();
            audit(replica);
        }
        env.life().after(QuorumReplica.TICK_NANOS, this::tick);
    }

    private void audit(QuorumReplica running) {
        if (running.isFilled(version())) audit.filled(knowledge.seats(), settings.writers());
        // Later versions have replicas that adopt the floor of another before their clock follows.
        if (running.isReady() && running.latestTime() < disk.marks().floor() && version() == 1) {
            throw new IllegalStateException(env.self() + " may stamp writes below the time that it has promised");
        }
    }

    // ---- Frames ----

    @Override
    public void receive(NodeId from, byte[] frame) {
        heard.put(from, env.monotonicNanos());
        if (frame.length <= 1 || replica == null) return;
        QuorumMessage message = QuorumCodec.decode(new ByteSource(frame));
        audit.receive(replica, from, message, env.self().start(), version(), disk.marks());
        audit(replica);
    }

    @Override
    public void succeeded() {
        audit.succeeded();
    }

    @Override
    public void send(NodeId to, QuorumMessage message) {
        audit.sent(to, message);
        var sink = new ByteSink(100);
        QuorumCodec.encode(message, sink);
        env.send(to, sink.toByteArray(), false);
    }

    @Override
    public boolean isReachable(NodeId node) {
        return env.monotonicNanos() - heard.getOrDefault(node, beganNanos) < SILENCE_NANOS;
    }

    // ---- Time ----

    @Override
    public long monotonicNanos() {
        return env.monotonicNanos();
    }

    @Override
    public long wallMillis() {
        return env.wallMicros() / 1_000;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        env.schedule(delayNanos, task);
    }
}
