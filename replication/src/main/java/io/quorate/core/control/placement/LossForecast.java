package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The data that each table may lose when some nodes are lost for good, in words for an operator.
public final class LossForecast {
    /// The fate of a table's keys in one partition.
    private enum Fate {
        GONE("have no replica left, and lose all their keys"),
        FOLLOWED(
                "are rebuilt from replicas without a vote, which may lack any writes and hold half a transaction (a backup has one moment)"),
        BEHIND("may lose acknowledged writes that the surviving replicas had not received"),
        WHOLE("are rebuilt from surviving replicas that have every acknowledged write");

        final String words;

        Fate(String words) {
            this.words = words;
        }
    }

    private LossForecast() {}

    /// One line for each table that loses data, or whose partitions lose their majority.
    ///
    /// @param survives whether a node keeps its copies
    public static List<String> of(Metadata metadata, Predicate<NodeId> survives) {
        var outage = new Outage(metadata, survives);
        SortedMap<Integer, List<PartitionId>> byPlacement = new TreeMap<>();
        for (PartitionId partition : outage.partitions()) {
            byPlacement
                    .computeIfAbsent(partition.placement(), _ -> new ArrayList<>())
                    .add(partition);
        }
        SortedMap<String, String> lines = new TreeMap<>();
        for (List<PartitionId> partitions : byPlacement.values()) {
            for (Table table : outage.tablesOf(partitions.getFirst())) {
                Map<Fate, Integer> counts = new EnumMap<>(Fate.class);
                for (PartitionId partition : partitions) {
                    boolean isFollowed = metadata.placements().find(partition).stream()
                            .flatMap(state -> state.followers().stream())
                            .anyMatch(survives);
                    fate(table, outage.replicasOf(partition), survives)
                            .map(fate -> fate == Fate.GONE && isFollowed ? Fate.FOLLOWED : fate)
                            .or(() -> Optional.of(Fate.BEHIND)
                                    .filter(_ -> partition.isLeaderless()
                                            && losesLocalQuorum(
                                                    metadata.members(), outage.replicasOf(partition), survives)))
                            .ifPresent(fate -> counts.merge(fate, 1, Integer::sum));
                }
                List<String> parts = new ArrayList<>();
                counts.forEach(
                        (fate, count) -> parts.add(count + " of " + partitions.size() + " partitions " + fate.words));
                if (parts.isEmpty()) continue;
                lines.put(table.name(), "table " + table.name() + ": " + String.join(", and ", parts));
            }
            if (partitions.stream().noneMatch(outage::has)) continue;
            for (String table : outage.feedsIn(partitions.getFirst()))
                lines.put(table + " feed", "table " + table + ": its change feed loses its events, and begins anew");
        }
        return List.copyOf(lines.values());
    }

    /// True if one of several regions loses most of its replicas, which may have acknowledged writes alone.
    private static boolean losesLocalQuorum(Members members, List<NodeId> replicas, Predicate<NodeId> survives) {
        Map<String, Integer> lostOverKept = new TreeMap<>();
        for (NodeId node : replicas)
            lostOverKept.merge(
                    members.find(node)
                            .map(member -> member.description().region())
                            .orElse(""),
                    survives.test(node) ? -1 : 1,
                    Integer::sum);
        return lostOverKept.size() > 1 && lostOverKept.values().stream().anyMatch(excess -> excess > 0);
    }

    /// @return empty if the partition goes on as after any failure
    private static Optional<Fate> fate(Table table, List<NodeId> replicas, Predicate<NodeId> survives) {
        int size = replicas.size();
        long lostCount = replicas.stream().filter(survives.negate()).count();
        if (lostCount == size) return Optional.of(Fate.GONE);
        if (table.quorum().isPresent()) {
            return lostCount >= Outage.writers(table) ? Optional.of(Fate.BEHIND) : Optional.empty();
        }
        int majority = size / 2 + 1;
        if (size - lostCount >= majority) return Optional.empty();
        Ack ack = table.ack();
        int holders = ack == Ack.LEADER ? 1 : ack == Ack.ALL ? size : majority;
        return Optional.of(lostCount >= holders ? Fate.BEHIND : Fate.WHOLE);
    }
}
