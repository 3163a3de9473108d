package io.quorate.core.control.metadata;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Division;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Random changes to the metadata of a small cluster, valid and invalid, checked by a [MetadataJudge].
final class MetadataStorm {
    private static final int STEPS = 300;
    private static final int PARTITIONS = 2;

    private final Random random;
    private final Rules rules;
    private final Map<String, Integer> counts;
    private final MetadataJudge judge = new MetadataJudge();
    private Metadata metadata = Metadata.EMPTY;

    private MetadataStorm(long seed, Rules rules, Map<String, Integer> counts) {
        random = new Random(seed);
        this.counts = counts;
        this.rules = rules;
    }

    /// @return the first violation; empty if there was none
    static Optional<String> run(long seed, Rules rules) {
        return run(seed, rules, new TreeMap<>());
    }

    /// @param counts receives the number of changes of each kind that were made and refused
    static Optional<String> run(long seed, Rules rules, Map<String, Integer> counts) {
        return new MetadataStorm(seed, rules, counts)
                .run()
                .or(() -> new MetadataStorm(seed, rules, counts).runWhole())
                .or(() -> new MetadataStorm(seed, rules, counts).runFeed());
    }

    /// Relocates a table with a change feed, and releases the placement that it has left, twice.
    private Optional<String> runFeed() {
        apply(formed(FeatureLevel.PREVIOUS));

        Table table = TableOptions.created("fed", List.of("changes=1h"));
        Table moved = table.with(Division.ONE);
        apply(new Change.TableCreated(table, metadata.index(), random.nextLong()));
        close(table);
        apply(new Change.PlacementAdded(moved.placement(), List.of(ReplicaSet.of(List.of(node())))));
        apply(new Change.TableAltered(moved, version(table.name()), random.nextLong()));
        close(table);
        for (int i = 0; i < 4; i++) apply(new Change.FeedReleased(table.name(), 1, 1 + random.nextInt(2)));
        return judge.verdict();
    }

    /// Gives all partitions leaders, and closes a step of a table's change there.
    private void close(Table table) {
        for (Placement placement : metadata.placements().byId().values()) {
            for (int i = 0; i < placement.partitions().size(); i++) {
                PartitionState state = placement.partitions().get(i);
                var leader = new ProcessId(state.current().nodes().getFirst(), FeatureLevel.PREVIOUS);
                apply(new Change.EpochGiven(
                        new PartitionId(placement.id(), i), state.epoch() + 1, leader, state.current()));
            }
        }
        for (int i = 0; i < PARTITIONS; i++) apply(new Change.TableClosed(table.name(), version(table.name()), i, 1));
    }

    /// Changes the layout of a cluster that has begun whole, and sends each change twice.
    private Optional<String> runWhole() {
        apply(formed(FormerLevels.GATHERING).beginningWith(LayoutPolicy.USUAL));
        changeLayout();
        changeLayout();
        return judge.verdict();
    }

    private Optional<String> run() {
        apply(formed(1));
        if (random.nextBoolean()) apply(new Change.Raised(1));
        for (int step = 0; step < STEPS && judge.verdict().isEmpty(); step++) apply(change());
        changeUsers();
        changeLibraries();
        rewindTime();
        endOutages();
        uploadLibraries();
        moveSpans();
        repair();
        raiseShards();
        orderPipelines();
        return judge.verdict();
    }

    /// Marks and replaces nodes, and lets the replicas of a leaderless partition leave as absent ones.
    private void repair() {
        apply(new Change.Raised(FormerLevels.REPAIR));
        List<Condition> conditions = List.of(Condition.values());
        for (int step = 0; step < 30; step++) {
            apply(new Change.RepairTimeSet(random.nextInt(3) - 1));
            apply(new Change.Marked(node(), conditions.get(random.nextInt(conditions.size()))));
            var spare = new ProcessId(new NodeId(100 + step), 9);
            if (step % 10 == 0) apply(new Change.Joined(newcomer(spare)));
            NodeId member = metadata.members().takingPart().getFirst().id();
            if (step % 10 == 0) apply(new Change.Marked(member, Condition.DEAD));
            apply(new Change.Substituted(member, new NodeId(100 + step / 10 * 10)));
            if (step >= 20) apply(new Change.Reborn(newcomer(spare), node()));
            if (step >= 25) apply(new Change.FollowersSet(partition(), List.of(node())));
            metadata.leaderless().forEach((partition, seating) -> {
                NodeId node = Seating.nodes(seating.absent().isEmpty() ? seating.current() : seating.absent())
                        .getFirst();
                apply(new Change.HandedOver(partition, seating.version(), node));
                if (seating.isChanging())
                    apply(new Change.SeatFilled(
                            partition,
                            seating.version(),
                            seating.next().getFirst().node()));
                else
                    apply(new Change.SeatsChanged(
                            partition, seating.version(), ReplicaSet.of(List.of(node())), List.of(node)));
            });
        }
    }

