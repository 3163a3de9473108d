package io.quorate.core.runtime;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.placement.Balancer;
import io.quorate.core.control.placement.LayoutPlanner;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.Bandwidth;
import io.quorate.core.node.host.SnapshotTurns;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.move.Moves;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.table.Arrangement;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.Division;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The distribution of data and load in a cluster: shows it to clients and, while this node is the controller, has the
/// [LayoutPlanner] shape it and the [Balancer] even it out.
public final class ClusterLoads implements Distribution {
    private static final int ROUND_MILLIS = 5_000;

    private final NodeId self;
    private final Node node;
    private final ShardEnv env;
    private final Shard shard;
    private final SnapshotTurns snapshots;
    private final LoadSurvey survey;
    private final Moves moves;
    private final ShardUses uses;
    private final LayoutPlanner planner;
    private final Balancer balancer;
    private final long roundNanos;
    private LongSupplier freeBytes = () -> Long.MAX_VALUE;

    /// This shard's part of the node's limit for moves: that of the partitions with keys.
    private double share = 1;

    /// The figures of the last round of this node as the controller.
    private Map<PartitionId, Balancer.Load> loads = new TreeMap<>();

    ClusterLoads(ProcessId self, Node node, ClusterShard shard, SlotMap map) {
        this.self = self.node();
        this.node = node;
        this.shard = shard.shard();
        PartitionContext storage = this.shard.storage();
        env = storage.env();
        snapshots = shard.snapshots();
        uses = new ShardUses(node, this.shard.sampler(), this::bytesOf);
        survey = new LoadSurvey(self, env, node, this::report, this::ownAlarms, uses, snapshots.bandwidth());
        moves = new Moves(
                self,
                node.shard().number(),
                new Moves.Surroundings(
                        storage,
                        map,
                        this.shard.watches(),
                        this.shard.caches(),
                        node::metadata,
                        node::propose,
                        other -> node.isAlive(other) && !node.replicas().disks().isSpent(other),
                        survey::hasRoom,
                        snapshots.bandwidth()),
                node.replicas()::carry);
        planner = new LayoutPlanner(storage.rules());
        balancer = new Balancer(storage.rules());
        roundNanos = storage.rules().limit(ROUND_MILLIS, 200) * 1_000_000L;
        if (node.shard().isFirst()) node.checkLearners(this::hasRoom);
        // The node's own alarms count also while no controller passes them on.
        if (node.shard().isFirst())
            node.health().watchMoves(() -> survey.alarms().isEmpty() ? ownAlarms() : survey.alarms());
        if (node.shard().isFirst()) env.scheduleTick(roundNanos, this::balance);
    }

    /// Sets the sources of two figures that may change at any time.
    ///
    /// @param bytesASecond the limit for all moves that this node sends; 0 for none
    /// @param room the bytes that are free on its disk
    public void follow(LongSupplier bytesASecond, LongSupplier room) {
        snapshots.bandwidth().follow(() -> (long) Math.ceil(share * (double) bytesASecond.getAsLong()));
        freeBytes = room;
        snapshots.fills().follow(room);
    }

    /// Sets the source of the use of processors since its last call, which is made on the shard's thread.
    public void followWork(Supplier<UseReport.Work> work) {
        uses.follow(work);
    }

    /// Learns of newer metadata.
    void changed() {
        moves.changed();
        if (node.metadata().shards().count() > 1) share = shareOfPartitions(node.metadata());
    }

    /// A shard without partitions counts as one, because it may be given one at any time.
    private double shareOfPartitions(Metadata metadata) {
        int[] counts = new int[metadata.shards().count()];
        metadata.placements().forEach((id, _) -> {
            if (metadata.placements().spanOf(id).isPresent()) counts[metadata.shardOf(id)]++;
        });
        metadata.leaderless().forEach((id, _) -> counts[metadata.shardOf(id)]++);
        int own = node.isInUse() ? counts[node.shard().number()] : 0;
        return (double) Math.max(1, own) / Math.max(1, IntStream.of(counts).sum());
    }

    @Override
    public void weigh(ObjLongConsumer<String> sizes) {
        moves.weigh(sizes);
    }

    private long bytesOf(WatchedPrefix watched) {
        return moves.bytesOf(watched.placement(), watched.prefix());
    }

    private List<String> ownAlarms() {
        return MoveAlarms.of(node, moves, shard.storage().rules());
    }

    private LoadReport report(String table) {
        List<LoadReport.Led> led = moves.loads();
        List<LoadReport.Transfer> transfers = new ArrayList<>(moves.transfers());
        transfers.addAll(snapshots.fills().transfers());
        for (SnapshotTurns.Transfer copy : snapshots.transfers()) {
            long bytes = led.stream()
                    .filter(its -> its.partition() == copy.partition())
                    .mapToLong(LoadReport.Led::bytes)
                    .sum();
            transfers.add(new LoadReport.Transfer(
                    "replica", copy.partition(), copy.bytes(), bytes, copy.nanos(env.monotonicNanos())));
        }
        return new LoadReport(led, transfers, shard.hotKeys().report(table), freeBytes.getAsLong());
    }

