package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Which nodes a leader's shard asks for confirmations and leases, and when. Node 1 leads partition 0 in epoch 5.
class ConfirmationLeaseTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final long LEASE = 100;

    private record Sent(NodeId to, ShardMessage.Confirm question) {}

    private long now = 1_000;
    private final List<Sent> sent = new ArrayList<>();
    private final List<ShardMessage> answers = new ArrayList<>();
    private final Confirmations one = new Confirmations(
            new ProcessId(ONE, 1),
            (to, message) -> sent.add(new Sent(to, (ShardMessage.Confirm) message)),
            new LeaseTerms(LEASE, 0),
            () -> now,
            Rules.ALL);
    private final Confirmations two = new Confirmations(
            new ProcessId(TWO, 1),
            (_, message) -> answers.add(message),
            new LeaseTerms(LEASE, 0),
            () -> now,
            Rules.ALL);
    private final Reader reader = new Reader();

    private static final class Reader implements Confirmations.Reader {
        private int confirmed;
        private int refused;

        @Override
        public void confirmed() {
            confirmed++;
        }

        @Override
        public void refused(long promised) {
            refused++;
        }
    }

    private static Assignment over(long nodeCount) {
        return new Assignment(
                5,
                new ProcessId(ONE, 1),
                LongStream.rangeClosed(1, nodeCount).mapToObj(NodeId::new).toList(),
                List.of());
    }

    private Confirmations.Reads lead(long nodeCount) {
        two.promised(0, 5);
        two.follows(0, ONE);
        return one.reignBegins(0, over(nodeCount), reader);
    }

    private ShardMessage.Confirm lastQuestion() {
        return sent.getLast().question();
    }

    /// Answers the last question on node 2.
    private void answer() {
        two.receive(ONE, lastQuestion());
        one.receive(TWO, answers.getLast());
        one.endTurn();
    }

    // ---- Rounds ----

    @Test
    void whoeverReadsIsToldOnceForEachRound() {
        Confirmations.Reads reads = lead(2);
        reads.roundForRead();
        one.endTurn();
        answer();
        assertThat(reader.confirmed).isEqualTo(1);
        assertThat(one.asked(TWO)).isZero();

        Confirmations.Reads other = one.reignBegins(1, over(2), new Reader());
        other.roundForRead();
        one.endTurn();
        answer();
        assertThat(reader.confirmed).as("another partition's read").isEqualTo(1);
    }

    @Test
    void anAnswerFromOutsideTheReplicaSetConfirmsNothing() {
        Confirmations.Reads reads = lead(2);
        reads.roundForRead();
        one.endTurn();
        reads.over(new Assignment(5, new ProcessId(ONE, 1), List.of(ONE, THREE), List.of()));
        answer();
        assertThat(reader.confirmed).isZero();
        assertThat(sent.getLast().to()).isEqualTo(THREE);
    }

    @Test
    void aNodeThatJoinsTheReplicaSetIsAskedAtOnce() {
        Confirmations.Reads reads = lead(2);
        reads.roundForRead();
        one.endTurn();
        assertThat(sent).extracting(Sent::to).containsExactly(TWO);
        reads.over(over(3));
        one.endTurn();
        assertThat(sent).extracting(Sent::to).containsExactly(TWO, THREE);
    }

    @Test
    void aNodeThatHasConfirmedIsNotAskedAgainForTheSakeOfTheOthers() {
        lead(5).roundForRead();
        one.endTurn();
        assertThat(sent).hasSize(4);
        two.receive(ONE, sent.getFirst().question());
        one.receive(TWO, answers.getLast());
        one.endTurn();
        assertThat(reader.confirmed).as("told, though it takes one more").isEqualTo(1);
        assertThat(sent).hasSize(4);
    }

    @Test
    void aQuestionIsSaidAgainAfterAWholeTick() {
        Confirmations.Reads reads = lead(2);
        for (int round = 1; round <= 2; round++) {
            reads.roundForRead();
            one.endTurn();
            sent.subList(0, sent.size() - 1).clear();
            one.tick();
            assertThat(sent).as("it may be on its way").hasSize(1);
            one.tick();
            one.tick();
            assertThat(sent).hasSize(3);
            answer();
        }
        one.tick();
        assertThat(sent).hasSize(3);
    }

    @Test
    void aReignThatIsOverAsksNothingAndHearsNothing() {
        Confirmations.Reads reads = lead(2);
        reads.roundForRead();
        one.endTurn();
        answer();
        reads.roundForRead();
        one.endTurn();
        one.reignEnds(0);
        two.promised(0, 6);
        ShardMessage.Confirm question = lastQuestion();
        one.tick();
        assertThat(one.asked(TWO)).isZero();
        one.tick();
        assertThat(sent).hasSize(2);

        one.reignBegins(1, over(2), new Reader()).roundForRead();
        one.endTurn();
        two.receive(ONE, question);
        answer();
        assertThat(answers).last().asString().contains("partition=0, epoch=6");
        assertThat(reader.refused).isZero();
        assertThat(reader.confirmed).isEqualTo(1);
    }

    // ---- Leases ----

    @Test
    void aLeaseCountsFromTheQuestionToItsLastNanosecond() {
        Confirmations.Reads reads = lead(2);
        reads.roundForRead();
        one.endTurn();
        answer();
        assertThat(reads.giveUpLeases()).as("none was asked for").isFalse();
        reads = one.reignBegins(0, over(2), reader);
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        assertThat(lastQuestion().leaseNanos()).isEqualTo(LEASE);
        now += 10;
        answer();
        now += LEASE - 11;
        assertThat(reads.isLeased()).isTrue();
        now += 1;
        assertThat(reads.isLeased()).isFalse();
        assertThat(reads.giveUpLeases()).isTrue();
    }

    @Test
    void aLeaseIsRenewedWhenHalfOfItIsOver() {
        Confirmations.Reads reads = lead(2);
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        answer();
        now += LEASE / 2 - 1;
        assertThat(reads.isLeased()).isTrue();
        one.endTurn();
        assertThat(sent).hasSize(1);
        now += 1;
        assertThat(reads.isLeased()).isTrue();
        one.endTurn();
        assertThat(sent).hasSize(2);
    }

    @Test
    void aRoundForAReadThatNeedsNoLeaseAsksForNone() {
        Confirmations.Reads reads = lead(2);
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        answer();
        reads.roundForRead();
        one.endTurn();
        assertThat(lastQuestion().leaseNanos()).isZero();
    }

    @Test
    void aShorterLeaseDoesNotEndALongerOne() {
        Confirmations.Reads reads = lead(2);
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        answer();
        now += 60;
        assertThat(reads.isLeased()).isTrue();
        one.endTurn();
        ShardMessage.Confirm question = lastQuestion();
        var granted = new ShardMessage.Confirmed(
                1, question.number(), question.since(), List.of(new ShardMessage.Held(0, 5, true)), 20);
        one.receive(TWO, granted);
        now += 30;
        assertThat(reads.isLeased()).isTrue();
    }

    @Test
    void aLaterLeaseLastsLonger() {
        Confirmations.Reads reads = lead(2);
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        answer();
        now += 60;
        assertThat(reads.isLeased()).isTrue();
        one.endTurn();
        answer();
        now += 99;
        assertThat(reads.isLeased()).isTrue();
    }

    /// A node that does not know the leader of a partition grants no lease over it. The partition is asked about
    /// again until the node knows.
    @Test
    void aPartitionIsNamedUntilItsLeaderIsKnown() {
        two.promised(0, 5);
        Confirmations.Reads reads = one.reignBegins(0, over(2), reader);
        assertThat(reads.isLeased()).isFalse();
        one.endTurn();
        answer();
        assertThat(reads.isLeased()).isFalse();
        two.follows(0, ONE);
        one.endTurn();
        assertThat(lastQuestion().partitions()).containsExactly(0);
        answer();
        assertThat(reads.isLeased()).isTrue();
    }

    @Test
    void whereThereAreNoLeasesNoneIsAskedFor() {
        Confirmations none = new Confirmations(
                new ProcessId(ONE, 1),
                (to, message) -> sent.add(new Sent(to, (ShardMessage.Confirm) message)),
                LeaseTerms.NONE,
                () -> now,
                Rules.ALL);
        assertThat(none.reignBegins(0, over(1), reader).isLeased()).isFalse();
        assertThat(none.reignBegins(0, over(2), reader).isLeased()).isFalse();
        none.endTurn();
        assertThat(sent).isEmpty();
    }
}
