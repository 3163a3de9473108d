package io.quorate.tools.plan;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.LeaderlessPlacement;
import io.quorate.core.control.metadata.LeaderlessPlacements;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Seat;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.Tables;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Spread;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableSetting;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// A cluster that does not exist yet. The nodes n1, n2 and so on are dealt to the regions in turn, and within each to
/// the zones.
///
/// @param regions names; the empty one for none
/// @param zones names of the zones of each region
/// @param bytes the size of one copy of all tables
/// @param initialCount the setting `initial-partitions`; 0 if tables by hash begin whole
record Described(List<String> regions, List<String> zones, List<Table> tables, double bytes, int initialCount) {
    /// The default size of a partition grows once there are more for each node.
    private static final int PARTITIONS_PER_NODE = 32;

    /// Voters are chosen by zone and by the lowest identity, so they are among so many.
    private static final int CANDIDATES = 200;

    /// @throws IllegalArgumentException if these nodes cannot give a table what it asks for
    Cluster on(int nodeCount) {
        List<Member> members = IntStream.range(0, nodeCount)
                .mapToObj(i -> member(
                        i,
                        "n" + (i + 1),
                        regions.get(i % regions.size()),
                        zones.get(i / regions.size() % zones.size())))
                .toList();
        TableSetting setting = Ring.settingOf(members);
        tables.forEach(table -> setting.check(table.placement()));
        var ring = new Ring(members, Partitioning.DEFAULT);

        SortedMap<String, TableEntry> entries = new TreeMap<>();
        SortedMap<Integer, Placement> led = new TreeMap<>();
        SortedMap<Integer, LeaderlessPlacement> leaderless = new TreeMap<>();
        for (Table table : tables) {
            entries.put(
                    table.name(),
                    new TableEntry(table, Optional.empty(), 1, 0, TableEntry.Phase.OPEN, new TreeSet<>()));
            if (table.quorum().isPresent()) {
                int id = PartitionId.LEADERLESS_MIN + leaderless.size();
                leaderless.put(
                        id,
                        new LeaderlessPlacement(
                                id,
                                table.name(),
                                ring.replicaSets(table.placement()).stream()
                                        .map(Described::seating)
                                        .toList()));
            } else if (led.values().stream().noneMatch(each -> each.of().equals(table.placement()))) {
                led.put(led.size() + 1, placement(led.size() + 1, table, members));
            }
        }
        SortedMap<NodeId, Member> byId = new TreeMap<>();
        members.forEach(member -> byId.put(member.id(), member));
        Metadata none = Metadata.EMPTY;
        var metadata = new Metadata(
                1,
                1,
                Partitioning.DEFAULT,
                new Members(byId, OptionalLong.empty(), PipelineOrder.CONNECTION),
                new Tables(0, entries),
                new Placements(led.size(), led),
                new LeaderlessPlacements(PartitionId.LEADERLESS_MIN - 1 + leaderless.size(), leaderless),
                FeatureLevel.CURRENT,
                none.users(),
                none.libraries(),
                none.shards());
        List<Newcomer> candidates = byId.values().stream()
                .limit(CANDIDATES)
                .map(member -> new Newcomer(member.process(), member.description()))
                .toList();
        List<NodeId> voters = Founding.voters(
                Founding.formed(1, Partitioning.DEFAULT, candidates, Preset.STRONG.table(TableName.DEFAULT)));
        return new Cluster(metadata, Map.of(), voters).holding(bytes);
    }

    /// A member with one seat. Its identity looks drawn, as real ones are.
    static Member member(int seat, String name, String region, String zone) {
        var id = new NodeId(new SplittableRandom(seat).nextLong(1, Long.MAX_VALUE));
        return new Member(
                id,
                new Description(name, List.of(name), zone, 1).current().inRegion(region),
                1,
                Member.State.MEMBER,
                List.of(seat));
    }

    private static Seating seating(ReplicaSet set) {
        return new Seating(
                1, set.nodes().stream().map(node -> new Seat(node, 1)).toList(), List.of(), new TreeSet<>());
    }

    private Placement placement(int id, Table table, List<Member> members) {
        int count = partitionCount(table, members.size());
        // With thousands of nodes this takes seconds. A ring is not thread-safe.
        ThreadLocal<Ring> rings = ThreadLocal.withInitial(() -> new Ring(members, Partitioning.DEFAULT));
        var bare = new Placement(
                id, table.placement(), Collections.nCopies(count, state(List.of(new NodeId(1)), List.of())));
        return new Placement(
                id,
                table.placement(),
                IntStream.range(0, count)
                        .parallel()
                        .mapToObj(number -> state(
                                rings.get().replicas(bare, number), rings.get().followers(bare, number)))
                        .toList());
    }

    private static PartitionState state(List<NodeId> replicas, List<NodeId> followers) {
        ReplicaSet set = ReplicaSet.of(replicas);
        return new PartitionState(
                1,
                set,
                Optional.empty(),
                set,
                Optional.empty(),
                1,
                Optional.of(new ProcessId(replicas.getFirst(), 1)),
                List.of(),
                followers);
    }

    /// The number of partitions at which the splits by size and for more nodes end.
    private int partitionCount(Table table, int nodeCount) {
        PlacementClass of = table.placement();
        if (of.isWhole()) return 1;
        List<Table> sharing = tables.stream()
                .filter(other -> other.quorum().isEmpty() && other.placement().equals(of))
                .toList();
        double total = bytes * sharing.size() / tables.size();
        OptionalLong named = sharing.stream()
                .mapToLong(other -> other.spread().splitBytes())
                .filter(size -> size > 0)
                .min();
        int count = Placement.bornCount(of, new Partitioning(Math.max(1, initialCount)));
        if (initialCount == 0 && !of.isRanged() && named.isEmpty()) return spreadCount(total, of.n(), nodeCount);
        for (; 2 * count <= HashSlot.COUNT; count *= 2) {
            int times = of.isRanged() ? 1 : Math.max(1, count / (PARTITIONS_PER_NODE * nodeCount));
            boolean isForNodes = !of.isRanged() && count < nodeCount && total / count >= 1 << 20;
            if (total / count <= (double) named.orElse(Spread.USUAL_SPLIT_BYTES * times) && !isForNodes) break;
        }
        return count;
    }

    /// The same for a placement that has begun whole, and has large keys: see [Placement#whyTooLarge].
    private static int spreadCount(double total, int replicaCount, int nodeCount) {
        int count = 1;
        for (; 2 * count <= HashSlot.COUNT; count *= 2) {
            boolean isForNodes = nodeCount > replicaCount && count < nodeCount;
            if (total / count <= (isForNodes ? Spreading.SHARED_WEIGHT : Spreading.LARGE_WEIGHT)) break;
        }
        return count;
    }
}
