package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How leases let a leader answer reads without asking other nodes. [LogMutationTest] repeats each story about a rule
/// without the rule.
class LeaseStoryTest implements RuleStories {
    private Rules rules = Rules.ALL;
    private StoryCluster cluster = new StoryCluster(3, Rules.ALL);
    private StoryNode one = cluster.node(1);
    private StoryNode two = cluster.node(2);
    private StoryNode three = cluster.node(3);

    @Override
    public void keep(Rules kept) {
        rules = kept;
        in(new StoryCluster(3, rules));
    }

    private void in(StoryCluster another) {
        cluster = another;
        one = cluster.node(1);
        two = cluster.node(2);
        three = cluster.node(3);
    }

    /// Answers the question of node 1 on node 2.
    private void answer() {
        cluster.deliver(1, 2, ShardMessage.Confirm.class);
        cluster.deliver(2, 1, ShardMessage.Confirmed.class);
    }

    /// Gives node 1 a lease of 1000 ns. It may rely on 800 ns, since each clock may be a tenth fast or slow.
    private void leaseToOne() {
        in(new StoryCluster(3, new LeaseTerms(1000, 100_000), rules));
        cluster.lead(1, 1);
        cluster.isolate(3);
        one.reign().isLeased();
        one.endTurn();
        answer();
        assertThat(one.reign().isLeased()).isTrue();
        cluster.heal();
    }

    /// Advances the clocks of all nodes.
    private void pass(long nanos) {
        for (StoryNode node : List.of(one, two, three)) node.clockNanos += nanos;
    }

    /// Node 3 tries to take over with the help of node 2.
    private long promisedToThree() {
        if (three.replica().promised() < 2) cluster.hand(2, 3);
        three.tick();
        cluster.deliver(3, 2, Message.Fence.class);
        return two.replica().promised();
    }

    @Test
    @Needs(Rule.LEASE_IS_WITHIN_GRANT)
    void aLeaseIsOverBeforeThoseWhoGrantedItHaveSatItOut() {
        in(new StoryCluster(3, new LeaseTerms(1000, 100_000), rules));
        cluster.lead(1, 1);
        one.reign().isLeased();
        one.endTurn();
        cluster.deliver(1, 2, ShardMessage.Confirm.class);
        pass(500); // the answer is delayed
        cluster.deliver(2, 1, ShardMessage.Confirmed.class);
        assertThat(one.reign().isLeased()).isTrue();
        pass(300);
        assertThat(one.reign().isLeased()).isFalse();
        assertThat(promisedToThree()).isEqualTo(1);
        pass(200);
        assertThat(promisedToThree()).isEqualTo(2);
    }

    @Test
    @Needs(Rule.GRANT_IS_SAT_OUT)
    void nothingNewerIsPromisedWhileALeaseRuns() {
        leaseToOne();
        assertThat(promisedToThree()).isEqualTo(1);
        pass(999);
        assertThat(promisedToThree()).isEqualTo(1);
        pass(1);
        assertThat(promisedToThree()).isEqualTo(2);
    }

    @Test
    @Needs(Rule.GRANT_IS_SAT_OUT)
    void whoHasGrantedALeaseDoesNotTakeOverItself() {
        leaseToOne();
        cluster.hand(2, 2);
        assertThat(two.replica().isTakingOver()).isFalse();
        pass(1000);
        two.tick();
        assertThat(two.replica().isTakingOver()).isTrue();
    }

    @Test
    @Needs(Rule.GRANT_IS_SAT_OUT)
    void anAppendOfANewerEpochDoesNotEndALeaseEither() {
        leaseToOne();
        var newer = new Message.Append(2, Position.START, List.of(), 0);
        cluster.deliver(3, 2, newer);
        assertThat(two.replica().promised()).isEqualTo(1);
        pass(1000);
        cluster.deliver(3, 2, newer);
        assertThat(two.replica().promised()).isEqualTo(2);
    }

