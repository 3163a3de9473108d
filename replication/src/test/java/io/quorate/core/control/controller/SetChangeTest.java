package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Division;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Regions;
import io.quorate.core.table.Zones;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The next step from one replica set to another, in a cluster of five nodes. Node 1 leads the only partition.
class SetChangeTest {
    private static final PartitionId PARTITION = new PartitionId(1, 0);

    private final Trust trust = new Trust(new ControllerConfig(0, 1, 100, 1, 1), 0);
    private Metadata metadata = Samples.cluster(5, 1);

    /// The wanted replicas at the start.
    private final ReplicaSet first = state().established();

    private final List<NodeId> inSet = first.nodes();
    private final List<NodeId> outside = metadata.members().takingPart().stream()
            .map(Member::id)
            .filter(id -> !first.contains(id))
            .toList();

    private PartitionState state() {
        return metadata.placements().find(PARTITION).orElseThrow();
    }

    private void lead(NodeId leader, ReplicaSet set) {
        metadata = apply(
                metadata, new Change.EpochGiven(PARTITION, state().epoch() + 1, process((int) leader.value()), set));
    }

    private void establish() {
        metadata = apply(metadata, new Change.Established(PARTITION, state().epoch()));
    }

    private SetChange steps(NodeId... suspected) {
        trust.observe(1, metadata, new Observations(new TreeSet<>(List.of(suspected)), new TreeMap<>()));
        return new SetChange(metadata, trust, new LeaderChoice(metadata, trust), Rules.ALL);
    }

    private PartitionReport report(boolean isServing, NodeId... caughtUp) {
        return new PartitionReport(state().epoch(), isServing, new TreeSet<>(List.of(caughtUp)), Optional.empty());
    }

    private Change epochWith(ReplicaSet set) {
        return new Change.EpochGiven(
                PARTITION, state().epoch() + 1, state().leader().orElseThrow(), set);
    }

    /// The first set, with its last node replaced by another one.
    private List<NodeId> wanted() {
        return List.of(inSet.get(0), inSet.get(1), outside.getFirst());
    }

    @Test
    void aMissingReplicaBeginsAsALearner() {
        lead(inSet.getFirst(), first);
        var learner = new Change.LearnerAdded(PARTITION, outside.getFirst());
        assertThat(steps().addition(PARTITION, state(), report(true), wanted())).contains(learner);
        assertThat(steps().addition(PARTITION, state(), report(false), wanted()))
                .as("the leader does not serve")
                .isEmpty();
        assertThat(steps().addition(PARTITION, state(), report(true), inSet)).isEmpty();
        assertThat(steps(outside.getFirst()).addition(PARTITION, state(), report(true), wanted()))
                .as("the node has failed")
                .isEmpty();
        metadata = apply(metadata, learner);
        assertThat(steps().addition(PARTITION, state(), report(true), wanted()))
                .as("one change at a time")
                .isEmpty();
    }

    /// Forms a cluster with one node in each of the given regions, and a partition of five voters that node 1 leads.
    private PartitionId acrossRegions(Regions.Survive survive, ReplicaSet set, String... regions) {
        List<Newcomer> founders = IntStream.rangeClosed(1, regions.length)
                .mapToObj(number -> new Newcomer(
                        process(number),
                        Samples.newcomer(number)
                                .description()
                                .inRegion(regions[number - 1])
                                .at(FeatureLevel.CURRENT)))
                .toList();
        metadata = apply(
                Metadata.EMPTY, Founding.formed(77, new Partitioning(1), founders, Preset.STRONG.table("default")));
        var of = new PlacementClass(5, Zones.ANY, Division.HASH, 1, "", new Regions("us", survive, List.of()));
        metadata = apply(metadata, new Change.PlacementAdded(of, List.of(set)));
        var id = new PartitionId(metadata.placements().of(of).orElseThrow().id(), 0);
        metadata = apply(metadata, new Change.EpochGiven(id, 1, process(1), set));
        return id;
    }

