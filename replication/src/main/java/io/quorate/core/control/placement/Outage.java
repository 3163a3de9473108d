package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The partitions that have too few living replicas, as one node sees it, and the operator's ways out.
///
/// @param isAlive whether a node is currently heard
public record Outage(Metadata metadata, Predicate<NodeId> isAlive) {
    /// Most tables that one message names.
    private static final int NAMES_MAX = 20;

    /// True if a partition has no living majority or, without leaders, too few replicas for a read, a write or a
    /// backup.
    public boolean has(PartitionId partition) {
        List<NodeId> replicas = replicasOf(partition);
        int size = replicas.size();
        int needed = size / 2 + 1;
        if (partition.isLeaderless()) {
            needed = tablesOf(partition).stream()
                    .mapToInt(table -> Math.max(readers(table), Math.max(writers(table), size - writers(table) + 1)))
                    .max()
                    .orElse(0);
        }
        return replicas.stream().filter(isAlive).count() < Math.min(needed, size);
    }

    private static int readers(Table table) {
        return table.quorum().map(options -> table.replicas(options.r())).orElse(1);
    }

    static int writers(Table table) {
        return table.quorum().map(options -> table.replicas(options.w())).orElse(1);
    }

    /// True if new replicas of a leaderless table keep its promises, although some of the old ones are not copied.
    ///
    /// Where reads or writes meet every earlier write, the living replicas must have all of these, and the dead
    /// ones must be too few for a quorum of their own. In other tables one living replica is enough.
    public static boolean isRepairable(Table table, int size, int deadCount) {
        int r = readers(table);
        int w = writers(table);
        int majority = size / 2 + 1;
        if (r + w > size) return deadCount < Math.min(Math.min(r, w), majority);
        return deadCount < (w >= majority ? majority : size);
    }

    /// True if the living replicas are enough to rebuild all others.
    public boolean isRepairable() {
        return partitions().stream().noneMatch(this::isBeyondRepair);
    }

    /// True if a partition has silent replicas that cannot be rebuilt from the others.
    public boolean isBeyondRepair(PartitionId partition) {
        if (!partition.isLeaderless()) return has(partition);
        List<NodeId> replicas = replicasOf(partition);
        int silentCount = (int) replicas.stream().filter(isAlive.negate()).count();
        return tablesOf(partition).stream().anyMatch(table -> !isRepairable(table, replicas.size(), silentCount));
    }

    /// True if a table's pending definition waits only for partitions in this outage.
    public boolean blocks(TableEntry entry) {
        Optional<Integer> placement = metadata.placementOf(metadata.tables().closing(entry));
        // The last partition of a drop cannot close before the drop's tasks are done.
        List<PartitionId> erasing = metadata.placements().erasing(entry);
        if (entry.open().size() == 1 && !erasing.isEmpty() && erasing.stream().allMatch(this::has)) return true;
        return !entry.open().isEmpty()
                && !entry.isRelocating()
                && placement.isPresent()
                && entry.open().stream().allMatch(number -> has(new PartitionId(placement.get(), number)));
    }

    /// The tables in this outage, the nodes that they wait for, and the ways out; empty if there is no outage.
    public Optional<String> explanation() {
        return explanation(this::has);
    }

    /// As [#explanation()], without the partitions that only have events of a feed.
    public Optional<String> explanationOfKeys() {
        return explanation(partition -> has(partition) && hasKeys(partition));
    }

    private boolean hasKeys(PartitionId partition) {
        Placement placement = metadata.placements().byId().get(partition.placement());
        return placement == null || !metadata.hasOnlyEvents(placement);
    }

    /// As [#explanation()], without the tables that are served and only cannot be backed up.
    public Optional<String> explanationOfUnserved() {
        return explanation(partition -> has(partition)
                && (!partition.isLeaderless()
                        || tablesOf(partition).stream()
                                .anyMatch(table -> replicasOf(partition).stream()
                                                .filter(isAlive)
                                                .count()
                                        < Math.max(readers(table), writers(table)))));
    }

    /// The same for some of the partitions.
    public Optional<String> explanation(Predicate<PartitionId> isOut) {
        List<PartitionId> out = partitions().stream().filter(isOut).toList();
        if (out.isEmpty()) return Optional.empty();
        SortedSet<NodeId> silent = silent(out);
        if (silent.isEmpty()) return Optional.of("partitions of " + tables(out) + " are being rebuilt");
        return Optional.of(
                "too few replicas of " + tables(out) + " are left without " + names(silent) + ". " + waysOut(silent));
    }