    /// Moves spans between any partitions, and sends each change twice.
    private void moveSpans() {
        apply(new Change.Raised(FormerLevels.MOVES));
        for (int step = 0; step < 20; step++) {
            int placement = metadata.placements().byId().firstKey();
            Supplier<PartitionId> any = () -> new PartitionId(placement, random.nextInt(PARTITIONS + 2));
            Optional<Move.End> source = Move.End.of(metadata, any.get());
            Optional<Move.End> target = Move.End.of(metadata, any.get());
            int quarter = random.nextInt(4);
            Change change = switch (source.isPresent() && target.isPresent() ? 0 : 1 + random.nextInt(4)) {
                case 0 ->
                    new Change.SpanMoved(new Move(
                            step + 1,
                            source.orElseThrow(),
                            target.orElseThrow(),
                            KeySpan.share(quarter, 4),
                            "",
                            metadata.tables().index(),
                            0));
                case 1 -> new Change.PartitionAdded(any.get(), ReplicaSet.of(List.of(node())), List.of());
                case 2 -> new Change.MoveGivenUp(any.get(), 0);
                case 3 -> new Change.Pinned(any.get(), List.of(node()));
                default -> new Change.TableAdopted(Preset.STRONG.table("adopted"), metadata.index(), step);
            };
            apply(change);
            apply(change);
        }
        for (Placement placement : metadata.placements().byId().values()) {
            Optional<KeySpan> all = placement.spans().owners().stream()
                    .map(owner -> Optional.of(owner.span()))
                    .reduce((one, other) -> one.flatMap(its -> its.with(other.orElseThrow())))
                    .orElseThrow();
            if (!all.equals(Optional.of(KeySpan.ALL)))
                judge.broken("the spans have a gap, or overlap: " + placement.spans());
        }
    }

    /// Sets the order of pipelines, the layout and the weights, each at the level that brought it.
    private void orderPipelines() {
        for (NodeId node : metadata.members().byId().keySet())
            apply(new Change.Started(
                    newcomer(new ProcessId(node, FormerLevels.ONE_REDIS)).running(4)));
        apply(new Change.Raised(FormerLevels.ONE_REDIS));
        if (metadata.level() >= FormerLevels.ONE_REDIS) apply(new Change.PipelineOrderSet(PipelineOrder.CONNECTION));
        changeLayout();
        for (NodeId node : metadata.members().byId().keySet())
            apply(new Change.Started(
                    newcomer(new ProcessId(node, FormerLevels.GATHERING)).running(4)));
        apply(new Change.Raised(FormerLevels.GATHERING));
        changeLayout();
        changeWeights();
        for (NodeId node : metadata.members().byId().keySet())
            apply(new Change.Started(newcomer(new ProcessId(node, 14)).running(4)));
        apply(new Change.Raised(14));
        changeWeights();
        for (int step = 0; step < 2; step++) apply(new Change.RaisedByMajority());
    }

    private void changeWeights() {
        for (int weight : new int[] {3, 0, 17, 2}) {
            for (NodeId node : metadata.members().byId().keySet()) apply(new Change.Weighed(node, weight));
        }
    }

    private void changeLayout() {
        apply(new Change.GatherModeSet(GatherMode.AUTO));
        for (int id : metadata.placements().byId().keySet()) {
            apply(new Change.Gathered(id, 0, PrefixSet.NONE.with(List.of("q"), GatherMode.AUTO)));
            apply(new Change.PlacementSpread(id, Spreading.BY_LOAD));
        }
    }

    /// Restarts the nodes with more shards, and asks for numbers that not all of them may run.
    private void raiseShards() {
        for (NodeId node : metadata.members().byId().keySet()) {
            Newcomer again = newcomer(new ProcessId(node, FormerLevels.SHARDS + 1));
            apply(new Change.Started(again.running(2 + random.nextInt(3))));
        }
        apply(new Change.Raised(FormerLevels.SHARDS));
        for (int step = 0; step < 3; step++) apply(new Change.ShardsRaised(random.nextInt(5)));
    }

    private void rewindTime() {
        apply(new Change.Raised(4));
        for (int step = 0; step < 3; step++) {
            apply(new Change.TimeRewound(HybridTime.eraMillis(HybridTime.inEra(random.nextInt(3), step))));
        }
    }

