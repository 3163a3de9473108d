package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Message;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.WriteBrake;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Stories in which keys could lose copies. The simulator's own checks of each step run in them, too. The zone of a
/// node is its number modulo 3.
class CopyStoryTest {

    /// The fault points that strike every time.
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);

    private Consumer<Rules> storyOf(Rule rule) {
        return switch (rule) {
            case MOVE_KEEPS_COPIES -> this::aPartitionThatAnIsolatedLeaderHasProposedGetsNoKeys;
            case MOVE_AWAITS_COPIES -> this::aSplitWaitsForAReplicaThatIsBehind;
            case NEW_TABLE_HAS_ALL_COPIES -> this::tablesThatAreCreatedWithoutANodeHaveReplicasThere;
            case SHORT_SET_GROWS_AT_ONCE -> this::aNodeIsReadyOnceAShortPartitionHasItsCopy;
            case REMOVAL_KEEPS_COPIES -> this::aLowerNKeepsALivingCopyForASilentOne;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "MOVE_KEEPS_COPIES",
                "MOVE_AWAITS_COPIES",
                "NEW_TABLE_HAS_ALL_COPIES",
                "SHORT_SET_GROWS_AT_ONCE",
                "REMOVAL_KEEPS_COPIES"
            })
    void aStoryFailsWithoutItsRule(Rule rule) {
        storyOf(rule).accept(Rules.ALL);
        assertThatThrownBy(() -> storyOf(rule).accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    private void aPartitionThatAnIsolatedLeaderHasProposedGetsNoKeys(Rules rules) {
        Story story = story(rules, 5, 1);
        addPartition(story, 1);
        story.ask("TABLE SPLIT t t:m");
        assertThat(ranges(story)).hasSize(2).allMatch(state -> state.current().size() == 3);
        story.node(1).kill();
        assertServes(story);
    }

    /// The leaders of older releases check nothing.
    @Test
    void theControllerGivesUpAMoveToTooFewCopies() {
        Story story = story(Rules.ALL, 3, 1);
        PartitionId target = addPartition(story, 1, 2);
        var source = new PartitionId(target.placement(), 0);
        var move = new Move(
                1,
                Move.End.of(story.now(), source).orElseThrow(),
                Move.End.of(story.now(), target).orElseThrow(),
                story.now().placements().spanOf(source).orElseThrow(),
                "",
                story.now().tables().index(),
                0);
        propose(story, new Change.SpanMoved(move), () -> !move.isPossible(story.now(), Rules.ALL));
        assertThat(story.now().placements().spanOf(target)).isEmpty();
        assertServes(story);
    }

    private void aSplitWaitsForAReplicaThatIsBehind(Rules rules) {
        Story story = story(rules, 3, 1);
        PartitionId target = addPartition(story, 1, 2, 3);
        long late =
                story.partitions("t").getLast().leader().orElseThrow().node().value() % 3 + 1;
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message ->
                        message.to().value() == late && message.inLog(target.code()) instanceof Message.Append);
        assertThat(story.tryAt(story.node(1), "TABLE SPLIT t t:m")).isEmpty();
        assertServes(story);
        release.run();
        story.await(() -> ranges(story).size() == 2);
    }

    @Test
    void aMoveWhoseFirstPieceIsAlwaysRefusedRaisesAnAlarm() {
        Story story = story(Rules.ALL, 3, 1);
        int target = new PartitionId(placement(story).id(), 1).code();
        var _ = story.run
                .fleet()
                .network()
                .hold(message -> message.to().value() == message.from().value() % 3 + 1
                        && message.inLog(target) instanceof Message.Append);
        addPartition(story, 1, 2, 3);
        assertSplitAlarms(story);
    }

    @Test
    void aMoveThatIsAlwaysGivenUpAfterItsProposalRaisesAnAlarm() {
        Story story = story(Rules.ALL, 3, 1);
        var _ = story.run.fleet().network().hold(message -> {
            if (!(message.inControlPlane() instanceof ControlMessage.Proposed proposed
                    && proposed.change() instanceof Change.SpanMoved(Move move))) return false;
            var givenUp = new Change.MoveGivenUp(
                    move.target().partition(), move.target().version());
            story.run.after(0, () -> story.node(1).running().propose(givenUp));
            return true;
        });
        assertSplitAlarms(story);
    }

    private static void assertSplitAlarms(Story story) {
        for (int i = 0; i < 6 && story.alarms().isEmpty(); i++)
            assertThat(story.tryAt(story.node(1), "TABLE SPLIT t t:m")).isNotEqualTo(Optional.of(Reply.OK));
        assertThat(story.alarms()).anyMatch(alarm -> alarm.contains("the move of keys"));
    }

    @Test
    @Tag("slow")
    void aSplitWaitsForAReplicaThatOnlyTheTargetSuspects() {
        Story story = story(Rules.ALL, 3, 1);
        PartitionId id = addPartition(story, 1, 2, 3);
        int source = leaderOf(story, 0);
        int target = source % 3 + 1;
        var late = new NodeId(6 - source - target);
        propose(story, new Change.Pinned(id, nodes(target, source, late.value())), () -> leaderOf(story, 1) == target);
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> message.to().value() == target
                        && (message.from().equals(late)
                                || message.protocol() == WireMessage.Protocol.DETOUR
                                || message.protocol() == WireMessage.Protocol.OTHER
                                        && message.kind() != MessageKind.MOVES.code()));
        story.pass(3);
        assertThat(story.node(target).running().node().isAlive(late)).isFalse();
        story.tryAt(story.node(source), "TABLE SPLIT t t:m");
        assertThat(ranges(story)).hasSize(1);
        release.run();
        story.ask("TABLE SPLIT t t:m");
        assertThat(ranges(story)).hasSize(2);
    }

    private static int leaderOf(Story story, int number) {
        return (int)
                story.partitions("t").get(number).leader().orElseThrow().node().value();
    }

    @Test
    @Tag("slow")
    void aNodeIsReadyInTheEndIfAShortPartitionCannotGrow() {
        Story story = story(Rules.ALL, 3, 1);
        addPartition(story, 1, 2);
        var node = story.node(1).running().node();
        story.await(() -> node.whyNotCaughtUp().equals(Optional.of("partitions short of replicas: 1")));
        assertThat(story.run.await(() -> node.whyNotCaughtUp().isEmpty(), 25 * Story.SECOND))
                .isFalse();
        assertThat(story.run.await(() -> node.whyNotCaughtUp().isEmpty(), 10 * Story.SECOND))
                .isTrue();
    }

    @Test
    @Tag("slow")
    void theWriteBrakeStopsOnlyTransactionsThatHoldNothingYet() {
        Story story = story(Rules.ALL, 3, 1);
        story.ask("TABLE SPLIT t t:m");
        story.pass(2);
        List<WriteBrake> brakes = new ArrayList<>();
        for (SimNode<NodeProcess> node : story.run.fleet().nodes())
            node.running().shard().partitions().all().forEach(partition -> brakes.add(partition.brake()));
        // From the first record on, which is the intent.
        story.run.onCommit((id, _) -> {
            if (id.isRanged()) brakes.forEach(brake -> brake.set(WriteBrake.Cause.MOVE, true));
        });
        assertThat(story.askAt(story.node(1), "MSET t:a 3 t:z 4")).isEqualTo(Reply.OK);
        assertThat(story.tryAt(story.node(1), "MSET t:a 5 t:z 6")).isNotEqualTo(Optional.of(Reply.OK));
        assertThat(Replies.toString(story.askAt(story.node(1), "MGET t:a t:z"))).isEqualTo("[3, 4]");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aRangeThatIsSplitWithoutANodeOutlivesItsLeaderOnceThatNodeIsReady(int shardCount) {
        Story story = story(Rules.ALL, 3, shardCount);
        stop(story, 3);
        assertThat(story.askAt(story.node(1), "TABLE SPLIT t t:m")).isEqualTo(Reply.OK);
        startUntilReady(story, 3);
        story.node((int) story.partitions("t")
                        .getLast()
                        .leader()
                        .orElseThrow()
                        .node()
                        .value())
                .kill();
        assertServes(story);
    }

    @Test
    void aLivingNodeOfTheSameZoneStandsInForASilentOne() {
        Story story = story(Rules.ALL, 6, 1);
        stop(story, 6);
        for (char bound = 'b'; bound < 'h'; bound++) story.ask("TABLE SPLIT t t:" + bound);
        assertThat(story.replicaSets("t").stream().skip(1))
                .hasSizeGreaterThanOrEqualTo(6)
                .allMatch(set -> set.size() == 3 && set.contains(new NodeId(3)));
    }

    @Test
    @Tag("slow")
    void aTableDoesNotRelocateToPartitionsWithFewerLivingCopies() {
        Story story = story(Rules.ALL, 5, 1);
        story.ask("TABLE ALTER t n=5");
        story.await(() -> ranges(story).getFirst().established().size() == 5);
        stop(story, 3); // alone in its zone, and so a replica of all partitions of the table default
        assertThat(story.tryAt(story.node(1), "TABLE ALTER t n=3 partition=hash"))
                .isEmpty();
        assertThat(Replies.toString(story.askAt(story.node(1), "TABLE MOVES"))).contains("waits for a replica");
        assertServes(story);
        startUntilReady(story, 3);
        story.await(() -> !story.now().tables().find("t").orElseThrow().isRelocating());
        assertServes(story);
    }

    private void tablesThatAreCreatedWithoutANodeHaveReplicasThere(Rules rules) {
        Story story = story(rules, 3, 1);
        stop(story, 3);
        story.ask("TABLE CREATE q replication=quorum n=3");
        story.ask("SET q:k v");
        story.ask("TABLE ALTER t partition=one");
        story.await(() -> !story.now().tables().find("t").orElseThrow().isRelocating());
        assertThat(story.replicaSets("t")).allMatch(set -> set.size() == 3);
        startUntilReady(story, 3);
        story.node(1).kill();
        assertServes(story);
        assertThat(Replies.toString(story.ask("GET q:k"))).isEqualTo("v");
    }

    private void aNodeIsReadyOnceAShortPartitionHasItsCopy(Rules rules) {
        Story story = story(rules, 3, 1);
        stop(story, 3);
        addPartition(story, 1, 2);
        story.run.after(2 * Story.SECOND, faults::clear);
        startUntilReady(story, 3);
        assertThat(story.partitions("t")).allMatch(state -> state.established().size() == 3);
    }

    @Test
    void aShortPartitionDoesNotWaitForASilentNodeIfAnotherCanStandIn() {
        Story story = story(Rules.ALL, 6, 1);
        addPartition(story, 3);
        List<NodeId> wanted = Ring.of(story.now()).replicas(placement(story), 1);
        stop(story, wanted.contains(new NodeId(2)) ? 2 : 5);
        faults.clear();
        story.pass(5);
        assertThat(story.replicaSets("t").getLast().nodes())
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(story.run.fleet()::isUp);
        assertThat(story.replicaSets("t").getLast().nodes().stream().map(node -> node.value() % 3))
                .contains(0L, 1L, 2L);
    }

    private void aLowerNKeepsALivingCopyForASilentOne(Rules rules) {
        Story story = story(rules, 5, 1);
        story.ask("TABLE ALTER t n=5");
        story.await(() -> ranges(story).getFirst().established().size() == 5);
        stop(story, 3); // alone in its zone
        story.ask("TABLE ALTER t n=3");
        story.pass(10);
        assertThat(story.replicaSets("t").getFirst().nodes())
                .filteredOn(story.run.fleet()::isUp)
                .hasSize(3);
        startUntilReady(story, 3);
        story.await(() -> ranges(story).getFirst().established().size() == 3);
    }

    @Test
    @Tag("slow")
    void aPartitionThatChangesAllItsNodesStaysInAllZones() {
        Story story = story(Rules.ALL, 6, 1);
        for (List<NodeId> pins : List.of(nodes(1, 2, 3), nodes(6, 5, 4), nodes(3, 2, 1))) {
            propose(
                    story,
                    new Change.Pinned(new PartitionId(placement(story).id(), 0), pins),
                    () -> placement(story).spans().shares().getFirst().pins().equals(pins));
            story.await(() -> ranges(story).getFirst().established().equals(ReplicaSet.of(pins)));
        }
    }

    private Story story(Rules rules, int nodeCount, int shardCount) {
        faults.clear();
        var injector = new Rules.Injector() {
            @Override
            public boolean strikes(Fault fault) {
                return faults.contains(fault);
            }

            @Override
            public int limit(int usual, int least) {
                return usual;
            }
        };
        var story = new Story(
                rules.with(injector),
                run -> {
                    run.useShards(shardCount, shardCount);
                    return Draws.founding(run.chance(), nodeCount, 2);
                },
                NodeConfig.DEFAULT);
        story.ask("TABLE CREATE t partition=range");
        story.ask("MSET t:a 1 t:z 2");
        return story;
    }

    /// Adds a partition without keys. No partition gets further replicas until the faults are cleared.
    private PartitionId addPartition(Story story, long... numbers) {
        faults.add(Fault.POSTPONED_MOVE);
        var id = new PartitionId(placement(story).id(), 1);
        propose(
                story,
                new Change.PartitionAdded(id, ReplicaSet.of(nodes(numbers)), List.of()),
                () -> story.partitions("t").size() == 2);
        story.pass(1);
        return id;
    }

    private static void propose(Story story, Change change, BooleanSupplier isMade) {
        story.await(() -> {
            story.node(1).running().propose(change);
            return isMade.getAsBoolean();
        });
    }

    private static void stop(Story story, int number) {
        story.node(number).kill();
        story.pass(3);
    }

    private static void startUntilReady(Story story, int number) {
        SimNode<NodeProcess> node = story.node(number);
        story.run.start(node);
        assertThat(story.run.await(
                        () -> node.running().nodes().stream()
                                .allMatch(shard -> shard.whyNotCaughtUp().isEmpty()),
                        5 * Story.SECOND))
                .isTrue();
    }

    private static void assertServes(Story story) {
        long began = story.run.nowNanos();
        assertThat(Replies.toString(story.ask("MGET t:a t:z"))).isEqualTo("[1, 2]");
        assertThat(story.ask("MSET t:b 1 t:y 2")).isEqualTo(Reply.OK);
        assertThat(story.run.nowNanos() - began).isLessThan(5 * Story.SECOND);
    }

    private static List<NodeId> nodes(long... numbers) {
        return LongStream.of(numbers).mapToObj(NodeId::new).toList();
    }

    private static Placement placement(Story story) {
        return story.now()
                .placements()
                .of(story.now().tables().find("t").orElseThrow().table().placement())
                .orElseThrow();
    }

    /// The partitions of the table that own keys.
    private static List<PartitionState> ranges(Story story) {
        return placement(story).spans().owners().stream()
                .map(owner -> story.partitions("t").get(owner.number()))
                .toList();
    }
}
