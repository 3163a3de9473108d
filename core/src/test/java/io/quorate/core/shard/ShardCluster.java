package io.quorate.core.shard;

import io.quorate.core.command.Layout;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.HandStore;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// A test cluster of three complete shards. The test decides when frames arrive and disks work.
///
/// The cluster has two partitions, each with half of the slots. Keys that begin with `fast:` belong to a table
/// of their own.
final class ShardCluster {
    static final int PARTITIONS = 2;
    /// The slot map of both tables. Partitions are numbered from 1; 0 is the control plane's partition.
    static final SlotMap MAP = new TwoTables(true);
    /// As [#MAP], but the partitions are not in the slot map that clients see.
    static final SlotMap OFF_THE_MAP = new TwoTables(false);

    private static final Partitioning PARTITIONING = new Partitioning(PARTITIONS);
    private static final int STEPS_MAX = 100_000;

    private record TwoTables(boolean isOfDefault) implements SlotMap {
        @Override
        public Table tableOf(byte[] key) {
            boolean isFast = new String(key, StandardCharsets.UTF_8).startsWith("fast:");
            return isFast ? Preset.FAST.table("fast") : Preset.STRONG.table("default");
        }

        @Override
        public int partitionOf(Table table, int slot) {
            return 1 + PARTITIONING.partitionOf(slot);
        }

        @Override
        public boolean isOfDefault(int partition) {
            return isOfDefault;
        }

        @Override
        public List<Layout.Area> partitions() {
            return IntStream.rangeClosed(1, PARTITIONS)
                    .mapToObj(partition ->
                            new Layout.Area(partition, slotsOf(partition).first(), PARTITIONING.slotCount()))
                    .toList();
        }

        @Override
        public List<Table> tablesOf(int partition) {
            return List.of(Preset.STRONG.table("default"), Preset.FAST.table("fast"));
        }

        @Override
        public long version() {
            return 0;
        }

        @Override
        public List<TableEntry> underWay(int partition) {
            return List.of();
        }
    }

    /// A frame that was sent and has not arrived.
    private record Letter(long from, long to, byte[] frame) {}

    private final List<ClusterNode> nodes = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private final TreeSet<Long> isolated = new TreeSet<>();

    ShardCluster(Rules rules) {
        this(rules, _ -> MAP);
    }

    /// @param maps each node's map of the tables
    ShardCluster(Rules rules, LongFunction<SlotMap> maps) {
        for (long id = 1; id <= 3; id++) {
            var self = new ProcessId(new NodeId(id), 1);
            var map = maps.apply(id);
            nodes.add(new ClusterNode(self, new HandDisk(), new HandStore(), new HandEnv(0), rules, map, this::send));
        }
    }

    static int partitionOf(int slot) {
        return 1 + PARTITIONING.partitionOf(slot);
    }

    static SlotRange slotsOf(int partition) {
        return new SlotRange(PARTITIONING.firstSlot(partition - 1), PARTITIONING.slotCount());
    }

    private void send(long from, long to, byte[] frame) {
        letters.add(new Letter(from, to, frame));
    }

    ClusterNode node(long id) {
        return nodes.get((int) id - 1);
    }

    /// Makes a node the leader of all partitions, in a new epoch.
    ShardCluster hand(long epoch, long id) {
        for (ClusterNode node : nodes) {
            if (isolated.contains(node.self.node().value()) && node != node(id)) continue;
            hand(epoch, id, node);
        }
        return this;
    }

    /// Makes a node the leader of all partitions, in an epoch of which no other node knows yet.
    void handToItselfAlone(long epoch, long id) {
        hand(epoch, id, node(id));
    }

    private void hand(long epoch, long id, ClusterNode told) {
        for (int partition = 1; partition <= PARTITIONS; partition++) told.assign(partition, assignment(epoch, id));
    }

    private Assignment assignment(long epoch, long id) {
        return new Assignment(epoch, node(id).self, replicas(), List.of());
    }

    List<NodeId> replicas() {
        return LongStream.rangeClosed(1, 3).mapToObj(NodeId::new).toList();
    }

    /// Makes a node the leader of one partition, and runs everything that follows.
    ShardCluster lead(int partition, long epoch, long id) {
        for (ClusterNode node : nodes) node.assign(partition, assignment(epoch, id));
        return settle();
    }

    /// Makes a node the leader of all partitions, and runs everything that follows.
    ShardCluster lead(long epoch, long id) {
        hand(epoch, id).settle();
        return this;
    }

    /// Gives every node copies of the partitions without leaders.
    ShardCluster seat() {
        nodes.forEach(node -> node.seat(1, 2, 3));
        return rest();
    }

    /// Cuts a node off. Frames from and to this node are lost, including those already sent.
    void isolate(long id) {
        isolated.add(id);
    }

    void heal() {
        isolated.clear();
    }

    /// Starts a node anew with existing rows.
    void furnish(long id, HandStore store) {
        nodes.set((int) id - 1, node(id).with(store));
    }

    /// Restarts a node after a power failure.
    void powerCycle(long id) {
        nodes.set((int) id - 1, node(id).afterPowerCut());
    }

    /// Runs all pending tasks of a node, while no frames arrive anywhere.
    void work(long id) {
        for (int i = 0; i < STEPS_MAX; i++) if (!node(id).step()) return;
        throw new AssertionError("never comes to rest");
    }

    /// Duplicates all frames that have not arrived.
    void doubleFrames() {
        letters.addAll(List.copyOf(letters));
    }

    /// Drops all frames that have not arrived.
    void loseFrames() {
        letters.clear();
    }

    /// Delivers all frames that have been sent so far.
    void deliver() {
        List<Letter> now = List.copyOf(letters);
        letters.clear();
        for (Letter letter : now) {
            boolean isCutOff = isolated.contains(letter.from()) || isolated.contains(letter.to());
            if (!isCutOff) node(letter.to()).receive(letter.from(), letter.frame());
        }
    }

    /// Runs all pending tasks and delivers all frames, without advancing the clocks.
    ShardCluster settle() {
        for (int i = 0; i < STEPS_MAX; i++) {
            for (long id = 1; id <= 3; id++) work(id);
            if (letters.isEmpty()) return this;
            deliver();
        }
        throw new AssertionError("never comes to rest");
    }

    /// Advances the clocks. Meanwhile, lost messages are repeated and committed entries are applied to the
    /// stores.
    ShardCluster rest(Duration duration) {
        Duration step = Duration.ofMillis(50);
        for (Duration spent = Duration.ZERO; spent.compareTo(duration) < 0; spent = spent.plus(step)) {
            for (ClusterNode node : nodes) node.env.advance(step);
            settle();
        }
        return this;
    }

    ShardCluster rest() {
        return rest(Duration.ofSeconds(2));
    }
}
