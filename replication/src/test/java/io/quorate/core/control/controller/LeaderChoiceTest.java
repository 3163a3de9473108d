package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// The choice among three nodes for the leaders of 64 partitions.
class LeaderChoiceTest {
    private static final int PARTITIONS = 64;
    private static final List<NodeId> ALL = List.of(node(1), node(2), node(3));

    private final Metadata cluster = Samples.cluster(3, PARTITIONS);
    private final Trust trust = new Trust(new ControllerConfig(0, 1, 100, 1, 1), 0);

    private void suspect(Metadata metadata, NodeId... suspected) {
        trust.observe(1, metadata, new Observations(new TreeSet<>(List.of(suspected)), new TreeMap<>()));
    }

    /// The cluster after a node was given the first partitions.
    private Metadata ledBy(int number, int count) {
        Metadata led = cluster;
        for (int partition = 0; partition < count; partition++) {
            var id = new PartitionId(1, partition);
            ReplicaSet set = led.placements().find(id).orElseThrow().current();
            led = apply(led, new Change.EpochGiven(id, 1, process(number), set));
        }
        return led;
    }

    private static Placement placement(Metadata metadata) {
        return Objects.requireNonNull(metadata.placements().byId().get(1));
    }

    private boolean hasRoom(int number, int count) {
        Metadata led = ledBy(number, count);
        suspect(led);
        return new LeaderChoice(led, trust).hasRoom(placement(led), node(number));
    }

    @Test
    void aNodeLeadsUpToFiveQuartersOfItsShareAndOneMore() {
        // The share is 64 / 3, of which 5/4 are 26.7: with 27 there is room for one more.
        assertThat(hasRoom(1, 27)).isTrue();
        assertThat(hasRoom(1, 28)).isFalse();
    }

    @Test
    void theSharesOfFailedNodesGoToTheOthers() {
        Metadata led = ledBy(1, 40);
        suspect(led, node(3));
        // 5/4 of 64 / 2 are 40.
        var choice = new LeaderChoice(led, trust);
        assertThat(choice.hasRoom(placement(led), node(1))).isTrue();
        choice.moved(placement(led), Optional.of(process(2)), process(1));
        assertThat(choice.hasRoom(placement(led), node(1))).isFalse();
        choice.moved(placement(led), Optional.of(process(1)), process(2));
        assertThat(choice.hasRoom(placement(led), node(1))).isTrue();
    }

    @Test
    void theFirstLivingNodeOfTheListLeads() {
        suspect(cluster, node(2));
        var choice = new LeaderChoice(cluster, trust);
        List<NodeId> preference = List.of(node(2), node(3), node(1));
        assertThat(choice.choose(placement(cluster), ALL, preference)).contains(process(3));
        assertThat(choice.choose(placement(cluster), List.of(node(1), node(2)), preference))
                .contains(process(1));
        assertThat(choice.choose(placement(cluster), List.of(node(1)), List.of(node(3))))
                .as("a candidate that the ring does not name")
                .contains(process(1));
        assertThat(choice.choose(placement(cluster), List.of(node(2)), preference))
                .isEmpty();
    }

    @Test
    void aNodeWithRecentTroubleLeadsOnlyIfNoOtherCan() {
        suspect(cluster);
        trust.stalled(node(1));
        var choice = new LeaderChoice(cluster, trust);
        assertThat(choice.choose(placement(cluster), ALL, ALL)).contains(process(2));
        assertThat(choice.choose(placement(cluster), List.of(node(1)), ALL)).contains(process(1));
    }

    @Test
    void aNodeWithoutRoomLeadsOnlyIfNoOtherHasSome() {
        Metadata led = ledBy(1, 28);
        suspect(led);
        var choice = new LeaderChoice(led, trust);
        Placement placement = placement(led);
        assertThat(choice.choose(placement, ALL, ALL)).contains(process(2));
        assertThat(choice.choose(placement, List.of(node(1)), ALL)).contains(process(1));
    }

    @Test
    void aMajorityOfASetIsAliveOrNot() {
        suspect(cluster, node(2));
        var choice = new LeaderChoice(cluster, trust);
        assertThat(choice.living(ReplicaSet.of(ALL))).containsExactly(node(1), node(3));
        assertThat(choice.hasLivingMajority(ReplicaSet.of(ALL))).isTrue();
        assertThat(choice.hasLivingMajority(Samples.replicas(1, 2))).isFalse();
        assertThat(choice.isLiving(node(9))).isFalse();
    }

    @Test
    void theChosenProcessIsTheOneThatRuns() {
        var next = new Newcomer(
                new ProcessId(node(1), 2),
                cluster.members().find(node(1)).orElseThrow().description());
        Metadata restarted = apply(cluster, new Change.Started(next));
        suspect(restarted);
        assertThat(new LeaderChoice(restarted, trust).choose(placement(restarted), List.of(node(1)), ALL))
                .contains(new ProcessId(node(1), 2));
    }
}
