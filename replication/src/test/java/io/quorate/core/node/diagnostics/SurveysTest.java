package io.quorate.core.node.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.node.HandNode;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableCatalog.Lost;
import io.quorate.core.table.TableFigures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Information about a table that one node collects from all nodes.
class SurveysTest {
    private static final ProcessId SELF = HandNode.process(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);

    private final Metadata metadata = HandNode.cluster(3, Preset.FAST);
    private final HandNode hand = new HandNode(SELF, metadata);

    // ---- Lost writes ----

    private final LossSurvey losses =
            new LossSurvey(new SurveyPorts(SELF, hand, hand.replicas, () -> metadata, hand::say));
    private final List<Lost> lost = new ArrayList<>();

    private static LostWrite write(long offset, boolean isAcknowledged, long millis) {
        return new LostWrite(
                1, 5, offset, isAcknowledged, millis, new byte[] {'k'}, LostWrite.Effect.DELETED, Optional.empty());
    }

    private void tellLosses(NodeId from, long start, long number, LostWrite... writes) {
        losses.told(ShardId.first(from), new ControlMessage.LossesTold(start, number, 2, List.of(writes)));
        hand.advance(Duration.ZERO);
    }

    @Test
    void everyNodeIsAskedAndCopiesOfOneWriteCountOnce() {
        losses.begin("default", lost::add);
        assertThat(hand.said).extracting(HandNode.Said::to).containsExactly(SELF.node(), TWO, THREE);
        assertThat(hand.said)
                .extracting(HandNode.Said::message)
                .containsOnly(new ControlMessage.LossesAsked(1, 1, "default"));
        tellLosses(SELF.node(), 1, 1, write(7, false, 20));
        tellLosses(TWO, 1, 1, write(7, true, 20), write(8, false, 10));
        tellLosses(TWO, 1, 1, write(9, false, 10));
        tellLosses(THREE, 2, 1);
        tellLosses(THREE, 1, 2);
        assertThat(lost).as("the third has not answered this question").isEmpty();
        tellLosses(THREE, 1, 1);
        assertThat(lost).singleElement().satisfies(all -> {
            assertThat(all.writes())
                    .extracting(LostWrite::offset)
                    .as("the oldest first")
                    .containsExactly(8L, 7L);
            assertThat(all.writes()).extracting(LostWrite::isAcknowledged).containsExactly(false, true);
            assertThat(all.unlistedCount()).isEqualTo(6);
            assertThat(all.unheard()).isEmpty();
        });
    }

    @Test
    void aNodeThatDoesNotTellItsLossesIsNamed() {
        losses.begin("default", lost::add);
        tellLosses(SELF.node(), 1, 1);
        tellLosses(THREE, 1, 1, write(7, true, 20));
        hand.advance(Duration.ofMillis(1_999));
        assertThat(lost).isEmpty();
        hand.advance(Duration.ofMillis(1));
        assertThat(lost).singleElement().satisfies(all -> {
            assertThat(all.writes()).hasSize(1);
            assertThat(all.unheard()).containsExactly("n2");
        });
        hand.advance(Duration.ofSeconds(5));
        assertThat(lost).hasSize(1);
    }

    // ---- Discarded writes ----

