package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When a voter stands, consents, sends heartbeats and resigns, to the nanosecond. Its random time-outs are always the
/// shortest.
class ElectionTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final ProcessId SELF = new ProcessId(ONE, 1);
    private static final long TIMEOUT = 100_000_000;
    private static final long HEARTBEAT = 10_000_000;

    private record Sent(NodeId to, Message message) {}

    private final List<Sent> sent = new ArrayList<>();
    private final HandPeers peers = new HandPeers((to, message) -> sent.add(new Sent(to, message)));
    private final HandJournal journal = new HandJournal();
    private final Replica replica = Replica.voting(
            new ReplicaPorts(
                    SELF,
                    0,
                    new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL),
                    journal,
                    peers),
            new HandCluster.Silent(),
            Snapshots.NONE,
            LogLimits.DEFAULT,
            List.of(ONE, TWO, THREE),
            Rules.ALL);
    private final Election election = new Election(
            ONE,
            replica,
            peers,
            new ElectionConfig(Duration.ofNanos(TIMEOUT), Duration.ofNanos(HEARTBEAT)),
            () -> 0,
            Rules.ALL,
            0);

    @BeforeEach
    void recover() {
        replica.recovered();
    }

    private <M extends Message> List<M> said(Class<M> kind) {
        List<M> said = sent.stream()
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
        sent.clear();
        return said;
    }

    /// Wins an election with the vote of node 2.
    private void win(long epoch, long round, long now) {
        election.tick(now);
        election.receive(TWO, new Message.PreVoted(0, round, 0), now);
        journal.sync();
        replica.progressed();
        election.receive(TWO, new Message.Promised(epoch, SELF, Position.START), now);
        assertThat(election.isLeading()).isTrue();
        election.tick(now);
        sent.clear();
    }

    // ---- Candidacy ----

    @Test
    void aVoterWithAFullDiskStandsOnlyIfNoMajorityHasRoom() {
        peers.fillDisk(ONE);
        election.tick(TIMEOUT);
        assertThat(said(Message.PreVote.class)).isEmpty();
        peers.fillDisk(TWO);
        election.tick(2 * TIMEOUT);
        assertThat(said(Message.PreVote.class)).hasSize(2);
    }

    @Test
    void whoHasHeardNothingForTheTimeoutAsksTheOthersAndAgainAfterThat() {
        election.tick(TIMEOUT - 1);
        assertThat(sent).isEmpty();
        election.tick(TIMEOUT);
        assertThat(sent)
                .containsExactly(new Sent(TWO, new Message.PreVote(0, 1)), new Sent(THREE, new Message.PreVote(0, 1)));
        sent.clear();
        election.tick(2 * TIMEOUT - 1);
        assertThat(sent).isEmpty();
        election.tick(2 * TIMEOUT);
        assertThat(said(Message.PreVote.class))
                .extracting(Message.PreVote::round)
                .containsExactly(2L, 2L);
        election.receive(TWO, new Message.PreVoted(0, 1, 0), 2 * TIMEOUT);
        assertThat(replica.promised()).as("consent to the former round").isZero();
        election.receive(new NodeId(9), new Message.PreVoted(0, 2, 0), 2 * TIMEOUT);
        assertThat(replica.promised()).as("consent of a node without a vote").isZero();
        election.receive(TWO, new Message.PreVoted(0, 2, 0), 2 * TIMEOUT);
        assertThat(replica.promised()).isEqualTo(1);
    }

    @Test
    void consentIsGivenOnceALeaderHasBeenSilentForTheTimeout() {
        Message ask = new Message.PreVote(4, 8);
        election.receive(TWO, ask, TIMEOUT - 1);
        assertThat(sent).isEmpty();
        election.receive(TWO, ask, TIMEOUT);
        assertThat(sent).containsExactly(new Sent(TWO, new Message.PreVoted(4, 8, 0)));
    }

    @Test
    void nobodyWaitsForALeaderWhoseProcessHasEnded() {
        election.receive(TWO, new Message.Fence(1, new ProcessId(TWO, 1)), 0);
        election.receive(TWO, new Message.Append(1, Position.START, List.of(), 0), 0);
        sent.clear();
        election.ended(THREE, 1);
        election.tick(1);
        assertThat(said(Message.PreVote.class)).isEmpty();
        election.ended(TWO, 2);
        election.tick(2);
        assertThat(said(Message.PreVote.class)).hasSize(2);
        election.receive(THREE, new Message.PreVote(1, 1), 2);
        assertThat(said(Message.PreVoted.class)).hasSize(1);
        election.tick(2 + HEARTBEAT);
        assertThat(said(Message.PreVote.class))
                .as("the others may not have known yet")
                .hasSize(2);
    }

    @Test
    void theFirstVoteAfterTheEndOfALeaderIsRepeatedSoon() {
        election.receive(TWO, new Message.Fence(1, new ProcessId(TWO, 1)), 0);
        election.receive(TWO, new Message.Append(1, Position.START, List.of(), 0), 0);
        election.ended(TWO, 0);
        for (int round = 1; round <= 2; round++) {
            long now = (round - 1) * HEARTBEAT;
            election.tick(now);
            election.receive(THREE, new Message.PreVoted(round, round, round), now);
            assertThat(replica.promised()).isEqualTo(round + 1);
        }
        sent.clear();
        election.tick(HEARTBEAT + TIMEOUT - 1);
        assertThat(said(Message.PreVote.class)).isEmpty();
    }

    @Test
    void theNumberIsAboveAllThatOthersHavePromised() {
        election.receive(THREE, new Message.Refused(3, 6), 0);
        election.receive(THREE, new Message.Refused(2, 5), 0);
        election.tick(TIMEOUT);
        election.receive(TWO, new Message.PreVoted(0, 1, 4), TIMEOUT);
        assertThat(replica.promised()).isEqualTo(7);
    }

    @Test
    void whoHasJustPromisedWaitsForTheOtherOne() {
        election.receive(TWO, new Message.Fence(3, new ProcessId(TWO, 1)), TIMEOUT - 1);
        sent.clear();
        election.tick(2 * TIMEOUT - 2);
        assertThat(sent).isEmpty();
        election.receive(TWO, new Message.Fence(3, new ProcessId(TWO, 1)), 2 * TIMEOUT - 2);
        sent.clear();
        election.tick(2 * TIMEOUT - 1);
        assertThat(said(Message.PreVote.class)).as("said again, it is no news").hasSize(2);
    }

    @Test
    void aTakeoverThatGetsOnIsNotGivenUp() {
        election.tick(TIMEOUT);
        election.receive(TWO, new Message.PreVoted(0, 1, 0), TIMEOUT);
        assertThat(election.leader()).isEmpty();
        election.receive(TWO, new Message.Tail(1, Position.START, List.of()), 2 * TIMEOUT - 1);
        sent.clear();
        election.tick(3 * TIMEOUT - 2);
        assertThat(said(Message.PreVote.class)).isEmpty();
        election.tick(3 * TIMEOUT - 1);
        assertThat(said(Message.PreVote.class)).hasSize(2);
    }

    // ---- Leading ----

    @Test
    void aLeaderSaysThatItIsThereAfterEachHeartbeat() {
        win(1, 1, TIMEOUT);
        journal.sync();
        replica.progressed();
        for (NodeId node : List.of(TWO, THREE))
            election.receive(node, new Message.Accepted(1, 1, 1, 1, new LogLife(1, 0)), TIMEOUT);
        sent.clear();
        long[] times = {HEARTBEAT - 1, HEARTBEAT, 2 * HEARTBEAT - 1, 2 * HEARTBEAT + 1, 3 * HEARTBEAT};
        int[] messages = {0, 2, 0, 2, 0};
        for (int i = 0; i < times.length; i++) {
            election.tick(TIMEOUT + times[i]);
            assertThat(said(Message.Append.class)).as("after " + times[i]).hasSize(messages[i]);
        }
    }

    @Test
    void aLeaderThatHearsNoMajorityForTheTimeoutResigns() {
        win(1, 1, TIMEOUT);
        election.tick(2 * TIMEOUT - 1);
        assertThat(election.isLeading()).isTrue();
        election.tick(2 * TIMEOUT);
        assertThat(election.isLeading()).isFalse();
        assertThat(election.leader()).isEmpty();
        sent.clear();
        election.tick(3 * TIMEOUT - 1);
        assertThat(said(Message.PreVote.class)).as("it gives others time").isEmpty();
    }

    @Test
    void anyAnswerShowsThatAFollowerIsThere() {
        win(1, 1, TIMEOUT);
        long now = TIMEOUT;
        for (Message answer : List.of(
                new Message.Accepted(1, 0, 0, 0, new LogLife(1, 0)),
                new Message.Mismatched(1, Position.START, EpochHistory.EMPTY, new LogLife(1, 0)),
                new Message.Accepted(1, 1, 1, 0, new LogLife(1, 0)))) {
            now += TIMEOUT - 1;
            election.receive(THREE, answer, now);
            election.tick(now + TIMEOUT - 1);
            assertThat(election.isLeading()).isTrue();
        }
        election.receive(THREE, new Message.Accepted(7, 0, 0, 0, new LogLife(1, 0)), now + TIMEOUT - 1);
        election.tick(now + TIMEOUT);
        assertThat(election.isLeading()).as("an answer in another epoch").isFalse();
    }

    @Test
    void aNewReignCountsFromItsBeginning() {
        win(1, 1, TIMEOUT);
        for (NodeId node : List.of(TWO, THREE))
            election.receive(node, new Message.Accepted(1, 0, 0, 0, new LogLife(1, 0)), TIMEOUT);
        election.tick(2 * TIMEOUT);
        assertThat(election.isLeading()).isFalse();
        win(2, 2, 3 * TIMEOUT);
        election.tick(4 * TIMEOUT - 1);
        assertThat(election.isLeading()).isTrue();
    }

    @Test
    void aCandidateAsksAgainForThePromisesThatItLacks() {
        election.tick(TIMEOUT);
        election.receive(TWO, new Message.PreVoted(0, 1, 0), TIMEOUT);
        sent.clear();
        election.tick(TIMEOUT + 1);
        assertThat(said(Message.Fence.class)).hasSize(2);
    }

    @Test
    void ofFiveVotersThreeMustConsent() {
        List<NodeId> five = List.of(ONE, TWO, THREE, new NodeId(4), new NodeId(5));
        Replica voter = Replica.voting(
                new ReplicaPorts(
                        SELF,
                        0,
                        new Confirmations(SELF, (_, _) -> {}, LeaseTerms.NONE, () -> 0, Rules.ALL),
                        new HandJournal(),
                        peers),
                new HandCluster.Silent(),
                Snapshots.NONE,
                LogLimits.DEFAULT,
                five,
                Rules.ALL);
        voter.recovered();
        Election ofFive = new Election(ONE, voter, peers, ElectionConfig.DEFAULT, () -> 0, Rules.ALL, 0);
        ofFive.tick(1_000_000_000);
        ofFive.receive(TWO, new Message.PreVoted(0, 1, 0), 1_000_000_000);
        assertThat(voter.promised()).isZero();
        ofFive.receive(THREE, new Message.PreVoted(0, 1, 0), 1_000_000_000);
        assertThat(voter.promised()).isEqualTo(1);
    }

    @Test
    void aNewLeaderBeginsToSayThatItIsThereAfterOneHeartbeat() {
        election.tick(TIMEOUT);
        election.receive(TWO, new Message.PreVoted(0, 1, 0), TIMEOUT);
        journal.sync();
        replica.progressed();
        election.receive(TWO, new Message.Promised(1, SELF, Position.START), TIMEOUT);
        sent.clear();
        election.tick(TIMEOUT);
        assertThat(said(Message.Append.class)).isEmpty();
    }

    @Test
    void whoFollowsFromNowOnHearsTheLeader() {
        win(1, 1, TIMEOUT);
        NodeId four = new NodeId(4);
        election.setLearners(List.of(ONE, TWO, THREE, four));
        election.tick(TIMEOUT + HEARTBEAT);
        assertThat(sent).extracting(Sent::to).contains(four);
    }

    /// The log that a candidate lacks may name voters that it does not know yet.
    @Test
    void aCandidateThatFetchesANewReplicaSetNeedsTheMajorityOfThat() {
        election.tick(TIMEOUT);
        election.receive(TWO, new Message.PreVoted(0, 1, 2), TIMEOUT);
        journal.sync();
        replica.progressed();
        Position last = new Position(2, 2);
        election.receive(TWO, new Message.Promised(3, SELF, last), TIMEOUT);
        List<NodeId> five = List.of(ONE, TWO, THREE, new NodeId(4), new NodeId(5));
        List<Entry> log = List.of(Entry.opening(new Position(2, 1)), Entry.replicaSet(last, five));
        election.receive(TWO, new Message.Tail(3, Position.START, log), TIMEOUT);
        journal.sync();
        replica.progressed();
        assertThat(election.voters()).isEqualTo(five);
        assertThat(election.isLeading()).as("with two of five").isFalse();
        election.receive(THREE, new Message.Promised(3, SELF, Position.START), TIMEOUT);
        assertThat(election.isLeading()).isTrue();
    }
}
