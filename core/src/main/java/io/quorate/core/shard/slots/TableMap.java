package io.quorate.core.shard.slots;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.control.metadata.Tables;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the table and the partition of a key in this node's copy of the metadata.
///
/// A node may be behind, and then sends a request to the partition where the key was before. The leader there
/// refuses the request as soon as it has learned that the table is being created, moved or dropped. The new
/// partition serves no request before all those leaders have learned it.
public final class TableMap implements SlotMap {
    private static final byte[] NO_KEY = {};

    private final Supplier<Metadata> newest;
    private @Nullable TableMap fixed;
    private final Consumer<Change> proposer;

    /// Null for the map of no particular shard.
    private final @Nullable ShardId self;

    /// The metadata that the fields below were made from.
    private Metadata known = Metadata.EMPTY;

    private @Nullable Table defaultTable;
    /// All tables other than `default`.
    private ByPrefix<TableEntry> byPrefix = new ByPrefix<>();
    /// The tables that are being created, dropped or altered.
    private List<TableEntry> underWay = List.of();

    /// The dropped tables whose keys partitions have yet to delete, by partition.
    private SortedMap<Integer, List<TableEntry>> remains = new TreeMap<>();

    private SortedMap<PlacementClass, Placement> placements = new TreeMap<>();

    /// The tables whose keys move to the partitions of another class.
    private SortedMap<String, TableEntry> relocating = new TreeMap<>();

    private long spansIndex;
    private boolean hasSalt;
    private FeedMap feeds = FeedMap.NONE;
    /// Placements of the tables without leaders, by table.
    private SortedMap<String, Integer> leaderless = new TreeMap<>();
    /// All partitions that may have keys, ordered by their slots.
    private List<Layout.Area> areas = List.of();

    private long version;
    private long tablesIndex;
    private long lastTableChange;

    /// @param newest supplies the metadata that this node knows now
    public TableMap(Supplier<Metadata> newest) {
        this(newest, _ -> {}, null);
    }

    /// @param proposer proposes a change to the leader of `system`
    public TableMap(Supplier<Metadata> newest, Consumer<Change> proposer, @Nullable ShardId self) {
        this.self = self;
        this.newest = newest;
        this.proposer = proposer;
    }

    @Override
    public boolean hasTransactions() {
        return true;
    }

    @Override
    public boolean isCurrent() {
        return newest.get().isCurrent();
    }

    @Override
    public PipelineOrder pipelineOrder() {
        return newest.get().members().pipelineOrder();
    }

    @Override
    public boolean keepsArrivals(byte[] key) {
        refresh();
        return byPrefix.find(key) != null;
    }

    @Override
    public Table tableOf(byte[] key) {
        refresh();
        if (defaultTable == null) {
            throw new Refusal("CLUSTERDOWN this node does not know the cluster's tables yet: nothing was done");
        }
        TableEntry entry = byPrefix.find(key);
        if (entry != null && entry.phase().isClosing()) throw closed(entry);
        Table table = entry == null ? defaultTable : entry.table();
        if (remains.isEmpty()) return table;
        for (TableEntry dropped : remains.getOrDefault(partitionOf(table, key, HashSlot.of(key)), List.of())) {
            if (ByPrefix.isOf(key, 0, dropped.table().name())) throw closed(dropped);
        }
        return table;
    }

    private static Refusal closed(TableEntry entry) {
        return new Refusal("TRYAGAIN table " + entry.table().name() + " is being " + doing(entry.phase())
                + ": nothing was done, try again");
    }

    private static String doing(Phase phase) {
        return switch (phase) {
            case OPENING -> "created";
            case DROPPING, ERASING -> "dropped";
            case OPEN, ALTERING, MOVING, RELOCATING -> "altered";
        };
    }

    @Override
    public int partitionOf(Table table, int slot) {
        return partitionOf(table, NO_KEY, slot);
    }

    @Override
    public int partitionOf(Table table, byte[] key, int slot) {
        refresh();
        TableEntry entry = relocating.isEmpty() ? null : relocating.get(table.name());
        if (entry == null) return partitionIn(table, key, slot);
        int former = partitionIn(entry.former().orElseThrow(), key, slot);
        boolean isGathered = isGathered(placements.get(table.placement()), table, key, slot);
        return entry.hasLeft(PartitionId.of(former).number(), slot, isGathered)
                ? partitionIn(table, key, slot)
                : former;
    }

    private static boolean isGathered(@Nullable Placement placement, Table table, byte[] key, int slot) {
        return placement != null
                && placement.spans().common() != Spans.NO_COMMON
                && placement.spans().gathered().in(slot).hasKey(key)
                && !table.spread().isSalted();
    }

    @Override
    public boolean isCommon(int partition) {
        return partition >= 0 && newest.get().placements().isCommon(PartitionId.of(partition));
    }

