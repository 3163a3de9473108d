package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FollowerTest {
    private static final LogLife LIFE = new LogLife(1, 0);

    private final Follower follower = new Follower(new NodeId(2), 5);

    private void send(int count) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(new Entry(new Position(1, follower.next() + i), false, new byte[10]));
        }
        follower.sent(entries, 3);
    }

    private void accept(long written, long synced) {
        follower.accepted(new Message.Accepted(1, written, synced, 0, LIFE));
    }

    @Test
    void whatIsSentIsUnderWayUntilAllOfItIsWritten() {
        send(3);
        assertThat(follower.next()).isEqualTo(8);
        assertThat(follower.sent()).isEqualTo(7);
        assertThat(follower.unacknowledgedBytes()).isEqualTo(30);
        assertThat(follower.sentCommitted()).isEqualTo(3);

        accept(6, 5);
        assertThat(follower.unacknowledgedBytes()).isEqualTo(30);
        accept(7, 5);
        assertThat(follower.unacknowledgedBytes()).isZero();
        assertThat(follower.next()).isEqualTo(8);
    }

    @Test
    void anAnswerThatComesLateTakesNothingBack() {
        send(3);
        accept(7, 6);
        accept(5, 5);
        assertThat(follower.written()).isEqualTo(7);
        assertThat(follower.synced()).isEqualTo(6);
    }

    @Test
    void aFollowerThatHasMoreThanItWasSentGoesOnBehindThat() {
        accept(9, 9);
        assertThat(follower.next()).isEqualTo(10);
    }

    @Test
    void aSnapshotIsOfferedOnceUntilTheFollowerIsBehindIt() {
        accept(1, 1);
        assertThat(follower.offer()).isTrue();
        assertThat(follower.offer()).isFalse();
        assertThat(follower.sent()).isEqualTo(Long.MAX_VALUE);

        accept(4, 4);
        assertThat(follower.offer()).as("an answer from before").isFalse();
        accept(5, 5);
        assertThat(follower.sent()).isEqualTo(5);
        assertThat(follower.offer()).isTrue();
    }

    @Test
    void whatWasWrittenAndNotSyncedMayBeGoneAndWhatWasSyncedIsNot() {
        send(5);
        accept(9, 6);
        follower.goOnFrom(8, LIFE, 100);
        assertThat(follower.written()).isEqualTo(7);
        assertThat(follower.next()).isEqualTo(8);
        assertThat(follower.unacknowledgedBytes()).isEqualTo(100);
        assertThat(follower.sentCommitted()).isZero();

        follower.goOnFrom(2, LIFE, 100);
        assertThat(follower.written()).isEqualTo(6);
        assertThat(follower.next()).isEqualTo(7);
    }

    @Test
    void aFollowerWhoseLogPartsIsSentEntriesAndTheCommitOffsetAnew() {
        follower.offer();
        follower.accepted(new Message.Accepted(1, 4, 4, 4, LIFE));
        follower.probe();
        follower.goOnFrom(5, LIFE, 100);
        assertThat(follower.isProbed()).isFalse();
        assertThat(follower.sent()).isEqualTo(4);
        assertThat(follower.isBehind(4, 4))
                .as("what it knows to be committed is forgotten")
                .isTrue();
        assertThat(follower.offer()).isTrue();
    }

    @Test
    void aProbeTakesAnOfferBackAndTellsTheCommitOffsetAgain() {
        send(1);
        follower.offer();
        follower.probe();
        assertThat(follower.sentCommitted()).isZero();
        assertThat(follower.offer()).isTrue();
    }

    @Test
    void whatIsKnownOfALogEndsWithItsLife() {
        send(5);
        accept(9, 9);
        LogLife next = new LogLife(1, 1);
        follower.accepted(new Message.Accepted(1, 2, 1, 0, next));
        assertThat(follower.synced()).isEqualTo(1);
        accept(9, 9);
        assertThat(follower.synced()).as("an answer about the former life").isEqualTo(1);
        follower.goOnFrom(1, LIFE, 100);
        assertThat(follower.written()).isEqualTo(2);
        follower.accepted(new Message.Accepted(1, 0, 0, 0, new LogLife(2, 0)));
        assertThat(follower.written()).as("another process").isZero();
    }

    @Test
    void aFollowerIsBehindUntilItHasSyncedAllAndKnowsWhatIsCommitted() {
        follower.accepted(new Message.Accepted(1, 9, 8, 7, LIFE));
        assertThat(follower.isBehind(8, 7)).isFalse();
        assertThat(follower.isBehind(9, 7)).isTrue();
        assertThat(follower.isBehind(8, 8)).isTrue();
    }

    @Test
    void aFollowerThatHadToBeAskedIsGivenTwiceTheTime() {
        assertThat(ticksUntilOverdue()).isEqualTo(1);
        for (int patience = 2; patience <= 32; patience *= 2) {
            follower.probe();
            assertThat(follower.isProbed()).isTrue();
            accept(4, 4);
            assertThat(follower.isProbed()).isFalse();
            assertThat(ticksUntilOverdue()).isEqualTo(patience);
        }
        follower.probe();
        accept(4, 4);
        assertThat(ticksUntilOverdue()).as("the most").isEqualTo(32);
    }

    @Test
    void aFollowerThatAnswersQuicklyIsGivenLessTime() {
        for (int i = 0; i < 2; i++) {
            follower.probe();
            accept(4, 4);
        }
        answerAfter(2);
        assertThat(ticksUntilOverdue()).as("half of its time is not quick").isEqualTo(4);
        follower.heard();
        answerAfter(1);
        assertThat(ticksUntilOverdue()).isEqualTo(3);
        follower.heard();
        for (int i = 0; i < 5; i++) answerAfter(0);
        assertThat(ticksUntilOverdue()).as("the least").isEqualTo(1);
    }

    private void answerAfter(int ticks) {
        for (int i = 0; i < ticks; i++) assertThat(follower.isOverdue(0)).isFalse();
        accept(4, 4);
    }

    /// Leaves the follower overdue.
    private int ticksUntilOverdue() {
        int ticks = 0;
        while (!follower.isOverdue(0)) ticks++;
        return ticks;
    }

    @Test
    void aSnapshotIsOfferedAnewToALogOfAnotherLifeAndToOneThatParts() {
        accept(1, 1);
        follower.offer();
        follower.accepted(new Message.Accepted(1, 0, 0, 0, new LogLife(1, 1)));
        assertThat(follower.offer()).isTrue();
        follower.goOnFrom(2, new LogLife(1, 1), 100);
        assertThat(follower.offer()).isTrue();
    }

    @Test
    void aLogThatPartsIsAnAnswer() {
        follower.probe();
        accept(4, 4);
        assertThat(follower.isOverdue(0)).isFalse();
        follower.goOnFrom(5, LIFE, 100);
        assertThat(ticksUntilOverdue()).isEqualTo(2);
    }

    @Test
    void anEntryIsDueOneToTwoPeriodsAfterItsCommit() {
        List<Long> due = new ArrayList<>();
        for (long committed = 11; committed <= 16; committed++) {
            follower.aged(2, committed);
            due.add(follower.dueOffset());
        }
        assertThat(due).containsExactly(4L, 4L, 4L, 12L, 12L, 14L);
    }
}
