package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How a log reaches the followers and is committed. [LogMutationTest] repeats each story about a rule without the
/// rule.
class AppendStoryTest implements RuleStories {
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

    // ---- Following ----

    @Test
    void aFollowerThatRestartsWhileNothingIsWrittenLearnsWhatIsCommitted() {
        cluster.lead(1, 1);
        one.write("a");
        var late = cluster.take(1, 2, Message.Append.class);
        cluster.deliver(1, 2, late);
        cluster.settle();
        assertThat(two.applied).containsExactly("epoch 1", "a");
        two.crash();
        cluster.deliver(1, 2, late);
        cluster.settle();
        assertThat(two.applied).containsExactly("epoch 1");
        cluster.tickAndSettle();
        assertThat(two.applied).containsExactly("epoch 1", "a");
    }

    // ---- Append ----

    @Test
    @Needs(Rule.LATE_APPEND_CUTS_NOTHING)
    void aLateAppendCutsNothing() {
        cluster.lead(1, 1);
        one.write("a");
        var late = cluster.take(1, 2, Message.Append.class);
        one.write("b");
        cluster.deliver(1, 2, late);
        cluster.settle();
        assertThat(two.log()).containsExactly("epoch 1", "a", "b");
        cluster.deliver(1, 2, late);
        assertThat(two.log()).containsExactly("epoch 1", "a", "b");
        assertThat(two.journal.records()).noneMatch(JournalRecord.Cut.class::isInstance);
    }

    @Test
    void anAppendThatOvertookAnotherIsSentAgainFromWhereTheLogEnds() {
        cluster.lead(1, 1);
        one.write("a");
        one.write("b");
        cluster.deliver(1, 2, Message.Append.class);
        assertThat(two.log()).containsExactly("epoch 1");
        cluster.deliver(2, 1, Message.Mismatched.class);
        cluster.deliver(1, 2, Message.Append.class);
        assertThat(two.log()).containsExactly("epoch 1", "a", "b");
    }

    /// On node 3, behind entries that all nodes have, adds entries of two epochs that no other node has.
    private void divergeThree() {
        cluster.lead(1, 1);
        one.write("all have this");
        cluster.settle();
        for (long epoch = 2; epoch <= 3; epoch++) {
            cluster.hand(epoch, 3);
            three.sync();
            cluster.deliver(3, 2, Message.Fence.class);
            two.sync();
            cluster.deliver(2, 3, Message.Promised.class);
            three.write("of " + epoch).sync();
            cluster.loseAll();
        }
        assertThat(three.log()).containsExactly("epoch 1", "all have this", "epoch 2", "of 2", "epoch 3", "of 3");
        cluster.isolate(3);
        cluster.lead(4, 1);
        one.write("new");
        cluster.settle();
        cluster.heal();
    }

    @Test
    @Needs(Rule.DIVERGING_TAIL_IS_CUT)
    void aDivergingTailOfTwoEpochsIsCutAtTheCommonPoint() {
        divergeThree();
        cluster.tickAndSettle();
        assertThat(three.log()).containsExactly("epoch 1", "all have this", "epoch 4", "new");
        assertThat(three.applied).isEqualTo(one.applied);
        assertThat(three.journal.records().stream().filter(JournalRecord.Cut.class::isInstance))
                .containsExactly(new JournalRecord.Cut(2));
    }

    @Test
    @Needs(Rule.CUT_LOWERS_SYNCED)
    void whatTakesThePlaceOfACutTailIsNotSyncedYet() {
        divergeThree();
        cluster.deliver(1, 3, append(new Position(1, 2), List.of(Entry.opening(new Position(4, 3))), 0));
        assertThat(three.replica().log().synced()).isEqualTo(2);
        three.flush();
        assertThat(three.replica().log().synced()).isEqualTo(2);
        three.sync();
        assertThat(cluster.take(3, 1, Message.Accepted.class).synced()).isEqualTo(3);
    }

    private static Message.Append append(Position previous, List<Entry> entries, long committed) {
        return new Message.Append(4, previous, entries, committed);
    }

