package io.quorate.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.HandNode;
import io.quorate.core.node.diagnostics.DiscardSurvey;
import io.quorate.core.node.diagnostics.FigureSurvey;
import io.quorate.core.node.diagnostics.LossSurvey;
import io.quorate.core.node.diagnostics.SurveyPorts;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableCatalog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Replies to clients that request changes to the cluster.
class ClusterRequestsTest {
    private static final ProcessId SELF = HandNode.process(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);

    private final HandNode hand = new HandNode(SELF, HandNode.cluster(3, Preset.STRONG));
    private final List<Change> proposed = new ArrayList<>();

    private Metadata metadata() {
        return hand.metadata();
    }

    private void make(Change change) {
        hand.change(change);
    }

    // ---- Arrival of the metadata ----

    /// The third node counts as unreachable.
    private final MetadataReach reach = new MetadataReach(
            ShardId.first(SELF.node()), this::metadata, node -> !node.equals(THREE), hand::say, Rules.ALL);

    @Test
    void theMetadataHaveArrivedWhereANodeHasSaidSoAndTheUnheardAreNotWaitedFor() {
        assertThat(reach.missing(1)).as("a shard does not wait for itself").containsExactly(ShardId.first(TWO));
        reach.ask(5);
        assertThat(hand.said).containsExactly(new HandNode.Said(TWO, new ControlMessage.MetadataAwaited(5)));
        reach.told(ShardId.first(TWO), new ControlMessage.MetadataKnown(4));
        assertThat(reach.missing(4)).isEmpty();
        assertThat(reach.missing(5)).containsExactly(ShardId.first(TWO));
        reach.told(ShardId.first(TWO), new ControlMessage.MetadataKnown(5));
        reach.told(ShardId.first(TWO), new ControlMessage.MetadataKnown(3));
        assertThat(reach.missing(5)).as("the last message was late").isEmpty();
    }

    @Test
    void aNodeAnswersOnceItHasTheMetadataThatItWasAskedFor() {
        long index = hand.metadata().index();
        reach.asked(ShardId.first(TWO), new ControlMessage.MetadataAwaited(index));
        assertThat(hand.said).containsExactly(new HandNode.Said(TWO, new ControlMessage.MetadataKnown(index)));
        hand.said.clear();
        reach.asked(ShardId.first(TWO), new ControlMessage.MetadataAwaited(index + 2));
        reach.asked(ShardId.first(TWO), new ControlMessage.MetadataAwaited(index + 1));
        make(new Change.Joined(HandNode.newcomer(4)));
        reach.changed();
        assertThat(hand.said).isEmpty();
        make(new Change.Joined(HandNode.newcomer(5)));
        reach.changed();
        reach.changed();
        assertThat(hand.said).containsExactly(new HandNode.Said(TWO, new ControlMessage.MetadataKnown(index + 2)));
    }

    // ---- Members ----

    private final MemberRequests members = new MemberRequests(this::metadata, _ -> true, proposed::add, hand);
    private final List<MemberRequests.Outcome> outcomes = new ArrayList<>();

    private void add(String name) {
        members.ask(new Rearrangement.Add(name), outcomes::add);
        hand.advance(Duration.ZERO);
    }

    @Test
    void aChangeOfMembersIsAskedForUntilTheMetadataShowIt() {
        make(new Change.Joined(HandNode.newcomer(4)));
        add("n4");
        var admitted = new Change.Admitted(new NodeId(4));
        assertThat(proposed).containsExactly(admitted);
        make(new Change.Joined(HandNode.newcomer(5)));
        members.changed();
        members.tick();
        assertThat(proposed).containsExactly(admitted, admitted);
        assertThat(outcomes).isEmpty();
        make(admitted);
        members.changed();
        assertThat(outcomes).as("never from inside a call").isEmpty();
        hand.advance(Duration.ZERO);
        assertThat(outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        MemberRequests.Outcome.Begun.class,
                        begun -> assertThat(begun.words()).startsWith("n4 gets its share"));
        members.tick();
        members.changed();
        hand.advance(Duration.ZERO);
        assertThat(proposed).hasSize(2);
        assertThat(outcomes).hasSize(1);
    }

