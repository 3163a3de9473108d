package io.quorate.core.control.metadata;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PlacementClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks what must hold of a cluster's history. It keeps its own record of all changes, and uses nothing from the
/// metadata that applied them.
public final class MetadataJudge {
    /// Number of past epochs for which leadership is checked.
    private static final long EPOCHS_ASKED = 2;

    /// Every epoch of each partition, with the process that it was given to.
    private final Map<PartitionId, SortedMap<Long, Change.EpochGiven>> epochs = new TreeMap<>();

    /// The newest epoch of each partition whose opening entry is recorded as committed.
    private final Map<PartitionId, Long> established = new TreeMap<>();

    private final Map<PartitionId, ReplicaSet> bornWith = new TreeMap<>();
    private final Map<NodeId, Long> running = new TreeMap<>();
    private final SortedSet<NodeId> removed = new TreeSet<>();
    private final Map<String, SortedSet<Integer>> closed = new TreeMap<>();
    private final Map<PartitionId, SortedSet<NodeId>> filled = new TreeMap<>();
    private long librariesVersion;
    private Optional<String> verdict = Optional.empty();

    public Optional<String> verdict() {
        return verdict;
    }

    public void broken(String what) {
        if (verdict.isEmpty()) verdict = Optional.of(what);
    }

    public void judge(Metadata before, Change change, Metadata after, Rules rules) {
        if (after.index() != before.index() + 1) broken("the index does not count the changes");
        if (after.level() < before.level()) broken("the cluster forgot its level");
        if (after.members().level() < after.level() && !(change instanceof Change.RaisedByMajority))
            broken("a node cannot read what the cluster decides");
        switch (change) {
            case Change.OfRepair _, Change.PipelineOrderSet _, Change.RaisedByMajority _ -> {}
            case Change.Formed formed -> {
                formed.founders().forEach(founder -> started(founder.process()));
                for (int i = 0; i < formed.partitionCount(); i++) {
                    bornWith.put(new PartitionId(1, i), formed.replicas().get(i));
                }
            }
            case Change.Joined joined -> started(joined.newcomer().process());
            case Change.Started started -> started(started.newcomer().process());
            case Change.Weighed(NodeId node, int weight) -> {
                Member member = after.members().find(node).orElseThrow();
                if (member.seats().size() != (member.takesPart() ? weight : 0)) broken("seats differ from the weight");
                if (after.members().takingPart().isEmpty()) broken("no node is left for the data");
            }
            case Change.Removed gone -> removed.add(gone.node());
            case Change.EpochGiven given -> epochGiven(given);
            case Change.Established committed -> established.put(committed.partition(), committed.epoch());
            case Change.TableCreated created -> closed.put(created.table().name(), new TreeSet<>());
            case Change.TableAltered altered -> {
                closed.put(altered.table().name(), new TreeSet<>());
                // Unused partitions end if those of the table take their placement class.
                SortedSet<Integer> gone =
                        new TreeSet<>(before.placements().byId().keySet());
                gone.removeAll(after.placements().byId().keySet());
                gone.forEach(this::ended);
            }
            case Change.TableDropped dropped -> closed.put(dropped.name(), new TreeSet<>());
            case Change.TableClosed part -> partClosed(part, before, after);
            case Change.PlacementAdded added -> {
                int id = after.placements().of(added.of()).orElseThrow().id();
                for (int i = 0; i < added.replicas().size(); i++) {
                    bornWith.put(new PartitionId(id, i), added.replicas().get(i));
                }
            }
            case Change.PlacementDropped dropped -> ended(dropped.placement());
            case Change.SeatsChanged changed -> {
                filled.remove(changed.partition());
                if (!current(before, changed.partition()).equals(current(after, changed.partition()))) {
                    broken("a replica set went before the next one was filled");
                }
            }
            case Change.LibrariesChanged changed -> {
                if (changed.version() != librariesVersion) broken("libraries were changed unseen");
                librariesVersion = changed.next();
            }
            case Change.LibraryPiece piece -> pieceAdded(piece, before.libraries(), after.libraries());
            case Change.Rebuilt rebuilt -> rebuilt(rebuilt, after);
            case Change.TableAbandoned abandoned -> {
                if (after.tables().find(abandoned.name()).isPresent()) broken("an abandoned table stays");
                epochs.keySet().removeIf(after.placements()::hasEnded);
            }
            case Change.SeatFilled fill -> filled(fill, before, after);
            case Change.LeaderlessPlaced _,
                    Change.FeedReleased _,
                    Change.OfMoves _,
                    Change.OfLayout _,
                    Change.TableOccupied _,
                    Change.Admitted _,
                    Change.Replaced _,
                    Change.Leaving _,
                    Change.LearnerAdded _,
                    Change.LearnerDropped _,
                    Change.FollowersSet _,
                    Change.UsersChanged _,
                    Change.TimeRewound _,
                    Change.ShardsRaised _,
                    Change.Raised _ -> {}
        }
        epochs.forEach((partition, given) -> {
            setsMeet(partition, given);
            oneLeads(partition, given, after, rules);
        });
    }