    @Test
    void eachPartOfTheDiscardsIsAskedForOnceAndASilentCopyIsNamed() {
        var owner = new Newcomer(
                HandNode.process(2), HandNode.newcomer(2).description().at(FeatureLevel.CURRENT));
        Metadata leaderless = Founding.metadata(Founding.formed(
                77,
                new Partitioning(2),
                List.of(owner),
                Preset.STRONG.table("default"),
                TWO,
                List.of(Preset.AVAILABLE.table("t"))));
        var survey = new DiscardSurvey(new SurveyPorts(SELF, hand, hand.replicas, () -> leaderless, hand::say));
        List<TableCatalog.Discarded> found = new ArrayList<>();
        survey.begin("t", found::add);
        assertThat(hand.said).hasSize(2);
        Optional<RowKey> next = Optional.of(RowKey.startOf(RowKey.STATE_SPACE));
        var first = (ControlMessage.DiscardsAsked) hand.said.getFirst().message();
        var part = new ControlMessage.DiscardsTold(
                1, first.number(), first.partition(), new DiscardPart(List.of(), 4, next));
        hand.advance(Duration.ofMillis(1_500));
        survey.told(ShardId.first(TWO), part);
        survey.told(ShardId.first(TWO), part);
        assertThat(hand.said).hasSize(3);

        var second = (ControlMessage.DiscardsAsked) hand.said.getLast().message();
        assertThat(second.from()).isEqualTo(next);
        survey.told(
                ShardId.first(TWO),
                new ControlMessage.DiscardsTold(
                        1, second.number(), second.partition(), new DiscardPart(List.of(), 5, Optional.empty())));
        hand.advance(Duration.ofMillis(1_500));
        assertThat(found).as("each answer gives the other copy more time").isEmpty();
        hand.advance(Duration.ofMillis(500));
        assertThat(found).containsExactly(new TableCatalog.Discarded(List.of(), 5, List.of("n2")));
    }

    // ---- Figures ----

    private final List<String> gathered = new ArrayList<>();
    private final FigureSurvey figures = new FigureSurvey(
            new SurveyPorts(SELF, hand, hand.replicas, () -> metadata, hand::say), node -> !node.equals(THREE));

    private void measure() {
        figures.begin("default", (sum, unheard) -> gathered.add(sum.writes().count() + " writes without " + unheard));
    }

    private static TableFigures oneWrite() {
        var figures = new TableFigures();
        figures.writes().record(5);
        return figures;
    }

    @Test
    void figuresAreAddedUpAndTheDeadAreNotAsked() {
        measure();
        assertThat(hand.said).extracting(HandNode.Said::to).containsExactly(SELF.node(), TWO);
        figures.told(ShardId.first(TWO), new ControlMessage.FiguresTold(1, 1, oneWrite()));
        figures.told(ShardId.first(TWO), new ControlMessage.FiguresTold(1, 1, oneWrite()));
        figures.told(ShardId.first(SELF.node()), new ControlMessage.FiguresTold(2, 1, oneWrite()));
        assertThat(gathered).isEmpty();
        figures.told(ShardId.first(SELF.node()), new ControlMessage.FiguresTold(1, 1, oneWrite()));
        assertThat(gathered).containsExactly("2 writes without [" + THREE + "]");
    }

    @Test
    void aNodeThatDoesNotTellItsFiguresIsNamed() {
        measure();
        figures.told(ShardId.first(SELF.node()), new ControlMessage.FiguresTold(1, 1, oneWrite()));
        hand.advance(Duration.ofMillis(999));
        assertThat(gathered).isEmpty();
        hand.advance(Duration.ofMillis(1));
        assertThat(gathered).containsExactly("1 writes without [" + TWO + ", " + THREE + "]");
    }

    @Test
    void aNodeTellsWhatItHasMeasuredAndHowFarItsFollowersAreBehind() {
        PartitionId partition = HandNode.partition(metadata);
        hand.replicas.assign(partition.code(), new Assignment(1, SELF, List.of(SELF.node()), List.of()));
        hand.advance(Duration.ZERO);
        assertThat(told("default").writes().count()).isEqualTo(1);
        assertThat(told("default").lagEntries()).isZero();
        assertThat(told("nothing").writes().count()).isZero();
    }

    private TableFigures told(String table) {
        figures.asked(ShardId.first(TWO), new ControlMessage.FiguresAsked(4, 9, table));
        assertThat(hand.said.getLast().to()).isEqualTo(TWO);
        var told = (ControlMessage.FiguresTold) hand.said.getLast().message();
        assertThat(List.of(told.start(), told.number())).containsExactly(4L, 9L);
        return told.figures();
    }
}
