package io.quorate.sim.cluster;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.Seating;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.merge.Cell;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.Found;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.Elsewhere;
import io.quorate.core.shard.LeaderlessPartition;
import io.quorate.core.shard.ReplicatedPartition;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.SlotRange;
import io.quorate.core.store.RowKey;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A process whose replica has the real shard below it: commit log, rows, store and recovery.
final class HostedQuorumProcess implements QuorumProcess, ReplicatedPartition.Surroundings {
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
    private final ClusterShard shard;
    private final QuorumConfig config;
    private final Map<NodeId, Long> heard = new TreeMap<>();
    private final long beganNanos;
    private @Nullable LeaderlessPartition partition;
    private SortedMap<RowKey, Cell> rows = new TreeMap<>();
    private List<Discard> discards = List.of();

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    HostedQuorumProcess(
            ProcessId self,
            Life life,
            Machine machine,
            SeatPlan.Knowledge knowledge,
            Settings settings,
            Chance chance,
            Surroundings around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.knowledge = knowledge;
        store = machine.store();
        config = settings.config();
        beganNanos = env.monotonicNanos();
        Recovered recovered = machine.recover(Rules.ALL);
        var logConfig = Draws.log(chance);
        List<CommitLog> log = new ArrayList<>(1);
        replicas = new Replicas(
                self,
                env,
                LeaseTerms.NONE,
                settings.rules(),
                ports -> {
                    throw new IllegalStateException("partition " + ports.partition() + " has a leader");
                },
                listener -> {
                    log.add(new CommitLog(machine.disk(), logConfig, recovered, Rules.ALL, listener));
                    return log.getFirst();
                });
        var shardConfig = new ShardConfig(
                ShardConfig.Durability.FSYNC,
                chance.oneOf(List.of(0L, 2_000L, 10_000_000L)),
                chance.oneOf(List.of(20_000L, 10_000_000L)),
                4L * logConfig.segmentBytes(),
                Duration.ofSeconds(1));
        shard = new ClusterShard(
                new SimShardEnv(self, life, machine.clocks(), chance, around),
                List.of(),
                machine.store(),
                log.getFirst(),
                shardConfig,
                settings.rules(),
                (_, _, _, _, _) -> {},
                new OneTable(new Partitioning(1), settings.table()),
                this,
                Elsewhere.NONE);
        replicas.onLeaderless(this::host);
        replicas.reachedIf(this::isReachable);
        for (int known : machine.store().applied().keySet()) if (known == PARTITION) replicas.host(known);
        replicas.recover(recovered.records());
        long everyBytes = chance.oneOf(List.of(1_000L, 10_000L, 4L * logConfig.segmentBytes()));
        new Recycling(env, machine.store(), replicas, everyBytes).begin();
        shard.start();
        knowledge.restart();
        learn();
        beat();
        look();
    }

    private LeaderlessCopy host(LeaderlessPorts ports) {
        LeaderlessPartition made = shard.host(new SlotRange(0, HashSlot.COUNT), new Configured(ports, config));
        partition = made;
        return made;
    }

    /// The ports of a copy, with the times of this run.
    private record Configured(LeaderlessPorts ports, QuorumConfig config) implements LeaderlessPorts {
        @Override
        public ProcessId self() {
            return ports.self();
        }

        @Override
        public int partition() {
            return ports.partition();
        }

        @Override
        public void send(NodeId to, QuorumMessage message) {
            ports.send(to, message);
        }

        @Override
        public boolean isReachable(NodeId node) {
            return ports.isReachable(node);
        }

        @Override
        public boolean isGone(NodeId node) {
            return ports.isGone(node);
        }

        @Override
        public OptionalLong skewMillis() {
            return ports.skewMillis();
        }

        @Override
        public void touch() {
            ports.touch();
        }
    }

    @Override
    public SimNodeEnv env() {
        return env;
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
        replica()
                .filter(QuorumReplica::isReady)
                .ifPresent(replica ->
                        replica.read(CellRow.startOf(0), CellRow.startOf(HashSlot.COUNT), ROWS_MAX, 1, new Answer<>() {
                            @Override
                            public void done(Found found, SortedSet<NodeId> replicas) {
                                rows = new TreeMap<>(found.rows());
                            }

                            @Override
                            public void uncertain(String why) {
                                // The next look may succeed.
                            }

                            @Override
                            public void refused(String why) {
                                // The next look may succeed.
                            }
                        }));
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
            ((LeaderlessCopy) replicas.host(PARTITION)).seated(seating);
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
        if (frame.length > BEAT.length) replicas.receive(from, frame);
    }

    private boolean isReachable(NodeId node) {
        return env.monotonicNanos() - heard.getOrDefault(node, beganNanos) < SILENCE_NANOS;
    }

    // ---- Callbacks of the shard ----

    @Override
    public void touch(int number) {
        replicas.touch(number);
    }

    @Override
    public void serving(int number, Assignment assignment) {
        throw new IllegalStateException("partition " + number + " has a leader");
    }
}
