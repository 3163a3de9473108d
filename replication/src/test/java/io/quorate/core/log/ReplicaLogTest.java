package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Entries of a log: which are kept, counted, cut and released.
class ReplicaLogTest {
    private static final long NO_VIEW = Long.MAX_VALUE;

    private final HandJournal journal = new HandJournal();
    private final LossLedger ledger = new LossLedger(journal, Rules.ALL);
    private final ReplicaLog log = new ReplicaLog(journal, ledger, Rules.ALL);

    private static Position at(long epoch, long offset) {
        return new Position(epoch, offset);
    }

    private static EpochHistory history(long... firsts) {
        EpochHistory history = EpochHistory.EMPTY;
        for (int i = 0; i < firsts.length; i += 2) history = history.with(at(firsts[i], firsts[i + 1]));
        return history;
    }

    /// Appends entries of ten bytes each.
    private void append(long epoch, int count, boolean isEarly) {
        for (int i = 0; i < count; i++) {
            log.append(new Entry(at(epoch, log.end().offset() + 1), isEarly, new byte[10]), !isEarly);
        }
    }

    private void appendSynced(long epoch, int count) {
        append(epoch, count, false);
        journal.sync();
        log.progressed();
    }

    // ---- Reading ----

    @Test
    void asManyEntriesAreReadAsFit() {
        append(1, 4, false);
        assertThat(log.from(2, 20)).extracting(Entry::offset).containsExactly(2L, 3L);
        assertThat(log.from(2, 19)).extracting(Entry::offset).containsExactly(2L);
        assertThat(log.from(3, 1)).as("one whatever its size").hasSize(1);
        assertThat(log.from(5, 100)).isEmpty();
    }

    @Test
    void anEntryIsThereWithItsEpochOnly() {
        append(1, 2, false);
        append(3, 1, false);
        assertThat(log.has(Position.START)).isTrue();
        assertThat(log.has(at(1, 2))).isTrue();
        assertThat(log.has(at(3, 3))).isTrue();
        assertThat(log.has(at(1, 3))).isFalse();
        assertThat(log.has(at(3, 4))).isFalse();
    }

    // ---- Progress ----

    @Test
    void somebodyMayWaitForASyncOrForAWriteOfWhatIsAcknowledgedUnsynced() {
        append(1, 1, false);
        journal.write();
        assertThat(log.progressed()).isFalse();
        assertThat(log.written()).isEqualTo(1);
        append(1, 1, true);
        journal.write();
        assertThat(log.progressed()).isTrue();
        assertThat(log.progressed()).as("nothing more is written").isFalse();
        assertThat(log.synced()).isZero();
        journal.sync();
        assertThat(log.progressed()).isTrue();
        assertThat(log.synced()).isEqualTo(2);
        assertThat(log.progressed()).isFalse();
    }

    @Test
    void aCutLowersWhatIsWrittenAndWhatIsCommittedStays() {
        appendSynced(1, 3);
        assertThat(log.commit(1)).isTrue();
        assertThat(log.commit(1)).isFalse();
        assertThat(log.commit(0)).isFalse();
        log.cutAfter(1);
        assertThat(log.end()).isEqualTo(at(1, 1));
        assertThat(log.written()).isEqualTo(1);
        assertThat(log.synced()).isEqualTo(1);
        assertThat(log.committed()).isEqualTo(1);
        assertThat(journal.records().getLast()).isEqualTo(new JournalRecord.Cut(1));
        append(2, 2, false);
        assertThat(log.history()).isEqualTo(history(1, 1, 2, 2));
        assertThatThrownBy(() -> log.cutAfter(0)).isInstanceOf(ReplicaDamage.class);
    }

    @Test
    void onlyRepliesThatMayHaveLeftAreLost() {
        append(1, 1, false);
        append(1, 2, true);
        log.cutAfter(0);
        assertThat(ledger.lost()).containsOnlyKeys(at(1, 2), at(1, 3));
    }