    @Test
    void whatNeedsNoChangeOrMayNotBeMadeIsAnsweredAtOnce() {
        add("n3");
        add("nobody");
        assertThat(proposed).isEmpty();
        assertThat(outcomes)
                .extracting(Object::getClass)
                .containsExactly(MemberRequests.Outcome.Begun.class, MemberRequests.Outcome.Refused.class);
    }

    @Test
    void aChangeThatBecomesImpossibleIsRefused() {
        make(new Change.Joined(HandNode.newcomer(4)));
        add("n4");
        make(new Change.Leaving(new NodeId(4)));
        make(new Change.Removed(new NodeId(4)));
        members.changed();
        hand.advance(Duration.ZERO);
        assertThat(outcomes).singleElement().isInstanceOf(MemberRequests.Outcome.Refused.class);
    }

    @Test
    void aProposedChangeIsUncertainIfANodeFallsSilent() {
        make(new Change.Joined(HandNode.newcomer(4)));
        List<NodeId> silent = new ArrayList<>();
        var requests = new MemberRequests(this::metadata, node -> !silent.contains(node), proposed::add, hand);
        requests.ask(new Rearrangement.Replace("n3", "n4"), outcomes::add);
        silent.add(new NodeId(4));
        make(new Change.Joined(HandNode.newcomer(5)));
        requests.changed();
        hand.advance(Duration.ZERO);

        make(proposed.getFirst());
        assertThat(metadata().members().spares()).containsExactly(new NodeId(5));
        assertThat(outcomes).singleElement().asString().contains("Uncertain", "n4 does not answer");
    }

    @Test
    void aProposedForcedRemovalIsUncertainIfTheNodeReturns() {
        List<NodeId> silent = new ArrayList<>(List.of(new NodeId(3)));
        var requests = new MemberRequests(this::metadata, node -> !silent.contains(node), proposed::add, hand);
        requests.ask(new Rearrangement.GiveUp("n3", Optional.empty()), outcomes::add);
        silent.clear();
        make(new Change.Joined(HandNode.newcomer(5)));
        requests.changed();
        hand.advance(Duration.ZERO);

        assertThat(proposed).containsExactly(new Change.Removed(new NodeId(3)));
        assertThat(outcomes).singleElement().asString().contains("Uncertain", "n3 answers");
    }

    @Test
    void aClusterThatDoesNotTakeAChangeOfMembersUpIsGivenTenSeconds() {
        make(new Change.Joined(HandNode.newcomer(4)));
        add("n4");
        hand.advance(Duration.ofSeconds(10));
        members.tick();
        hand.advance(Duration.ofMillis(1));
        assertThat(outcomes).isEmpty();
        members.tick();
        hand.advance(Duration.ZERO);
        assertThat(outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        MemberRequests.Outcome.Uncertain.class,
                        late -> assertThat(late.reason())
                                .startsWith("the cluster has not begun this change within 10 s, and may still do so"));
    }

    @Test
    void noMoreThanSoManyChangesOfMembersWait() {
        make(new Change.Joined(HandNode.newcomer(4)));
        for (int i = 0; i < 64; i++) add("n4");
        assertThat(outcomes).isEmpty();
        add("n4");
        assertThat(outcomes)
                .containsExactly(new MemberRequests.Outcome.Refused("64 such requests are waiting: try again later"));
    }

    // ---- Tables ----

    private final TableRequests tables = new TableRequests(
            this::metadata,
            _ -> true,
            reach,
            proposed::add,
            new LossSurvey(new SurveyPorts(SELF, hand, hand.replicas, this::metadata, hand::say)),
            new DiscardSurvey(new SurveyPorts(SELF, hand, hand.replicas, this::metadata, hand::say)),
            new FigureSurvey(new SurveyPorts(SELF, hand, hand.replicas, this::metadata, hand::say), _ -> true),
            new SplittableRandom(1),
            hand);
    private final List<TableCatalog.Outcome> ends = new ArrayList<>();

    private void define(Definition definition) {
        tables.define(definition, ends::add);
        hand.advance(Duration.ZERO);
    }

    private void change(Change change) {
        make(change);
        tables.changed();
        hand.advance(Duration.ZERO);
    }