    @Test
    @Needs(Rule.ACCEPTED_IS_MATCHED)
    void anAnswerCoversOnlyWhatWasMatched() {
        divergeThree();
        cluster.deliver(1, 3, append(new Position(1, 2), List.of(), 0));
        three.sync();
        Message.Accepted answer = cluster.take(3, 1, Message.Accepted.class);
        assertThat(answer.synced()).isEqualTo(2);
        assertThat(answer.written()).isEqualTo(2);
    }

    @Test
    @Needs(Rule.APPLY_ONLY_WHAT_IS_MATCHED)
    void aFollowerAppliesOnlyWhatItHasMatched() {
        divergeThree();
        cluster.deliver(1, 3, append(new Position(1, 2), List.of(), 4));
        assertThat(three.applied).containsExactly("epoch 1", "all have this");
    }

    @Test
    @Needs(Rule.COMMITTED_IS_NOT_CUT)
    void whatIsCommittedIsNeverCut() {
        cluster.lead(1, 1);
        one.write("a");
        cluster.settle();
        var impossible = new Message.Append(2, new Position(1, 1), List.of(Entry.opening(new Position(2, 2))), 0);
        assertThatThrownBy(() -> cluster.deliver(3, 2, impossible)).isInstanceOf(ReplicaDamage.class);
    }

    @Test
    @Needs(Rule.LEDGER_BEFORE_CUT)
    void anEntryThatWasAnsweredEarlyIsInTheLedgerBeforeItIsCut() {
        cluster.lead(1, 1);
        cluster.isolate(1);
        one.write("early", true).write("late", false);
        one.sync();
        cluster.lead(2, 2);
        cluster.heal();
        cluster.tickAndSettle();
        assertThat(one.log()).containsExactly("epoch 1", "epoch 2");
        assertThat(one.replica().ledger().lost()).containsOnlyKeys(new Position(1, 2));
        List<JournalRecord> records = one.journal.records();
        assertThat(records.indexOf(new JournalRecord.Lost(new Position(1, 2), false)))
                .isNotNegative()
                .isLessThan(records.indexOf(new JournalRecord.Cut(1)));
        LossLedger afterwards = one.crash().replica().ledger();
        assertThat(afterwards.lost()).containsOnlyKeys(new Position(1, 2));
        assertThat(afterwards.payload(new Position(1, 2)))
                .hasValueSatisfying(payload -> assertThat(payload).asString().contains("early"));
    }

    // ---- Commit ----

    /// Figure 8 of the Raft paper: an entry of an older epoch is on a majority of the nodes, and is cut all the
    /// same.
    @Test
    @Needs(Rule.COMMIT_ENDS_IN_OWN_EPOCH)
    void anEntryOfAnOlderEpochIsCommittedOnlyTogetherWithOneOfTheOwn() {
        cluster.lead(1, 1);
        cluster.isolate(2, 3);
        one.write("old").sync();
        cluster.heal();
        cluster.isolate(1);
        cluster.hand(2, 3);
        three.sync();
        cluster.deliver(3, 2, Message.Fence.class);
        two.sync();
        cluster.deliver(2, 3, Message.Promised.class);
        three.sync();
        cluster.loseAll();
        assertThat(three.log()).containsExactly("epoch 1", "epoch 2");

        cluster.heal();
        cluster.isolate(3);
        cluster.hand(3, 1);
        one.sync();
        cluster.deliver(1, 2, Message.Fence.class);
        two.sync();
        cluster.deliver(2, 1, Message.Promised.class);
        one.sync();
        cluster.deliver(1, 2, Message.Append.class);
        cluster.deliver(2, 1, Message.Mismatched.class);
        cluster.deliver(1, 2, Message.Append.class);
        assertThat(two.log()).containsExactly("epoch 1", "old", "epoch 3");
        two.sync(1); // the old entry, not yet the new one
        cluster.deliver(2, 1, Message.Accepted.class);
        assertThat(one.applied).containsExactly("epoch 1");

        two.crash();
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(4, 3);
        assertThat(two.log()).containsExactly("epoch 1", "epoch 2", "epoch 4");
    }

