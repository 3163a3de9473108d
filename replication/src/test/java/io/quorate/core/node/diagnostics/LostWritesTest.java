package io.quorate.core.node.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LossLedger;
import io.quorate.core.log.Message;
import io.quorate.core.log.Position;
import io.quorate.core.log.Replica;
import io.quorate.core.node.HandNode;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.Preset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Fate of writes whose replies may have left before their leader was cut off, and then removed.
class LostWritesTest {
    private static final ProcessId ONE = HandNode.process(1);
    private static final ProcessId TWO = HandNode.process(2);
    private static final NodeId THREE = new NodeId(3);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Metadata metadata = metadata();
    private final PartitionId partition = HandNode.partition(metadata);
    private final HandNode one = new HandNode(ONE, metadata);
    private final HandNode two = new HandNode(TWO, metadata);
    private final LossInquiry oneAsks = new LossInquiry(one, one.replicas, () -> metadata, one::say);
    private final LossInquiry twoAnswers = new LossInquiry(two, two.replicas, () -> metadata, two::say);
    private final LossSurvey survey = new LossSurvey(new SurveyPorts(ONE, one, one.replicas, () -> metadata, one::say));
    private final LossLedger ledger = one.replica(partition).ledger();

    /// Metadata in which node 2 leads the partition.
    private static Metadata metadata() {
        Metadata formed = HandNode.cluster(2, Preset.FAST);
        PartitionId only = HandNode.partition(formed);
        ReplicaSet replicas = formed.placements().find(only).orElseThrow().current();
        return HandNode.apply(formed, new Change.EpochGiven(only, 1, TWO, replicas));
    }

    private static Key key(String text) {
        return Key.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] set(String key, String value) {
        byte[] row = Head.string(value.getBytes(StandardCharsets.UTF_8)).row();
        return new WriteSet(1L << 40, 1, 0, List.of(new WriteSet.Change.Put(key(key).head(), row))).toByteArray();
    }

    /// Node 1 led in epoch 1 and was then removed. Node 2 has only the first of its last two writes.
    @BeforeEach
    void removeTheLeader() {
        Replica former = one.replica(partition);
        former.assign(new Assignment(1, ONE, List.of(ONE.node(), THREE), List.of()));
        one.advance(Duration.ZERO);
        former.receive(THREE, new Message.Promised(1, ONE, Position.START));
        var reign = Objects.requireNonNull(former.reign());
        reign.append(set("a", "kept"), true, false);
        reign.append(set("b", "lost"), true, false);
        List<Entry> log = former.log().from(1, Long.MAX_VALUE);
        one.advance(Duration.ZERO);
        former.retire(2);
        one.advance(Duration.ZERO);

        two.replica(partition).receive(ONE.node(), new Message.Append(1, Position.START, log.subList(0, 2), 0));
        two.advance(Duration.ZERO);
    }

    private void leadWithTwo() {
        two.replica(partition).assign(new Assignment(2, TWO, List.of(TWO.node()), List.of()));
        two.advance(Duration.ZERO);
        assertThat(Objects.requireNonNull(two.replica(partition).reign()).isServing())
                .isTrue();
    }

    private static Position at(long offset) {
        return new Position(1, offset);
    }

    @Test
    void aRemovedReplicaAsksTheLeaderOnceASecondWhatHasBecomeOfItsWrites() {
        assertThat(ledger.open()).containsExactly(at(2), at(3));
        oneAsks.tick();
        assertThat(one.said).isEmpty();
        one.advance(INTERVAL);
        oneAsks.tick();
        oneAsks.tick();
        assertThat(one.said)
                .containsExactly(
                        new HandNode.Said(TWO.node(), new ControlMessage.EntriesSought(partition, ledger.open())));
        one.advance(INTERVAL);
        oneAsks.tick();
        assertThat(one.said).hasSize(2);
    }

    @Test
    void onlyALeaderKnowsWhatIsDecided() {
        var question = new ControlMessage.EntriesSought(partition, ledger.open());
        twoAnswers.sought(ShardId.first(ONE.node()), question);
        assertThat(two.said).isEmpty();
        leadWithTwo();
        twoAnswers.sought(ShardId.first(ONE.node()), question);
        assertThat(two.said).hasSize(1);
        twoAnswers.sought(
                ShardId.first(ONE.node()), new ControlMessage.EntriesSought(new PartitionId(9, 0), question.entries()));
        assertThat(two.said).as("it has no such partition").hasSize(1);
    }

    @Test
    void whatTheLeaderHasWasNotLostAndTheRestIsLostForGood() {
        leadWithTwo();
        SortedSet<Position> sought = new TreeSet<>(ledger.open());
        sought.add(new Position(2, 9));
        twoAnswers.sought(ShardId.first(ONE.node()), new ControlMessage.EntriesSought(partition, sought));
        var answer = (ControlMessage.EntriesJudged) two.said.getFirst().message();
        assertThat(answer.kept()).containsExactly(at(2));
        assertThat(answer.lost()).as("the other one is not decided yet").containsExactly(at(3));
        oneAsks.judged(answer);
        assertThat(ledger.open()).isEmpty();
        assertThat(ledger.lost()).containsOnlyKeys(at(3));
        one.advance(INTERVAL.multipliedBy(2));
        oneAsks.tick();
        assertThat(one.said).as("nothing is open any more").isEmpty();
    }

    @Test
    void whatMayComeBackIsNotToldAsLost() {
        assertThat(told("default").writes()).isEmpty();
        leadWithTwo();
        twoAnswers.sought(ShardId.first(ONE.node()), new ControlMessage.EntriesSought(partition, ledger.open()));
        oneAsks.judged((ControlMessage.EntriesJudged) two.said.getFirst().message());
        assertThat(told("default").writes()).singleElement().satisfies(write -> {
            assertThat(write.key()).isEqualTo("b".getBytes(StandardCharsets.UTF_8));
            assertThat(write.value())
                    .hasValueSatisfying(value -> assertThat(value).asString().isEqualTo("lost"));
            assertThat(write.effect()).isEqualTo(LostWrite.Effect.SET);
        });
        assertThat(told("default").unlistedCount()).isZero();
        assertThat(told("other").writes()).isEmpty();
    }

    private ControlMessage.LossesTold told(String table) {
        survey.asked(ShardId.first(TWO.node()), new ControlMessage.LossesAsked(5, 6, table));
        HandNode.Said last = one.said.getLast();
        assertThat(last.to()).isEqualTo(TWO.node());
        var told = (ControlMessage.LossesTold) last.message();
        assertThat(List.of(told.start(), told.number())).containsExactly(5L, 6L);
        return told;
    }
}
