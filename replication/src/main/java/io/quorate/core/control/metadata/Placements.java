package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The placements in use, with the states of all their partitions.
///
/// @param lastId number of placements that there ever were. The next one gets the number after it, counted from
///     [PartitionId#WHOLE_MIN] if its only partition has all slots.
/// @param byId the placements by number
/// @param rangedCount number of placements of range tables that there ever were; they are not among those of `lastId`
public record Placements(int lastId, SortedMap<Integer, Placement> byId, int rangedCount, LayoutPolicy policy) {
    static final Placements NONE = new Placements(0, Collections.emptySortedMap());

    public Placements {
        byId = Sorted.copyOf(byId);
        if (lastId < 0 || byId.keySet().stream().anyMatch(id -> id < PartitionId.RANGED_MIN && ordinal(id) > lastId)) {
            throw new IllegalArgumentException("placement numbers up to " + lastId);
        }
    }

    /// Placements without range tables.
    public Placements(int lastId, SortedMap<Integer, Placement> byId) {
        this(lastId, byId, 0, LayoutPolicy.SPREAD);
    }

    private Placements with(SortedMap<Integer, Placement> changed) {
        return new Placements(lastId, changed, rangedCount, policy);
    }

    Placements with(Placement changed) {
        return with(Sorted.with(byId, changed.id(), changed));
    }

    Placements with(GatherMode mode) {
        return new Placements(lastId, byId, rangedCount, policy.with(mode));
    }

    /// True for the common partition of a placement.
    public boolean isCommon(PartitionId id) {
        Placement placement = byId.get(id.placement());
        return placement != null && placement.spans().common() == id.number();
    }

    /// The division with which a placement by hash begins.
    ///
    /// @param usual that of the cluster
    public Partitioning initial(Partitioning usual) {
        return policy.initialCount() == 0 ? usual : new Partitioning(policy.initialCount());
    }

    /// The place of a placement in the order of their creation, from 1.
    private static int ordinal(int id) {
        return id < PartitionId.WHOLE_MIN ? id : id - PartitionId.WHOLE_MIN;
    }

    /// The placement of a class; empty if no table has needed it yet.
    public Optional<Placement> of(PlacementClass wanted) {
        return byId.values().stream().filter(each -> each.of().equals(wanted)).findFirst();
    }

    /// True if a class has a placement, and each of its partitions has been given an epoch.
    public boolean areLed(PlacementClass wanted) {
        return of(wanted).stream()
                .anyMatch(placement -> placement.partitions().stream()
                        .allMatch(partition -> partition.leader().isPresent()));
    }

    /// The state of a partition; empty for unknown partitions and for `system`.
    public Optional<PartitionState> find(PartitionId id) {
        Placement placement = byId.get(id.placement());
        if (placement == null || id.number() >= placement.partitions().size()) return Optional.empty();
        return Optional.of(placement.partitions().get(id.number()));
    }

    /// The share of a partition; empty for an unknown one.
    public Optional<Spans.Share> shareOf(PartitionId id) {
        Placement placement = byId.get(id.placement());
        if (placement == null || id.number() >= placement.partitions().size()) return Optional.empty();
        return Optional.of(placement.spans().shares().get(id.number()));
    }

    /// The keys that a partition owns; empty if there are none.
    public Optional<KeySpan> spanOf(PartitionId id) {
        return shareOf(id).flatMap(Spans.Share::span);
    }

    /// See [Spans.Share#version]; 0 for an unknown partition.
    public long spanVersion(PartitionId id) {
        return shareOf(id).map(Spans.Share::version).orElse(0L);
    }

    /// True if a partition existed and was dropped. An unknown partition has not ended: its first messages may
    /// arrive before the metadata that names it.
    public boolean hasEnded(PartitionId id) {
        boolean wasThere = id.isRanged()
                ? id.placement() < PartitionId.RANGED_MIN + rangedCount
                : !id.isLeaderless() && 0 < ordinal(id.placement()) && ordinal(id.placement()) <= lastId;
        return wasThere && !byId.containsKey(id.placement());
    }

    /// Calls a function for every partition, in order.
    public void forEach(BiConsumer<PartitionId, PartitionState> each) {
        for (Placement placement : byId.values()) {
            for (int number = 0; number < placement.partitions().size(); number++) {
                each.accept(
                        new PartitionId(placement.id(), number),
                        placement.partitions().get(number));
            }
        }
    }

    Placements added(
            PlacementClass wanted, List<ReplicaSet> sets, Partitioning partitioning, Members members, long generation) {
        unless(of(wanted).isEmpty(), "there is a placement of " + wanted + " already");
        unless(hasRoomFor(wanted), "there were too many placements");
        int count = Placement.bornCount(wanted, initial(partitioning));
        unless(sets.size() == count, sets.size() + " replica sets for " + count + " partitions");
        for (ReplicaSet set : sets) {
            unless(set.size() <= wanted.n(), "the replica set " + set + " is larger than n=" + wanted.n());
            set.nodes().forEach(members::unlessTakesPart);
        }
        List<PartitionState> partitions =
                sets.stream().map(set -> PartitionState.born(generation, set)).toList();
        int id = nextId(wanted);
        SortedMap<Integer, Placement> more = Sorted.with(
                byId,
                id,
                new Placement(id, wanted, partitions, Spans.equal(count).with(policy.firstOf(wanted))));
        return wanted.isRanged()
                ? new Placements(lastId, more, rangedCount + 1, policy)
                : new Placements(lastId + 1, more, rangedCount, policy);
    }