    @Test
    @Needs(Rule.RESTARTED_SITS_OUT_LEASE)
    void whoHasStartedAgainSitsTheLongestLeaseOut() {
        leaseToOne();
        pass(500);
        two.crash();
        assertThat(promisedToThree()).isEqualTo(1);
        pass(999);
        assertThat(promisedToThree()).isEqualTo(1);
        pass(1);
        assertThat(promisedToThree()).isEqualTo(2);
    }

    @Test
    void aFirstStartSitsNothingOut() {
        in(new StoryCluster(3, new LeaseTerms(1000, 100_000), rules));
        assertThat(promisedToThree()).isEqualTo(2);
    }

    @Test
    void theHolderOfALeaseMayBePromisedANewerEpoch() {
        leaseToOne();
        cluster.lead(2, 1);
        assertThat(two.replica().promised()).isEqualTo(2);
        assertThat(one.isServing()).isTrue();
    }

    @Test
    void aLeaseDoesNotCoverAnEpochThatTheOtherHasNotPromised() {
        leaseToOne();
        cluster.lead(2, 1);
        assertThat(one.reign().isLeased()).isFalse();
        one.endTurn();
        answer();
        assertThat(one.reign().isLeased()).isTrue();
    }

    @Test
    void aLeaseThatWasGivenUpIsNotSatOut() {
        leaseToOne();
        one.reign().giveUpLeases();
        cluster.deliver(1, 2, Message.LeaseGivenUp.class);
        assertThat(promisedToThree()).isEqualTo(2);
    }

    @Test
    void whoHadToWaitForALeaseTakesOverWhenItIsGivenUp() {
        leaseToOne();
        cluster.hand(2, 2);
        one.reign().giveUpLeases();
        cluster.deliver(1, 2, Message.LeaseGivenUp.class);
        assertThat(two.replica().isTakingOver()).isTrue();
    }

    @Test
    @Needs(Rule.GIVEN_UP_LEASE_IS_OVER)
    void aLeaseThatWasGivenUpProvesNothing() {
        leaseToOne();
        one.reign().giveUpLeases();
        assertThat(one.reign().isLeased()).isFalse();
        cluster.settle();
        cluster.isolate(1);
        cluster.lead(2, 3);
        three.write("newer");
        cluster.settle();
        assertThat(three.applied).contains("newer");
        assertThat(one.reign().isLeased()).isFalse();
    }

    @Test
    @Needs(Rule.GRANT_IS_SAT_OUT)
    void whatWasGivenUpInAnOlderEpochIsSatOutInThisOne() {
        leaseToOne();
        one.reign().giveUpLeases();
        var late = cluster.take(1, 2, Message.LeaseGivenUp.class);
        cluster.isolate(3);
        cluster.lead(2, 1);
        one.reign().isLeased();
        one.endTurn();
        answer();
        assertThat(one.reign().isLeased()).isTrue();
        cluster.heal();
        cluster.deliver(1, 2, late);
        cluster.hand(3, 3);
        three.tick();
        cluster.deliver(3, 2, Message.Fence.class);
        assertThat(two.replica().promised()).isEqualTo(2);
    }

    @Test
    void withoutLeasesNoneIsGivenUp() {
        cluster.lead(1, 1);
        one.reign().giveUpLeases();
        assertThat(cluster.under(1, 2, Message.LeaseGivenUp.class)).isEmpty();
    }

    @Test
    void aLeaderThatPromisesANewerEpochHoldsNoLease() {
        leaseToOne();
        cluster.hand(2, 3);
        cluster.deliver(3, 1, Message.Fence.class);
        assertThat(one.replica().reign()).isNull();
    }

    @Test
    void withoutReadsNoLeaseIsAskedFor() {
        leaseToOne();
        pass(10_000);
        for (int i = 0; i < 5; i++) one.tick();
        cluster.settle();
        assertThat(one.reign().isLeased()).isFalse();
    }
}
