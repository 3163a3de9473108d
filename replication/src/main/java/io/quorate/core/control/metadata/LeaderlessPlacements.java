package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The partitions of the tables without leaders.
///
/// @param lastId highest number ever given to a placement of this kind
/// @param byId the placements by number
public record LeaderlessPlacements(int lastId, SortedMap<Integer, LeaderlessPlacement> byId) {
    static final LeaderlessPlacements NONE =
            new LeaderlessPlacements(PartitionId.LEADERLESS_MIN - 1, Collections.emptySortedMap());

    /// Every node ticks and compares each of its copies, so their number is bounded.
    static final int COUNT_MAX = 64;

    /// Smallest encoding of a placement.
    private static final int BYTES_MIN = 4;

    public LeaderlessPlacements {
        byId = Sorted.copyOf(byId);
        if (lastId < PartitionId.LEADERLESS_MIN - 1 || !byId.isEmpty() && byId.lastKey() > lastId) {
            throw new IllegalArgumentException("placement numbers up to " + lastId);
        }
    }

    /// The partitions of a table; empty if it has none.
    public Optional<LeaderlessPlacement> of(String table) {
        return byId.values().stream().filter(each -> each.table().equals(table)).findFirst();
    }

    /// The replica sets of a partition; empty for unknown partitions.
    public Optional<Seating> find(PartitionId id) {
        LeaderlessPlacement placement = byId.get(id.placement());
        if (placement == null || id.number() >= placement.partitions().size()) return Optional.empty();
        return Optional.of(placement.partitions().get(id.number()));
    }

    /// The nodes of a partition's current replica set; none if there is no such partition.
    public List<NodeId> replicasOf(PartitionId id) {
        return find(id).map(seating -> Seating.nodes(seating.current())).orElse(List.of());
    }

    /// True if a partition existed and was dropped.
    public boolean hasEnded(PartitionId id) {
        return id.isLeaderless() && id.placement() <= lastId && !byId.containsKey(id.placement());
    }

    /// True if a node has, or is being given, a copy of any partition.
    boolean involve(NodeId node) {
        return byId.values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .anyMatch(seating -> seating.of(node).isPresent());
    }

    /// Calls a function for every partition, in order.
    public void forEach(BiConsumer<PartitionId, Seating> each) {
        for (LeaderlessPlacement placement : byId.values()) {
            for (int number = 0; number < placement.partitions().size(); number++) {
                each.accept(
                        new PartitionId(placement.id(), number),
                        placement.partitions().get(number));
            }
        }
    }

    LeaderlessPlacements added(String table, List<ReplicaSet> sets, Partitioning partitioning, Members members) {
        unless(of(table).isEmpty(), "table " + table + " has partitions already");
        unless(lastId < PartitionId.RANGED_MIN - 1, "there were too many leaderless tables");
        unless(
                sets.size() == partitioning.count(),
                sets.size() + " replica sets for " + partitioning.count() + " partitions");
        for (ReplicaSet set : sets) set.nodes().forEach(members::unlessTakesPart);
        int id = lastId + 1;
        List<Seating> partitions = sets.stream().map(Seating::born).toList();
        return new LeaderlessPlacements(id, Sorted.with(byId, id, new LeaderlessPlacement(id, table, partitions)));
    }

    /// The same partitions, with other first replicas.
    ///
    /// @param replicas takes the name of the table and the number of the partition
    LeaderlessPlacements on(BiFunction<String, Integer, ReplicaSet> replicas) {
        SortedMap<Integer, LeaderlessPlacement> moved = new TreeMap<>(byId);
        moved.replaceAll((id, placement) -> new LeaderlessPlacement(
                id,
                placement.table(),
                IntStream.range(0, placement.partitions().size())
                        .mapToObj(number -> Seating.born(replicas.apply(placement.table(), number)))
                        .toList()));
        return new LeaderlessPlacements(lastId, moved);
    }

    /// Drops the partitions of tables that are gone, or that have leaders now.
    LeaderlessPlacements retained(Tables tables) {
        SortedMap<Integer, LeaderlessPlacement> left = new TreeMap<>(byId);
        left.values()
                .removeIf(placement -> tables.find(placement.table())
                        .filter(TableEntry::needsNoLeaders)
                        .isEmpty());
        return left.size() == byId.size() ? this : new LeaderlessPlacements(lastId, left);
    }

    LeaderlessPlacements changed(PartitionId id, UnaryOperator<Seating> change) {
        Seating seating = find(id).orElseThrow(() -> new RefusedException("there is no partition " + id));
        LeaderlessPlacement placement = Objects.requireNonNull(byId.get(id.placement()));
        return new LeaderlessPlacements(
                lastId, Sorted.with(byId, placement.id(), placement.with(id.number(), change.apply(seating))));
    }

    /// True if a node is an [absent][Seating#absent] replica of any partition.
    public boolean await(NodeId node) {
        return byId.values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .anyMatch(seating -> seating.isAbsent(node));
    }

    /// The same partitions, which no longer wait for the rows of a removed node.
    LeaderlessPlacements givenUp(NodeId node) {
        SortedMap<Integer, LeaderlessPlacement> changed = new TreeMap<>(byId);
        changed.replaceAll((id, placement) -> new LeaderlessPlacement(
                id,
                placement.table(),
                placement.partitions().stream()
                        .map(seating -> seating.isAbsent(node) ? seating.withoutAbsent(node) : seating)
                        .toList()));
        return new LeaderlessPlacements(lastId, changed);
    }

    void encode(ByteSink sink) {
        sink.putVarint(lastId);
        Fields.put(sink, byId.values(), LeaderlessPlacement::encode);
    }

    static LeaderlessPlacements decode(ByteSource source, boolean hasAbsent) {
        int lastId = Fields.smallNumber(source);
        SortedMap<Integer, LeaderlessPlacement> byId = new TreeMap<>();
        for (LeaderlessPlacement each :
                Fields.list(source, BYTES_MIN, from -> LeaderlessPlacement.decode(from, hasAbsent))) {
            byId.put(each.id(), each);
        }
        return new LeaderlessPlacements(lastId, byId);
    }
}