    /// False once all numbers for placements of a kind are used up.
    boolean hasRoomFor(PlacementClass wanted) {
        return wanted.isRanged() ? nextId(wanted) <= PartitionId.PLACEMENT_MAX : lastId < PartitionId.WHOLE_MIN - 1;
    }

    /// The number that the next placement of a class gets.
    public int nextId(PlacementClass wanted) {
        if (wanted.isRanged()) return PartitionId.RANGED_MIN + rangedCount;
        return (wanted.isWhole() ? PartitionId.WHOLE_MIN : 0) + lastId + 1;
    }

    /// Drops the ranges that a former table of the same name has left.
    Placements withoutFormer(PlacementClass wanted) {
        return of(wanted)
                .filter(_ -> wanted.isRanged())
                .map(former -> dropped(former.id()))
                .orElse(this);
    }

    /// Joins the ranges of each bucket, which must have no keys.
    Placements undivided(PlacementClass wanted) {
        Placement placement = of(wanted).orElseThrow();
        return with(placement.with(placement.spans().undivided()));
    }

    /// Moves the partitions of one class to another class with the same division. The previous partitions of that
    /// class are dropped, because no table needs them.
    Placements reclassified(PlacementClass former, PlacementClass wanted) {
        Placement placement = of(former).orElseThrow();
        SortedMap<Integer, Placement> others =
                of(wanted).map(unused -> Sorted.without(byId, unused.id())).orElse(byId);
        return with(others).with(new Placement(placement.id(), wanted, placement.partitions(), placement.spans()));
    }

    Placements dropped(int id) {
        unless(byId.containsKey(id), "there is no placement " + id);
        return with(Sorted.without(byId, id));
    }

    /// The same partitions, on other replicas and before their first epoch.
    Placements on(BiFunction<Placement, Integer, ReplicaSet> replicas) {
        SortedMap<Integer, Placement> moved = new TreeMap<>(byId);
        moved.replaceAll((id, placement) -> new Placement(
                id,
                placement.of(),
                IntStream.range(0, placement.partitions().size())
                        .mapToObj(number -> {
                            PartitionState state = placement.partitions().get(number);
                            return PartitionState.born(state.generation(), replicas.apply(placement, number))
                                    .with(state.remains());
                        })
                        .toList(),
                placement.spans()));
        return with(moved);
    }

    /// Leaves it to the partitions of a dropped table to delete its keys.
    ///
    /// @param dropIndex see [TableEntry#taskOf]; 0 before `upgrade finish`, where the task has the
    ///     version of the table's pending definition
    Placements abandoned(int id, TableEntry entry, long dropIndex) {
        Table table = entry.former().orElse(entry.table());
        Placements changed = this;
        for (int number = 0; changed.find(new PartitionId(id, number)).isPresent(); number++) {
            boolean isErased =
                    entry.phase() == TableEntry.Phase.ERASING && !entry.open().contains(number);
            if (isErased) continue;
            TableEntry duty = dropIndex > 0
                    ? entry.taskOf(new PartitionId(id, number), dropIndex, this)
                    : new TableEntry(
                            table,
                            entry.version(),
                            entry.wish(),
                            TableEntry.Phase.ERASING,
                            new TreeSet<>(List.of(number)));
            changed = changed.changed(
                    new PartitionId(id, number),
                    state -> state.with(Stream.concat(state.remains().stream(), Stream.of(duty))
                            .toList()));
        }
        return changed;
    }

    /// The partitions that have yet to delete the keys of a table that was dropped while it relocated.
    public List<PartitionId> erasing(TableEntry dropped) {
        List<PartitionId> all = new ArrayList<>();
        forEach((id, state) -> {
            if (state.remains().stream().anyMatch(task -> task.isTaskOf(dropped))) all.add(id);
        });
        return all;
    }

    /// Records that a partition has deleted the keys of a dropped table; empty if it had no such task.
    Optional<Placements> erased(Change.TableClosed closed) {
        Predicate<TableEntry> isMeant = entry ->
                entry.version() == closed.version() && entry.table().name().equals(closed.name());
        return byId.values().stream()
                .filter(placement -> closed.partition() < placement.partitions().size())
                .map(placement -> new PartitionId(placement.id(), closed.partition()))
                .filter(id -> find(id).orElseThrow().remains().stream().anyMatch(isMeant))
                .findFirst()
                .map(id -> changed(
                        id,
                        state -> state.with(state.remains().stream()
                                .filter(isMeant.negate())
                                .toList())));
    }

    Placements changed(PartitionId id, UnaryOperator<PartitionState> change) {
        PartitionState state = find(id).orElseThrow(() -> new RefusedException("there is no partition " + id));
        return with(Objects.requireNonNull(byId.get(id.placement())).with(id.number(), change.apply(state)));
    }

    Placements reshared(PartitionId id, UnaryOperator<Spans.Share> change) {
        Spans.Share share = shareOf(id).orElseThrow(() -> new RefusedException("there is no partition " + id));
        return with(Objects.requireNonNull(byId.get(id.placement())).with(id.number(), change.apply(share)));
    }

    void encode(ByteSink sink) {
        sink.putVarint(lastId);
        Fields.put(sink, byId.values(), Placement::encode);
        sink.putVarint(rangedCount);
        policy.encode(sink);
    }

    static Placements decode(ByteSource source, int level) {
        int lastId = Fields.smallNumber(source);
        SortedMap<Integer, Placement> byId = new TreeMap<>();
        for (Placement each : Fields.list(source, 4, from -> Placement.decode(from, level))) byId.put(each.id(), each);
        return level >= FormerLevels.MOVES
                ? new Placements(lastId, byId, Fields.smallNumber(source), LayoutPolicy.decode(source, level))
                : new Placements(lastId, byId);
    }
}