    @Override
    public boolean hasRest(TableEntry entry, int partition) {
        return entry.restOf(PartitionId.of(partition), newest.get().placements())
                .isPresent();
    }

    private int partitionIn(Table table, byte[] key, int slot) {
        if (table.quorum().isPresent()) {
            Integer id = leaderless.get(table.name());
            if (id != null) return id * HashSlot.COUNT + known.partitioning().partitionOf(slot);
        } else {
            Placement placement = placements.get(table.placement());
            if (placement != null) {
                Spans spans = placement.spans();
                if (isGathered(placement, table, key, slot)) return placement.id() * HashSlot.COUNT + spans.common();
                int number = table.placement().isRanged()
                        ? spans.ownerOf(slot, KeySpan.bound(key)).number()
                        : spans.numberOf(slot);
                return placement.id() * HashSlot.COUNT + number;
            }
        }
        throw new IllegalStateException("no placement of " + table);
    }

    @Override
    public boolean owns(int partition, byte[] key) {
        refresh();
        for (TableEntry dropped : remains.getOrDefault(partition, List.of())) {
            if (ByPrefix.isOf(key, 0, dropped.table().name()))
                return !dropped.isTask() || dropped.scopes().stream().anyMatch(scope -> scope.contains(key));
        }
        TableEntry entry = byPrefix.find(key);
        Table table = entry == null
                ? defaultTable
                : entry.isRelocating() ? entry.table() : known.tables().closing(entry);
        return table != null && partitionOf(table, key, HashSlot.of(key)) == partition;
    }

    @Override
    public Optional<KeySpan> spanOf(int partition) {
        return partition < 0 ? Optional.empty() : newest.get().placements().spanOf(PartitionId.of(partition));
    }

    @Override
    public long spanVersion(int partition) {
        refresh();
        return spansIndex == 0 || partition < 0 ? 0 : known.placements().spanVersion(PartitionId.of(partition));
    }

    @Override
    public long spansIndex() {
        refresh();
        return spansIndex;
    }

    @Override
    public SlotMap fixed() {
        Metadata now = newest.get();
        if (fixed == null || fixed.newest.get().index() != now.index()) fixed = new TableMap(() -> now);
        return fixed;
    }

