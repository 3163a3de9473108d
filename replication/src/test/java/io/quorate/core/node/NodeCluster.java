package io.quorate.core.node;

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
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Freshness;
import io.quorate.core.log.Message;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.HandStore;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableFigures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A cluster of complete nodes, with partitions that have a log and no state. Disks work at once, and a frame takes a
/// millisecond.
final class NodeCluster {
    private static final long FRAME_NANOS = 1_000_000;

    /// Time in which a leader makes its successor ready.
    private static final long PREPARATION_NANOS = 30_000_000;

    private static final CommitLogConfig LOG = new CommitLogConfig(1 << 20, 1 << 18, 2);

    private record Task(long atNanos, long number, Machine machine, Runnable action) {}

    private record Link(long from, long to) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private final SortedMap<Long, Machine> machines = new TreeMap<>();
    private final List<Link> cut = new ArrayList<>();
    private final Change.Formed formed;
    private final IntFunction<Newcomer> introductions;
    private long nowNanos = Duration.ofDays(1).toNanos();
    private long taskCount;

    /// How long leaders were ready to hand over before the next epoch began, nanoseconds.
    private final List<Long> handOverNanos = new ArrayList<>();

    /// Starts nodes 1 to `founders`, which form a cluster.
    NodeCluster(int founders, int partitions) {
        this(founders, partitions, HandNode::newcomer);
    }

    /// @param introductions how the node with a number introduces itself
    NodeCluster(int founders, int partitions, IntFunction<Newcomer> introductions) {
        this.introductions = introductions;
        List<Newcomer> newcomers =
                IntStream.rangeClosed(1, founders).mapToObj(introductions).toList();
        formed = Founding.formed(77, new Partitioning(partitions), newcomers, Preset.STRONG.table("default"));
        for (Newcomer founder : newcomers) start(founder, new HandDisk(), new HandStore(), true);
    }

    private void start(Newcomer newcomer, HandDisk disk, HandStore store, boolean isFounder) {
        List<NodeId> contacts = isFounder ? List.of() : List.of(new NodeId(1), new NodeId(2));
        var setup = new NodeSetup(
                newcomer, isFounder ? Optional.of(formed) : Optional.empty(), contacts, NodeConfig.DEFAULT);
        var machine = new Machine(setup, disk, store);
        machines.put(newcomer.process().node().value(), machine);
        machine.begin();
    }

    /// Starts a node that asks nodes 1 and 2 to be let in.
    void join(int number) {
        start(introductions.apply(number), new HandDisk(), new HandStore(), false);
    }

    /// Ends a process; its disk remains.
    void crash(int number) {
        machine(number).isUp = false;
    }

    /// Ends a process while its machine runs, so that the other nodes are told at once.
    void kill(int number) {
        crash(number);
        ProcessId ended = machine(number).setup.newcomer().process();
        for (Machine other : machines.values()) other.schedule(FRAME_NANOS, () -> other.node.ended(ended));
    }

    /// Starts the next process of a node, after a power failure.
    void restart(int number) {
        restart(number, machine(number).setup.newcomer().description());
    }

    /// As [#restart(int)], with another description.
    void restart(int number, Description description) {
        Machine former = machine(number);
        former.isUp = false;
        Newcomer before = former.setup.newcomer();
        var process = new ProcessId(before.process().node(), before.process().start() + 1);
        start(
                new Newcomer(process, description),
                former.disk.afterPowerCut(),
                former.store.afterCrash(),
                former.setup.founding().isPresent());
    }

    /// Loses all frames between two nodes.
    void cut(int one, int other) {
        cut.add(new Link(one, other));
        cut.add(new Link(other, one));
    }

    void heal() {
        cut.clear();
    }

    Node node(int number) {
        return machine(number).node;
    }

    /// The metadata as a node knows it.
    Metadata metadata(int number) {
        return node(number).metadata();
    }

    List<Long> handOverNanos() {
        return handOverNanos;
    }

    private Machine machine(long number) {
        return Objects.requireNonNull(machines.get(number));
    }

    void run(Duration duration) {
        long until = nowNanos + duration.toNanos();
        while (!tasks.isEmpty() && tasks.element().atNanos() <= until) {
            Task task = tasks.remove();
            nowNanos = Math.max(nowNanos, task.atNanos());
            if (!task.machine().isUp) continue;
            task.action().run();
            task.machine().work();
        }
        nowNanos = until;
    }

    /// Runs until a condition holds.
    ///
    /// @return how long that took, to a tenth of a second
    Duration runUntil(Predicate<NodeCluster> condition, Duration atMost) {
        Duration taken = Duration.ZERO;
        while (!condition.test(this)) {
            if (taken.compareTo(atMost) >= 0) throw new AssertionError("not within " + atMost);
            run(Duration.ofMillis(100));
            taken = taken.plusMillis(100);
        }
        return taken;
    }

    /// True if all running nodes know the same metadata, and each partition has a leader that serves.
    boolean isServing() {
        List<Machine> up =
                machines.values().stream().filter(machine -> machine.isUp).toList();
        Metadata metadata = up.getFirst().node.metadata();
        if (metadata.index() == 0) return false;
        if (!up.stream().allMatch(machine -> machine.node.metadata().equals(metadata))) return false;
        boolean[] isServing = {true};
        metadata.placements()
                .forEach((id, state) -> isServing[0] &= state.leader()
                        .map(ProcessId::node)
                        .map(node -> machine(node.value()))
                        .filter(machine -> machine.isUp && machine.isServing(id, state.epoch()))
                        .isPresent());
        return isServing[0];
    }

