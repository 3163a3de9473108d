package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A replica restored from its journal and the state above it.
class ReplicaRecoveryTest {
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 2);
    private static final ProcessId TWO = new ProcessId(new NodeId(2), 1);

    private final HandJournal journal = new HandJournal();
    private final List<Message> sent = new ArrayList<>();

    private static Position at(long epoch, long offset) {
        return new Position(epoch, offset);
    }

    private static Coverage state(Position last) {
        EpochHistory history = EpochHistory.EMPTY.with(at(1, 1));
        if (last.epoch() > 1) history = history.with(at(last.epoch(), last.offset()));
        return new Coverage(last, history, 0);
    }

    private void appended(long offset, long committed) {
        journal.record(new JournalRecord.Appended(new Entry(at(1, offset), true, new byte[1]), committed), true);
    }

    private Replica recover(Coverage applied) {
        Replica replica = new Replica(
                new ReplicaPorts(
                        SELF,
                        0,
                        new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL),
                        journal,
                        (_, message) -> sent.add(message)),
                new HandCluster.Silent(),
                Snapshots.NONE,
                LogLimits.DEFAULT,
                Rules.ALL);
        int count = journal.records().size();
        for (int i = 0; i < count; i++) replica.recover(journal.records().get(i), i + 1);
        replica.recovered(applied);
        return replica;
    }

    @Test
    void whatTheStateHasIsCommitted() {
        for (long offset = 1; offset <= 3; offset++) appended(offset, 0);
        journal.record(new JournalRecord.Promise(1, Optional.of(TWO)), true);
        journal.sync();
        Replica replica = recover(state(at(1, 2)));
        assertThat(replica.log().committed()).isEqualTo(2);
        assertThat(replica.log().synced()).isEqualTo(3);
        assertThat(replica.promised()).isEqualTo(1);
        assertThat(journal.records()).as("nothing is news").hasSize(4);
    }

    @Test
    void aStateThatIsAheadOfTheJournalIsWhereTheLogGoesOn() {
        appended(1, 0);
        journal.sync();
        Replica replica = recover(state(at(5, 9)));
        assertThat(replica.log().end()).isEqualTo(at(5, 9));
        assertThat(replica.log().committed()).isEqualTo(9);
        assertThat(replica.promised()).as("somebody has led in that epoch").isEqualTo(5);
        assertThat(journal.records()).hasAtLeastOneElementOfType(JournalRecord.Checkpoint.class);
        assertThat(journal.records()).last().isEqualTo(new JournalRecord.Promise(5, Optional.empty()));
    }

    @Test
    void whatCameBackBeforeTheCrashIsNotLost() {
        appended(1, 0);
        journal.record(new JournalRecord.Lost(at(1, 1), true), true);
        journal.record(new JournalRecord.Cut(0), true);
        appended(1, 0);
        journal.sync();
        assertThat(recover(Coverage.NOTHING).ledger().lost()).containsOnlyKeys(at(1, 1));
        assertThat(recover(state(at(1, 1))).ledger().lost()).isEmpty();
    }

    @Test
    void theNewestCheckpointIsTheOldestRecordThatIsNeeded() {
        appended(1, 1);
        journal.sync();
        recover(state(at(1, 1))).checkpoint();
        journal.sync();
        Replica replica = recover(state(at(1, 1)));
        assertThat(replica.oldestNeededLsn()).isEqualTo(1);
        replica.release(at(1, 1), Long.MAX_VALUE);
        replica.checkpoint();
        journal.sync();
        assertThat(recover(state(at(1, 1))).oldestNeededLsn()).isEqualTo(4);
    }

    @Test
    void aSnapshotIsTakenOnlyIfItBringsTheLogFurther() {
        for (long offset = 1; offset <= 3; offset++) appended(offset, 0);
        journal.sync();
        Replica replica = recover(state(at(1, 2)));
        replica.receive(TWO.node(), new Message.Offer(1, new Snapshot(new SnapshotId(TWO, 1), state(at(1, 2)))));
        assertThat(sent).isEmpty();
        replica.receive(TWO.node(), new Message.Offer(1, new Snapshot(new SnapshotId(TWO, 2), state(at(1, 3)))));
        assertThat(sent).hasSize(1).hasOnlyElementsOfType(Message.Fetch.class);
    }

    @Test
    void aReplicaWithAnEmptyStateKnowsWhatItsJournalHasSynced() {
        for (long offset = 1; offset <= 3; offset++) appended(offset, 0);
        journal.sync();
        Replica replica = new Replica(
                new ReplicaPorts(
                        SELF,
                        0,
                        new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL),
                        journal,
                        (_, message) -> sent.add(message)),
                new HandCluster.Silent(),
                Snapshots.NONE,
                LogLimits.DEFAULT,
                Rules.ALL);
        for (int i = 0; i < 3; i++) replica.recover(journal.records().get(i), i + 1);
        replica.recovered();
        assertThat(replica.log().synced()).isEqualTo(3);
    }
}