    /// Upgrades all nodes, and changes users in whatever metadata the storm has left.
    private void changeUsers() {
        for (NodeId node : metadata.members().byId().keySet()) {
            apply(new Change.Started(newcomer(new ProcessId(node, 9))));
        }
        apply(new Change.Raised(3));
        for (int step = 0; step < 6; step++) {
            var written = new TreeMap<>(Map.of("u" + random.nextInt(3), "on ~" + step));
            List<String> removed = List.of("u" + random.nextInt(3));
            apply(new Change.UsersChanged(random.nextInt(3), written, removed, random.nextBoolean(), step));
        }
    }

    /// Changes libraries, also from versions that are outdated.
    private void changeLibraries() {
        apply(new Change.Raised(FormerLevels.LIBRARIES));
        for (int step = 0; step < 6; step++) {
            var written = new TreeMap<>(Map.of("l" + random.nextInt(3), new LibraryList.Code(new byte[step])));
            long version = random.nextInt(3);
            apply(new Change.LibrariesChanged(version, version + 1, written, List.of("l" + random.nextInt(3)), step));
        }
    }

    /// Sends the pieces of two rival changes in any order, also twice.
    private void uploadLibraries() {
        apply(new Change.Raised(5));
        long version = metadata.libraries().version();
        for (int step = 0; step < 10; step++) {
            int wish = 1 + random.nextInt(2);
            var written = new TreeMap<>(Map.of("w" + wish, new LibraryList.Code(new byte[wish])));
            var sink = new ByteSink(64);
            ChangeCodec.encode(new Change.LibrariesChanged(version, version + 1, written, List.of(), wish), sink);
            byte[] whole = sink.toByteArray();
            int index = random.nextInt(2);
            byte[] half = Arrays.copyOfRange(whole, index * whole.length / 2, (index + 1) * whole.length / 2);
            apply(new Change.LibraryPiece(version, wish, index, index == 1, new LibraryList.Code(half)));
        }
    }

    /// Removes nodes, then tries to rebuild each partition and to abandon each table.
    private void endOutages() {
        for (int step = 0; step < 4; step++) apply(new Change.Removed(node()));
        metadata.placements()
                .forEach((partition, state) ->
                        apply(new Change.Rebuilt(partition, state.epoch(), new ProcessId(node(), 9))));
        metadata.tables().byName().forEach((name, entry) -> apply(new Change.TableAbandoned(name, entry.version())));
    }

    private void apply(Change change) {
        Metadata.Outcome outcome = metadata.apply(change, rules);
        counts.merge(
                change.getClass().getSimpleName() + " " + outcome.getClass().getSimpleName(), 1, Integer::sum);
        if (!(outcome instanceof Metadata.Outcome.Changed changed)) return;
        Metadata before = metadata;
        metadata = changed.metadata();
        judge.judge(before, change, metadata, rules);
        var sink = new ByteSink(64);
        metadata.encode(sink);
        if (!Metadata.decode(new ByteSource(sink.toByteArray())).equals(metadata))
            judge.broken("encoding lost something");
    }

    private Change.Formed formed(int level) {
        List<Newcomer> founders = new ArrayList<>();
        for (int i = 0; i < 3; i++) founders.add(newcomer(new ProcessId(new NodeId(i), level)));
        ReplicaSet all = ReplicaSet.of(
                founders.stream().map(founder -> founder.process().node()).toList());
        return new Change.Formed(7, PARTITIONS, founders, Preset.STRONG.table("default"), List.of(), List.of(all, all));
    }

    private Change change() {
        int dice = random.nextInt(100);
        if (dice < 40) return epochGiven();
        if (dice < 50) return new Change.LearnerAdded(partition(), node());
        if (dice < 52) return new Change.LearnerDropped(partition());
        if (dice < 67) return established();
        if (dice < 73) return new Change.Started(newcomer(new ProcessId(node(), 1 + random.nextInt(6))));
        if (dice < 78) return new Change.Joined(newcomer(new ProcessId(node(), 1 + random.nextInt(3))));
        if (dice < 81) return new Change.Admitted(node());
        if (dice < 82) return new Change.Replaced(node(), node());
        if (dice < 83) return new Change.Leaving(node());
        if (dice < 85) return new Change.Removed(node());
        if (dice < 86) return new Change.Raised(random.nextInt(3));
        if (dice < 92) return leaderlessChange();
        return tableChange();
    }

    private Change epochGiven() {
        PartitionId partition = partition();
        PartitionState state = metadata.placements().find(partition).orElseThrow();
        long epoch = random.nextInt(8) == 0 ? random.nextLong(state.epoch() + 3) : state.epoch() + 1;
        ReplicaSet set = replicas(state);
        NodeId node = set.nodes().get(random.nextInt(set.size()));
        long start = metadata.members().find(node).map(Member::start).orElse(1L);
        if (random.nextInt(8) == 0) start = 1 + random.nextLong(start);
        return new Change.EpochGiven(partition, epoch, new ProcessId(node, start), set);
    }