    /// Appends an entry to each partition, through its leader.
    void write() {
        for (Machine machine : machines.values()) {
            if (!machine.isUp) continue;
            machine.node.replicas().forEachReplica((hosted, code) -> {
                Reign reign = hosted.replica().reign();
                if (code == PartitionId.SYSTEM.code() || reign == null) return;
                reign.append(new byte[] {1, 2, 3}, false, true);
                machine.node.replicas().touch(code);
            });
        }
    }

    private final class Machine implements NodeEnv {
        private final NodeSetup setup;
        private final HandDisk disk;
        private final HandStore store;
        private final Recovered recovered;
        private final Node node;
        private boolean isUp = true;

        Machine(NodeSetup setup, HandDisk disk, HandStore store) {
            this.setup = setup;
            this.disk = disk;
            this.store = store;
            recovered = recovered();
            node = new Node(
                    setup,
                    this,
                    LocalShards.NONE,
                    ports -> new Partition(this, ports),
                    listener -> new CommitLog(disk, LOG, recovered, Rules.ALL, listener),
                    store,
                    new SplittableRandom(setup.newcomer().process().node().value()),
                    Rules.ALL);
        }

        private Recovered recovered() {
            try {
                return Recovery.run(disk, Recycling.notedLsn(store), Rules.ALL);
            } catch (DamagedLogException e) {
                throw new AssertionError(e);
            }
        }

        void begin() {
            node.recover(recovered.records());
            work();
        }

        /// Lets the disk and the store complete everything that they were asked for.
        void work() {
            boolean hasWorked = true;
            while (hasWorked) hasWorked = disk.stepIfAny() || store.step();
        }

        boolean isServing(PartitionId id, long epoch) {
            HostedReplica hosted = node.replicas().replica(id.code());
            Reign reign = hosted == null ? null : hosted.replica().reign();
            return reign != null && reign.isServing() && reign.epoch() == epoch;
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
            tasks.add(new Task(nowNanos + delayNanos, ++taskCount, this, task));
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            NodeId self = setup.newcomer().process().node();
            Machine target = machines.get(to.value());
            if (target == null || cut.contains(new Link(self.value(), to.value()))) return;
            tasks.add(new Task(nowNanos + FRAME_NANOS, ++taskCount, target, () -> target.node.receive(self, frame)));
        }

        @Override
        public int level(NodeId other) {
            Machine its = machines.get(other.value());
            return its != null && its.isUp ? its.setup.newcomer().description().level() : 0;
        }

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }

    /// A partition without keys: its leader can always hand over, and tables close at once.
    private final class Partition implements HostedReplica {
        private final Machine machine;
        private final PartitionId id;
        private final HandNode.BarePartition bare;
        private Optional<NodeId> successor = Optional.empty();
        private boolean isPreparing;
        private long readyNanos;
        private final Freshness freshness = new Freshness();

        Partition(Machine machine, ReplicaPorts ports) {
            this.machine = machine;
            id = PartitionId.of(ports.partition());
            bare = new HandNode.BarePartition(ports);
        }

        @Override
        public Replica replica() {
            return bare.replica();
        }

        @Override
        public void recovered() {
            bare.recovered();
        }

        @Override
        public Reception receive(NodeId from, Message message) {
            return bare.receive(from, message);
        }

        @Override
        public void assign(Assignment assignment) {
            if (successor.isPresent()) handOverNanos.add(nowNanos - readyNanos);
            successor = Optional.empty();
            bare.assign(assignment);
        }

        @Override
        public void retire(long epoch) {
            bare.retire(epoch);
        }

        @Override
        public void tick() {
            bare.tick();
        }

        @Override
        public void handOver(NodeId to) {
            if (isPreparing || successor.isPresent()) return;
            isPreparing = true;
            machine.schedule(PREPARATION_NANOS, () -> {
                isPreparing = false;
                if (replica().reign() == null) return;
                successor = Optional.of(to);
                readyNanos = nowNanos;
                machine.node.replicas().touch(id.code());
            });
        }

        @Override
        public Optional<NodeId> successor() {
            return successor;
        }

        @Override
        public void marked(long end, long asOfNanos) {
            freshness.marked(end, asOfNanos, appliedOffset());
        }

        @Override
        public boolean hasAllUntil(long nanos) {
            freshness.applied(appliedOffset());
            return freshness.isReached(nanos);
        }

        @Override
        public long storedOffset() {
            return 0;
        }

        @Override
        public void measured(String table, TableFigures into) {
            bare.measured(table, into);
        }

        @Override
        public List<Change> done() {
            Reign reign = replica().reign();
            if (reign == null || !reign.isServing()) return List.of();
            Metadata metadata = machine.node.metadata();
            List<Change> done = new ArrayList<>();
            for (TableEntry entry : metadata.tables().byName().values()) {
                boolean isHere = metadata.placements()
                        .of(metadata.tables().closing(entry).placement())
                        .map(Placement::id)
                        .filter(placement -> placement == id.placement())
                        .isPresent();
                if (isHere && new TreeSet<>(entry.open()).contains(id.number())) {
                    done.add(new Change.TableClosed(entry.table().name(), entry.version(), id.number()));
                }
            }
            return done;
        }

        @Override
        public void endTurn() {
            bare.endTurn();
        }
    }
}
