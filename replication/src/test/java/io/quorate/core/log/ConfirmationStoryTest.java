package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import org.junit.jupiter.api.Test;

/// How a leader confirms before a read that it still leads. [LogMutationTest] repeats each story about a rule without
/// the rule.
class ConfirmationStoryTest implements RuleStories {
    private StoryCluster cluster = new StoryCluster(3, Rules.ALL);
    private StoryNode one = cluster.node(1);
    private StoryNode two = cluster.node(2);
    private StoryNode three = cluster.node(3);

    @Override
    public void keep(Rules rules) {
        cluster = new StoryCluster(3, rules);
        one = cluster.node(1);
        two = cluster.node(2);
        three = cluster.node(3);
    }

    /// Reads on node 1, the leader, which then asks the other nodes.
    private long read() {
        long round = one.reign().roundForRead();
        one.endTurn();
        return round;
    }

    /// Answers the question of node 1 on node 2.
    private void answer() {
        cluster.deliver(1, 2, ShardMessage.Confirm.class);
        cluster.deliver(2, 1, ShardMessage.Confirmed.class);
    }

    private boolean isConfirmed(long round) {
        Reign reign = one.replica().reign();
        return reign != null && reign.confirmedRound() >= round;
    }

    /// Node 3 takes over; of the other nodes, only node 2 learns of it.
    private void promiseTwoToThree() {
        cluster.hand(2, 3);
        cluster.deliver(3, 2, Message.Fence.class);
        two.sync();
    }

    @Test
    void aReadIsConfirmedByAMajority() {
        cluster.lead(1, 1);
        long round = read();
        assertThat(isConfirmed(round)).isFalse();
        answer();
        assertThat(isConfirmed(round)).isTrue();
    }

    @Test
    @Needs(Rule.CONFIRMATION_STARTS_AFTER_READ)
    void aRoundThatStartedBeforeAReadDoesNotConfirmIt() {
        cluster.lead(1, 1);
        read();
        cluster.deliver(1, 2, ShardMessage.Confirm.class);
        var late = cluster.take(2, 1, ShardMessage.Confirmed.class);
        cluster.isolate(1);
        cluster.lead(2, 3);
        three.write("unseen by one");
        cluster.settle();
        cluster.heal();
        long second = read();
        cluster.deliver(2, 1, late);
        assertThat(isConfirmed(second)).isFalse();
    }

    @Test
    @Needs(Rule.CONFIRMATION_KNOWS_PROMISES)
    void whoHasPromisedANewerEpochConfirmsNothing() {
        cluster.lead(1, 1);
        long round = read();
        promiseTwoToThree();
        answer();
        assertThat(isConfirmed(round)).isFalse();
        assertThat(one.deposed).containsExactly(1L);
    }

    @Test
    @Needs(Rule.COUNT_MOVES_WITH_PROMISE)
    void aPromiseIsToldToWhoKnowsTheCountBeforeIt() {
        cluster.lead(1, 1);
        read();
        answer();
        promiseTwoToThree();
        long round = read();
        assertThat(cluster.under(1, 2, ShardMessage.Confirm.class).getLast().partitions())
                .isEmpty();
        answer();
        assertThat(isConfirmed(round)).isFalse();
        assertThat(one.deposed).containsExactly(1L);
    }

    @Test
    @Needs(Rule.COUNT_BELONGS_TO_PROCESS)
    void theCountOfAFormerProcessConfirmsNothing() {
        cluster.lead(1, 1);
        read();
        answer();
        promiseTwoToThree();
        two.crash();
        long round = read();
        answer();
        assertThat(isConfirmed(round)).isFalse();
        answer(); // asked about each partition again
        assertThat(one.deposed).containsExactly(1L);
    }

    @Test
    @Needs(Rule.ROUND_BELONGS_TO_PROCESS)
    void anAnswerToAFormerProcessConfirmsNothing() {
        cluster.lead(1, 1);
        read();
        cluster.deliver(1, 2, ShardMessage.Confirm.class);
        var late = cluster.take(2, 1, ShardMessage.Confirmed.class);
        one.crash();
        cluster.lead(2, 1);
        cluster.isolate(1);
        cluster.lead(3, 3);
        cluster.heal();
        long round = read();
        cluster.deliver(2, 1, late);
        assertThat(isConfirmed(round)).isFalse();
    }

    @Test
    void aLostRoundIsSaidAgain() {
        cluster.lead(1, 1);
        long round = read();
        cluster.loseAll();
        cluster.tickAndSettle();
        assertThat(isConfirmed(round)).isTrue();
    }

    @Test
    void nothingIsAskedAgainForWhichNobodyWaits() {
        cluster.lead(1, 1);
        read();
        cluster.isolate(3);
        cluster.settle();
        cluster.heal();
        for (int i = 0; i < 3; i++) one.tick();
        assertThat(cluster.under(1, 3, ShardMessage.Confirm.class)).isEmpty();
    }
}
