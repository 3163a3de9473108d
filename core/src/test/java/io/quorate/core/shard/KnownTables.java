package io.quorate.core.shard;

import io.quorate.core.command.Layout;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The metadata of a test cluster, and the version that each node knows.
///
/// The number of a partition in a [ShardCluster] is one more than its number in the metadata.
final class KnownTables {
    private static final int FIRST_CODE = new PartitionId(1, 0).code();

    private Metadata newest;
    private final Map<Long, Metadata> known = new TreeMap<>();

    KnownTables() {
        List<Newcomer> founders = new ArrayList<>();
        for (long id = 1; id <= 3; id++) {
            var description = new Description("n" + id, List.of("10.0.0." + id), "", 1);
            founders.add(new Newcomer(new ProcessId(new NodeId(id), 1), description));
        }
        newest = apply(
                Metadata.EMPTY,
                Founding.formed(
                        7, new Partitioning(ShardCluster.PARTITIONS), founders, Preset.STRONG.table("default")));
        lead(1);
        everyoneLearns();
    }

    /// Makes the first replica of each partition its leader. For `default`, this is node 1.
    private void lead(int placement) {
        for (int number = 0; number < ShardCluster.PARTITIONS; number++) {
            var partition = new PartitionId(placement, number);
            var replicas = newest.placements().find(partition).orElseThrow().established();
            decide(new Change.EpochGiven(
                    partition, 1, new ProcessId(replicas.nodes().getFirst(), 1), replicas));
        }
    }

    /// Adds a placement class with partitions of its own, which no node of a [ShardCluster] has.
    void place(PlacementClass placement) {
        var ring = new Ring(newest.members().takingPart(), newest.partitioning());
        decide(new Change.PlacementAdded(placement, ring.replicaSets(placement)));
        lead(newest.placements().lastId());
        everyoneLearns();
    }

    private static Metadata apply(Metadata metadata, Change change) {
        return switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata changed) -> changed;
            case Metadata.Outcome.Refused(String reason) -> throw new AssertionError(change + ": " + reason);
        };
    }

    Change created(Table table) {
        return new Change.TableCreated(table, newest.index(), 0);
    }

    Change altered(Table table) {
        return new Change.TableAltered(table, entry(table.name()).version(), 0);
    }

    Change dropped(String name, boolean isForced) {
        return new Change.TableDropped(name, isForced, entry(name).version(), 0);
    }

    /// Applies a change that no node knows yet.
    KnownTables decide(Change change) {
        newest = apply(newest, change);
        return this;
    }

    /// Applies the changes that partitions have requested.
    KnownTables decide(List<Change> changes) {
        for (Change change : changes) {
            boolean isClosed = change instanceof Change.TableClosed;
            decide(isClosed ? renumbered((Change.TableClosed) change) : change);
        }
        return this;
    }

    private static Change renumbered(Change.TableClosed closed) {
        return new Change.TableClosed(closed.name(), closed.version(), closed.partition() - 1);
    }

    void learns(long node) {
        known.put(node, newest);
    }

    void everyoneLearns() {
        for (long id = 1; id <= 3; id++) learns(id);
    }

    /// A table in the newest metadata.
    TableEntry entry(String name) {
        return newest.tables().find(name).orElseThrow();
    }

    boolean has(String name) {
        return newest.tables().find(name).isPresent();
    }

    SlotMap of(long node) {
        var map = new TableMap(() -> known.getOrDefault(node, newest));
        return new SlotMap() {
            @Override
            public Table tableOf(byte[] key) {
                return map.tableOf(key);
            }

            @Override
            public int partitionOf(Table table, int slot) {
                return map.partitionOf(table, slot) - FIRST_CODE + 1;
            }

            @Override
            public boolean isOfDefault(int partition) {
                return map.isOfDefault(partition - 1 + FIRST_CODE);
            }

            @Override
            public List<Layout.Area> partitions() {
                return map.partitions().stream()
                        .map(area ->
                                new Layout.Area(area.partition() - FIRST_CODE + 1, area.firstSlot(), area.slotCount()))
                        .toList();
            }

            @Override
            public List<Table> tablesOf(int partition) {
                return map.tablesOf(partition - 1 + FIRST_CODE);
            }

            @Override
            public long version() {
                return map.version();
            }

            @Override
            public List<TableEntry> underWay(int partition) {
                return map.underWay(partition - 1 + FIRST_CODE);
            }
        };
    }
}