    private static List<Seat> current(Metadata metadata, PartitionId partition) {
        return metadata.leaderless().find(partition).orElseThrow().current();
    }

    /// A new replica set stands alone only once each of its new replicas is filled or, if it has none, each one.
    /// The storm's change with the wish `n` writes the library `wn`.
    private void pieceAdded(Change.LibraryPiece piece, LibraryList before, LibraryList after) {
        if (piece.version() != librariesVersion) broken("libraries were changed unseen");
        if (piece.isLast()) {
            librariesVersion++;
            if (!after.byName().containsKey("w" + piece.wish())) broken("the last piece has not made its change");
        } else if (!after.byName().equals(before.byName())) {
            broken("libraries were changed before the last piece");
        }
    }

    private void filled(Change.SeatFilled fill, Metadata before, Metadata after) {
        SortedSet<NodeId> its = filled.computeIfAbsent(fill.partition(), _ -> new TreeSet<>());
        its.add(fill.node());
        List<Seat> now = current(after, fill.partition());
        if (now.equals(current(before, fill.partition()))) return;
        List<NodeId> fresh = now.stream()
                .filter(seat -> !current(before, fill.partition()).contains(seat))
                .map(Seat::node)
                .toList();
        if (!its.containsAll(fresh.isEmpty() ? Seating.nodes(now) : fresh)) broken("an empty replica counts");
        filled.remove(fill.partition());
    }

    /// The sets of earlier epochs are no longer in force.
    private void rebuilt(Change.Rebuilt rebuilt, Metadata after) {
        PartitionState state = after.placements().find(rebuilt.partition()).orElseThrow();
        if (state.current().nodes().stream().anyMatch(node -> removed.contains(node)))
            broken("a removed node counts again");
        epochGiven(new Change.EpochGiven(rebuilt.partition(), state.epoch(), rebuilt.leader(), state.current()));
        established.put(rebuilt.partition(), state.epoch());
    }

    private void ended(int placement) {
        epochs.keySet().removeIf(partition -> partition.placement() == placement);
    }

    private void started(ProcessId process) {
        if (removed.contains(process.node())) broken("removed node " + process.node() + " counts again");
        Long before = running.put(process.node(), process.start());
        if (before != null && before >= process.start()) broken("two processes with one start number: " + process);
    }

    private void epochGiven(Change.EpochGiven given) {
        var known = epochs.computeIfAbsent(given.partition(), _ -> new TreeMap<>());
        if (!known.isEmpty() && known.lastKey() >= given.epoch())
            broken("epoch " + given.epoch() + " was handed out before");
        known.put(given.epoch(), given);
        if (!Long.valueOf(given.leader().start())
                .equals(running.get(given.leader().node()))) {
            broken("epoch " + given.epoch() + " was handed to " + given.leader() + ", which does not run");
        }
        if (!given.replicas().contains(given.leader().node())) broken("the leader is no replica");
    }

    /// The sets that may be in force are those carried since the last established epoch. Any two of them must have
    /// majorities that always share a node.
    private void setsMeet(PartitionId partition, SortedMap<Long, Change.EpochGiven> given) {
        long since = established.getOrDefault(partition, 0L);
        List<ReplicaSet> inForce = new ArrayList<>();
        if (since == 0) inForce.add(bornWith.get(partition));
        given.tailMap(since).values().forEach(each -> inForce.add(each.replicas()));
        for (ReplicaSet one : inForce) {
            for (ReplicaSet other : inForce) {
                long shared = one.nodes().stream().filter(other::contains).count();
                // The worst choice of two majorities first takes the nodes that are not shared.
                long overlap = one.majority() + other.majority() - (one.size() + other.size() - shared);
                if (overlap < 1) broken("majorities of " + one + " and " + other + " need not meet in " + partition);
            }
        }
    }

    private void oneLeads(
            PartitionId partition, SortedMap<Long, Change.EpochGiven> given, Metadata metadata, Rules rules) {
        for (Change.EpochGiven each :
                given.tailMap(given.lastKey() - EPOCHS_ASKED).values()) {
            for (long start = 1; start <= 6; start++) {
                for (NodeId node : running.keySet()) {
                    var process = new ProcessId(node, start);
                    boolean shouldLead = each.epoch() == given.lastKey() && process.equals(each.leader());
                    if (metadata.leads(process, partition, each.epoch(), rules) != shouldLead) {
                        broken(process + " leads " + partition + " in epoch " + each.epoch() + ": " + !shouldLead);
                    }
                }
            }
        }
    }

    private void partClosed(Change.TableClosed part, Metadata before, Metadata after) {
        SortedSet<Integer> parts = closed.computeIfAbsent(part.name(), _ -> new TreeSet<>());
        parts.add(part.partition());
        boolean isDone = after.tables()
                .find(part.name())
                .filter(entry -> entry.phase() != TableEntry.Phase.OPEN)
                .isEmpty();
        PlacementClass closing = before.tables()
                .closing(before.tables().find(part.name()).orElseThrow())
                .placement();
        int count = closing.isWhole() ? 1 : after.partitioning().count();
        if (isDone && parts.size() < count) {
            broken("table " + part.name() + " moved when only " + parts + " had closed it");
        }
    }
}
