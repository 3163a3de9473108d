package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// The tables of the cluster. A key belongs to one table at any time: its former owner closes it before another table
/// opens.
///
/// @param lastGone the metadata's index when a table was last dropped, or failed to open; 0 if that never happened
/// @param byName includes tables that are being created or dropped
/// @param times encoded at the end of the metadata
/// @param feeds encoded at its beginning, once there has been one
public record Tables(long lastGone, SortedMap<String, TableEntry> byName, TableTimes times, Feeds feeds) {
    static final Tables NONE = new Tables(0, Collections.emptySortedMap());

    /// Bounds memory: every node keeps all definitions, and looks one up for each key.
    static final int COUNT_MAX = 4_096;

    /// Each has partitions of its own, and every node looks at all partitions several times a second.
    static final int RANGED_MAX = 256;

    public Tables {
        byName = Sorted.copyOf(byName);
    }

    /// Tables of which none has moved, or has a change feed.
    public Tables(long lastGone, SortedMap<String, TableEntry> byName) {
        this(lastGone, byName, TableTimes.NONE, Feeds.NONE);
    }

    /// The tables, in whatever phase.
    public List<Table> all() {
        return byName.values().stream().map(TableEntry::table).toList();
    }

    /// The table with a name, even while it is being created or dropped.
    public Optional<TableEntry> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// The tables that have opened. Before that, their keys belong to `default`.
    public SortedMap<String, Table> opened() {
        SortedMap<String, Table> tables = new TreeMap<>();
        byName.forEach((name, entry) -> {
            if (entry.phase() != Phase.OPENING) tables.put(name, entry.table());
        });
        return tables;
    }

    /// The metadata's index when a table was last created, altered or dropped.
    public long index() {
        long index = lastGone;
        for (TableEntry entry : byName.values()) index = Math.max(index, entry.version());
        return index;
    }

    /// True if the partitions of a class may split and merge: no table comes to them or leaves them now.
    public boolean isSteady(PlacementClass placement) {
        return byName.values().stream()
                .filter(entry -> entry.phase() != Phase.OPEN && entry.phase() != Phase.ALTERING)
                .noneMatch(entry ->
                        entry.needs(placement) || closing(entry).placement().equals(placement));
    }

    /// True if any table needs the placement class, even one that is being created or dropped.
    public boolean use(PlacementClass placement) {
        return byName.values().stream().anyMatch(entry -> entry.needs(placement));
    }

    /// True if the partitions of a placement class hold the keys of a table, not only wait for them.
    public boolean lieIn(PlacementClass placement) {
        return byName.values().stream()
                .map(this::closing)
                .anyMatch(table -> table.quorum().isEmpty() && table.placement().equals(placement));
    }

    /// The table whose partitions have to carry out a table's pending definition. They may hold its keys
    /// until they have done so.
    public Table closing(TableEntry entry) {
        return entry.phase() == Phase.OPENING
                ? known(TableName.DEFAULT).table()
                : entry.former().orElse(entry.table());
    }

    /// The placement classes that tables need.
    SortedSet<PlacementClass> placements() {
        return placements(_ -> true);
    }

    /// The placement classes that need partitions now. A table that is created or moves may yet be refused for existing
    /// keys, so it counts only when one partition is left to close. That last one waits for the new partitions.
    public SortedSet<PlacementClass> placementsDue() {
        return placements(entry -> entry.open().size() <= 1 || entry.isRelocating());
    }

    private SortedSet<PlacementClass> placements(Predicate<TableEntry> counts) {
        SortedSet<PlacementClass> needed = new TreeSet<>();
        for (TableEntry entry : byName.values()) {
            if (entry.table().quorum().isEmpty() && counts.test(entry))
                needed.add(entry.table().placement());
        }
        return needed;
    }

    /// True if there is a table without leaders.
    public boolean needNoLeaders() {
        return byName.values().stream().anyMatch(TableEntry::needsNoLeaders);
    }

    /// True if no other table needs the placement class of this one.
    boolean isAloneInItsPlacement(String name) {
        TableEntry entry = known(name);
        return byName.values().stream()
                .filter(other -> !other.table().name().equals(name))
                .noneMatch(other -> other.needs(entry.table().placement()));
    }

    static Tables first(Table table, List<Table> others) {
        unless(table.name().equals(TableName.DEFAULT), "the first table is " + table.name() + ", not default");
        Tables first = NONE.with(TableEntry.open(table, 1, 0));
        for (Table other : others) {
            unless(!first.byName.containsKey(other.name()), "there are two tables " + other.name());
            first = first.with(TableEntry.open(other, 1, 0));
        }
        return first;
    }

    Tables created(Change.TableCreated created, long now, ToIntFunction<Table> counts) {
        Table table = created.table();
        unlessNew(table, created.seen());
        return with(new TableEntry(
                table,
                now,
                created.wish(),
                Phase.OPENING,
                numbers(known(TableName.DEFAULT).table(), counts)));
    }