    @Override
    public List<Placement> placementsOf(String table) {
        refresh();
        return known.tables().find(table).stream()
                .flatMap(entry -> Stream.concat(
                        entry.former().filter(_ -> entry.isRelocating()).stream(), Stream.of(entry.table())))
                .filter(its -> its.quorum().isEmpty())
                .map(its -> placements.get(its.placement()))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public Optional<NodeId> leaderOf(int partition) {
        return newest.get()
                .placements()
                .find(PartitionId.of(partition))
                .flatMap(PartitionState::leader)
                .map(ProcessId::node);
    }

    @Override
    public boolean isOnOtherShard(int partition, boolean takesCopy) {
        if (self == null || partition < 0) return false;
        PartitionId id = PartitionId.of(partition);
        if (newest.get().shardOf(id) == self.number()) return false;
        PartitionState state = newest.get().placements().find(id).orElse(null);
        if (state == null || state.leader().isEmpty()) return false;
        return takesCopy
                ? state.copies().contains(self.node())
                : state.leader().get().node().equals(self.node());
    }

    @Override
    public boolean hasSalt() {
        refresh();
        return hasSalt;
    }

    @Override
    public boolean isRelocating() {
        refresh();
        return !relocating.isEmpty();
    }

    private @Nullable Integer placementOf(Table table) {
        if (table.quorum().isPresent()) return leaderless.get(table.name());
        Placement placement = placements.get(table.placement());
        return placement == null ? null : placement.id();
    }

    @Override
    public boolean isOfDefault(int partition) {
        refresh();
        Table table = defaultTable;
        return table != null && isIn(partition, table);
    }

    @Override
    public List<Layout.Area> partitions() {
        refresh();
        return areas;
    }

    @Override
    public List<Table> tablesOf(int partition) {
        refresh();
        return known.tables().byName().values().stream()
                .map(TableEntry::table)
                .filter(table -> isIn(partition, table))
                .toList();
    }

    @Override
    public Optional<Table> elsewhere(byte[] pattern, int partition) {
        refresh();
        int star = 0;
        while (star < pattern.length && pattern[star] != '*') star++;
        String start = new String(pattern, 0, star, StandardCharsets.ISO_8859_1);
        // An element may bring the colon that ends the name of a table.
        if (start.indexOf(':') >= 0) return Optional.of(tableOf(pattern)).filter(table -> !isOnlyIn(partition, table));
        return known.tables().byName().values().stream()
                .map(TableEntry::table)
                .filter(table -> table.name().startsWith(start) || table.equals(defaultTable))
                .filter(table -> !isOnlyIn(partition, table))
                .findFirst();
    }

    /// The runs of slots in which the keys of `default` lie in one partition, in order; none while it is not known.
    public List<Layout.Area> slotsOfDefault() {
        refresh();
        Table table = defaultTable;
        if (table == null) return List.of();
        TableEntry entry = relocating.get(TableName.DEFAULT);
        var starts =
                new TreeSet<Integer>(entry == null ? List.of() : entry.moved().values());
        areas.stream().filter(area -> isIn(area.partition(), table)).forEach(area -> starts.add(area.firstSlot()));
        starts.add(HashSlot.COUNT);
        return starts.headSet(HashSlot.COUNT).stream()
                .map(first -> new Layout.Area(
                        partitionOf(table, first), first, Objects.requireNonNull(starts.higher(first)) - first))
                .toList();
    }

    /// True if a partition has all keys that a table has in its slots.
    private boolean isOnlyIn(int partition, Table table) {
        return isIn(partition, table) && !table.placement().isRanged() && !relocating.containsKey(table.name());
    }

    private boolean isIn(int partition, Table table) {
        Integer placement = PartitionId.of(partition).placement();
        TableEntry entry = relocating.get(table.name());
        return placement.equals(placementOf(table))
                || entry != null && placement.equals(placementOf(entry.former().orElseThrow()));
    }

    @Override
    public KnownTables knownTables() {
        refresh();
        if (defaultTable == null) return SlotMap.super.knownTables();
        List<KnownTables.Entry> tables = new ArrayList<>();
        for (TableEntry entry : known.tables().byName().values()) {
            Integer placement = placementOf(entry.table());
            boolean isClosing = placement == null || entry.phase().isClosing() || entry.isRelocating();
            tables.add(new KnownTables.Entry(
                    entry.table(), placement == null ? KnownTables.NOWHERE : placement, entry.version(), isClosing));
        }
        return new KnownTables(known.clusterId(), known.index(), tables, areas, Optional.of(known.placements()));
    }

    @Override
    public Optional<TableSite> siteOf(String table) {
        refresh();
        long lastGone = known.tables().lastGone();
        return known.tables().find(table).map(entry -> {
            if (entry.phase().isClosing()) {
                String why = "table " + table + " is being " + doing(entry.phase());
                return new TableSite(List.of(), Optional.of(why), lastGone);
            }
            List<Layout.Area> its = areas.stream()
                    .filter(area -> isIn(area.partition(), entry.table()))
                    .toList();
            return new TableSite(its, Optional.empty(), lastGone);
        });
    }

    @Override
    public List<NodeId> replicasOf(int partition) {
        PartitionId id = PartitionId.of(partition);
        Metadata now = newest.get();
        Optional<ReplicaSet> replicas = id.isLeaderless()
                ? now.leaderless().find(id).map(Seating::last)
                : now.placements().find(id).map(PartitionState::current);
        return replicas.map(ReplicaSet::nodes).orElse(List.of());
    }

    @Override
    public long floorMillisOf(int partition) {
        refresh();
        long floor = rewoundMillis();
        for (String name : known.tables().times().byName().keySet()) {
            boolean isHere = known.tables()
                    .find(name)
                    .filter(entry -> isIn(partition, entry.table()))
                    .isPresent();
            if (isHere) floor = Math.max(floor, known.tables().times().floorMillis(name));
        }
        return floor;
    }

    @Override
    public long handedOverToken() {
        return newest.get().tables().times().handedOverToken();
    }

    @Override
    public long lastDrop() {
        return newest.get().tables().lastGone();
    }

    @Override
    public long lastTableChange() {
        refresh();
        return lastTableChange;
    }

    /// The keys of `default` change partitions only by moves, which take tokens along. It gets a prefix by a drop.
    @Override
    public long lastPrefixChange(byte[] key) {
        refresh();
        TableEntry entry = byPrefix.find(key);
        return entry == null ? known.tables().lastGone() : entry.version();
    }

    @Override
    public long rewoundMillis() {
        return newest.get().tables().times().rewoundMillis();
    }

    /// A table that leaves takes a time along, which no later promise may pass. Metadata that lacks the start of a
    /// process may be older than what the process before it knew about that.
    @Override
    public Optional<String> whyNoTime(int partition, ProcessId process) {
        if (!newest.get().members().isRunning(process)) {
            return Optional.of("it has started, and has not caught up with the cluster's metadata yet");
        }
        boolean isLeaving = tablesOf(partition).stream()
                .findFirst()
                .flatMap(table -> siteOf(table.name()))
                .map(site -> site.whyClosed().isPresent())
                .orElse(true);
        return isLeaving ? Optional.of("the table is being altered or dropped") : Optional.empty();
    }

    @Override
    public long origin() {
        long origin = newest.get().clusterId();
        if (origin != 0) return origin;
        throw new Refusal("CLUSTERDOWN this node does not know its cluster yet: nothing was done");
    }

    @Override
    public FeedMap feeds() {
        refresh();
        return feeds;
    }

    @Override
    public void release(Change.FeedReleased events) {
        proposer.accept(events);
    }

    @Override
    public long tablesIndex() {
        refresh();
        return tablesIndex;
    }

    @Override
    public long tablesStage() {
        refresh();
        return (known.tables().index() << Short.SIZE) - underWay.size();
    }

    @Override
    public boolean hasEnded(int partition) {
        return newest.get().placements().hasEnded(PartitionId.of(partition));
    }

    @Override
    public boolean runsCurrent() {
        return newest.get().runsCurrent();
    }

    @Override
    public String nameOf(NodeId node) {
        return newest.get().members().nameOf(node);
    }

    @Override
    public long version() {
        refresh();
        return version;
    }

    @Override
    public List<TableEntry> underWay(int partition) {
        refresh();
        if (remains.containsKey(partition)) return remains.get(partition); // a later task must not find these keys
        if (underWay.isEmpty()) return underWay;
        PartitionId id = PartitionId.of(partition);
        List<TableEntry> its = new ArrayList<>();
        for (TableEntry entry : underWay) {
            Integer placement = placementOf(known.tables().closing(entry));
            if (placement != null && placement == id.placement() && entry.open().contains(id.number())) its.add(entry);
        }
        return its;
    }

    @SuppressWarnings("ReferenceEquality") // unchanged metadata is the same object, and this runs for every key
    private void refresh() {
        Metadata now = newest.get();
        if (now != known) learn(now); // apart, so that the JIT inlines the comparison
    }

    @SuppressWarnings("ReferenceEquality") // as above
    private void learn(Metadata now) {
        boolean isNews =
                now.tables() != known.tables() || !placementsOf(now).equals(placementsOf(known)) || hasOtherSpans(now);
        if (now.placements() != known.placements()) {
            SortedMap<Integer, List<TableEntry>> left = new TreeMap<>();
            now.placements().forEach((id, state) -> {
                if (!state.remains().isEmpty()) left.put(id.code(), state.remains());
            });
            isNews |= !left.equals(remains);
            remains = left;
        }
        known = now;
        if (!isNews) return;
        version++;
        take(now.tables());
        placements = new TreeMap<>();
        for (Placement placement : now.placements().byId().values()) {
            placements.put(placement.of(), placement);
            for (Spans.Share share : placement.spans().shares()) spansIndex = Math.max(spansIndex, share.version());
        }
        lastTableChange = now.tables().index();
        tablesIndex = Math.max(lastTableChange, spansIndex);
        leaderless = new TreeMap<>();
        now.leaderless().byId().forEach((id, placement) -> leaderless.put(placement.table(), id));
        areas = areas(now.partitioning());
        feeds = FeedMap.of(now);
    }

    private boolean hasOtherSpans(Metadata now) {
        for (Placement placement : now.placements().byId().values()) {
            Placement before = placements.get(placement.of());
            if (before == null || !before.spans().equals(placement.spans())) return true;
        }
        return false;
    }

    private List<Layout.Area> areas(Partitioning partitioning) {
        List<Layout.Area> all = new ArrayList<>();
        for (Placement placement : placements.values()) {
            if (known.hasOnlyEvents(placement)) continue;
            for (Spans.Owner owner : placement.spans().ownersWithCommon()) {
                all.add(new Layout.Area(
                        new PartitionId(placement.id(), owner.number()).code(),
                        owner.span().firstSlot(),
                        owner.span().slotCount()));
            }
        }
        for (int placement : leaderless.values()) {
            for (int number = 0; number < partitioning.count(); number++) {
                all.add(new Layout.Area(
                        new PartitionId(placement, number).code(),
                        partitioning.firstSlot(number),
                        partitioning.slotCount()));
            }
        }
        all.sort(Comparator.comparingInt(Layout.Area::firstSlot));
        return all;
    }

    private static Set<Integer> placementsOf(Metadata metadata) {
        Set<Integer> all = new TreeSet<>(metadata.placements().byId().keySet());
        all.addAll(metadata.leaderless().byId().keySet());
        return all;
    }

    private void take(Tables tables) {
        byPrefix = new ByPrefix<>();
        underWay = new ArrayList<>();
        relocating = new TreeMap<>();
        hasSalt = tables.byName().values().stream()
                .anyMatch(entry -> entry.table().spread().isSalted());
        tables.byName().forEach((name, entry) -> {
            if (entry.isRelocating()) relocating.put(name, entry);
            if (entry.phase() != Phase.OPEN) underWay.add(entry);
            if (name.equals(TableName.DEFAULT)) defaultTable = entry.table();
            else byPrefix.put(name, entry);
        });
    }
}
