package io.quorate.core.control.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.FormerLevels;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private final Balancer balancer = new Balancer(Rules.ALL);
    private Metadata metadata = Founding.metadata(Founding.formed(
            7,
            new Partitioning(16),
            IntStream.rangeClosed(1, 3)
                    .mapToObj(Samples::newcomer)
                    .map(its -> new Newcomer(its.process(), its.description().at(FormerLevels.MOVES)))
                    .toList(),
            Preset.STRONG.table("default")));

    private NodeId wantedLeader(PartitionId id) {
        Placement placement = metadata.placements().byId().firstEntry().getValue();
        return new Ring(metadata.members().takingPart(), metadata.partitioning())
                .replicas(placement, id.number())
                .getFirst();
    }

    /// The partitions of the first node have a rate, and all others 100 requests a second.
    private Map<PartitionId, Balancer.Load> loads(long rate) {
        return loads(1, rate);
    }

    private Map<PartitionId, Balancer.Load> loads(int node, long rate) {
        Map<PartitionId, Balancer.Load> loads = new TreeMap<>();
        metadata.placements()
                .forEach((id, _) ->
                        loads.put(id, new Balancer.Load(0, wantedLeader(id).equals(Samples.node(node)) ? rate : 100)));
        return loads;
    }

    @Test
    void aLastingDifferenceIsEvenedOutOnceAndForAll() {
        Map<PartitionId, Balancer.Load> loads = loads(2_000);
        assertThat(balancer.next(metadata, loads)).isEmpty();
        balancer.next(metadata, loads).forEach(change -> metadata = Samples.apply(metadata, change));

        Map<NodeId, Long> sums = new TreeMap<>();
        loads.forEach((id, load) -> sums.merge(wantedLeader(id), load.rate(), Long::sum));
        assertThat(Collections.max(sums.values()) - Collections.min(sums.values()))
                .isLessThanOrEqualTo(2_500);
        for (int round = 0; round < 200; round++)
            assertThat(balancer.next(metadata, loads)).isEmpty();
    }

    @Test
    void aShortOrSmallDifferenceMovesNothing() {
        for (int round = 0; round < 20; round++)
            assertThat(balancer.next(metadata, loads(round % 2 == 0 ? 2_000 : 120)))
                    .isEmpty();
    }

    @Test
    void aDifferenceThatWandersAmongTheNodesMovesNothing() {
        for (int round = 0; round < 20; round++)
            assertThat(balancer.next(metadata, loads(1 + round % 3, 2_000))).isEmpty();
    }

    /// Each node leads so many requests a second in all.
    private Map<PartitionId, Balancer.Load> loadsOfNodes(long... rates) {
        Map<PartitionId, Balancer.Load> loads = new TreeMap<>();
        for (int node = 1; node <= rates.length; node++) {
            NodeId leader = Samples.node(node);
            List<PartitionId> led = loads(0).keySet().stream()
                    .filter(id -> wantedLeader(id).equals(leader))
                    .toList();
            for (PartitionId id : led) loads.put(id, new Balancer.Load(0, rates[node - 1] / led.size()));
        }
        return loads;
    }

    @Test
    void onlyTheNodeWhoseLoadHasLastedIsRelievedAlthoughOthersPeakHigher() {
        assertThat(balancer.next(metadata, loadsOfNodes(13_000, 16_000, 1_000))).isEmpty();

        assertThat(balancer.next(metadata, loadsOfNodes(13_000, 1_000, 16_000)))
                .isNotEmpty()
                .allMatch(change -> change instanceof Change.Pinned(PartitionId id, var _)
                        && wantedLeader(id).equals(Samples.node(1)));
    }
}