    /// Node 3 is to be replaced by node 6 of its region, and the set lacks node 7.
    @ParameterizedTest
    @EnumSource(names = {"REGION", "ANY"})
    void noNewReplicaGivesARegionTheMajorityOfATableThatSurvivesOne(Regions.Survive survive) {
        PartitionId id = acrossRegions(survive, Samples.replicas(1, 3, 4, 5), "eu", "eu", "eu", "us", "ap", "eu", "us");
        PartitionState state = metadata.placements().find(id).orElseThrow();
        var report = new PartitionReport(1, true, new TreeSet<>(), Optional.empty());
        List<NodeId> wanted = Samples.replicas(1, 4, 5, 6, 7).nodes();

        assertThat(steps().addition(id, state, report, wanted)).contains(new Change.LearnerAdded(id, node(7)));
        assertThat(steps(node(7)).addition(id, state, report, wanted).map(Change.LearnerAdded::node))
                .isEqualTo(survive == Regions.Survive.REGION ? Optional.empty() : Optional.of(node(6)));
    }

    /// Node 6 has joined the set to replace node 3 of its region. Node 2 is gone, and node 7 has yet to replace it.
    @ParameterizedTest
    @EnumSource(names = {"REGION", "ANY"})
    void noRemovalGivesARegionTheMajorityOfATableThatSurvivesOne(Regions.Survive survive) {
        ReplicaSet six = Samples.replicas(1, 2, 3, 4, 5, 6);
        PartitionId id = acrossRegions(survive, six.without(node(6)), "eu", "us", "eu", "us", "ap", "eu", "us");
        metadata = apply(metadata, new Change.LearnerAdded(id, node(6)));
        metadata = apply(metadata, new Change.EpochGiven(id, 2, process(1), six));
        metadata = apply(metadata, new Change.Established(id, 2));
        metadata = apply(metadata, new Change.Removed(node(2)));
        PartitionState state = metadata.placements().find(id).orElseThrow();
        var report = new PartitionReport(2, true, new TreeSet<>(), Optional.empty());
        List<NodeId> wanted = Samples.replicas(1, 4, 5, 6, 7).nodes();

        NodeId removed = node(survive == Regions.Survive.REGION ? 3 : 2);
        assertThat(steps().removal(id, state, report, wanted))
                .contains(new Change.EpochGiven(id, 3, process(1), six.without(removed)));
    }

    /// The set shrinks from five voters to three, and has lost its voter in `ap`.
    @Test
    void aSetThatCouldOnlyShrinkToAMajorityInOneRegionGrowsFirst() {
        PartitionId id =
                acrossRegions(Regions.Survive.REGION, Samples.replicas(1, 2, 3, 4), "eu", "eu", "us", "us", "ap");
        PartitionState state = metadata.placements().find(id).orElseThrow();
        var report = new PartitionReport(1, true, new TreeSet<>(), Optional.empty());
        List<NodeId> wanted = Samples.replicas(1, 3, 5).nodes();
        assertThat(steps().removal(id, state, report, wanted)).isEmpty();
        assertThat(steps().addition(id, state, report, wanted)).contains(new Change.LearnerAdded(id, node(5)));
    }

    @Test
    void aLearnerThatIsBehindDoesNotCount() {
        lead(inSet.getFirst(), first);
        metadata = apply(metadata, new Change.LearnerAdded(PARTITION, outside.getFirst()));
        assertThat(steps().continued(PARTITION, state(), report(true), wanted()))
                .isEmpty();
        var broken = new SetChange(
                metadata, trust, new LeaderChoice(metadata, trust), Rules.without(Rule.CAUGHT_UP_BEFORE_COUNTING));
        assertThat(broken.continued(PARTITION, state(), report(true), wanted()))
                .contains(epochWith(first.with(outside.getFirst())));
    }

    @Test
    void aNodeWithRecentTroubleGetsAReplicaOnlyIfAnotherNodeLeaves() {
        lead(inSet.getFirst(), first);
        steps();
        trust.stalled(outside.getFirst());
        assertThat(steps().addition(PARTITION, state(), report(true), wanted())).isEmpty();
        metadata = apply(metadata, new Change.Leaving(inSet.get(2)));
        assertThat(steps().addition(PARTITION, state(), report(true), wanted()))
                .contains(new Change.LearnerAdded(PARTITION, outside.getFirst()));
    }

