package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Events and messages of a replica, step by step.
class ReplicaEventsTest {
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 1);
    private static final ProcessId TWO = new ProcessId(new NodeId(2), 1);
    private static final ProcessId THREE = new ProcessId(new NodeId(3), 1);

    private final HandJournal journal = new HandJournal();
    private final List<Message> sent = new ArrayList<>();
    private final Told told = new Told();
    private final List<ShardMessage> asked = new ArrayList<>();
    private final Confirmations confirmations =
            new Confirmations(SELF, (_, message) -> asked.add(message), LeaseTerms.NONE, () -> 0, Rules.ALL);
    private final Replica replica = new Replica(
            new ReplicaPorts(SELF, 0, confirmations, journal, (_, message) -> sent.add(message)),
            told,
            Snapshots.NONE,
            LogLimits.DEFAULT,
            Rules.ALL);

    private static Assignment epoch(long epoch, ProcessId leader) {
        return new Assignment(epoch, leader, List.of(SELF.node(), TWO.node(), THREE.node()), List.of());
    }

    private void sync() {
        journal.sync();
        replica.progressed();
    }

    private void lead(long epoch) {
        replica.recovered();
        replica.assign(epoch(epoch, SELF));
        sync();
        replica.receive(TWO.node(), new Message.Promised(epoch, SELF, Position.START));
    }

    private static Message.Append append(long epoch, Entry... entries) {
        return new Message.Append(epoch, Position.START, List.of(entries), 0);
    }

    @Test
    void aLeadersStepsAreTold() {
        lead(3);
        assertThat(replica.leader()).contains(SELF.node());
        assertThat(told.events).containsExactly("appended 3/1", "reached");
        sync();
        told.events.clear();
        replica.receive(TWO.node(), new Message.Accepted(3, 1, 1, 0, new LogLife(1, 0)));
        assertThat(told.events).containsExactly("committed 1", "serving 3", "reached");
        told.events.clear();
        sync();
        assertThat(told.events).containsExactly("reached");

        told.events.clear();
        replica.receive(TWO.node(), new Message.Refused(3, 3));
        replica.receive(TWO.node(), new Message.Refused(2, 4));
        assertThat(told.events).as("nothing newer was promised").isEmpty();
        replica.receive(TWO.node(), new Message.Refused(3, 4));
        assertThat(told.events).containsExactly("deposed 3");
        assertThat(replica.leader()).isEmpty();
    }

    @Test
    void aReadThatIsConfirmedOrRefusedIsTold() {
        lead(3);
        long round = Objects.requireNonNull(replica.reign()).roundForRead();
        confirmations.endTurn();
        ShardMessage.Confirm question = (ShardMessage.Confirm) asked.getLast();
        told.events.clear();
        confirmations.receive(TWO.node(), answer(question, 3));
        assertThat(told.events).containsExactly("reached");
        assertThat(Objects.requireNonNull(replica.reign()).confirmedRound()).isEqualTo(round);
        Objects.requireNonNull(replica.reign()).roundForRead();
        confirmations.endTurn();
        told.events.clear();
        confirmations.receive(TWO.node(), answer((ShardMessage.Confirm) asked.getLast(), 5));
        assertThat(told.events).containsExactly("refused 5", "deposed 3");
    }

    private static ShardMessage.Confirmed answer(ShardMessage.Confirm question, long promised) {
        return new ShardMessage.Confirmed(
                question.start(),
                question.number(),
                new ShardMessage.Count(1, question.number()),
                List.of(new ShardMessage.Held(0, promised, false)),
                0);
    }

    @Test
    void aTakeoverThatIsGivenUpIsTold() {
        replica.recovered();
        replica.assign(epoch(3, SELF));
        assertThat(replica.leader()).contains(SELF.node());
        replica.assign(epoch(4, TWO));
        assertThat(told.events).containsExactly("deposed 3");
        assertThat(replica.leader()).isEmpty();
        assertThat(sent).last().isInstanceOf(Message.Mismatched.class);
    }

    @Test
    void whoLeadsIsKnownFromAFenceOrAnAppend() {
        replica.recovered();
        replica.receive(TWO.node(), new Message.Fence(3, TWO));
        assertThat(replica.leader()).contains(TWO.node());
        long before = replica.heardCount();
        replica.receive(THREE.node(), append(4, new Entry(new Position(4, 1), false, new byte[0])));
        assertThat(replica.leader()).contains(THREE.node());
        assertThat(replica.heardCount()).isEqualTo(before + 1);
        replica.receive(TWO.node(), new Message.Offer(5, new Snapshot(new SnapshotId(TWO, 1), Coverage.NOTHING)));
        assertThat(replica.heardCount()).isEqualTo(before + 2);
        assertThat(replica.promised()).isEqualTo(5);
        assertThat(replica.leader()).isEmpty();
        sent.clear();
        replica.receive(TWO.node(), new Message.Offer(4, new Snapshot(new SnapshotId(TWO, 1), Coverage.NOTHING)));
        assertThat(sent).containsExactly(new Message.Refused(4, 5));
    }

    @Test
    void ofANewerLeadersLogNothingIsAcknowledgedBeforeItIsMatched() {
        replica.recovered();
        replica.receive(TWO.node(), append(3, new Entry(new Position(3, 1), false, new byte[0])));
        sync();
        replica.receive(THREE.node(), new Message.Fence(4, THREE));
        sent.clear();
        replica.endTurn();
        assertThat(sent.stream()
                        .filter(Message.Accepted.class::isInstance)
                        .map(Message.Accepted.class::cast)
                        .map(Message.Accepted::synced))
                .isSubsetOf(0L);
    }

    @Test
    void aFollowerSaysThatItIsThereWhileItsDiskIsSlow() {
        replica.recovered();
        replica.receive(TWO.node(), append(3, new Entry(new Position(3, 1), false, new byte[0])));
        replica.endTurn();
        assertThat(sent).isEmpty();
        replica.tick();
        replica.endTurn();
        assertThat(sent).hasSize(1).hasOnlyElementsOfType(Message.Accepted.class);
    }

    @Test
    void aRemovedReplicaFollowsNobodyAndRemembersTheEpoch() {
        replica.recovered();
        replica.assign(epoch(3, TWO));
        replica.receive(TWO.node(), append(3, new Entry(new Position(3, 1), false, new byte[0])));
        sync();
        replica.retire(3);
        assertThat(replica.log().end()).as("its leader has sent something").isEqualTo(new Position(3, 1));
        int before = journal.records().size();
        replica.retire(4);
        assertThat(replica.log().end()).isEqualTo(Position.START);
        assertThat(replica.promised()).isEqualTo(4);
        assertThat(journal.records().get(before)).isEqualTo(new JournalRecord.Promise(4, Optional.empty()));
        sent.clear();
        replica.tick();
        assertThat(sent).as("it asks its former leader for nothing").isEmpty();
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

        @Override
        public void committed(long offset) {
            events.add("committed " + offset);
        }

        @Override
        public void serving(long epoch) {
            events.add("serving " + epoch);
        }

        @Override
        public void refusedConfirmation(long newer) {
            events.add("refused " + newer);
        }

        @Override
        public void deposed(long epoch) {
            events.add("deposed " + epoch);
        }

        @Override
        public void reached() {
            events.add("reached");
        }
    }

    @Test
    void whoWasRemovedBeforeItsLeaderSpokeAsksForNothing() {
        replica.recovered();
        replica.assign(epoch(3, TWO));
        sent.clear();
        replica.retire(3);
        replica.tick();
        assertThat(sent).isEmpty();
    }

    @Test
    void aReplicaIsRemovedInTheEpochThatItHasPromisedWithoutAnotherPromise() {
        replica.recovered();
        replica.receive(TWO.node(), append(2, new Entry(new Position(2, 1), false, new byte[0])));
        replica.receive(TWO.node(), new Message.Fence(3, TWO));
        sync();
        replica.retire(3);
        assertThat(replica.log().end()).isEqualTo(Position.START);
        assertThat(journal.records().stream().filter(JournalRecord.Promise.class::isInstance))
                .containsExactly(
                        new JournalRecord.Promise(2, Optional.empty()), new JournalRecord.Promise(3, Optional.of(TWO)));
    }

    /// A removal that must promise a newer epoch waits until the lease has ended; one that need not promise
    /// anything does not wait.
    @Test
    void aRemovalSitsOutALeaseIfItPromisesAnything() {
        for (long removedIn : new long[] {3, 4}) {
            long[] now = {1_000};
            HandJournal records = new HandJournal();
            Confirmations leasing =
                    new Confirmations(SELF, (_, _) -> {}, new LeaseTerms(100, 0), () -> now[0], Rules.ALL);
            Replica leased = new Replica(
                    new ReplicaPorts(SELF, 0, leasing, records, (_, _) -> {}),
                    told,
                    Snapshots.NONE,
                    LogLimits.DEFAULT,
                    Rules.ALL);
            leased.recovered();
            leased.receive(TWO.node(), append(2, new Entry(new Position(2, 1), false, new byte[0])));
            leased.receive(TWO.node(), new Message.Fence(3, TWO));
            leasing.receive(TWO.node(), new ShardMessage.Confirm(1, 1, ShardMessage.Count.NONE, List.of(0), 100));
            leased.retire(removedIn);
            assertThat(leased.log().end().equals(Position.START)).isEqualTo(removedIn == 3);
            now[0] += 100;
            leased.retire(removedIn);
            assertThat(leased.log().end()).isEqualTo(Position.START);
        }
    }

    @Test
    void aNewReplicaSetIsToldAsAnEntryAndMayCommitAtOnce() {
        Replica voting = Replica.voting(
                new ReplicaPorts(SELF, 0, confirmations, journal, (_, _) -> {}),
                told,
                Snapshots.NONE,
                LogLimits.DEFAULT,
                List.of(SELF.node(), TWO.node()),
                Rules.ALL);
        voting.recovered();
        voting.candidate().stand(1);
        journal.sync();
        voting.progressed();
        voting.receive(TWO.node(), new Message.Promised(1, SELF, Position.START));
        journal.sync();
        voting.progressed();
        voting.receive(TWO.node(), new Message.Accepted(1, 1, 1, 0, new LogLife(1, 0)));
        told.events.clear();
        assertThat(voting.candidate().change(List.of(SELF.node()))).isEmpty();
        assertThat(told.events).containsExactly("appended 1/2", "reached");
    }
}
