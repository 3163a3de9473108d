package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Messages between a replica and its followers or its leader, and its calls for snapshots, step by step.
class ReplicaPartsTest {
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 1);
    private static final ProcessId LEADER = new ProcessId(TWO, 1);
    private static final int WINDOW_BYTES = 100;

    private record Sent(NodeId to, Message message) {}

    /// Snapshots of which only is told what happens to them.
    private static final class CountedSnapshots implements Snapshots {
        private final List<String> events = new ArrayList<>();
        private Coverage coverage = Coverage.NOTHING;

        @Override
        public void open(Consumer<View> then) {
            then.accept(view());
        }

        @Override
        public Chunks roll(ReplicaLog log, Rules rules) {
            return view();
        }

        private View view() {
            events.add("open");
            return new View() {
                @Override
                public Coverage coverage() {
                    return coverage;
                }

                @Override
                public void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {}

                @Override
                public void close() {
                    events.add("close");
                }
            };
        }

        @Override
        public Optional<Unfinished> unfinished() {
            return Optional.empty();
        }

        @Override
        public void begin(Snapshot snapshot) {
            events.add("begin");
        }

        @Override
        public void receive(SnapshotChunk chunk, Runnable then) {
            then.run();
        }

        @Override
        public void install(Runnable then) {
            then.run();
        }

        @Override
        public void discard() {
            events.add("discard");
        }

        @Override
        public void drop(Runnable then) {
            then.run();
        }
    }

    private final List<Sent> sent = new ArrayList<>();
    private final HandPeers peers = new HandPeers((to, message) -> sent.add(new Sent(to, message)));
    private final HandJournal journal = new HandJournal();
    private final CountedSnapshots snapshots = new CountedSnapshots();
    private final Replica replica = new Replica(
            new ReplicaPorts(
                    SELF,
                    0,
                    new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL),
                    journal,
                    peers),
            new HandCluster.Silent(),
            snapshots,
            new LogLimits(WINDOW_BYTES, WINDOW_BYTES),
            Rules.ALL);

    private static Assignment epoch(long epoch, ProcessId leader) {
        return new Assignment(epoch, leader, List.of(SELF.node(), TWO, THREE), List.of());
    }

    private void sync() {
        journal.sync();
        replica.progressed();
    }

    /// Leads in epoch 3, and both followers have its opening entry.
    private Reign lead() {
        replica.recovered();
        replica.assign(epoch(3, SELF));
        sync();
        replica.receive(TWO, new Message.Promised(3, SELF, Position.START));
        sync();
        replica.endTurn();
        for (NodeId node : List.of(TWO, THREE))
            replica.receive(node, new Message.Accepted(3, 1, 1, 1, new LogLife(1, 0)));
        sent.clear();
        return Objects.requireNonNull(replica.reign());
    }

    /// Follows in epoch 3 with a log of some entries, all of them committed.
    private void follow(int count) {
        replica.recovered();
        replica.assign(epoch(3, LEADER));
        List<Entry> entries = new ArrayList<>();
        for (int i = 1; i <= count; i++) entries.add(new Entry(new Position(3, i), false, new byte[0]));
        replica.receive(TWO, new Message.Append(3, Position.START, entries, count));
        sync();
        sent.clear();
    }

    private <M extends Message> List<NodeId> receivers(Class<M> kind) {
        List<NodeId> receivers = sent.stream()
                .filter(one -> kind.isInstance(one.message()))
                .map(Sent::to)
                .toList();
        sent.clear();
        return receivers;
    }

    // ---- Followers ----

    @Test
    void aFollowerIsSentNoMoreThanAWindowAtATime() {
        Reign reign = lead();
        reign.append(new byte[WINDOW_BYTES], false, true);
        reign.append(new byte[1], false, true);
        replica.sendGathered();
        assertThat(receivers(Message.Append.class)).containsExactly(TWO, THREE);
        replica.receive(TWO, new Message.Accepted(3, 2, 2, 1, new LogLife(1, 0)));
        replica.sendGathered();
        assertThat(receivers(Message.Append.class)).containsExactly(TWO);
    }

    @Test
    void aFollowerThatDoesNotAnswerIsAskedWhetherItIsThereAndSentNothingElse() {
        Reign reign = lead();
        reign.append(new byte[1], false, true);
        replica.sendGathered();
        sent.clear();
        replica.tick();
        assertThat(sent).isEmpty();
        replica.tick();
        assertThat(receivers(Message.Append.class)).containsExactly(TWO, THREE);
        reign.append(new byte[1], false, true);
        replica.sendGathered();
        assertThat(sent).isEmpty();
        replica.receive(THREE, new Message.Accepted(3, 2, 2, 1, new LogLife(1, 0)));
        replica.sendGathered();
        assertThat(receivers(Message.Append.class)).containsExactly(THREE);
    }

    @Test
    void aFollowerThatFetchesASnapshotIsThere() {
        lead().append(new byte[1], false, true);
        replica.sendGathered();
        replica.tick();
        replica.receive(TWO, new Message.Fetch(3, new SnapshotId(SELF, 1), SnapshotChunk.BEGINNING));
        sent.clear();
        replica.tick();
        assertThat(receivers(Message.Append.class)).containsExactly(THREE);
    }

    @Test
    void anElectedLeaderGoesOnWhileAFollowerFetchesASnapshot() {
        Duration timeout = Duration.ofMillis(100);
        Replica voting = Replica.voting(
                new ReplicaPorts(
                        SELF,
                        0,
                        new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL),
                        journal,
                        (_, _) -> {}),
                new HandCluster.Silent(),
                snapshots,
                LogLimits.DEFAULT,
                List.of(SELF.node(), TWO, THREE),
                Rules.ALL);
        var config = new ElectionConfig(timeout, timeout.dividedBy(10));
        var election = new Election(SELF.node(), voting, (_, _) -> {}, config, () -> 0, Rules.ALL, 0);
        voting.recovered();
        voting.candidate().stand(1);
        journal.sync();
        voting.progressed();
        election.receive(TWO, new Message.Promised(1, SELF, Position.START), 0);
        election.tick(0);
        long heard = timeout.toNanos() - 1;
        election.receive(TWO, new Message.Fetch(1, new SnapshotId(SELF, 1), SnapshotChunk.BEGINNING), heard);
        election.tick(heard + timeout.toNanos() - 1);
        assertThat(election.isLeading()).isTrue();
        election.tick(heard + timeout.toNanos());
        assertThat(election.isLeading()).isFalse();
    }

    /// Commits one more entry with node 2 alone, which learns of the commit.
    private void commitWithTwo(Reign reign) {
        long offset = reign.append(new byte[1], false, true);
        sync();
        replica.endTurn();
        replica.receive(TWO, new Message.Accepted(3, offset, offset, offset - 1, new LogLife(1, 0)));
        replica.receive(TWO, new Message.Accepted(3, offset, offset, offset, new LogLife(1, 0)));
    }

    @Test
    void aFollowerThatLagsALittleKeepsUpUntilItIsOverdue() {
        Reign reign = lead();
        commitWithTwo(reign);
        assertThat(reign.keepsUp(THREE)).isTrue();
        replica.tick();
        replica.tick();
        assertThat(reign.keepsUp(THREE)).isFalse();
    }

    @Test
    void aLeaderIsAtRestOnlyWhileNoFollowerLacksAnything() {
        Reign reign = lead();
        assertThat(replica.isAtRest()).isTrue();
        commitWithTwo(reign);
        assertThat(replica.isAtRest()).isFalse();
    }

    @Test
    void aFollowerIsAtRestOnlyWhileNoEntryWaitsForItsDisk() {
        follow(1);
        assertThat(replica.isAtRest()).isTrue();
        var entry = new Entry(new Position(3, 2), false, new byte[0]);
        replica.receive(TWO, new Message.Append(3, new Position(3, 1), List.of(entry), 1));
        assertThat(replica.isAtRest()).isFalse();
    }

    // ---- Leaders ----

    @Test
    void whoHasHeardItsLeaderDoesNotAskForTheLogAgain() {
        follow(1);
        replica.tick();
        assertThat(receivers(Message.Mismatched.class)).isEmpty();
        replica.receive(THREE, new Message.Fence(4, new ProcessId(THREE, 1)));
        replica.assign(epoch(4, new ProcessId(THREE, 1)));
        sent.clear();
        replica.tick();
        assertThat(receivers(Message.Mismatched.class))
                .as("promised, and nothing heard since")
                .containsExactly(THREE);
    }

    @Test
    void aRefusalEndsATakeoverAndNothingElse() {
        follow(1);
        replica.receive(THREE, new Message.Refused(2, 9));
        assertThat(replica.leader()).contains(TWO);
        replica.assign(epoch(5, SELF));
        replica.receive(THREE, new Message.Refused(4, 9));
        assertThat(replica.isTakingOver()).isTrue();
        replica.receive(THREE, new Message.Refused(5, 9));
        assertThat(replica.isTakingOver()).isFalse();
    }

    @Test
    void whoLacksWhatFollowsTheBaseGetsTheLogAndWhoLacksMoreASnapshot() {
        follow(3);
        replica.release(new Position(3, 2), Long.MAX_VALUE);
        assertThat(replica.log().base()).isEqualTo(new Position(3, 2));
        EpochHistory history = replica.log().history();
        replica.receive(THREE, new Message.Pull(3, new Position(3, 2), history));
        assertThat(receivers(Message.Tail.class)).containsExactly(THREE);
        replica.receive(THREE, new Message.Pull(3, new Position(3, 1), history));
        assertThat(receivers(Message.Offer.class)).containsExactly(THREE);
    }

    /// The entries may have been asked for before the log was committed further.
    @Test
    void whatIsFetchedForATakeoverCutsNothingThatIsCommitted() {
        follow(3);
        replica.assign(epoch(5, SELF));
        var other = new Entry(new Position(4, 3), false, new byte[0]);
        replica.receive(THREE, new Message.Tail(5, new Position(3, 2), List.of(other)));
        assertThat(replica.log().end()).isEqualTo(new Position(3, 3));
    }

    // ---- Snapshots ----

    @Test
    void whoNeedsASnapshotIsNotToldWhatIsCommittedInTheLogThatItLacks() {
        lead().append(new byte[1], false, true);
        sync();
        replica.endTurn();
        replica.receive(TWO, new Message.Accepted(3, 2, 2, 1, new LogLife(1, 0)));
        replica.endTurn();
        replica.release(new Position(3, 2), Long.MAX_VALUE);
        var lacking =
                new Message.Mismatched(3, new Position(3, 1), replica.log().history(), new LogLife(1, 0));
        replica.receive(THREE, lacking);
        assertThat(replica.isCommitUntold()).isFalse();
        sent.clear();
        replica.endTurn();
        assertThat(sent).extracting(Sent::to).containsExactly(THREE);
        assertThat(sent).first().extracting(Sent::message).isInstanceOf(Message.Offer.class);
    }

    @Test
    void aViewThatNobodyReadsIsClosedAfterAWhile() {
        offerASnapshot();
        for (int tick = 0; tick < 100; tick++) replica.tick();
        assertThat(snapshots.events).containsExactly("open");
        replica.tick();
        assertThat(snapshots.events).containsExactly("open", "close");
    }

    @Test
    void aRemovedReplicaClosesItsView() {
        offerASnapshot();
        replica.retire(4);
        assertThat(snapshots.events).startsWith("open", "close");
    }

    @Test
    void theSourceOfARollingSnapshotThatNobodyReadsIsClosedAfterAWhile() {
        follow(3);
        replica.receive(THREE, new Message.Fetch(3, SnapshotId.rolling(SELF), SnapshotChunk.BEGINNING));
        for (int tick = 0; tick < 200 && !replica.isAtRest(); tick++) replica.tick();
        assertThat(snapshots.events).containsExactly("open", "close");
    }

    @Test
    void theEntriesThatTheReceiverOfARollingSnapshotAwaitsAreNotReleased() {
        follow(3);
        for (long awaited = 0; awaited <= 3; awaited++) {
            replica.receive(THREE, new Message.Awaits(3, awaited));
            replica.release(new Position(3, 3), Long.MAX_VALUE);
            assertThat(replica.log().base().offset()).isEqualTo(awaited);
        }
    }

    @Test
    void aDistantFollowerGetsItsSnapshotFromItsRegionAndTheLeaderKeepsTheEntriesBehindIt() {
        peers.moveAbroad(TWO);
        peers.moveAbroad(THREE);
        Reign reign = lead();
        commitWithTwo(reign);
        replica.release(new Position(3, 2), Long.MAX_VALUE);
        replica.receive(THREE, new Message.Mismatched(3, Position.START, EpochHistory.EMPTY, new LogLife(2, 0)));
        replica.endTurn();
        assertThat(sent).contains(new Sent(TWO, new Message.Delegate(3, THREE, 2)));
        assertThat(receivers(Message.Offer.class)).isEmpty();
        commitWithTwo(reign);
        replica.release(new Position(3, 3), Long.MAX_VALUE);
        assertThat(replica.log().base()).isEqualTo(new Position(3, 2));
    }

    private void offerASnapshot() {
        follow(3);
        replica.release(new Position(3, 3), Long.MAX_VALUE);
        snapshots.coverage = replica.log().coverage(3, 0);
        replica.receive(THREE, new Message.Pull(3, Position.START, EpochHistory.EMPTY));
    }

    @Test
    void aPieceOfASnapshotThatDoesNotComeIsAskedForAgain() {
        receiveAPiece();
        assertThat(receivers(Message.Fetch.class)).containsExactly(TWO, TWO);
        replica.tick();
        assertThat(receivers(Message.Fetch.class)).isEmpty();
        replica.tick();
        assertThat(receivers(Message.Fetch.class)).containsExactly(TWO);
    }

    @Test
    void aRemovedReplicaDropsWhatHasComeOfASnapshot() {
        receiveAPiece();
        replica.retire(4);
        assertThat(snapshots.events).startsWith("begin", "discard");
    }

    @Test
    void partOfASnapshotOutlastsANewEpochButNotARebuild() {
        receiveAPiece();
        replica.receive(TWO, new Message.Fence(4, LEADER));
        assertThat(snapshots.events).containsExactly("begin");
        replica.receive(TWO, new Message.Fence(Lineage.after(4), LEADER));
        assertThat(snapshots.events).containsExactly("begin", "discard");
    }

    private void receiveAPiece() {
        follow(1);
        var id = new SnapshotId(LEADER, 1);
        var coverage = new Coverage(new Position(3, 9), replica.log().history(), 0);
        replica.receive(TWO, new Message.Offer(3, new Snapshot(id, coverage)));
        var chunk = new SnapshotChunk(SnapshotChunk.BEGINNING, new byte[] {1}, new byte[] {2});
        replica.receive(TWO, new Message.Chunk(3, id, chunk));
    }
}