    // ---- Truncation ----

    @Test
    void whatTheStateHasIsReleasedAndRecentEntriesAreKept() {
        appendSynced(1, 5);
        log.commit(5);
        log.release(at(1, 4), 2, NO_VIEW, 0);
        assertThat(log.flushed()).isEqualTo(at(1, 4));
        assertThat(log.base()).isEqualTo(at(1, 2));
        assertThat(log.entry(3).offset()).isEqualTo(3);
        assertThatThrownBy(() -> log.entry(2)).isInstanceOf(ReplicaDamage.class);
        log.release(at(1, 3), Long.MAX_VALUE, NO_VIEW, 0);
        assertThat(log.base()).as("late: it is older than the last").isEqualTo(at(1, 2));
        log.release(at(1, 4), Long.MAX_VALUE, NO_VIEW, 0);
        assertThat(log.base()).isEqualTo(at(1, 4));
        assertThat(log.lsnAbove(4, 99)).isEqualTo(5);
        assertThat(log.lsnAbove(5, 99)).isEqualTo(99);
    }

    @Test
    void aStateOfALogThatWasDroppedReleasesNothing() {
        appendSynced(2, 3);
        log.commit(3);
        log.release(at(1, 2), Long.MAX_VALUE, NO_VIEW, 0);
        assertThat(log.base()).isEqualTo(Position.START);
    }

    @Test
    void entriesBehindASnapshotThatIsSentAreKeptAsFarAsThereIsRoom() {
        appendSynced(1, 6);
        log.commit(6);
        log.release(at(1, 6), Long.MAX_VALUE, 3, 30);
        assertThat(log.base()).isEqualTo(at(1, 3));
        log.release(at(1, 6), Long.MAX_VALUE, 3, 29);
        assertThat(log.base()).as("of three entries two have room").isEqualTo(at(1, 4));
    }

    // ---- Snapshots ----

    @Test
    void aTailThatFitsASnapshotStays() {
        appendSynced(1, 2);
        append(1, 3, false);
        assertThat(log.goOnFrom(new Coverage(at(1, 4), history(1, 1), 0))).isEqualTo(5);
        assertThat(log.base()).isEqualTo(at(1, 4));
        assertThat(log.end()).isEqualTo(at(1, 5));
        assertThat(log.synced()).isEqualTo(4);
        assertThat(log.written()).isEqualTo(4);
        assertThat(log.committed()).isEqualTo(4);
        assertThat(log.flushed()).isEqualTo(at(1, 4));
    }

    @Test
    void aSnapshotBelowWhatIsSyncedTakesNothingBack() {
        appendSynced(1, 4);
        log.commit(3);
        log.release(at(1, 3), Long.MAX_VALUE, NO_VIEW, 0);
        assertThat(log.goOnFrom(new Coverage(at(1, 2), history(1, 1), 0))).isEqualTo(4);
        assertThat(log.synced()).isEqualTo(4);
        assertThat(log.written()).isEqualTo(4);
        assertThat(log.committed()).isEqualTo(3);
        assertThat(log.flushed()).isEqualTo(at(1, 3));
    }

    @Test
    void aTailThatContradictsASnapshotGivesWayToIt() {
        appendSynced(1, 2);
        log.commit(1);
        append(1, 4, true);
        var sets = new ReplicaSets(List.of(new ReplicaSets.Named(2, List.of(new NodeId(1)))));
        var coverage = new Coverage(at(2, 5), history(1, 1, 2, 4), sets, 0);
        assertThat(log.goOnFrom(coverage)).as("up to there both are the same").isEqualTo(3);
        assertThat(ledger.lost()).containsOnlyKeys(at(1, 4), at(1, 5), at(1, 6));
        assertThat(log.base()).isEqualTo(at(2, 5));
        assertThat(log.end()).isEqualTo(at(2, 5));
        assertThat(log.history()).isEqualTo(coverage.history());
        assertThat(log.sets()).isEqualTo(sets);
        assertThat(List.of(log.written(), log.synced(), log.committed())).containsOnly(5L);
        assertThat(log.flushed()).isEqualTo(at(2, 5));
    }

