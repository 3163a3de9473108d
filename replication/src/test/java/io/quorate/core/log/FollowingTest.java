package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FollowingTest {
    private final UrgentJournal journal = new UrgentJournal();
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
    private final Told told = new Told();
    private final Following following = new Following(3, log, told, Rules.ALL);

    private static Entry entry(long epoch, long offset) {
        return new Entry(new Position(epoch, offset), false, new byte[] {7});
    }

    private boolean append(Position previous, Entry... entries) {
        return following.append(new Message.Append(9, previous, List.of(entries), 0));
    }

    private void sync() {
        journal.written = journal.count;
        journal.synced = journal.count;
        log.progressed();
    }

    private Message.Accepted answer() {
        return following.answer(9);
    }

    @Test
    void whatIsAppendedIsAnsweredForOnceItIsSynced() {
        assertThat(following.hasBegun()).isFalse();
        assertThat(append(Position.START, entry(1, 1), entry(1, 2))).isTrue();
        assertThat(following.hasBegun()).isTrue();
        assertThat(told.events).containsExactly("appended 1/1", "appended 1/2");
        assertThat(following.isAnswerDue()).isFalse();
        sync();
        following.progressed();
        assertThat(following.isAnswerDue()).isTrue();
        assertThat(answer()).isEqualTo(new Message.Accepted(9, 2, 2, 0, new LogLife(3, 0)));
        assertThat(following.isAnswerDue()).isFalse();

        assertThat(append(Position.START, entry(1, 1), entry(1, 2))).isTrue();
        assertThat(following.isAnswerDue()).as("it is there already").isTrue();
        assertThat(told.events).hasSize(2);
    }

    @Test
    void oneEntryIsABeginning() {
        following.progressed();
        assertThat(following.isAnswerDue()).as("no leader has said anything").isFalse();
        append(Position.START, entry(1, 1));
        assertThat(following.hasBegun()).isTrue();
        following.progressed();
        assertThat(following.isAnswerDue()).isTrue();
    }

    @Test
    void nobodyWaitsForTheSyncOfWhatIsAcknowledgedWithoutIt() {
        append(Position.START, entry(1, 1), new Entry(new Position(1, 2), true, new byte[0]));
        assertThat(journal.urgent).containsExactly(true, false);
    }

    @Test
    void aFollowerSaysThatItIsThereWhileItsDiskIsSlow() {
        append(Position.START, entry(1, 1));
        following.tick();
        assertThat(following.isAnswerDue()).isTrue();
        assertThat(answer().written()).isZero();
        sync();
        following.tick();
        assertThat(following.isAnswerDue()).isFalse();
    }

    @Test
    void whatAnotherLogHasInThePlaceOfATailIsNotTheLeaders() {
        append(Position.START, entry(1, 1), entry(1, 2), entry(1, 3));
        sync();
        assertThat(following.adopt(new Position(1, 1), List.of(entry(2, 2), entry(2, 3))))
                .isTrue();
        assertThat(told.events).endsWith("cut 1", "appended 2/2", "appended 2/3");
        sync();
        assertThat(answer().synced()).isEqualTo(1);
        assertThat(following.committable(3)).isEqualTo(1);
        assertThat(following.committable(0)).isZero();
    }

    @Test
    void entriesBehindAGapAreRefused() {
        assertThat(append(new Position(1, 1), entry(1, 2))).isFalse();
        assertThat(following.isAnswerDue()).isFalse();
        assertThat(log.end()).isEqualTo(Position.START);
    }

    @Test
    void ofANewerEpochsLeaderNothingIsKnown() {
        append(Position.START, entry(1, 1));
        following.beginAnew();
        assertThat(following.hasBegun()).isFalse();
        assertThat(following.committable(1)).isZero();
    }

    @Test
    void aLogThatHasGoneAnswersForNothingAndBeginsAnotherLife() {
        append(Position.START, entry(1, 1));
        sync();
        following.progressed();
        log.drop();
        following.end();
        assertThat(following.isAnswerDue()).isFalse();
        assertThat(following.hasBegun()).isFalse();
        assertThat(answer().life()).isEqualTo(new LogLife(3, 1));
        assertThat(following.mismatch(9).life()).isEqualTo(new LogLife(3, 1));
    }

    @Test
    void aSnapshotThatContradictsTheTailCutsIt() {
        append(Position.START, entry(1, 1), entry(1, 2), entry(1, 3));
        sync();
        EpochHistory history = EpochHistory.EMPTY.with(new Position(1, 1)).with(new Position(2, 3));
        Coverage coverage = new Coverage(new Position(2, 5), history, 0);
        following.goOnFrom(coverage);
        assertThat(told.events).endsWith("cut 2");
        assertThat(answer().synced()).as("not known to be this leader's").isEqualTo(2);
        following.installed(coverage);
        assertThat(following.isAnswerDue()).isTrue();
        assertThat(answer().synced()).isEqualTo(5);
    }

    @Test
    void aSnapshotThatTheLogGoesBeyondCutsNothing() {
        append(Position.START, entry(1, 1), entry(1, 2), entry(1, 3));
        sync();
        following.goOnFrom(new Coverage(new Position(1, 2), EpochHistory.EMPTY.with(new Position(1, 1)), 0));
        assertThat(told.events).noneMatch(event -> event.startsWith("cut"));
        assertThat(answer().synced()).isEqualTo(3);
    }

    @Test
    void eachWordOfALeaderCounts() {
        following.heard();
        following.heard();
        assertThat(following.heardCount()).isEqualTo(2);
    }

    // ---- Overrun ----

    /// Acknowledges entry 1, and then syncs entries 2 and 3 while the log is overrun.
    private void overrun() {
        append(Position.START, entry(1, 1));
        sync();
        answer();
        journal.isOverrun = true;
        append(new Position(1, 1), entry(1, 2), entry(1, 3));
        sync();
    }

    @Test
    void anOverrunLogAcknowledgesNoFurtherEntries() {
        overrun();
        following.commit(2);
        assertThat(answer()).isEqualTo(new Message.Accepted(9, 1, 1, 2, new LogLife(3, 0)));
    }

    @Test
    void anOverrunLogReportsTheSyncOfEntriesThatItHasAcknowledgedAsWritten() {
        append(Position.START, entry(1, 1));
        journal.written = journal.count;
        log.progressed();
        assertThat(answer()).isEqualTo(new Message.Accepted(9, 1, 0, 0, new LogLife(3, 0)));
        journal.isOverrun = true;
        append(new Position(1, 1), entry(1, 2));
        sync();
        assertThat(answer()).isEqualTo(new Message.Accepted(9, 1, 1, 0, new LogLife(3, 0)));
    }

    @Test
    void aFollowerThatHoldsEntriesBackAnswersOnceInEachTick() {
        overrun();
        answer();
        assertThat(following.isAnswerDue()).isFalse();
        assertThat(following.isAtRest()).isFalse();
        following.tick();
        assertThat(following.isAnswerDue()).isTrue();
    }

    @Test
    void entriesThatWereHeldBackAreAcknowledgedUnaskedOnceTheOverrunEnds() {
        overrun();
        answer();
        journal.isOverrun = false;
        assertThat(following.isAnswerDue()).isTrue();
        assertThat(answer()).isEqualTo(new Message.Accepted(9, 3, 3, 0, new LogLife(3, 0)));
        assertThat(following.isAnswerDue()).isFalse();
        assertThat(following.isAtRest()).isTrue();
    }

    @Test
    void anOverrunLogWithoutNewEntriesIsAtRest() {
        append(Position.START, entry(1, 1));
        sync();
        answer();
        journal.isOverrun = true;
        assertThat(answer().synced()).isEqualTo(1);
        assertThat(following.isAtRest()).isTrue();
    }

    @Test
    void anOverrunLogDoesNotRepeatAnAcknowledgementToTheLeaderOfANewerEpoch() {
        overrun();
        answer();
        following.beginAnew();
        assertThat(following.isAtRest()).isTrue();
        assertThat(answer().written()).isZero();
    }

    @Test
    void anOverrunLogThatIsDroppedOwesNoAnswer() {
        overrun();
        answer();
        log.drop();
        following.end();
        journal.isOverrun = false;
        assertThat(following.isAnswerDue()).isFalse();
    }

    private static final class UrgentJournal implements Journal {
        private final List<Boolean> urgent = new ArrayList<>();
        private long count;
        private long written;
        private long synced;
        private boolean isOverrun;

        @Override
        public long record(JournalRecord record, boolean isUrgent) {
            urgent.add(isUrgent);
            return ++count;
        }

        @Override
        public long writtenLsn() {
            return written;
        }

        @Override
        public long syncedLsn() {
            return synced;
        }

        @Override
        public boolean isOverrun() {
            return isOverrun;
        }
    }

    private static final class Told implements Replica.Listener {
        private final List<String> events = new ArrayList<>();

        @Override
        public void appended(Entry entry) {
            events.add("appended " + entry.position());
        }

        @Override
        public void cut(long after) {
            events.add("cut " + after);
        }
    }
}
