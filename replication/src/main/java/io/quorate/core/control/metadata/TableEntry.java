package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyScope;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// A table, and the progress of its pending definition.
///
/// @param table current options, or those that the table is to get
/// @param former the table as it was, while it moves: its old partitions hold its keys until they close
/// @param version the metadata's index when the latest definition began; distinguishes it from earlier ones of the same
///     name
/// @param wish random number drawn by the node that asked for the latest definition
/// @param phase decides which table the keys belong to
/// @param open partitions that have not closed, and may still behave as before; empty if the table is open
/// @param moved while the table relocates: for each old partition that has begun, the slot up to which its keys have
///     left. The keys that the new placement gathers leave in a second pass, whose slots count from 16,384
/// @param scopes in a [task][#isTask()], the table's keys in the task's partition. Other rows with its prefix are
///     strays, which the partition's numbers of keys do not include
public record TableEntry(
        Table table,
        Optional<Table> former,
        long version,
        long wish,
        Phase phase,
        SortedSet<Integer> open,
        SortedMap<Integer, Integer> moved,
        List<KeyScope> scopes) {
    /// The version of a task has the number of its placement from this bit on.
    private static final int PLACEMENT_SHIFT = 44;

    /// The names of the values are part of the encoding.
    public enum Phase {
        /// The keys still belong to `default`, whose partitions close them one by one, provided that there are
        /// none.
        OPENING,
        /// The keys belong to the table.
        OPEN,
        /// The keys belong to the table, whose partitions adopt its new options one by one.
        ALTERING,
        /// The table moves to the partitions of another placement class. Its old partitions close one by one,
        /// provided that it has no keys.
        MOVING,
        /// The table serves, and its keys move to the partitions of another placement class, some slots at a time.
        RELOCATING,

        /// The table's partitions close one by one, provided that it has no keys; then its prefix belongs to
        /// `default`.
        DROPPING,
        /// As DROPPING, but existing keys are deleted first.
        ERASING;

        /// True if requests for keys with the table's prefix are refused.
        public boolean isClosing() {
            return this != OPEN && this != ALTERING && this != RELOCATING;
        }
    }

    public TableEntry {
        open = Collections.unmodifiableSortedSet(new TreeSet<>(open));
        moved = Sorted.copyOf(moved);
        scopes = List.copyOf(scopes);
        if ((phase == Phase.OPEN) != open.isEmpty())
            throw new IllegalArgumentException("an open table with closing parts");
        if ((phase == Phase.MOVING || phase == Phase.RELOCATING) != former.isPresent())
            throw new IllegalArgumentException("a table that is " + phase + " and was " + former);
    }

    /// An entry of a table of which no key has moved.
    public TableEntry(
            Table table, Optional<Table> former, long version, long wish, Phase phase, SortedSet<Integer> open) {
        this(table, former, version, wish, phase, open, Collections.emptySortedMap(), List.of());
    }

    /// An entry of a table that does not move.
    TableEntry(Table table, long version, long wish, Phase phase, SortedSet<Integer> open) {
        this(table, Optional.empty(), version, wish, phase, open);
    }

    /// An entry of a table without a pending definition.
    static TableEntry open(Table table, long version, long wish) {
        return new TableEntry(table, version, wish, Phase.OPEN, Collections.emptySortedSet());
    }

    /// The task of a partition to delete this table's keys. A report names only a version and a partition's number, so
    /// the version differs from that of every definition, and from that of the tasks in other placements.
    ///
    /// @param dropIndex the metadata's index with the change that gives the task
    TableEntry taskOf(PartitionId partition, long dropIndex, Placements placements) {
        return new TableEntry(
                table,
                Optional.empty(),
                (long) partition.placement() << PLACEMENT_SHIFT | dropIndex,
                wish,
                Phase.ERASING,
                new TreeSet<>(List.of(partition.number())),
                Collections.emptySortedMap(),
                scopesIn(partition, placements));
    }

    /// True for the result of [#taskOf], which clusters do not have before `upgrade finish`.
    public boolean isTask() {
        return version >>> PLACEMENT_SHIFT != 0;
    }

    /// True for a task that was given when a definition began.
    boolean isTaskOf(TableEntry definition) {
        return isTask() && (version & (1L << PLACEMENT_SHIFT) - 1) == definition.version;
    }

    /// The entry with fewer open partitions, but at least one.
    TableEntry with(SortedSet<Integer> stillOpen) {
        return new TableEntry(table, former, version, wish, phase, stillOpen, moved, List.of());
    }

    /// The entry after more keys of an old partition have left.
    TableEntry with(int number, int endSlot, boolean areGathered) {
        SortedMap<Integer, Integer> further = Sorted.with(moved, number, placeOf(endSlot, areGathered));
        return new TableEntry(table, former, version, wish, phase, open, further, List.of());
    }

    private static int placeOf(int slot, boolean isGathered) {
        return isGathered ? HashSlot.COUNT + slot : slot;
    }

    /// True if a key has left its old partition.
    ///
    /// @param isGathered whether the new placement gathers it
    public boolean hasLeft(int number, int slot, boolean isGathered) {
        return placeOf(slot, isGathered) < moved.getOrDefault(number, 0);
    }

    public boolean isRelocating() {
        return phase == Phase.RELOCATING;
    }

    /// The keys that are left of one pass over an old partition.
    ///
    /// @param areGathered whether they go to the common partition of the new placement
    public record Rest(KeySpan span, boolean areGathered) {}

    /// The keys that leave an old partition next; empty if all have left, or the table does not relocate.
    public Optional<Rest> restOf(PartitionId old, Placements placements) {
        KeySpan span = placements.spanOf(old).orElse(null);
        if (span == null || !isRelocating()) return Optional.empty();
        int next = moved.getOrDefault(old.number(), span.firstSlot());
        if (next < span.endSlot()) return Optional.of(new Rest(span.inSlots(next, span.endSlot()), false));
        int again = Math.max(span.firstSlot(), next - HashSlot.COUNT);
        return placements
                .of(table.placement())
                .filter(target -> target.spans().common() != Spans.NO_COMMON && again < span.endSlot())
                .map(_ -> new Rest(span.inSlots(again, span.endSlot()), true));
    }

    /// The table's keys in a partition.
    public List<KeyScope> scopesIn(PartitionId partition, Placements placements) {
        Placement own = placements.byId().get(partition.placement());
        if (own == null || !needs(own.of())) return List.of();
        List<KeyScope> scopes = scopesOf(own, partition.number());
        Placement old = former.filter(_ -> isRelocating())
                .flatMap(was -> placements.of(was.placement()))
                .orElse(null);
        Placement next = placements.of(table.placement()).orElse(null);
        if (old == null || next == null) return scopes;

        List<KeyScope> parts = new ArrayList<>();
        if (own.id() == old.id()) {
            for (boolean areGathered : List.of(false, true)) {
                int left = endOfLeft(partition.number(), areGathered);
                for (KeyScope side : KeyScope.of(KeySpan.ALL, gatheredIn(next), areGathered))
                    side.inSlots(left, HashSlot.COUNT).ifPresent(rest -> addCommon(scopes, rest, parts));
            }
            return parts;
        }
        for (Spans.Owner owner : old.spans().ownersWithCommon()) {
            int left =
                    endOfLeft(owner.number(), partition.number() == own.spans().common());
            for (KeyScope theirs : scopesOf(old, owner.number()))
                theirs.inSlots(0, left).ifPresent(gone -> addCommon(scopes, gone, parts));
        }
        return parts;
    }

    /// The slot up to which some keys have left an old partition; may lie outside the slots.
    private int endOfLeft(int number, boolean areGathered) {
        return moved.getOrDefault(number, 0) - placeOf(0, areGathered);
    }

    private GatheredKeys gatheredIn(Placement placement) {
        return table.spread().isSalted() ? GatheredKeys.NONE : placement.spans().gathered();
    }

    private List<KeyScope> scopesOf(Placement placement, int number) {
        Spans spans = placement.spans();
        return spans.shares()
                .get(number)
                .span()
                .map(span -> KeyScope.of(span, gatheredIn(placement), number == spans.common()))
                .orElse(List.of());
    }

    private static void addCommon(List<KeyScope> scopes, KeyScope other, List<KeyScope> into) {
        for (KeyScope scope : scopes) scope.and(other).ifPresent(into::add);
    }

    /// True if the partitions of a placement class hold the table's keys, or will hold them.
    boolean needs(PlacementClass placement) {
        return isIn(table, placement)
                || former.filter(was -> isIn(was, placement)).isPresent();
    }

    private static boolean isIn(Table table, PlacementClass placement) {
        return table.quorum().isEmpty() && table.placement().equals(placement);
    }

    /// True if partitions without leaders hold the table's keys, or will hold them.
    public boolean needsNoLeaders() {
        return table.quorum().isPresent() || former.flatMap(Table::quorum).isPresent();
    }

    void encode(ByteSink sink) {
        table.encode(sink);
        Fields.put(sink, former, Table::encode);
        sink.putVarint(version);
        sink.putLong(wish);
        sink.putText(phase.name());
        Fields.put(sink, open, (number, to) -> to.putVarint(number));
        if (isTask()) Fields.put(sink, scopes, KeyScope::encode);
        if (!isRelocating()) return;
        Fields.put(sink, moved, (number, to) -> to.putVarint(number), (place, to) -> to.putVarint(place));
    }

    static TableEntry decode(ByteSource source) {
        var entry = new TableEntry(
                Table.decode(source),
                Fields.optional(source, Table::decode),
                source.getVarint(),
                source.getLong(),
                source.getOneOf(Phase.values()),
                new TreeSet<>(Fields.list(source, 1, Fields::smallNumber)));
        List<KeyScope> scopes = entry.isTask() ? Fields.list(source, 1, KeyScope::decode) : List.of();
        SortedMap<Integer, Integer> moved =
                entry.isRelocating() ? Fields.map(source, 2, Fields::smallNumber, Fields::smallNumber) : entry.moved;
        return new TableEntry(
                entry.table, entry.former, entry.version, entry.wish, entry.phase, entry.open, moved, scopes);
    }
}