    @Test
    void aDroppedLogIsAsNew() {
        appendSynced(1, 1);
        log.commit(1);
        append(1, 1, true);
        log.drop();
        assertThat(ledger.lost()).containsOnlyKeys(at(1, 2));
        assertThat(log.end()).isEqualTo(Position.START);
        assertThat(log.flushed()).isEqualTo(Position.START);
        assertThat(log.history()).isEqualTo(EpochHistory.EMPTY);
        assertThat(log.sets()).isEqualTo(ReplicaSets.NONE);
        assertThat(List.of(log.written(), log.synced(), log.committed())).containsOnly(0L);
        append(2, 1, false);
        assertThat(log.has(at(2, 1))).isTrue();
    }

    // ---- Recovery ----

    private ReplicaLog recovered(HandJournal from) {
        ReplicaLog again = new ReplicaLog(from, new LossLedger(from, Rules.ALL), Rules.ALL);
        for (int i = 0; i < from.records().size(); i++)
            again.recover(from.records().get(i), i + 1);
        return again;
    }

    @Test
    void aLogIsReadBackWithWhatWasCommittedThen() {
        appendSynced(1, 2);
        log.commit(2);
        append(1, 2, false);
        log.cutAfter(3);
        ReplicaLog again = recovered(journal);
        assertThat(again.end()).isEqualTo(at(1, 3));
        assertThat(again.committed()).isEqualTo(2);
        again.recovered(Coverage.NOTHING);
        assertThat(again.synced()).isEqualTo(2);
    }

    @Test
    void aLogWhoseBeginningWasRecycledNeedsACheckpoint() {
        HandJournal recycled = new HandJournal();
        recycled.record(new JournalRecord.Appended(new Entry(at(2, 8), false, new byte[0]), 6), true);
        assertThatThrownBy(() -> recovered(recycled).recovered(Coverage.NOTHING))
                .isInstanceOf(ReplicaDamage.class)
                .hasMessageContaining("no checkpoint");

        recycled.record(checkpoint(at(1, 7), at(2, 8)), true);
        recycled.sync();
        ReplicaLog again = recovered(recycled);
        assertThat(again.base()).isEqualTo(at(1, 7));
        assertThat(again.end()).isEqualTo(at(2, 8));
        assertThat(again.committed()).isEqualTo(7);
        assertThat(again.flushed()).isEqualTo(at(1, 7));
        assertThatThrownBy(() -> again.recovered(new Coverage(at(1, 6), history(1, 1), 0)))
                .isInstanceOf(ReplicaDamage.class)
                .hasMessageContaining("the state ends at 1/6");
        again.recovered(new Coverage(at(1, 7), history(1, 1), 0));
        assertThat(again.synced()).isEqualTo(8);
    }

    @Test
    void aCheckpointForgetsEntriesOutsideItsBounds() {
        appendSynced(1, 3);
        append(2, 3, false);
        journal.record(checkpoint(at(1, 2), at(2, 5)), true);
        ReplicaLog again = recovered(journal);
        assertThat(again.base()).isEqualTo(at(1, 2));
        assertThat(again.end()).isEqualTo(at(2, 5));
        assertThat(again.from(3, 100)).extracting(Entry::position).containsExactly(at(1, 3), at(2, 4), at(2, 5));
    }

    private static JournalRecord checkpoint(Position base, Position end) {
        EpochHistory history = end.epoch() == 1 ? history(1, 1) : history(1, 1, 2, end.offset() == 8 ? 8 : 4);
        return new JournalRecord.Checkpoint(
                2, Optional.empty(), base, end, history, ReplicaSets.NONE, base.offset(), Losses.NONE);
    }

