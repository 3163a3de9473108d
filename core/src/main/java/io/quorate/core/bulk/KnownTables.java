package io.quorate.core.bulk;

import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The tables and partitions that a node knows, as far as bulk reads depend on them.
///
/// A table's version only grows. So the number of tables whose version is at most a plan's index can only fall, and it
/// falls when one of them is dropped or altered. A table that is created later had no keys when the plan was made.
///
/// @param origin the cluster's number; 0 on a single node
/// @param index grows with each change of a table
/// @param areas all partitions; that of a single node has the number 0
/// @param placements the spans of the partitions with leaders; empty on a single node
public record KnownTables(
        long origin, long index, List<Entry> tables, List<Layout.Area> areas, Optional<Placements> placements) {
    /// The tables of a node whose partitions never split.
    public KnownTables(long origin, long index, List<Entry> tables, List<Layout.Area> areas) {
        this(origin, index, tables, areas, Optional.empty());
    }

    /// The keys of a partition, whichever tables it has.
    KeySpan spanOf(Layout.Area area) {
        return placements
                .flatMap(all -> all.spanOf(PartitionId.of(area.partition())))
                .orElseGet(() -> KeySpan.ofSlots(area.firstSlot(), area.lastSlot() + 1));
    }

    /// True for a partition with gathered keys.
    public boolean isCommon(int partition) {
        return placements.filter(all -> all.isCommon(PartitionId.of(partition))).isPresent();
    }

    /// The keys of its slots that a partition has.
    GatheredKeys.Side sideOf(int partition) {
        return new GatheredKeys.Side(
                placementOf(partition).map(its -> its.spans().gathered()).orElse(GatheredKeys.NONE),
                isCommon(partition));
    }

    /// The keys of its span that a token covers.
    ///
    /// @throws Refusal if the token has only the version of the gathered prefixes, and this node knows another one
    public GatheredKeys.Side sideOf(Token token) {
        if (!token.hasUnnamedSide()) return token.side();
        GatheredKeys keys = sideOf(token.partition()).keys();
        checkVersion(keys, token.side().keys().version());
        return new GatheredKeys.Side(keys.reaching(HashSlot.COUNT), token.side().isCommon());
    }

    /// Checks that a token or cursor which has numbers in place of prefixes is about the prefixes that this node knows.
    static void checkVersion(GatheredKeys keys, long version) {
        if (keys.version() < version)
            throw new Refusal("TRYAGAIN this node does not know the gathered prefixes of the plan yet");
        if (keys.version() > version) throw prefixesChanged();
    }

    static Refusal prefixesChanged() {
        return new Refusal("ERR the gathered prefixes have changed during the read: plan again. A read goes on over"
                + " such a change only if its user has read access to all keys (%R~*)");
    }

    long spanVersion(int partition) {
        return placements.map(all -> all.spanVersion(PartitionId.of(partition))).orElse(0L);
    }

    /// The placement of a partition; empty if it has no leader, or on a single node.
    Optional<Placement> placementOf(int partition) {
        return placements.map(all -> all.byId().get(PartitionId.of(partition).placement()));
    }

    /// The placement of a table that no partition holds now.
    public static final int NOWHERE = -1;

    /// @param placement see [PartitionId#placement()]; or [#NOWHERE]
    /// @param version the index at which the table's latest definition began
    /// @param isClosing true while the table is being created, moved or dropped
    public record Entry(Table table, int placement, long version, boolean isClosing) {
        boolean isIn(int partition) {
            return placement == PartitionId.of(partition).placement();
        }

        String name() {
            return table.name();
        }

        boolean isDefault() {
            return name().equals(TableName.DEFAULT);
        }
    }

    /// The tables that may have selected keys.
    List<Entry> selected(Selection selection) {
        if (selection.table().isEmpty()) return reachedBy(selection);
        return tables.stream()
                .filter(entry -> entry.name().equals(selection.table()))
                .toList();
    }

    /// The tables that decide which keys are selected. The keys of `default` are those that no other table has.
    List<Entry> deciding(Selection selection) {
        if (!selection.table().equals(TableName.DEFAULT)) return selected(selection);
        List<Entry> reached = reachedBy(selection);
        return tables.stream()
                .filter(entry -> entry.isDefault() || reached.contains(entry))
                .toList();
    }

    private List<Entry> reachedBy(Selection selection) {
        String prefix = new String(selection.prefix(), StandardCharsets.ISO_8859_1);
        for (Entry entry : tables) {
            if (!entry.isDefault() && prefix.startsWith(entry.name() + ":")) return List.of(entry);
        }
        return tables.stream()
                .filter(entry -> entry.isDefault() || entry.name().startsWith(prefix))
                .toList();
    }

    /// Number of a partition's deciding tables that are unchanged since an index.
    long unchangedCount(Selection selection, int partition, long sinceIndex) {
        return deciding(selection).stream()
                .filter(entry -> entry.isIn(partition) && entry.version() <= sinceIndex && !entry.isClosing())
                .count();
    }

    /// Checks that the tables of a token are as they were when the plan was made.
    ///
    /// @throws Refusal if they are not, or if this node cannot tell yet
    public void check(Token token) {
        if (token.origin() != origin) throw new Refusal("WRONGCLUSTER the token was made by another cluster");
        boolean isThere = token.tableCount() > 0
                && (placementOf(token.partition()).isPresent()
                        || areas.stream().anyMatch(area -> area.partition() == token.partition()));
        if (spanVersion(token.partition()) < token.spanVersion() && index < token.index()) {
            throw new Refusal("TRYAGAIN this node does not know the partitions of the plan yet");
        }
        if (isThere && unchangedCount(token.selection(), token.partition(), token.index()) == token.tableCount()) {
            return;
        }
        if (index < token.index()) throw new Refusal("TRYAGAIN this node does not know the tables of the plan yet");
        String table = token.selection().table();
        boolean isOne = !table.isEmpty() && !table.equals(TableName.DEFAULT);
        throw new Refusal("ERR " + (isOne ? "table '" + table + "'" : "a table")
                + " was dropped or altered since the plan was made, or its single node was restarted: plan again");
    }

    /// As [#check], for a plan that is being made: its node must know every table that decides.
    public void checkNew(Token token) {
        if (deciding(token.selection()).stream().anyMatch(entry -> entry.version() > token.index())) {
            throw new Refusal("TRYAGAIN a table changed while the plan was made");
        }
        check(token);
    }
}