    /// The keys belong to the table at once. They stay where they are, or relocate as after a change of its options.
    Tables adopted(Change.TableAdopted adopted, long now, ToIntFunction<Table> counts) {
        Table table = adopted.table();
        unlessNew(table, adopted.seen());
        unless(
                table.quorum().isEmpty() && !table.spread().isSalted(),
                "ADOPT needs a table with leaders and without salt");
        Table former = table.in(known(TableName.DEFAULT).table().placement());
        Tables begun = former.placement().equals(table.placement())
                ? with(new TableEntry(table, now, adopted.wish(), Phase.ALTERING, numbers(table, counts)))
                : relocating(table, former, now, adopted.wish(), counts);
        return begun.with(begun.feeds.renewed(TableName.DEFAULT));
    }

    private Tables relocating(Table table, Table former, long now, long wish, ToIntFunction<Table> counts) {
        boolean isDefaultNeeded = table.name().equals(TableName.DEFAULT)
                && byName.values().stream().anyMatch(entry -> entry.phase().isClosing());
        unless(!isDefaultNeeded, "another table is being created, altered or dropped: wait until that is complete");
        return with(new TableEntry(table, Optional.of(former), now, wish, Phase.RELOCATING, numbers(former, counts)));
    }

    /// The prefix of a table that comes or goes changes between that table and `default`.
    private void unlessDefaultStays() {
        unless(
                !known(TableName.DEFAULT).isRelocating(),
                "the keys of table default are moving: wait until TABLE LIST shows that it is open");
    }

    private void unlessRoomForRanges(Table table) {
        long others = byName.values().stream()
                .map(TableEntry::table)
                .filter(its -> its.placement().isRanged() && !its.name().equals(table.name()))
                .count();
        unless(
                !table.placement().isRanged() || others < RANGED_MAX,
                "there are " + RANGED_MAX
                        + " range tables, which is as many as there can be: let several kinds of keys share one");
    }

    private void unlessNew(Table table, long seen) {
        unlessDefaultStays();
        unlessRoomForRanges(table);
        unless(seen >= lastGone, "another table was dropped since this request: send it again");
        unless(!byName.containsKey(table.name()), "there is a table " + table.name() + " already");
        unless(byName.size() < COUNT_MAX, "there are " + COUNT_MAX + " tables, which is as many as there can be");
        long leaderlessCount =
                byName.values().stream().filter(TableEntry::needsNoLeaders).count();
        unless(
                table.quorum().isEmpty() || leaderlessCount < LeaderlessPlacements.COUNT_MAX,
                "there are " + LeaderlessPlacements.COUNT_MAX + " leaderless tables, which is as many as there can"
                        + " be: let several kinds of keys share one");
    }

    /// @param phase the one in which the table takes its new options
    Tables altered(Change.TableAltered altered, Phase phase, long now, ToIntFunction<Table> counts) {
        Table table = altered.table();
        TableEntry entry = known(table.name());
        unlessOpen(entry);
        unlessMeant(entry, altered.version());
        unless(
                isSameConflict(entry.table(), table),
                "the values of table " + table.name() + " are kept for its conflict rule, which cannot be changed:"
                        + " create a table with the rule that you want, and copy them");
        SortedSet<Integer> all = numbers(entry.table(), counts);
        unlessRoomForRanges(table);
        if (phase == Phase.ALTERING) return with(new TableEntry(table, now, altered.wish(), phase, all));
        if (phase == Phase.RELOCATING) return relocating(table, entry.table(), now, altered.wish(), counts);
        boolean isDefault = table.name().equals(TableName.DEFAULT);

        unless(!isDefault, "the keys of table default cannot move to other partitions");
        return with(new TableEntry(table, Optional.of(entry.table()), now, altered.wish(), Phase.MOVING, all));
    }

    private static boolean isSameConflict(Table before, Table after) {
        return before.quorum().isEmpty()
                || after.quorum().isEmpty()
                || before.quorum().get().conflict() == after.quorum().get().conflict();
    }

    /// A table that is not open yet is dropped at once: its keys never left `default`.
    ///
    /// @param endsChange whether `FORCE` may end a pending `TABLE ALTER` or `ADOPT`
    Tables dropped(Change.TableDropped dropped, boolean endsChange, long now, ToIntFunction<Table> counts) {
        String name = dropped.name();
        unless(!name.equals(TableName.DEFAULT), "table default cannot be dropped");
        unlessDefaultStays();
        TableEntry entry = known(name);
        boolean isForcing = dropped.isForced()
                && (entry.phase() == Phase.ALTERING || entry.former().isPresent());
        unless(
                !isForcing || endsChange,
                "table " + name + " is " + entry.phase() + ": wait until it is open, or run `quorate upgrade finish`,"
                        + " after which FORCE ends the change. That needs all nodes: start those that are down, or"
                        + " remove them with `quorate node remove NAME --force`");
        if (entry.phase() != Phase.OPENING && !isForcing) unlessOpen(entry);
        unlessMeant(entry, dropped.version());
        if (entry.phase() == Phase.OPENING) return without(name, now);
        Phase phase = dropped.isForced() ? Phase.ERASING : Phase.DROPPING;
        Table table = closing(entry);
        return with(new TableEntry(table, now, dropped.wish(), phase, numbers(table, counts)));
    }