    // ---- Replica sets ----

    @Test
    void theSetInForceOutlivesTheEntryThatNamesIt() {
        log.append(Entry.replicaSet(at(1, 1), List.of(new NodeId(1))), true);
        log.append(Entry.replicaSet(at(1, 2), List.of(new NodeId(1), new NodeId(2))), true);
        append(1, 1, false);
        log.append(Entry.replicaSet(at(1, 4), List.of(new NodeId(2))), true);
        assertThat(log.sets().named()).extracting(ReplicaSets.Named::offset).containsExactly(1L, 2L, 4L);
        log.commit(3);
        log.release(at(1, 3), Long.MAX_VALUE, NO_VIEW, 0);
        assertThat(log.sets().named()).extracting(ReplicaSets.Named::offset).containsExactly(2L, 4L);
        log.cutAfter(4);
        assertThat(log.sets().named()).hasSize(2);
        log.cutAfter(3);
        assertThat(log.sets().named()).extracting(ReplicaSets.Named::offset).containsExactly(2L);
    }

    @Test
    void aSetIsForgottenOnceTheNextIsDurableInTheState() {
        var sets = new ReplicaSets(List.of(
                new ReplicaSets.Named(2, List.of(new NodeId(1))),
                new ReplicaSets.Named(4, List.of(new NodeId(2))),
                new ReplicaSets.Named(6, List.of(new NodeId(3)))));
        assertThat(sets.truncated(3)).isEqualTo(sets);
        assertThat(sets.truncated(4).named()).hasSize(2);
        assertThat(sets.truncated(5).named()).hasSize(2);
        assertThat(sets.truncated(99).named())
                .extracting(ReplicaSets.Named::offset)
                .containsExactly(6L);
        assertThat(sets.cutAfter(4).named()).hasSize(2);
        assertThat(sets.cutAfter(3).named()).hasSize(1);
        assertThat(sets.cutAfter(1).newest()).isEmpty();
    }

    @Test
    void aDroppedLogForgetsItsSets() {
        log.append(Entry.replicaSet(at(1, 1), List.of(new NodeId(1))), true);
        log.drop();
        assertThat(log.sets()).isEqualTo(ReplicaSets.NONE);
    }

    /// The first of two checkpoints needs entries that were recycled; the second does not.
    @Test
    void aLaterCheckpointMakesUpForEntriesThatWereRecycled() {
        HandJournal recycled = new HandJournal();
        recycled.record(new JournalRecord.Appended(new Entry(at(2, 8), false, new byte[0]), 6), true);
        recycled.record(checkpoint(at(1, 5), at(2, 8)), true);
        recycled.sync();
        ReplicaLog adrift = recovered(recycled);
        assertThat(adrift.base()).isEqualTo(at(1, 7));
        assertThatThrownBy(() -> adrift.recovered(Coverage.NOTHING)).hasMessageContaining("no checkpoint");
        recycled.record(checkpoint(at(1, 7), at(2, 8)), true);
        recycled.sync();
        ReplicaLog again = recovered(recycled);
        again.recovered(new Coverage(at(1, 7), history(1, 1), 0));
        assertThat(again.end()).isEqualTo(at(2, 8));
    }

    @Test
    void aCutBelowTheRecycledEntriesLeavesTheLogAdriftThere() {
        HandJournal recycled = new HandJournal();
        recycled.record(new JournalRecord.Appended(new Entry(at(1, 8), false, new byte[0]), 0), true);
        recycled.record(new JournalRecord.Cut(5), true);
        recycled.record(new JournalRecord.Appended(new Entry(at(2, 6), false, new byte[0]), 0), true);
        ReplicaLog again = recovered(recycled);
        assertThat(again.end()).isEqualTo(at(2, 6));
        assertThat(again.base().offset()).isEqualTo(5);
    }

