package io.quorate.core.shard.replicated;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.NoLog;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The partitions of a cluster that a shard has copies of.
final class SlotPartitions implements Partitions {
    /// A number that no partition has.
    private static final int NO_NUMBER = -2;

    /// The demand of no table.
    static final Demand NONE = new Demand(Ack.LEADER, false, false, true);

    private final SlotMap map;
    private final Partition nowhere;
    /// Stands for the partitions that this node has no copy of.
    private final Partition absent;
    private final PartitionTable<Partition> byNumber = new PartitionTable<>();

    private final Rules rules;

    /// Version of the map whose times the partitions know; -1 if one may not.
    private long timedVersion = -1;

    SlotPartitions(SlotMap map, PartitionContext parts) {
        rules = parts.rules();
        this.map = map;

        nowhere = new Partition(NO_NUMBER, SlotRange.ALL, NoLog.WITHOUT_KEYS, parts);
        absent = new Partition(NO_NUMBER, SlotRange.ALL, NoLog.ABSENT, parts);
    }

    void add(Partition partition) {
        byNumber.put(partition.number(), partition);
        timedVersion = -1;
    }

    @Override
    public int era() {
        return HybridTime.era(HybridTime.of(map.rewoundMillis(), 0));
    }

    @Override
    public void takeTimes() {
        if (timedVersion == map.version()) return;
        timedVersion = map.version();
        if (!rules.hold(Rule.MOVED_TABLE_KEEPS_TIME)) return;
        for (Partition partition : all()) partition.witness(HybridTime.of(map.floorMillisOf(partition.number()), 0));
    }

    /// The local replica of a partition; null if there is none.
    @Nullable
    Partition find(int number) {
        return byNumber.get(number);
    }

    void remove(int number) {
        byNumber.remove(number);
    }

    @Override
    public long version() {
        return map.version();
    }

    @Override
    public KnownTables knownTables() {
        return map.knownTables();
    }

    @Override
    public Optional<SlotMap> map() {
        return Optional.of(map);
    }

    @Override
    public long spanVersion(int partition) {
        return map.spanVersion(partition);
    }

    @Override
    public boolean hasSalt() {
        return map.hasSalt();
    }

    @Override
    public long spansIndex() {
        return map.spansIndex();
    }

    @Override
    public boolean isOnMap(int number, List<byte[]> keys) {
        if (number < 0 || !map.isOfDefault(number)) return number < 0;
        if (map.isCommon(number) && rules.hold(Rule.GATHERED_KEYS_ARE_FORWARDED)) return false;
        if (map.hasSalt()
                && keys.stream().anyMatch(key -> map.tableOf(key).spread().isSalted())) return false;
        return keys.isEmpty()
                || !map.isRelocating()
                || map.partitionOf(map.tableOf(new byte[0]), HashSlot.of(keys.getFirst())) == number;
    }

    @Override
    public Iterable<Partition> all() {
        return byNumber.all().values();
    }

    @Override
    public boolean isIn(int partition, byte[] key) {
        if (partition == Target.SEVERAL) return true;
        return partition >= 0 && map.partitionOf(key) == partition;
    }

    @Override
    public boolean isIn(int partition, Command.Pattern pattern) {
        if (partition < 0) return partition == Target.SEVERAL;
        boolean hasSlot = isWhole(partition) || pattern.slot() >= 0 && isIn(partition, pattern.bytes());
        return hasSlot && map.elsewhere(pattern.bytes(), partition).isEmpty();
    }

    @Override
    public boolean hasTransactions() {
        return map.hasTransactions();
    }

    @Override
    public PipelineOrder pipelineOrder() {
        return map.pipelineOrder();
    }

    @Override
    public boolean isUndivided() {
        return map.partitions().size() == 1;
    }

    @Override
    public @Nullable Partition sole() {
        Partition only = isUndivided() ? find(map.partitions().getFirst().partition()) : null;
        return only != null && only.log().epoch() != 0 ? only : null;
    }

    @Override
    public int replicaCount(int partition) {
        return map.replicasOf(partition).size();
    }

    @Override
    public Target targetOf(byte[] key) {
        Table table = map.tableOf(key);
        int number = map.partitionOf(table, key, HashSlot.of(key));
        return new Target(get(number), number, demandOf(table), true, false, map.version(), table.name());
    }

    @Override
    public Target several(Target terms) {
        return new Target(
                nowhere,
                Target.SEVERAL,
                terms.demand(),
                terms.mayWrite(),
                false,
                terms.version(),
                terms.tables(),
                terms.isCausal());
    }

    @Override
    public boolean isWhole(int partition) {
        return partition >= 0 && PartitionId.of(partition).isWhole();
    }

    @Override
    public boolean isLeaderless(byte[] key) {
        try {
            return map.tableOf(key).quorum().isPresent();
        } catch (Refusal _) {
            return false; // the table is being created, moved or dropped
        }
    }

    @Override
    public Target targetIn(int partition, Command command) {
        takeTimes();
        Demand demand = NONE;
        for (Table table : map.tablesOf(partition)) demand = demand.and(demandOf(table));
        boolean mayWrite = command.mayWrite();
        return new Target(get(partition), partition, demand, mayWrite, false, map.version(), "");
    }

