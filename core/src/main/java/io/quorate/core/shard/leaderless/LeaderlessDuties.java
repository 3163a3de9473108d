package io.quorate.core.shard.leaderless;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Found;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/// The tasks of a partition without a leader for its table when that is dropped or altered. The first replica that can
/// be reached does them.
///
/// New options hold as soon as a node knows them. Before a table is dropped or moves, its keys are searched for. Nodes
/// that do not know of it yet may still write; these writes are lost with the table.
final class LeaderlessDuties {
    private static final int PAGE_ROWS = 1_000;

    /// The search for keys in one definition of the table.
    private static final class Search {
        boolean isUnderWay;
        boolean isOver;
        boolean hasFound;
        RowKey next;
        /// The replica's time after the search; no replica has closed a later one.
        long millis;

        Search(RowKey first) {
            next = first;
        }
    }

    private final SlotMap map;
    private final LeaderlessPorts ports;
    private final SlotRange slots;
    /// By the version of the table's change.
    private final Map<Long, Search> searches = new TreeMap<>();

    private List<TableEntry> underWay = List.of();

    LeaderlessDuties(SlotMap map, LeaderlessPorts ports, SlotRange slots) {
        this.map = map;
        this.ports = ports;
        this.slots = slots;
    }

    void tick(QuorumReplica replica, Seating seating, long nowMillis) {
        underWay = map.underWay(ports.partition());
        if (underWay.isEmpty() && searches.isEmpty()) return;
        if (!isFirst(seating)) underWay = List.of();
        searches.keySet().retainAll(underWay.stream().map(TableEntry::version).toList());
        for (TableEntry entry : underWay) {
            if (!mustBeEmpty(entry)) continue;
            Search search = searches.computeIfAbsent(entry.version(), _ -> new Search(CellRow.startOf(slots.first())));
            Table its = entry.former().orElse(entry.table());
            int holders = replica.fewestHolders(LeaderlessPartition.writers(its));
            if (seating.absent().size() >= holders) {
                // Absent replicas may have the only copies of some keys, and hand them over only to an open table.
                search.hasFound = true;
                search.isOver = true;
            }
            if (!search.isUnderWay && !search.isOver)
                goOn(replica, search, its.placement().n() - holders + 1, nowMillis);
        }
    }

    /// True if this node is the first replica that can be reached.
    boolean isFirst(Seating seating) {
        Optional<NodeId> first = seating.current().stream()
                .map(seat -> seat.node())
                .filter(node -> node.equals(ports.self().node()) || ports.isReachable(node))
                .findFirst();
        return first.filter(ports.self().node()::equals).isPresent();
    }

    private static boolean mustBeEmpty(TableEntry entry) {
        return entry.phase() == TableEntry.Phase.DROPPING || entry.phase() == TableEntry.Phase.MOVING;
    }

    /// @param readers number of replicas that have every write among them
    private void goOn(QuorumReplica replica, Search search, int readers, long nowMillis) {
        search.isUnderWay = true;
        RowKey end = CellRow.startOf(slots.first() + slots.count());
        replica.read(search.next, end, PAGE_ROWS, readers, new Answer<Found>() {
            @Override
            public void done(Found found, SortedSet<NodeId> replicas) {
                search.isUnderWay = false;
                search.hasFound |= found.rows().values().stream().anyMatch(cell -> isLive(cell, nowMillis));
                search.millis = replica.nowMillis();
                search.isOver = search.hasFound || found.end().isEmpty();
                found.end().ifPresent(next -> search.next = next);
            }

            @Override
            public void uncertain(String why) {
                search.isUnderWay = false;
            }

            @Override
            public void refused(String why) {
                search.isUnderWay = false; // begins again with the next tick
            }
        });
    }

    private static boolean isLive(Cell cell, long nowMillis) {
        boolean isExpired =
                cell instanceof Latest value && value.deadlineMillis() > 0 && value.deadlineMillis() < nowMillis;
        return !cell.isRemoved() && !isExpired;
    }

    /// The completed tasks, as changes for the metadata to show.
    List<Change> done() {
        int number = PartitionId.of(ports.partition()).number();
        return underWay.stream().flatMap(entry -> done(entry, number).stream()).toList();
    }

    private Optional<Change> done(TableEntry entry, int number) {
        String name = entry.table().name();
        Search search = searches.get(entry.version());
        if (search != null && !search.isOver) return Optional.empty();
        boolean hasTime = entry.phase() == TableEntry.Phase.MOVING;
        long millis = search != null && hasTime ? search.millis : 0;
        return Optional.of(
                search != null && search.hasFound
                        ? new Change.TableOccupied(name, entry.version())
                        : new Change.TableClosed(name, entry.version(), number, millis));
    }
}
