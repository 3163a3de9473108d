package io.quorate.tools.plan;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.membership.Membership;
import io.quorate.core.table.Division;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableSetting;
import io.quorate.tools.report.Figure;
import io.quorate.tools.report.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster whose future is asked for.
///
/// @param bytes the size of one copy of each partition; 0 if it is missing
/// @param voters the nodes whose majority decides on failovers
record Cluster(Metadata metadata, Map<PartitionId, Double> bytes, List<NodeId> voters) {
    /// The limit for the sum of the weights of a cluster's members.
    static final int NODES_MAX = 4_096;

    /// A partition.
    ///
    /// @param replicas the nodes whose copies count, the leader first
    /// @param followers further nodes with a copy
    record Part(PartitionId id, double bytes, List<NodeId> replicas, List<NodeId> followers) {
        List<NodeId> copies() {
            return Stream.concat(replicas.stream(), followers.stream())
                    .distinct()
                    .toList();
        }
    }

    List<Member> members() {
        return metadata.members().takingPart();
    }

    /// The tables that have partitions.
    List<Table> tables() {
        return metadata.tables().byName().values().stream()
                .map(TableEntry::table)
                .filter(table -> metadata.placementOf(table).isPresent())
                .toList();
    }

    /// The first table of each placement. Tables that share a placement share its partitions.
    List<Table> owners() {
        Set<Integer> seen = new TreeSet<>();
        return tables().stream()
                .filter(table -> seen.add(metadata.placementOf(table).orElseThrow()))
                .toList();
    }

    /// The partitions of a table, where they are now.
    List<Part> partsOf(Table table) {
        return ids(table).stream()
                .map(id -> {
                    if (id.isLeaderless())
                        return part(
                                id,
                                metadata.leaderless()
                                        .find(id)
                                        .orElseThrow()
                                        .last()
                                        .nodes(),
                                List.of());
                    PartitionState state = metadata.placements().find(id).orElseThrow();
                    Optional<NodeId> leader = state.leader().map(ProcessId::node);
                    return part(
                            id,
                            Stream.concat(leader.stream(), state.current().nodes().stream())
                                    .distinct()
                                    .toList(),
                            state.followers());
                })
                .toList();
    }

    /// The partitions of a table, where a ring wants them.
    List<Part> partsOf(Table table, Ring ring) {
        return ids(table).stream()
                .map(id -> {
                    if (id.isLeaderless()) return part(id, ring.replicas(id.number(), table.placement()), List.of());
                    Placement placement =
                            metadata.placements().of(table.placement()).orElseThrow();
                    return part(id, ring.replicas(placement, id.number()), ring.followers(placement, id.number()));
                })
                .toList();
    }

    private Part part(PartitionId id, List<NodeId> replicas, List<NodeId> followers) {
        return new Part(id, bytes.getOrDefault(id, 0.0), replicas, followers);
    }

    private List<PartitionId> ids(Table table) {
        int placement = metadata.placementOf(table).orElseThrow();
        IntStream numbers = table.quorum().isPresent()
                ? IntStream.range(0, metadata.partitioning().count())
                : metadata.placements().of(table.placement()).orElseThrow().spans().ownersWithCommon().stream()
                        .mapToInt(Spans.Owner::number);
        return numbers.mapToObj(number -> new PartitionId(placement, number)).toList();
    }

    /// The same cluster with another size of one copy, divided evenly among tables and their partitions.
    Cluster holding(double total) {
        Map<PartitionId, Double> sizes = new TreeMap<>();
        List<Table> tables = tables();
        for (Table table : tables) {
            List<PartitionId> ids = ids(table);
            for (PartitionId id : ids) sizes.merge(id, total / tables.size() / ids.size(), Double::sum);
        }
        return new Cluster(metadata, sizes, voters);
    }

    /// A report that begins with the description of this cluster.
    Report report() {
        TableSetting setting = Ring.settingOf(members());
        Figure data = Figure.bytes(
                bytes.values().stream().mapToDouble(Double::doubleValue).sum());
        long partitionCount =
                owners().stream().mapToLong(table -> ids(table).size()).sum();
        Report report = new Report()
                .put("nodes", setting.memberCount())
                .put("zones", setting.zoneCount())
                .put("regions", setting.regions().size())
                .put("data", data)
                .put("partitions", partitionCount)
                .say("Nodes: " + Figure.count(setting.memberCount()) + "; zones: " + setting.zoneCount() + "; regions: "
                        + setting.regions().size() + "; partitions: " + Figure.count(partitionCount)
                        + "; one replica of the data: " + data + ".");
        if (setting.memberCount() > Membership.MEMBERS_MAX)
            report.say("This is only a model: a real cluster admits at most " + Membership.MEMBERS_MAX + " nodes.");
        List<String> whole = tables().stream()
                .filter(table -> table.placement().division() == Division.HASH
                        && ids(table).size() == 1)
                .map(Table::name)
                .toList();
        return whole.isEmpty()
                ? report
                : report.say("These tables are whole, in one partition: " + String.join(", ", whole)
                        + ". Load, more data or more nodes may split them, which the figures leave out.");
    }
}