    /// Gives the partition a leader, if it has none.
    private void lead() {
        PartitionId partition = HandNode.partition(hand.metadata());
        PartitionState state = hand.metadata().placements().find(partition).orElseThrow();
        if (state.epoch() > 0) return;
        change(new Change.EpochGiven(partition, 1, SELF, state.current()));
    }

    /// Creates a table and opens it in the metadata of this node.
    private void open(String name) {
        lead();
        define(new Definition.Created(Preset.STRONG.table(name)));
        change(proposed.getLast());
        assertThat(ends).as("its keys are not closed yet").isEmpty();
        long version = hand.metadata().tables().find(name).orElseThrow().version();
        change(new Change.TableClosed(name, version, 0));
        assertThat(tables.tables())
                .extracting(listed -> listed.table().name() + " " + listed.state())
                .containsExactly(name + " OPEN", "default OPEN");
    }

    private void learn(NodeId node) {
        reach.told(
                ShardId.first(node),
                new ControlMessage.MetadataKnown(hand.metadata().index()));
        tables.changed();
        hand.advance(Duration.ZERO);
    }

    @Test
    void aTableIsCreatedOnceEveryNodeThatIsHeardKnowsIt() {
        open("a");
        assertThat(hand.said)
                .extracting(HandNode.Said::message)
                .containsOnly(new ControlMessage.MetadataAwaited(hand.metadata().index()));
        learn(SELF.node());
        assertThat(ends).isEmpty();
        learn(TWO);
        assertThat(ends).containsExactly(new TableCatalog.Outcome.Done());
        learn(TWO);
        assertThat(ends).hasSize(1);
    }

    @Test
    void aDefinitionIsAskedForAgainUntilItBegins() {
        define(new Definition.Created(Preset.STRONG.table("a")));
        tables.tick();
        assertThat(proposed).hasSize(2);
        assertThat(proposed.getFirst()).isEqualTo(proposed.getLast());
        change(proposed.getFirst());
        tables.tick();
        assertThat(proposed).as("it has begun").hasSize(2);
    }

    @Test
    void whatTheMetadataRefuseIsRefusedAtOnce() {
        define(new Definition.Altered(Preset.STRONG.table("nothing")));
        assertThat(ends).singleElement().isInstanceOf(TableCatalog.Outcome.Refused.class);
        assertThat(proposed).isEmpty();
    }

    @Test
    void aTableThatAnotherClientCreatesFirstIsRefused() {
        define(new Definition.Created(Preset.STRONG.table("a")));
        change(new Change.TableCreated(Preset.STRONG.table("a"), hand.metadata().index(), 99));
        assertThat(ends).singleElement().isInstanceOf(TableCatalog.Outcome.Refused.class);
    }

    @Test
    void aDefinitionThatTakesTooLongIsUncertainAndSaysHowFarItWas() {
        define(new Definition.Created(Preset.STRONG.table("a")));
        hand.advance(Duration.ofSeconds(60));
        tables.tick();
        hand.advance(Duration.ofMillis(1));
        assertThat(ends).isEmpty();
        tables.tick();
        hand.advance(Duration.ZERO);
        assertThat(ends)
                .containsExactly(new TableCatalog.Outcome.Uncertain(
                        "table a: after 60 s the change is not complete; it may still take effect (see TABLE LIST)"));
        ends.clear();
        open("b");
        hand.advance(Duration.ofSeconds(61));
        tables.tick();
        hand.advance(Duration.ZERO);
        assertThat(ends)
                .containsExactly(new TableCatalog.Outcome.Uncertain(
                        "table b: after 60 s some nodes do not know the result yet that TABLE LIST shows here"));
    }

    @Test
    void noMoreThanSoManyDefinitionsWait() {
        for (int i = 0; i < 64; i++) define(new Definition.Created(Preset.STRONG.table("a" + i)));
        assertThat(ends).isEmpty();
        define(new Definition.Created(Preset.STRONG.table("b")));
        assertThat(ends)
                .containsExactly(
                        new TableCatalog.Outcome.Refused("64 definitions of tables are waiting: try again later"));
    }
}