    @Override
    public boolean isSynced(int partition) {
        return map.tablesOf(partition).stream().anyMatch(table -> table.durability() == Durability.FSYNC);
    }

    @Override
    public boolean mayLose(int partition) {
        return map.tablesOf(partition).stream()
                .anyMatch(table -> demandOf(table).isEarly());
    }

    @Override
    public PartitionLog logOf(int partition) {
        return get(partition).log();
    }

    @Override
    public Partition copyOf(int partition) {
        return get(partition);
    }

    @Override
    public boolean isAlone() {
        return false;
    }

    @Override
    public FeedMap feeds() {
        return map.feeds();
    }

    @Override
    public long origin() {
        return map.origin();
    }

    @Override
    public long handedOverToken() {
        return map.handedOverToken();
    }

    @Override
    public long tablesIndex() {
        return map.tablesIndex();
    }

    @Override
    public boolean hasEnded(int partition) {
        return map.hasEnded(partition);
    }

    @Override
    public Table tableOf(byte[] key) {
        return map.tableOf(key);
    }

    @Override
    public String nameOf(NodeId node) {
        return map.nameOf(node);
    }

    @Override
    public Optional<TableSite> siteOf(String table) {
        return map.siteOf(table);
    }

    @Override
    public List<String> replicaNames(int partition) {
        return map.replicasOf(partition).stream().map(map::nameOf).toList();
    }

    @Override
    public boolean keepsArrivals(byte[] key) {
        return map.keepsArrivals(key);
    }

    @Override
    public void requireArrivals(String table, int partition) {
        if (areasOfArrivals(table).stream().anyMatch(area -> area.partition() == partition)) return;
        throw new Refusal("TRYAGAIN table " + table + " has moved to other partitions: try again");
    }

    private List<Layout.Area> areasOfArrivals(String name) {
        Table table = map.tableOf(Lateness.prefixOf(name));
        if (!table.name().equals(name)) throw new Refusal(Lateness.noTable(name));
        return map.siteOf(name).map(TableSite::areas).orElse(List.of());
    }

    @Override
    public Optional<Layout> layout(boolean keepsMap) {
        List<Layout.Area> all = map.partitions();
        List<Layout.Area> areas = keepsMap ? shownHere(all) : all;
        return Optional.of(new Layout() {
            @Override
            public int partitionOf(byte[] key) {
                return map.partitionOf(key);
            }

            @Override
            public List<Area> areas() {
                return areas;
            }

            @Override
            public boolean hasLeader(int partition) {
                return !PartitionId.of(partition).isLeaderless();
            }

            @Override
            public List<Area> areasOf(int slot) {
                // A client with a map asks the leader of the slot.
                return all.stream()
                        .filter(area -> area.has(slot))
                        .filter(area ->
                                !keepsMap || (map.isCommon(area.partition()) ? leadsSlot(slot) : areas.contains(area)))
                        .toList();
            }

            @Override
            public List<Area> areasOfArrivals(String table) {
                return SlotPartitions.this.areasOfArrivals(table);
            }
        });
    }

    /// The partitions that a client with a map of the slots asks this node for: those that it leads. That map may
    /// lack the leader of a partition, which then goes with the leader of its first slot.
    private List<Layout.Area> shownHere(List<Layout.Area> all) {
        List<Layout.Area> listed = all.stream().filter(this::isListed).toList();
        Set<NodeId> leaders = new TreeSet<>();
        for (Layout.Area area : listed) map.leaderOf(area.partition()).ifPresent(leaders::add);
        return all.stream()
                .filter(area -> isListed(area)
                                || !map.isCommon(area.partition())
                                        && map.leaderOf(area.partition())
                                                .filter(leaders::contains)
                                                .isPresent()
                        ? isLedHere(area.partition())
                        : leadsSlot(area.firstSlot()))
                .toList();
    }

    private boolean isListed(Layout.Area area) {
        return map.isOfDefault(area.partition()) && !map.isCommon(area.partition());
    }

    private boolean leadsSlot(int slot) {
        return isLedHere(map.partitionOf(map.tableOf(new byte[0]), slot));
    }

    private boolean isLedHere(int number) {
        Partition partition = byNumber.get(number);
        return partition == null
                ? map.isOnOtherShard(number, false)
                : partition.log().epoch() != 0;
    }

    /// The local replica of a partition; one that refuses everything if there is none.
    Partition get(int number) {
        return byNumber.getOr(number, absent);
    }

    /// The target of a request that needs no partition.
    Target nowhere() {
        return new Target(nowhere, NO_NUMBER, NONE, false, false, map.version(), "");
    }

    static Demand demandOf(Table table) {
        boolean isSynced = table.durability() == Durability.FSYNC;
        if (table.quorum().isPresent()) return new Demand(Ack.MAJORITY, isSynced, false);
        // A request without a session, such as a part of SCAN, keeps the promise of read=causal at the leader.
        return new Demand(
                table.ack(), isSynced, table.read() != ReadLevel.EVENTUAL, table.reads() == LeaderProof.LEASE);
    }
}