    @Test
    @Needs(Rule.COMMITTED_IS_SYNCED)
    void aWrittenEntryIsCommittedOnceAMajorityHasSyncedIt() {
        cluster.lead(1, 1);
        one.write("a", true).flush();
        cluster.deliver(1, 2, Message.Append.class);
        two.flush();
        cluster.deliver(2, 1, Message.Accepted.class);
        assertThat(one.reign().held(Ack.MAJORITY, false)).isEqualTo(2);
        assertThat(one.applied).containsExactly("epoch 1");
        one.sync();
        two.sync();
        cluster.deliver(2, 1, Message.Accepted.class);
        assertThat(one.applied).containsExactly("epoch 1", "a");
    }

    @Test
    void aWriteIsHeldByAllOnceTheSlowestHasSyncedIt() {
        cluster.lead(1, 1);
        cluster.isolate(3);
        one.write("a");
        cluster.settle();
        assertThat(one.reign().held(Ack.LEADER, true)).isEqualTo(2);
        assertThat(one.reign().held(Ack.MAJORITY, true)).isEqualTo(2);
        assertThat(one.reign().held(Ack.ALL, true)).isEqualTo(1);
        cluster.heal();
        cluster.tickAndSettle();
        assertThat(one.reign().held(Ack.ALL, true)).isEqualTo(2);
    }

    /// Asks node 2 for its progress: it has written entries, and not synced them.
    private void tellWhatIsWritten() {
        cluster.deliver(1, 2, new Message.Append(1, Position.START, List.of(), 0));
        assertThat(cluster.under(2, 1, Message.Accepted.class).getLast().written())
                .isGreaterThan(two.replica().log().synced());
        cluster.deliver(2, 1, Message.Accepted.class);
    }

    @Test
    void aFollowerThatLostItsUnsyncedTailIsCaughtUpAgain() {
        cluster.lead(1, 1);
        cluster.isolate(3);
        one.write("a");
        cluster.deliver(1, 2, Message.Append.class);
        two.flush();
        tellWhatIsWritten();
        two.crash();
        assertThat(two.log()).containsExactly("epoch 1");
        cluster.tickAndSettle();
        assertThat(two.log()).containsExactly("epoch 1", "a");
        assertThat(one.applied).containsExactly("epoch 1", "a");
    }

    @Test
    void aFollowerThatLostItsUnsyncedTailBeforeAnythingWasCommittedIsCaughtUpAgain() {
        cluster.hand(1, 1);
        cluster.isolate(3);
        one.sync();
        cluster.deliver(1, 2, Message.Fence.class);
        two.sync();
        cluster.deliver(2, 1, Message.Promised.class);
        one.sync();
        cluster.deliver(1, 2, Message.Append.class);
        two.flush();
        tellWhatIsWritten();
        two.crash();
        cluster.loseAll();
        cluster.tickAndSettle();
        assertThat(one.isServing()).isTrue();
    }

    @Test
    void aFollowerAnswersOnceForWhatIsToBeSynced() {
        cluster.lead(1, 1);
        one.write("a");
        cluster.deliver(1, 2, Message.Append.class);
        two.flush();
        assertThat(cluster.under(2, 1, Message.Accepted.class)).isEmpty();
        two.sync();
        assertThat(cluster.under(2, 1, Message.Accepted.class)).hasSize(1);
    }

    @Test
    void howFarTheLogIsCommittedGoesWithTheNextEntry() {
        cluster.lead(1, 1);
        one.write("a");
        cluster.deliver(1, 2, Message.Append.class);
        two.sync();
        one.sync();
        one.replica().receive(new NodeId(2), cluster.take(2, 1, Message.Accepted.class));
        one.replica().sendGathered();
        assertThat(one.replica().isCommitUntold()).isTrue();
        assertThat(cluster.under(1, 2, Message.Append.class)).isEmpty();
        one.write("b");
        assertThat(cluster.under(1, 2, Message.Append.class).getLast().committed())
                .isEqualTo(2);
        assertThat(one.replica().isCommitUntold()).isFalse();
    }

    // ---- Text of a replica ----

    @Test
    void aReplicaThatWasRecoveredSaysWhatTheOneBeforeWouldHaveKept() {
        cluster.lead(1, 1);
        one.write("a");
        cluster.settle();
        assertThat(two.crash().log()).containsExactly("epoch 1", "a");
        assertThat(two.replica().promised()).isEqualTo(1);
    }
}
