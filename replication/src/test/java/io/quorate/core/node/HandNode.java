package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Message;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.Snapshots;
import io.quorate.core.node.diagnostics.LossDigest;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.ControlCodec;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableFigures;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A node that has only replicas, without the layers above them. The test advances its clock and delivers its
/// messages.
public final class HandNode implements NodeEnv {
    private record Task(long atNanos, long number, Runnable action) {}

    /// A control message that the node has sent.
    public record Said(NodeId to, ControlMessage message) {}

    private record Frame(NodeId to, byte[] bytes) {}

    final ProcessId self;
    public final Replicas replicas;
    public final List<Said> said = new ArrayList<>();
    /// Metadata as known to the node.
    private Metadata metadata;

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private final HandDisk disk = new HandDisk();
    private final List<Frame> frames = new ArrayList<>();
    private long nowNanos = Duration.ofDays(1).toNanos();
    private long taskCount;

    public HandNode(ProcessId self, Metadata metadata) {
        this.self = self;
        this.metadata = metadata;
        Recovered recovered = recovered();
        replicas = new Replicas(
                self,
                ShardId.FIRST,
                this,
                LeaseTerms.NONE,
                Rules.ALL,
                BarePartition::new,
                listener ->
                        new CommitLog(disk, new CommitLogConfig(1 << 16, 1 << 14, 2), recovered, Rules.ALL, listener));
        replicas.recover(Collections.emptyIterator());
    }

    private Recovered recovered() {
        try {
            return Recovery.run(disk, 0, Rules.ALL);
        } catch (DamagedLogException e) {
            throw new AssertionError(e);
        }
    }

    // ---- Metadata ----

    public Metadata metadata() {
        return metadata;
    }

    public void change(Change change) {
        metadata = apply(metadata, change);
    }

    public static ProcessId process(int number) {
        return new ProcessId(new NodeId(number), 1);
    }

    public static Newcomer newcomer(int number) {
        String name = "n" + number;
        return new Newcomer(
                process(number), new Description(name, List.of(name + ":7000"), "", 1).at(FeatureLevel.CURRENT));
    }

    /// A cluster of nodes named `n1`, `n2` and so on, with one partition.
    public static Metadata cluster(int nodes, Preset preset) {
        List<Newcomer> founders =
                IntStream.rangeClosed(1, nodes).mapToObj(HandNode::newcomer).toList();
        return Founding.metadata(Founding.formed(77, new Partitioning(1), founders, preset.table("default")));
    }

    public static Metadata apply(Metadata metadata, Change change) {
        return switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata after) -> after;
            case Metadata.Outcome.Refused(String reason) -> throw new AssertionError(reason);
        };
    }

    /// The only partition of a cluster.
    public static PartitionId partition(Metadata metadata) {
        List<PartitionId> all = new ArrayList<>();
        metadata.placements().forEach((id, _) -> all.add(id));
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    // ---- Steps of a test ----

    /// Sends a message, after encoding and decoding it.
    public void say(ShardId to, ControlMessage message) {
        assertThat(to.number()).isEqualTo(ShardId.FIRST);
        var sink = new ByteSink(64);
        ControlCodec.encode(message, sink);
        said.add(new Said(to.node(), ControlCodec.decode(new ByteSource(sink.toByteArray()))));
    }

    public BarePartition hosted(PartitionId partition) {
        return (BarePartition) replicas.host(partition.code());
    }

    public Replica replica(PartitionId partition) {
        return hosted(partition).replica();
    }

    public HandNode advance(Duration duration) {
        long until = nowNanos + duration.toNanos();
        while (true) {
            if (disk.stepIfAny()) continue;
            if (tasks.isEmpty() || tasks.peek().atNanos() > until) break;
            Task next = tasks.remove();
            nowNanos = Math.max(nowNanos, next.atNanos());
            next.action().run();
        }
        nowNanos = until;
        return this;
    }

    /// Delivers the messages between some nodes until none are left.
    public static void settle(HandNode... nodes) {
        do {
            for (HandNode node : nodes) node.deliverTo(nodes);
            for (HandNode node : nodes) node.advance(Duration.ZERO);
        } while (Arrays.stream(nodes).anyMatch(node -> !node.frames.isEmpty()));
    }

    private void deliverTo(HandNode... others) {
        List<Frame> now = List.copyOf(frames);
        frames.clear();
        for (Frame frame : now) {
            for (HandNode other : others)
                if (frame.to().equals(other.self.node())) other.replicas.receive(self.node(), frame.bytes());
        }
    }

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public long wallMicros() {
        return nowNanos / 1_000;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        tasks.add(new Task(nowNanos + delayNanos, ++taskCount, task));
    }

    @Override
    public void send(NodeId to, byte[] frame, boolean isUrgent) {
        frames.add(new Frame(to, frame));
    }

    @Override
    public void failed(String why) {
        throw new AssertionError(why);
    }

    /// A replica without a state above its log.
    static final class BarePartition implements HostedReplica, Replica.Listener, Snapshots {
        /// The ends of the leader's log that this replica was told, with their times: `3 at 86400000000000`.
        final List<String> marks = new ArrayList<>();

        private final Replica replica;

        BarePartition(ReplicaPorts ports) {
            replica = new Replica(ports, this, this, LogLimits.DEFAULT, Rules.ALL);
        }

        @Override
        public Replica replica() {
            return replica;
        }

        @Override
        public void recovered() {
            replica.recovered();
        }

        @Override
        public Reception receive(NodeId from, Message message) {
            return replica.receive(from, message);
        }

        @Override
        public void assign(Assignment assignment) {
            replica.assign(assignment);
        }

        @Override
        public void retire(long epoch) {
            replica.retire(epoch);
        }

        @Override
        public void tick() {
            replica.tick();
        }

        @Override
        public void handOver(NodeId successor) {}

        @Override
        public Optional<NodeId> successor() {
            return Optional.empty();
        }

        @Override
        public long storedOffset() {
            return 0;
        }

        @Override
        public void marked(long end, long asOfNanos) {
            marks.add(end + " at " + asOfNanos);
        }

        /// Reports a single write, for every table.
        @Override
        public void measured(String table, TableFigures into) {
            into.writes().record(5);
        }

        @Override
        public void endTurn() {
            replica.endTurn();
        }

        @Override
        public void appended(Entry entry) {}

        @Override
        public void cut(long after) {}

        @Override
        public void committed(long offset) {}

        @Override
        public void serving(long epoch) {}

        @Override
        public void deposed(long epoch) {}

        @Override
        public void reached() {}

        @Override
        public byte[] digest(byte[] payload, int valueBytesMax) {
            return LossDigest.of(payload, valueBytesMax);
        }

        // Snapshots: not used by any test.

        @Override
        public void open(Consumer<View> then) {}

        @Override
        public Optional<Unfinished> unfinished() {
            return Optional.empty();
        }

        @Override
        public void begin(Snapshot snapshot) {}

        @Override
        public void receive(SnapshotChunk chunk, Runnable then) {}

        @Override
        public void install(Runnable then) {}

        @Override
        public void discard() {}

        @Override
        public void drop(Runnable then) {
            then.run();
        }
    }
}