    /// The figures of the newest leader of each partition.
    private static Map<Integer, LoadReport.Led> byPartition(Collection<LoadReport> reports) {
        Map<Integer, LoadReport.Led> all = new TreeMap<>();
        for (LoadReport report : reports) {
            for (LoadReport.Led led : report.led())
                all.merge(led.partition(), led, (one, other) -> one.epoch() > other.epoch() ? one : other);
        }
        return all;
    }

    // ---- For the controller ----

    private void balance() {
        env.scheduleTick(roundNanos, this::balance);
        if (node.controller().filter(self::equals).isEmpty()) return;
        Optional<List<WatchedPrefix>> watched = Optional.of(planner.watched())
                .filter(_ -> node.metadata().placements().policy().needsSamples());
        // No table has this name, so no hot keys are sent.
        survey.begin(TableName.SYSTEM, watched, (reports, used) -> {
            Metadata metadata = node.metadata();
            Map<Integer, LoadReport.Led> figures = byPartition(reports.values());
            loads = new TreeMap<>();
            figures.forEach((partition, led) -> {
                PartitionId id = PartitionId.of(partition);
                Optional<NodeId> clients = metadata.placements()
                        .find(id)
                        .flatMap(PartitionState::leader)
                        .map(leader -> used.get(metadata.shardOf(id, leader.node())))
                        .map(its -> its.clients().get(partition));
                loads.put(id, new Balancer.Load(led.bytes(), led.rate(), clients));
            });
            watched.ifPresent(its -> planner.next(metadata, new LayoutPlanner.Round(its, used.values(), figures))
                    .forEach(node::propose));
            if (!metadata.members().takingPart().stream()
                    .allMatch(member -> member.isDead() || hasReported(member.id(), reports))) return;
            balancer.next(metadata, loads).forEach(node::propose);
        });
    }

    private boolean hasReported(NodeId member, Map<ShardId, LoadReport> reports) {
        return reports.keySet().containsAll(node.metadata().shards().of(List.of(member)));
    }

    private boolean hasRoom(Change.LearnerAdded added) {
        Balancer.Load load = loads.get(added.partition());
        long bytes = load == null ? 0 : load.bytes();
        boolean hasRoom = survey.hasRoom(added.node(), bytes);
        if (hasRoom) survey.expect(added.node(), bytes);
        return hasRoom;
    }

    // ---- For clients ----

    @Override
    public void survey(String table, Consumer<View> then) {
        survey.begin(table, reports -> {
            Members members = node.metadata().members();
            List<Moving> moving = new ArrayList<>();
            reports.forEach((from, report) -> report.transfers()
                    .forEach(its -> moving.add(
                            new Moving(PartitionId.of(its.partition()).toString(), members.nameOf(from.node()), its))));
            then.accept(new View(
                    parts(table, byPartition(reports.values())),
                    reports.values().stream().map(LoadReport::hot).reduce(LoadReport.Hot.NONE, LoadReport.Hot::plus),
                    moving,
                    members.present().stream()
                            .filter(each -> !hasReported(each, reports))
                            .map(members::nameOf)
                            .toList()));
        });
    }

    private List<Part> parts(String table, Map<Integer, LoadReport.Led> figures) {
        SlotMap map = shard.partitions().map().orElseThrow();
        List<Part> parts = new ArrayList<>();
        for (Layout.Area area : map.siteOf(table).map(TableSite::areas).orElse(List.of())) {
            int number = area.partition();
            parts.add(new Part(
                    PartitionId.of(number).toString(),
                    map.spanOf(number).orElseGet(() -> KeySpan.ofSlots(area.firstSlot(), area.lastSlot() + 1)),
                    map.leaderOf(number).map(map::nameOf),
                    map.replicasOf(number).stream().map(map::nameOf).toList(),
                    Optional.ofNullable(figures.get(number)),
                    map.isCommon(number)));
        }
        parts.sort(Comparator.comparing(Part::isCommon));
        return parts;
    }

    @Override
    public void split(Table table, byte[] key, Consumer<TableCatalog.Outcome> then) {
        new SplitRequest(node, moves, env, table, key, then).goOn();
    }

    @Override
    public Optional<Arrangement> arrangementOf(Table table) {
        Placements all = node.metadata().placements();
        GatherMode mode = all.policy().gather();
        return all.of(table.placement())
                .filter(its ->
                        its.of().division() == Division.HASH && table.quorum().isEmpty())
                .map(its -> new Arrangement(
                        its.spans().spreading(),
                        mode,
                        its.spans().gathered(),
                        mode == GatherMode.AUTO ? uses.declined(its.id()) : List.of()));
    }

    @Override
    public void gather(Table table, UnaryOperator<PrefixSet> edit, Consumer<TableCatalog.Outcome> then) {
        new GatherRequest(node, env, table, edit, then).goOn();
    }

    /// The pace of this shard's moves.
    public Bandwidth bandwidth() {
        return snapshots.bandwidth();
    }
}