    private ReplicaSet replicas(PartitionState state) {
        ReplicaSet set = random.nextBoolean() ? state.established() : state.current();
        if (random.nextInt(3) == 0) set = state.learner().map(set::with).orElse(set);
        for (int steps = random.nextInt(3); steps > 0; steps--) {
            NodeId node = node();
            if (!set.contains(node)) set = set.with(node);
            else if (set.size() > 1) set = set.without(node);
        }
        return set;
    }

    private Change established() {
        PartitionId partition = partition();
        long newest = metadata.placements().find(partition).orElseThrow().epoch();
        return new Change.Established(partition, random.nextInt(3) == 0 ? random.nextLong(newest + 1) : newest);
    }

    private Change leaderlessChange() {
        var partition = new PartitionId(metadata.leaderless().lastId(), random.nextInt(PARTITIONS));
        Optional<Seating> seating = metadata.leaderless().find(partition);
        ReplicaSet set = ReplicaSet.of(List.of(node(), node()));
        if (seating.isEmpty()) {
            String name = "t" + random.nextInt(2);
            return random.nextBoolean()
                    ? new Change.TableCreated(leaderless(name), metadata.index(), random.nextLong())
                    : new Change.LeaderlessPlaced(name, List.of(set, set));
        }
        long version = seating.get().version() - (random.nextInt(8) == 0 ? 1 : 0);
        return random.nextInt(3) == 0
                ? new Change.SeatsChanged(partition, version, set)
                : new Change.SeatFilled(partition, version, node());
    }

    private Table leaderless(String name) {
        return new Table(
                name,
                new Replication.Quorum(
                        random.nextInt(2), 1, random.nextBoolean() ? Conflict.LWW : Conflict.CRDT, false),
                Durability.FSYNC,
                PlacementClass.DEFAULT);
    }

    private Change tableChange() {
        Division division = random.nextInt(3) == 0 ? Division.ONE : Division.HASH;
        var placement = new PlacementClass(1 + random.nextInt(2), Zones.ANY, division);
        String name = "t" + random.nextInt(2);
        PlacementClass its = random.nextBoolean() ? PlacementClass.DEFAULT : placement;
        Table table = random.nextInt(3) == 0
                ? leaderless(name)
                : new Table(name, Ack.ALL, ReadLevel.EVENTUAL, LeaderProof.CONFIRMED, Durability.FSYNC, its);
        return switch (random.nextInt(10)) {
            case 0 -> {
                int count = placement.isWhole() ? 1 : PARTITIONS;
                yield new Change.PlacementAdded(
                        placement,
                        Stream.generate(() -> ReplicaSet.of(List.of(node())))
                                .limit(count)
                                .toList());
            }
            case 1 -> new Change.PlacementDropped(1 + random.nextInt(4));
            case 2 -> new Change.TableCreated(table, metadata.index() - random.nextInt(3), random.nextLong());
            case 3 -> new Change.TableDropped(name, random.nextBoolean(), version(name), random.nextLong());
            case 4 -> altered(name, table);
            case 5 -> new Change.TableOccupied(name, version(name));
            default -> new Change.TableClosed(name, version(name), random.nextInt(PARTITIONS));
        };
    }

    /// Usually keeps the table's placement class.
    private Change altered(String name, Table other) {
        PlacementClass placement = metadata.tables()
                .find(name)
                .filter(_ -> random.nextInt(4) > 0)
                .map(entry -> entry.table().placement())
                .orElse(other.placement());
        if (other.quorum().isPresent()) placement = placement.with(Division.HASH);
        var table = new Table(name, other.replication(), other.durability(), placement);
        return new Change.TableAltered(table, version(name), random.nextLong());
    }

    private long version(String name) {
        return metadata.tables().find(name).map(TableEntry::version).orElse(1L);
    }

    private PartitionId partition() {
        Stream<PartitionId> whole = metadata.placements().byId().keySet().stream()
                .map(id -> new PartitionId(id, 0))
                .filter(PartitionId::isWhole);
        if (random.nextInt(4) == 0) return whole.findFirst().orElse(new PartitionId(1, 0));
        return new PartitionId(1, random.nextInt(PARTITIONS));
    }

    private NodeId node() {
        return new NodeId(random.nextInt(6));
    }

    /// Each start of a node runs a newer program.
    private static Newcomer newcomer(ProcessId process) {
        Description description = Samples.newcomer(process, "").description();
        return new Newcomer(process, description.at((int) process.start()));
    }
}