    @Test
    void whatWasLostIsReadBackWithItsPayloadWhileTheJournalHasIt() {
        append(1, 2, true);
        log.cutAfter(1);
        LossLedger again = new LossLedger(journal, Rules.ALL);
        ReplicaLog back = new ReplicaLog(journal, again, Rules.ALL);
        for (int i = 0; i < journal.records().size(); i++)
            back.recover(journal.records().get(i), i + 1);
        assertThat(again.payload(at(1, 2))).isPresent();
        back.recover(new JournalRecord.Lost(at(1, 1), false), 9);
        assertThat(again.payload(at(1, 1))).isPresent();
        back.recover(new JournalRecord.Lost(at(7, 1), false), 9);
        back.recover(new JournalRecord.Lost(at(1, 9), false), 9);
        assertThat(again.payload(at(7, 1))).as("another entry is there").isEmpty();
        assertThat(again.payload(at(1, 9))).isEmpty();
        assertThat(again.lost()).hasSize(4);
    }

    @Test
    void whereAllIsRecentNothingIsReleased() {
        appendSynced(1, 3);
        log.commit(3);
        log.release(at(1, 3), 0, NO_VIEW, 0);
        assertThat(log.base()).isEqualTo(Position.START);
        assertThat(log.flushed()).isEqualTo(at(1, 3));
    }

    @Test
    void theOldestEpochsAreForgottenWithTheirEntries() {
        int count = EpochHistory.EPOCHS_MAX + 1;
        for (int epoch = 1; epoch <= count; epoch++) append(epoch, 1, false);
        log.commit(count);
        log.release(at(count, count), Long.MAX_VALUE, NO_VIEW, 0);
        assertThat(log.history().epochAt(1)).isZero();
        assertThat(log.history().epochAt(2)).isEqualTo(2);
    }

    @Test
    void aLogThatWasCutToItsBeginningNeedsNoCheckpoint() {
        HandJournal recycled = new HandJournal();
        recycled.record(new JournalRecord.Appended(new Entry(at(1, 8), false, new byte[0]), 0), true);
        recycled.record(new JournalRecord.Cut(0), true);
        recycled.record(new JournalRecord.Appended(new Entry(at(2, 1), false, new byte[0]), 0), true);
        ReplicaLog again = recovered(recycled);
        again.recovered(Coverage.NOTHING);
        assertThat(again.end()).isEqualTo(at(2, 1));
    }

    @Test
    void theLastEntryOfASnapshotIsNotBehindIt() {
        appendSynced(1, 6);
        log.commit(6);
        log.release(at(1, 6), Long.MAX_VALUE, 3, 1_000);
        assertThat(log.base()).isEqualTo(at(1, 3));
    }

    @Test
    void aRecycledLogThatWasCutToItsBeginningIsEmpty() {
        HandJournal recycled = new HandJournal();
        recycled.record(new JournalRecord.Appended(new Entry(at(1, 8), false, new byte[0]), 0), true);
        recycled.record(new JournalRecord.Cut(0), true);
        ReplicaLog again = recovered(recycled);
        again.recovered(Coverage.NOTHING);
        assertThat(again.end()).isEqualTo(Position.START);
    }

    @Test
    void aLogThatLacksItsFirstEntryNeedsACheckpointToo() {
        HandJournal recycled = new HandJournal();
        recycled.record(new JournalRecord.Appended(new Entry(at(1, 2), false, new byte[0]), 0), true);
        assertThatThrownBy(() -> recovered(recycled).recovered(Coverage.NOTHING))
                .hasMessageContaining("no checkpoint");
    }

    @Test
    void aLossAtTheBaseIsReadBackWithoutItsPayload() {
        appendSynced(1, 3);
        journal.record(checkpoint(at(1, 2), at(1, 3)), true);
        ReplicaLog again = recovered(journal);
        again.recover(new JournalRecord.Lost(at(1, 2), true), 9);
        assertThat(again.base()).isEqualTo(at(1, 2));
    }
}