    /// The entry of a table that is dropped without waiting for its partitions.
    TableEntry abandoned(Change.TableAbandoned abandoned) {
        unless(!abandoned.name().equals(TableName.DEFAULT), "table default cannot be dropped");
        TableEntry entry = known(abandoned.name());
        unlessMeant(entry, abandoned.version());
        unless(
                entry.phase() != Phase.OPEN && entry.phase() != Phase.OPENING && !entry.isRelocating(),
                "table " + abandoned.name() + " is " + entry.phase() + " and waits for none of its partitions");
        return entry;
    }

    private static void unlessOpen(TableEntry entry) {
        unless(
                entry.phase() == Phase.OPEN,
                "table " + entry.table().name() + " is " + entry.phase() + ": wait until it is open");
    }

    /// Records that a partition carries out the table's pending definition: it refuses the table's keys for their
    /// former owner, or uses the new options.
    Tables closed(Change.TableClosed closed, long now, Rules rules) {
        String name = closed.name();
        TableEntry entry = known(name);
        unlessMeant(entry, closed.version());
        unless(
                entry.open().contains(closed.partition()),
                "partition " + closed.partition() + " has nothing to close for table " + name);
        SortedSet<Integer> open = new TreeSet<>(entry.open());
        open.remove(closed.partition());
        if (!rules.hold(Rule.TABLE_OPENS_AFTER_CLOSE)) open.clear();
        boolean hasTime = entry.phase() == Phase.MOVING && closed.millis() > 0;
        Tables timed = hasTime ? with(times.left(closed, open.isEmpty())) : this;
        if (!open.isEmpty()) return timed.with(entry.with(open));
        return switch (entry.phase()) {
            case OPENING, ALTERING, MOVING, RELOCATING, OPEN ->
                timed.with(TableEntry.open(entry.table(), entry.version(), entry.wish()));
            case DROPPING, ERASING -> without(name, now);
        };
    }

    /// Gives up the pending definition, because a partition has keys where there must be none.
    Tables occupied(Change.TableOccupied occupied, long now) {
        String name = occupied.name();
        TableEntry entry = known(name);
        unlessMeant(entry, occupied.version());
        return switch (entry.phase()) {
            case OPENING -> without(name, now);
            case DROPPING -> with(TableEntry.open(entry.table(), now, 0));
            case MOVING -> with(TableEntry.open(entry.former().orElseThrow(), now, 0));
            case OPEN, ALTERING, RELOCATING, ERASING ->
                throw new RefusedException("table " + name + " is " + entry.phase() + ": it may have keys");
        };
    }

    private static void unlessMeant(TableEntry entry, long version) {
        unless(
                entry.version() == version,
                "table " + entry.table().name() + " is of version " + entry.version() + ", not " + version
                        + ": something else was begun since");
    }

    private TableEntry known(String name) {
        TableEntry entry = byName.get(name);
        if (entry == null) throw new RefusedException("there is no table " + name);
        return entry;
    }

    /// The numbers of the partitions that hold a table's keys.
    private static SortedSet<Integer> numbers(Table table, ToIntFunction<Table> counts) {
        int count = counts.applyAsInt(table);
        SortedSet<Integer> numbers = new TreeSet<>();
        for (int number = 0; number < count; number++) numbers.add(number);
        return numbers;
    }

    Tables with(TableEntry entry) {
        return new Tables(
                lastGone,
                Sorted.with(byName, entry.table().name(), entry),
                times,
                feeds.following(entry.table(), entry.wish()));
    }

    Tables with(TableTimes changed) {
        return new Tables(lastGone, byName, changed, feeds);
    }

    Tables with(Feeds changed) {
        return changed.equals(feeds) ? this : new Tables(lastGone, byName, times, changed);
    }

    Tables without(String name, long now) {
        return new Tables(now, Sorted.without(byName, name), times.without(name), feeds.without(name));
    }

    void encode(ByteSink sink) {
        sink.putVarint(lastGone);
        Fields.put(sink, byName.values(), TableEntry::encode);
    }

    static Tables decode(ByteSource source) {
        long lastGone = source.getVarint();
        SortedMap<String, TableEntry> byName = new TreeMap<>();
        for (TableEntry entry : Fields.list(source, 8, TableEntry::decode))
            byName.put(entry.table().name(), entry);
        return new Tables(lastGone, byName);
    }
}
