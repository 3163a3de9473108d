package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A follower's log ends within an epoch: what its leader may still assume about its entries.
class LogLifeStoryTest implements RuleStories {
    private static final NodeId THREE = new NodeId(3);

    private StoryCluster cluster = new StoryCluster(3, Rules.ALL);
    private StoryNode one = cluster.node(1);
    private StoryNode three = cluster.node(3);
    private final Assignment assignment =
            new Assignment(1, one.self(), List.of(new NodeId(1), new NodeId(2)), List.of(THREE));

    @Override
    public void keep(Rules rules) {
        cluster = new StoryCluster(3, rules);
        one = cluster.node(1);
        three = cluster.node(3);
    }

    @Test
    @Needs(Rule.RETURNED_LEARNER_ANSWERS_ANEW)
    void aLateAnswerOfADroppedLearnerIsNoneOfItsNextCopy() {
        fillThree();
        giveUpThree();
        dropThree();
        cluster.assign(1, assignment);
        cluster.deliver(3, 1, new Message.Accepted(1, 2, 2, 2, new LogLife(1, 0)));
        assertThat(one.reign().isCaughtUp(THREE)).isFalse();

        assertThat(one.replica().appendIfAwaited()).isEqualTo(3);
        assertThat(one.reign().isCaughtUp(THREE)).isFalse();
        one.endTurn();
        cluster.tickAndSettle();
        cluster.tickAndSettle();
        assertThat(three.log()).hasSize(3).isEqualTo(one.log());
        assertThat(one.reign().isCaughtUp(THREE)).isTrue();
        assertThat(one.replica().appendIfAwaited()).isZero();
    }

    @Test
    void aRestartedFollowerLearnsTheCommitAlthoughALateAppendComesFirst() {
        Assignment reign = cluster.hand(1, 1);
        for (int node = 1; node <= 3; node++) cluster.assign(node, reign);
        cluster.settle();
        one.write("a");
        cluster.settle();
        cluster.tickAndSettle();
        three.crash();
        cluster.assign(3, reign);
        cluster.deliver(1, 3, new Message.Append(1, new Position(1, 2), List.of(), 1));
        cluster.loseAll();
        assertThat(three.replica().log().committed()).isEqualTo(1);

        for (int round = 0; round < 3; round++) cluster.tickAndSettle();
        assertThat(three.replica().log().committed()).isEqualTo(2);
        assertThat(three.replica().isAtRest()).isTrue();
    }

    @Test
    void aLearnerThatComesBackWithItsCopyCatchesUpWithTheNextWrite() {
        fillThree();
        assertThat(one.reign().awaitsEntry()).isFalse();
        giveUpThree();
        assertThat(one.reign().awaitsEntry()).isFalse();
        cluster.assign(1, assignment);
        one.write("b");
        cluster.assign(1, assignment); // a decision may arrive twice
        cluster.settle();
        assertThat(one.reign().awaitsEntry()).isFalse();
        assertThat(one.reign().isCaughtUp(THREE)).isTrue();
    }

    @Test
    void aLearnerThatHasDroppedItsLogIsFilledAgainWithoutAWrite() {
        fillThree();
        dropThree();
        three.replica().assign(assignment);
        cluster.tickAndSettle();
        cluster.tickAndSettle();
        assertThat(three.log()).containsExactly("epoch 1", "a");
        assertThat(one.reign().isCaughtUp(THREE)).isTrue();
    }

    @Test
    void anAnswerOfALogThatIsNoMoreSaysNothing() {
        fillThree();
        var late = new Message.Accepted(1, 2, 2, 2, new LogLife(1, 0));
        dropThree();
        cluster.deliver(3, 1, new Message.Mismatched(1, Position.START, EpochHistory.EMPTY, new LogLife(1, 1)));
        cluster.deliver(3, 1, late);
        assertThat(one.reign().isCaughtUp(THREE)).isFalse();
    }

    @Test
    void aLateAnswerOfTheSameLogTakesNothingBack() {
        fillThree();
        cluster.deliver(3, 1, new Message.Mismatched(1, Position.START, EpochHistory.EMPTY, new LogLife(1, 0)));
        assertThat(one.reign().isCaughtUp(THREE)).isTrue();
    }

    /// After a loss of power, the leader counts the follower's lost entries as written until the new process
    /// answers.
    @Test
    void whatWasOnlyWrittenEndsWithTheProcess() {
        fillThree();
        cluster.isolate(3);
        three.crash();
        cluster.heal();
        cluster.deliver(3, 1, new Message.Accepted(1, 1, 1, 1, new LogLife(2, 0)));
        cluster.deliver(3, 1, new Message.Accepted(1, 2, 2, 2, new LogLife(1, 0)));
        assertThat(one.reign().lagEntries(THREE)).isEqualTo(1);
    }

    private void fillThree() {
        cluster.assign(1, assignment);
        cluster.assign(3, assignment);
        cluster.settle();
        one.write("a");
        cluster.settle();
        cluster.tickAndSettle();
        assertThat(one.reign().isCaughtUp(THREE)).isTrue();
    }

    private void giveUpThree() {
        cluster.assign(1, new Assignment(1, one.self(), assignment.replicas(), List.of()));
    }

    private void dropThree() {
        three.replica().dismiss(1);
        three.retire(1);
        cluster.settle();
        assertThat(three.log()).isEmpty();
    }
}
