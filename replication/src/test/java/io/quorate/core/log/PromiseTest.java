package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A replica's promise, the checkpoints that preserve it when segments are recycled, and the control plane's orders.
class PromiseTest {
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 4);
    private static final ProcessId TWO = new ProcessId(new NodeId(2), 1);
    private static final ProcessId THREE = new ProcessId(new NodeId(3), 1);

    private final HandJournal journal = new HandJournal();
    private final Confirmations confirmations =
            new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL);
    private final Promise promise = new Promise(0, confirmations, journal, Rules.ALL);
    private final LossLedger ledger = new LossLedger(journal, Rules.ALL);
    private final ReplicaLog log = new ReplicaLog(journal, ledger, Rules.ALL);
    private final Checkpoints checkpoints = new Checkpoints(journal, log, ledger, Rules.ALL);

    @Test
    void whatAKilledProcessHasPromisedCountsOnceItIsSynced() {
        long lsn = journal.record(new JournalRecord.Promise(3, Optional.of(TWO)), true);
        promise.recover(3, Optional.of(TWO), lsn);
        assertThat(promise.epoch()).isEqualTo(3);
        assertThat(promise.to()).contains(TWO);
        assertThat(promise.isVoteAgainst(TWO)).isFalse();
        assertThat(promise.isVoteAgainst(THREE)).isTrue();
        promise.askedBy(TWO);
        assertThat(promise.toTell()).isEmpty();
        journal.sync();
        assertThat(promise.toTell()).contains(TWO);
        assertThat(promise.toTell()).as("told once").isEmpty();
    }

    @Test
    void whoAskedForAnOlderEpochIsNotToldOfANewerOne() {
        promise.give(3, Optional.of(TWO));
        promise.askedBy(TWO);
        promise.give(4, Optional.of(THREE));
        journal.sync();
        assertThat(promise.toTell()).isEmpty();
    }

    // ---- Checkpoints ----

    @Test
    void aCheckpointIsCountedOnOnceItIsSynced() {
        assertThat(checkpoints.oldestNeededLsn()).isEqualTo(1);
        promise.give(3, Optional.of(TWO));
        checkpoints.record(promise.epoch(), promise.to());
        assertThat(journal.records().getLast())
                .isEqualTo(new JournalRecord.Checkpoint(
                        3,
                        Optional.of(TWO),
                        Position.START,
                        Position.START,
                        EpochHistory.EMPTY,
                        ReplicaSets.NONE,
                        0,
                        Losses.NONE));
        assertThat(checkpoints.lsn()).isEqualTo(2);
        assertThat(checkpoints.oldestNeededLsn()).isEqualTo(1);
        journal.sync();
        checkpoints.record(promise.epoch(), promise.to());
        assertThat(checkpoints.oldestNeededLsn()).as("the next is not synced").isEqualTo(2);
        journal.sync();
        assertThat(checkpoints.oldestNeededLsn()).isEqualTo(3);
    }

    @Test
    void aCheckpointNeedsTheEntriesThatTheStateLacks() {
        for (long offset = 1; offset <= 3; offset++) {
            log.append(new Entry(new Position(1, offset), false, new byte[0]), true);
        }
        log.commit(3);
        log.release(new Position(1, 2), Long.MAX_VALUE, Long.MAX_VALUE, 0);
        checkpoints.record(1, Optional.empty());
        journal.sync();
        assertThat(checkpoints.oldestNeededLsn()).as("the record of entry 3").isEqualTo(3);
    }

    @Test
    void aCheckpointThatIsReadAfterARestartCounts() {
        for (int i = 0; i < 5; i++) journal.record(new JournalRecord.Cut(0), true);
        checkpoints.recover(5);
        assertThat(checkpoints.oldestNeededLsn()).isEqualTo(1);
        journal.sync();
        assertThat(checkpoints.oldestNeededLsn()).isEqualTo(5);
    }

    // ---- Orders ----

    @Test
    void aNewerEpochReplacesWhatWasOrderedBefore() {
        Orders orders = new Orders(SELF, Rules.ALL);
        Assignment third = assignment(3, TWO);
        assertThat(orders.take(third)).isTrue();
        orders.follow(third);
        assertThat(orders.leader()).contains(TWO.node());
        Assignment fourth = assignment(4, SELF);
        assertThat(orders.take(fourth)).isTrue();
        assertThat(orders.leader()).isEmpty();
        orders.postpone(fourth);
        assertThat(orders.take(fourth)).isFalse();
        assertThat(orders.take(third)).isFalse();
        assertThat(orders.resume()).contains(fourth);
        assertThat(orders.resume()).as("once").isEmpty();

        orders.postpone(fourth);
        assertThat(orders.take(assignment(5, TWO))).isTrue();
        assertThat(orders.resume()).isEmpty();
    }

    private static Assignment assignment(long epoch, ProcessId leader) {
        return new Assignment(epoch, leader, List.of(SELF.node(), TWO.node()), List.of());
    }

    // ---- Counting ----

    @Test
    void theCountOfAnotherProcessSaysNothing() {
        Promises promises = new Promises(2, new Grants(1, LeaseTerms.NONE, () -> 0, Rules.ALL), Rules.ALL);
        promises.changed(1, 5);
        promises.changed(2, 5);
        var asked = new ShardMessage.Confirm(1, 1, new ShardMessage.Count(1, 0), List.of(2), 0);
        assertThat(promises.answer(TWO.node(), asked).promises()).containsExactly(new ShardMessage.Held(2, 5, false));
    }
}
