package io.quorate.tools.plan;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Table;
import io.quorate.core.table.Zones;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The replicas of one table as arrays, for [Year]. Nodes are numbered from 0, zone by zone. The replicas of a
/// partition have consecutive numbers, the leader's first.
final class Layout {
    /// The number of the first node of each zone, and then the number of nodes.
    final int[] zoneStarts;

    final int[] zoneOfNode;
    final boolean[] isVoter;
    final int voterCount;
    final int[][] replicasOfNode;

    /// The number of the first replica of each partition, and then the number of replicas.
    final int[] replicaStarts;

    final double[] bytes;
    final Needs[] needs;
    final int[] partitionOfReplica;
    final int[] nodeOfReplica;
    final boolean needsOwnZones;

    Layout(Cluster cluster, Table table) {
        List<Member> members = cluster.metadata().members().byId().values().stream()
                .filter(member -> !member.isFrontEnd() || cluster.metadata().isInvolved(member.id()))
                .filter(member -> !member.is(Member.State.SPARE)
                        && cluster.metadata().members().isPresent(member.id()))
                .sorted(Comparator.comparing(
                                (Member member) -> member.description().domain())
                        .thenComparingInt(member ->
                                member.seats().isEmpty() ? 0 : member.seats().getFirst()))
                .toList();
        Map<NodeId, Integer> numbers = new TreeMap<>();
        IntStream.Builder starts = IntStream.builder();
        zoneOfNode = new int[members.size()];
        isVoter = new boolean[members.size()];
        for (int node = 0, zone = -1; node < members.size(); node++) {
            Member member = members.get(node);
            if (node == 0
                    || !member.description()
                            .domain()
                            .equals(members.get(node - 1).description().domain())) {
                starts.add(node);
                zone++;
            }
            numbers.put(member.id(), node);
            zoneOfNode[node] = zone;
            isVoter[node] = cluster.voters().contains(member.id());
        }
        zoneStarts = starts.add(members.size()).build().toArray();
        voterCount = cluster.voters().size();
        needsOwnZones = table.placement().zones() == Zones.SPREAD;

        List<Cluster.Part> parts = cluster.partsOf(table);
        bytes = parts.stream().mapToDouble(Cluster.Part::bytes).toArray();
        needs = parts.stream()
                .map(part -> Needs.of(table, part.replicas().size()))
                .toArray(Needs[]::new);
        nodeOfReplica = parts.stream()
                .flatMap(part -> part.replicas().stream())
                .mapToInt(id -> {
                    Integer number = numbers.get(id);
                    if (number == null)
                        throw new IllegalArgumentException(
                                "the replicas of a removed node are being rebuilt (ask again when that has ended)");
                    return number;
                })
                .toArray();
        partitionOfReplica = new int[nodeOfReplica.length];
        replicaStarts = new int[parts.size() + 1];
        for (int partition = 0; partition < parts.size(); partition++) {
            replicaStarts[partition + 1] =
                    replicaStarts[partition] + parts.get(partition).replicas().size();
            Arrays.fill(partitionOfReplica, replicaStarts[partition], replicaStarts[partition + 1], partition);
        }
        IntStream.Builder[] byNode =
                Stream.generate(IntStream::builder).limit(members.size()).toArray(IntStream.Builder[]::new);
        for (int replica = 0; replica < nodeOfReplica.length; replica++) byNode[nodeOfReplica[replica]].add(replica);
        replicasOfNode = Stream.of(byNode).map(each -> each.build().toArray()).toArray(int[][]::new);
    }

    int nodeCount() {
        return zoneOfNode.length;
    }

    int zoneCount() {
        return zoneStarts.length - 1;
    }

    int zoneSize(int zone) {
        return zoneStarts[zone + 1] - zoneStarts[zone];
    }

    int partitionCount() {
        return bytes.length;
    }

    int size(int partition) {
        return replicaStarts[partition + 1] - replicaStarts[partition];
    }
}
