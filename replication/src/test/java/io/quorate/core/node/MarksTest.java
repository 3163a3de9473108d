package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Message;
import io.quorate.core.log.Reign;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.table.Preset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A follower learns an upper bound for the age of its state.
class MarksTest {
    private static final ProcessId ONE = HandNode.process(1);
    private static final ProcessId TWO = HandNode.process(2);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Metadata metadata = HandNode.cluster(2, Preset.STRONG);
    private final PartitionId partition = HandNode.partition(metadata);
    private final HandNode leader = new HandNode(ONE, metadata);
    private final HandNode follower = new HandNode(TWO, metadata);
    private final Marks answering = new Marks(ONE, leader, leader.replicas, leader::say);
    private final Marks asking = new Marks(TWO, follower, follower.replicas, follower::say);

    @BeforeEach
    void lead() {
        leader.replicas.onTurnEnded(answering::turnEnded);
        var assignment = new Assignment(1, ONE, List.of(ONE.node(), TWO.node()), List.of());
        for (HandNode node : List.of(leader, follower)) node.replicas.assign(partition.code(), assignment);
        HandNode.settle(leader, follower);
        // After this time, the follower knows which entries are committed.
        advance(Duration.ofMillis(50));
        assertThat(reign().isServing()).isTrue();
    }

    private void advance(Duration duration) {
        for (HandNode node : List.of(leader, follower)) node.advance(duration);
        HandNode.settle(leader, follower);
    }

    private Reign reign() {
        return Objects.requireNonNull(leader.replica(partition).reign());
    }

    /// Makes the follower ask its leader for marks, and returns the request.
    private ControlMessage.MarksAsked ask() {
        asking.tick();
        assertThat(follower.said.getLast().to()).isEqualTo(ONE.node());
        return (ControlMessage.MarksAsked) follower.said.getLast().message();
    }

    private ControlMessage.MarksTold answer() {
        assertThat(leader.said.getLast().to()).isEqualTo(TWO.node());
        return (ControlMessage.MarksTold) leader.said.getLast().message();
    }

    private List<String> marks() {
        return follower.hosted(partition).marks;
    }

    @Test
    void aFollowerThatHasAllIsToldSoWithoutAList() {
        long askedAt = follower.monotonicNanos();
        answering.asked(ShardId.first(TWO.node()), ask());
        assertThat(leader.said).as("nobody has confirmed that it leads").isEmpty();
        HandNode.settle(leader, follower);
        assertThat(answer().isAsAsked()).isTrue();
        assertThat(answer().ends()).isEmpty();
        follower.advance(Duration.ofMillis(10));
        asking.told(ShardId.first(ONE.node()), answer());
        assertThat(marks()).containsExactly("1 at " + askedAt);
    }

    @Test
    void aFollowerThatIsBehindIsToldWhereTheLogEndedWhenItAsked() {
        ControlMessage.MarksAsked question = ask();
        reign().append(new byte[1], false, true);
        answering.asked(ShardId.first(TWO.node()), question);
        reign().append(new byte[1], false, true);
        HandNode.settle(leader, follower);
        assertThat(answer().isAsAsked()).isFalse();
        assertThat(answer().ends()).isEqualTo(Map.of(partition.code(), 2L));
        asking.told(ShardId.first(ONE.node()), answer());
        assertThat(marks()).singleElement().asString().startsWith("2 at ");
    }

    @Test
    void aLeaderThatNobodyConfirmsTellsNothing() {
        answering.asked(ShardId.first(TWO.node()), ask());
        leader.advance(INTERVAL.minusMillis(50));
        assertThat(leader.said).isEmpty();
        leader.advance(Duration.ofMillis(100));
        assertThat(answer().isAsAsked()).isFalse();
        asking.told(ShardId.first(ONE.node()), answer());
        assertThat(marks()).isEmpty();
    }

    @Test
    void aReignThatEndedSinceProvesNothing() {
        answering.asked(ShardId.first(TWO.node()), ask());
        leader.replica(partition).receive(TWO.node(), new Message.Refused(1, 2));
        leader.advance(INTERVAL);
        assertThat(answer().ends()).isEmpty();
        assertThat(answer().isAsAsked()).isFalse();
    }

    @Test
    void whoHasNoCopyIsToldNothing() {
        answering.asked(ShardId.first(new NodeId(9)), ask());
        HandNode.settle(leader, follower);
        advance(INTERVAL.multipliedBy(2));
        assertThat(leader.said).isEmpty();
    }

    @Test
    void aQuestionIsAskedOnceASecondAndNotAgainWhileItsAnswerMayCome() {
        ControlMessage.MarksAsked first = ask();
        asking.tick();
        assertThat(follower.said).hasSize(1);
        for (int second = 1; second < 5; second++) {
            advance(INTERVAL);
            asking.tick();
        }
        assertThat(follower.said).hasSize(1);
        advance(INTERVAL);
        ControlMessage.MarksAsked second = ask();
        assertThat(follower.said).hasSize(2);

        asking.told(ShardId.first(ONE.node()), new ControlMessage.MarksTold(1, first.number(), true, new TreeMap<>()));
        asking.told(ShardId.first(ONE.node()), new ControlMessage.MarksTold(2, second.number(), true, new TreeMap<>()));
        assertThat(marks()).as("late, or for another process").isEmpty();
        asking.told(ShardId.first(ONE.node()), new ControlMessage.MarksTold(1, second.number(), true, new TreeMap<>()));
        assertThat(marks()).hasSize(1);
        advance(INTERVAL);
        asking.tick();
        assertThat(follower.said).as("the next one at once").hasSize(3);
    }
}
