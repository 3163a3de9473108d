package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import org.junit.jupiter.api.Test;

/// How a partition gets another leader. [LogMutationTest] repeats each story about a rule without the rule.
class TakeoverStoryTest implements RuleStories {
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

    @Test
    void aLeaderWithAnEmptyLogFetchesTheEntriesOfTheOthers() {
        cluster.isolate(3);
        cluster.lead(1, 1);
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(2, 3);
        assertThat(three.log()).containsExactly("epoch 1", "epoch 2");
    }

    @Test
    @Needs(Rule.PROMISE_IS_SYNCED)
    void aPromiseIsAnsweredOnceItAndTheLogBeforeItAreSynced() {
        cluster.lead(1, 1);
        one.write("a");
        cluster.deliver(1, 2, Message.Append.class);
        cluster.hand(2, 3);
        cluster.deliver(3, 2, Message.Fence.class);
        assertThat(two.replica().promised()).isEqualTo(2);
        assertThat(cluster.under(2, 3, Message.Promised.class)).isEmpty();
        two.sync(1);
        assertThat(cluster.under(2, 3, Message.Promised.class)).isEmpty();
        two.sync(1);
        assertThat(cluster.take(2, 3, Message.Promised.class).end()).isEqualTo(new Position(1, 2));
    }

    @Test
    @Needs(Rule.PROMISE_IS_SYNCED)
    void aPromiseThatACrashTakesWasCountedByNobody() {
        cluster.hand(1, 1);
        one.sync();
        cluster.deliver(1, 2, Message.Fence.class);
        assertThat(cluster.under(2, 1, Message.Promised.class)).isEmpty();
        two.crash();
        assertThat(two.replica().promised()).isZero();
        assertThat(one.replica().reign()).isNull();
    }

    @Test
    @Needs(Rule.FENCED_APPEND_IS_REFUSED)
    void whoHasPromisedANewerEpochRefusesAnOlderLeader() {
        cluster.lead(1, 1);
        one.write("late");
        var late = cluster.take(1, 2, Message.Append.class);
        cluster.isolate(1);
        cluster.lead(2, 3);
        cluster.heal();
        cluster.deliver(1, 2, late);
        assertThat(two.log()).containsExactly("epoch 1", "epoch 2");
        cluster.deliver(2, 1, Message.Refused.class);
        assertThat(one.deposed).containsExactly(1L);
        assertThat(one.replica().reign()).isNull();
    }

    @Test
    @Needs(Rule.TAKEOVER_FENCES)
    void aLeaderNeedsThePromisesOfAMajority() {
        cluster.hand(1, 1);
        one.sync();
        assertThat(one.replica().reign()).isNull();
        cluster.deliver(1, 2, Message.Fence.class);
        two.sync();
        cluster.deliver(2, 1, Message.Promised.class);
        assertThat(one.reign().epoch()).isEqualTo(1);
    }

    @Test
    void aLeadersOwnPromiseCountsOnceItIsSynced() {
        cluster.hand(1, 1);
        cluster.deliver(1, 2, Message.Fence.class);
        two.sync();
        cluster.deliver(2, 1, Message.Promised.class);
        assertThat(one.replica().reign()).isNull();
        one.sync();
        assertThat(one.reign().epoch()).isEqualTo(1);
    }

    @Test
    @Needs(Rule.LONGEST_LOG_IS_BY_EPOCH)
    void ofTwoLogsTheOneWithTheLaterEpochIsTakenHoweverShort() {
        cluster.lead(1, 1);
        cluster.isolate(1);
        one.write("x").write("y").write("z").sync();
        cluster.lead(2, 2);
        two.write("new");
        cluster.settle();
        cluster.heal();
        cluster.isolate(2);
        cluster.lead(3, 3);
        assertThat(three.log()).containsExactly("epoch 1", "epoch 2", "new", "epoch 3");
        assertThat(one.log()).isEqualTo(three.log());
    }

    @Test
    void aNewLeaderFetchesTheLongestLogOfItsMajority() {
        cluster.lead(1, 1);
        cluster.isolate(3);
        one.write("a");
        cluster.settle();
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(2, 3);
        assertThat(three.applied).containsExactly("epoch 1", "a", "epoch 2");
        assertThat(three.isServing()).isTrue();
    }

    @Test
    void theDeathOfTheHolderOfTheLongestLogCostsOnlyTheWaitForAnotherMajority() {
        cluster.lead(1, 1);
        cluster.isolate(2, 3);
        one.write("only here").sync();
        cluster.heal();
        cluster.hand(2, 3);
        three.sync();
        cluster.deliver(3, 1, Message.Fence.class);
        one.sync();
        cluster.deliver(1, 3, Message.Promised.class);
        assertThat(cluster.under(3, 1, Message.Pull.class)).hasSize(1);
        cluster.isolate(1);
        assertThat(three.isServing()).isFalse();
        cluster.settle();
        assertThat(three.isServing()).isTrue();
        assertThat(three.log()).containsExactly("epoch 1", "epoch 2");
    }

    @Test
    @Needs(Rule.SERVE_AFTER_OPENING)
    void aLeaderServesOnceItsOpeningEntryIsCommitted() {
        cluster.hand(1, 1);
        one.sync();
        cluster.deliver(1, 2, Message.Fence.class);
        two.sync();
        cluster.deliver(2, 1, Message.Promised.class);
        one.sync();
        cluster.deliver(1, 2, Message.Append.class);
        assertThat(one.isServing()).isFalse();
        two.sync();
        cluster.deliver(2, 1, Message.Accepted.class);
        assertThat(one.isServing()).isTrue();
        assertThat(one.served).containsExactly(1L);
    }

    @Test
    @Needs(Rule.REIGN_ENDS_WITH_PROCESS)
    void aRestartedLeaderDoesNotGoOnInItsEpoch() {
        Assignment assignment = cluster.hand(1, 1);
        cluster.settle();
        one.write("lost");
        one.crash();
        cluster.assign(1, assignment);
        cluster.settle();
        assertThat(one.replica().reign()).isNull();
    }

    @Test
    @Needs(Rule.EPOCH_IS_TAKEN_ONCE)
    void aDeposedLeaderDoesNotTakeItsEpochAgain() {
        Assignment assignment = cluster.hand(1, 1);
        cluster.settle();
        cluster.deliver(2, 1, new Message.Refused(1, 2));
        assertThat(one.replica().reign()).isNull();
        cluster.assign(1, assignment);
        cluster.settle();
        assertThat(one.replica().reign()).isNull();
        assertThat(one.served).containsExactly(1L);
    }

    @Test
    void aTakeoverWithinATakeoverEndsTheFirst() {
        cluster.hand(1, 1);
        one.sync();
        cluster.lead(2, 2);
        assertThat(one.deposed).containsExactly(1L);
        assertThat(two.isServing()).isTrue();
        assertThat(one.log()).containsExactly("epoch 2");
    }

    /// The reason why a node that has lost its folder returns under another identity. The rule
    /// [Rule#LOST_FOLDER_IS_NEW_NODE] is kept by the code that starts a node, not by the replica.
    @Test
    void aNodeThatForgotItsLogHelpsToElectALeaderWithoutCommittedEntries() {
        cluster.isolate(3);
        cluster.lead(1, 1);
        one.write("a");
        cluster.settle();
        assertThat(one.applied).containsExactly("epoch 1", "a");
        cluster.heal();
        cluster.isolate(1);
        two.forget();
        cluster.lead(2, 3);
        assertThat(three.isServing()).isTrue();
        assertThat(three.log()).containsExactly("epoch 2");
    }
}