    /// The steps that end an outage.
    String waysOut(Collection<NodeId> silent) {
        String start = "Start " + names(silent) + ". If that is impossible, ";
        List<Member> members = metadata.members().byId().values().stream()
                .filter(member -> member.takesPart() || member.is(Member.State.LEAVING))
                .filter(member -> !member.isDead())
                .toList();
        if (2 * members.stream().map(Member::id).filter(isAlive).count() <= members.size()) {
            return start + "and most nodes are lost, stop a survivor and run `quorate recover FOLDER` on it";
        }
        String commands = sortedNames(silent).stream()
                .map(name -> "`quorate node remove " + name + " --force`")
                .collect(Collectors.joining(" and "));
        return start + "rebuild from the surviving replicas with " + commands + " (`node replace` takes --force, too),"
                + " or drop a table with TABLE DROP name FORCE";
    }

    /// The partitions that tables or their feeds use.
    List<PartitionId> partitions() {
        List<PartitionId> all = new ArrayList<>();
        for (Placement placement : metadata.placements().byId().values()) {
            if (!metadata.tables().use(placement.of()) && !metadata.hasOnlyEvents(placement)) continue;
            for (int number = 0; number < placement.partitions().size(); number++) {
                all.add(new PartitionId(placement.id(), number));
            }
        }
        metadata.leaderless().forEach((partition, _) -> all.add(partition));
        return all;
    }

    /// The replicas that count now; empty for an unknown partition.
    List<NodeId> replicasOf(PartitionId partition) {
        Optional<List<NodeId>> replicas = partition.isLeaderless()
                ? metadata.leaderless().find(partition).map(seating -> Seating.nodes(seating.current()))
                : metadata.placements()
                        .find(partition)
                        .map(state -> state.current().nodes());
        return replicas.orElse(List.of());
    }

    /// The members with replicas of some partitions that do not answer.
    SortedSet<NodeId> silent(Collection<PartitionId> partitions) {
        return partitions.stream()
                .flatMap(partition -> Stream.concat(replicasOf(partition).stream(), awaitedFollowers(partition)))
                .filter(node -> metadata.members().isPresent(node) && !isAlive.test(node))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// A rebuild waits for the followers, too.
    private Stream<NodeId> awaitedFollowers(PartitionId partition) {
        return metadata.placements().find(partition).filter(state -> state.hasLostMajority(metadata.members())).stream()
                .flatMap(state -> state.followers().stream());
    }

    /// The tables whose keys a partition holds.
    public List<Table> tablesOf(PartitionId partition) {
        return metadata.tables().byName().values().stream()
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry.former().orElse(entry.table())),
                        Stream.of(entry.table()).filter(_ -> entry.isRelocating())))
                .filter(table -> metadata.placementOf(table).equals(Optional.of(partition.placement())))
                .toList();
    }

    /// The tables that have left a partition, where their feeds still have events.
    List<String> feedsIn(PartitionId partition) {
        return metadata.tables().feeds().byTable().entrySet().stream()
                .filter(each -> each.getValue().former().containsKey(partition.placement()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The tables of some partitions, such as `table t` or `tables a, b`.
    String tables(Collection<PartitionId> partitions) {
        SortedSet<Integer> placements = new TreeSet<>();
        SortedSet<String> names = new TreeSet<>();
        for (PartitionId partition : partitions) {
            if (!placements.add(partition.placement())) continue;
            tablesOf(partition).forEach(table -> names.add(table.name()));
            names.addAll(feedsIn(partition));
        }
        if (names.isEmpty()) return "a table that moves";
        String more = names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "";
        return (names.size() == 1 ? "table " : "tables ")
                + names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + more;
    }

    /// The names of nodes, in order.
    public String names(Collection<NodeId> nodes) {
        return String.join(", ", sortedNames(nodes));
    }

    private SortedSet<String> sortedNames(Collection<NodeId> nodes) {
        return nodes.stream()
                .map(node -> metadata.members()
                        .find(node)
                        .map(member -> member.description().name())
                        .orElseGet(node::toString))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