    @Test
    void aLearnerCountsOnceItHasCaughtUp() {
        lead(inSet.getFirst(), first);
        NodeId learner = outside.getFirst();
        assertThat(steps().continued(PARTITION, state(), report(true, learner), wanted()))
                .isEmpty();
        metadata = apply(metadata, new Change.LearnerAdded(PARTITION, learner));
        assertThat(steps().continued(PARTITION, state(), report(true), wanted()))
                .isEmpty();
        assertThat(steps().continued(PARTITION, state(), report(false, learner), wanted()))
                .isEmpty();
        assertThat(steps().continued(PARTITION, state(), report(true, learner), wanted()))
                .contains(epochWith(first.with(learner)));
        assertThat(steps(inSet.get(1), inSet.get(2)).continued(PARTITION, state(), report(true, learner), wanted()))
                .as("two of four are no majority")
                .isEmpty();
    }

    @Test
    void aLearnerIsDroppedWhenItFailsOrIsNoLongerWanted() {
        lead(inSet.getFirst(), first);
        NodeId learner = outside.getFirst();
        metadata = apply(metadata, new Change.LearnerAdded(PARTITION, learner));
        var dropped = new Change.LearnerDropped(PARTITION);
        assertThat(steps().continued(PARTITION, state(), report(true, learner), inSet))
                .contains(dropped);
        assertThat(steps(learner).continued(PARTITION, state(), report(true), wanted()))
                .contains(dropped);
    }

    @Test
    void aNewSetIsEstablishedOnceItsLeaderServes() {
        lead(inSet.getFirst(), first.without(inSet.get(2)));
        assertThat(steps().continued(PARTITION, state(), report(false), wanted()))
                .isEmpty();
        assertThat(steps().continued(PARTITION, state(), report(true), wanted()))
                .contains(new Change.Established(PARTITION, state().epoch()));
    }

    /// The first set and one more node, led by one of them.
    private void fourReplicas(NodeId leader) {
        lead(leader, first);
        metadata = apply(metadata, new Change.LearnerAdded(PARTITION, outside.getFirst()));
        lead(leader, first.with(outside.getFirst()));
        establish();
    }

    @Test
    void aReplicaTooManyIsRemoved() {
        fourReplicas(inSet.getFirst());
        ReplicaSet four = state().established();
        assertThat(steps().removal(PARTITION, state(), report(true), wanted()))
                .contains(epochWith(four.without(inSet.get(2))));
        assertThat(steps().removal(PARTITION, state(), report(false), wanted())).isEmpty();
        assertThat(steps().removal(PARTITION, state(), report(true), four.nodes()))
                .isEmpty();
        assertThat(steps().addition(PARTITION, state(), report(true), List.of(outside.getLast(), inSet.getFirst())))
                .as("removals come first")
                .isEmpty();
        assertThat(steps(inSet.get(0), inSet.get(1)).removal(PARTITION, state(), report(true), wanted()))
                .as("one of the remaining three is no majority")
                .isEmpty();
    }

    @Test
    void theLeaderHandsOverBeforeItIsRemoved() {
        fourReplicas(inSet.get(2));
        assertThat(steps().removal(PARTITION, state(), report(true), wanted())).isEmpty();
    }

    @Test
    void aRemovedNodeGoesBeforeAFailedOneAndThatBeforeALivingOne() {
        fourReplicas(inSet.getFirst());
        ReplicaSet four = state().established();
        List<NodeId> one = List.of(inSet.getFirst());
        assertThat(steps(inSet.get(2)).removal(PARTITION, state(), report(true), one))
                .contains(epochWith(four.without(inSet.get(2))));
        metadata = apply(metadata, new Change.Removed(inSet.get(1)));
        assertThat(steps().removal(PARTITION, state(), report(true), one))
                .contains(epochWith(four.without(inSet.get(1))));
    }

    @Test
    void setsThatAreWantedNeedNoStep() {
        lead(inSet.getFirst(), first);
        assertThat(steps().continued(PARTITION, state(), report(true), inSet)).isEmpty();
        assertThat(steps().removal(PARTITION, state(), report(true), inSet)).isEmpty();
    }
}
