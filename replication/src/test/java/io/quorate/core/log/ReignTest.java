package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// A leader's knowledge of its followers, the replies that it holds, and its hand-over.
class ReignTest {
    private static final NodeId OTHER = new NodeId(2);

    private static List<NodeId> nodes(long... ids) {
        return LongStream.of(ids).mapToObj(NodeId::new).toList();
    }

    // ---- Counting ----

    @Test
    void aLeaderWhoseDiskIsSlowCountsItselfForWhatItHasSynced() {
        HandCluster cluster = new HandCluster(Rules.ALL, 3).lead(1, 1).isolate(3);
        long offset = cluster.append(1, 7, false);
        cluster.say().sync(2).say();
        Reign reign = cluster.reign(1);
        assertThat(reign.held(Ack.MAJORITY, true)).isEqualTo(offset - 1);
        assertThat(reign.holders(offset, true)).isEqualTo(nodes(2));
        assertThat(reign.holders(offset - 1, true)).isEqualTo(nodes(1, 2, 3));
        assertThat(reign.lagEntries(OTHER)).isZero();
        assertThat(reign.lagEntries(new NodeId(3))).isEqualTo(1);
        assertThat(reign.lagEntries(new NodeId(9))).isZero();
        assertThat(reign.isCaughtUp(new NodeId(9))).isFalse();
        cluster.write(1);
        assertThat(reign.held(Ack.LEADER, false)).isEqualTo(offset);
        assertThat(reign.held(Ack.LEADER, true)).isEqualTo(offset - 1);
        cluster.sync(1);
        assertThat(reign.held(Ack.MAJORITY, true)).isEqualTo(offset);
        assertThat(reign.held(Ack.ALL, true)).isEqualTo(offset - 1);
    }

    @Test
    void aReignBeginsBehindWhatItInherits() {
        HandCluster cluster = new HandCluster(Rules.ALL, 3).lead(1, 1);
        assertThat(cluster.reign(1).inherited()).isEqualTo(Position.START);
        cluster.append(1, 7, false);
        cluster.settle().lead(4, 2);
        assertThat(cluster.reign(2).inherited()).isEqualTo(new Position(1, 2));
    }

    // ---- Followers ----

    @Test
    void whoFollowsMayChangeWithinAnEpoch() {
        HandCluster cluster = new HandCluster(Rules.ALL, 5);
        cluster.replica(1).assign(new Assignment(1, cluster.process(1), nodes(1, 2, 3), List.of()));
        cluster.settle();
        assertThat(cluster.replica(4).log().end()).isEqualTo(Position.START);

        cluster.replica(1).assign(new Assignment(1, cluster.process(1), nodes(1, 2, 3), nodes(4)));
        cluster.settle();
        assertThat(cluster.replica(4).log().end()).isEqualTo(new Position(1, 1));

        cluster.reign(1).over(new Assignment(1, cluster.process(1), nodes(1, 2, 5), List.of()));
        cluster.append(1, 7, false);
        long round = cluster.reign(1).roundForRead();
        cluster.isolate(2).isolate(3).settle();
        assertThat(cluster.replica(5).log().end()).isEqualTo(new Position(1, 2));
        assertThat(cluster.replica(4).log().end()).as("follows no more").isEqualTo(new Position(1, 1));
        assertThat(cluster.replica(3).log().end()).isEqualTo(new Position(1, 1));
        assertThat(cluster.reign(1).confirmedRound()).as("by the new set").isGreaterThanOrEqualTo(round);
    }

    // ---- Replies ----

    @Test
    void aReplyWaitsForAllThatItNeeds() {
        HandCluster cluster = new HandCluster(Rules.ALL, 3).lead(1, 1);
        List<String> left = new ArrayList<>();
        HeldTexts held = new HeldTexts(cluster.replica(1), Rules.ALL, left::add);
        long seen = cluster.append(1, 7, true);
        long done = cluster.append(1, 8, true);
        held.hold("synced", new Demand(Ack.ALL, true, true), seen, done, true);
        held.hold("written", new Demand(Ack.ALL, false, true), seen, done, true);
        held.hold("written later", new Demand(Ack.ALL, false, true), seen, done, true);
        cluster.say().sync(1).sync(2).say();
        held.release();
        assertThat(left).as("the third has written nothing").isEmpty();
        cluster.write(3).say();
        held.release();
        assertThat(left).containsExactly("written", "written later");
        cluster.sync(3).say();
        held.release();
        assertThat(left).containsExactly("written", "written later", "synced");
    }

    @Test
    void aLeaseLetsAReadLeaveWithoutARound() {
        StoryCluster cluster = new StoryCluster(3, new LeaseTerms(1_000, 0), Rules.ALL);
        cluster.lead(1, 1);
        StoryNode one = cluster.node(1);
        assertThat(one.reign().isLeased()).isFalse();
        one.endTurn();
        cluster.settle();
        List<String> left = new ArrayList<>();
        HeldTexts held = new HeldTexts(one.replica(), Rules.ALL, left::add);
        held.hold("leased", new Demand(Ack.MAJORITY, true, true, true), 0, 0, false);
        held.hold("confirmed", new Demand(Ack.MAJORITY, true, true, false), 0, 0, false);
        held.release();
        assertThat(left).containsExactly("leased");
        one.endTurn();
        cluster.settle();
        held.release();
        assertThat(left).containsExactly("leased", "confirmed");
    }

    // ---- Handing over ----

    @Test
    void aLeaderGivesItsLeasesUpForAnotherOneOnly() {
        StoryCluster cluster = new StoryCluster(3, new LeaseTerms(1_000, 0), Rules.ALL);
        cluster.lead(1, 1);
        StoryNode one = cluster.node(1);
        assertThat(one.reign().isLeased()).isFalse();
        one.endTurn();
        cluster.settle();
        HeldTexts held = new HeldTexts(one.replica(), Rules.ALL, _ -> {});
        Interim interim = new Interim(one.replica(), held.replies(), Runnable::run);
        interim.handOver(new NodeId(1), 0);
        interim.look(0);
        one.endTurn();
        assertThat(cluster.under(1, 2, Message.LeaseGivenUp.class)).isEmpty();
        interim.look(2_000_000_000L);
        interim.handOver(OTHER, 0);
        interim.look(0);
        one.endTurn();
        assertThat(cluster.under(1, 2, Message.LeaseGivenUp.class)).hasSize(1);
        assertThat(cluster.under(1, 3, Message.LeaseGivenUp.class)).hasSize(1);
        assertThat(one.reign().isLeased()).isFalse();
    }

    @Test
    void eachHandOverHasItsOwnPatience() {
        long second = 1_000_000_000;
        StoryCluster cluster = new StoryCluster(3, Rules.ALL);
        cluster.lead(1, 1);
        StoryNode one = cluster.node(1);
        HeldTexts held = new HeldTexts(one.replica(), Rules.ALL, _ -> {});
        Interim interim = new Interim(one.replica(), held.replies(), Runnable::run);
        for (long begin : new long[] {0, 10 * second}) {
            interim.handOver(OTHER, begin);
            interim.look(begin + second / 2);
            interim.look(begin + second + 1);
            assertThat(interim.isOpen()).as("ready since half a second").isTrue();
            interim.look(begin + 3 * second / 2);
            assertThat(interim.isOpen()).isFalse();
        }
        interim.handOver(OTHER, 20 * second);
        interim.deposed(21 * second - 1);
        cluster.isolate(1);
        cluster.hand(2, 1);
        interim.look(21 * second + 1);
        assertThat(interim.isOpen()).isTrue();
    }

    @Test
    void asManyRequestsWaitAsThereMayBeConnections() {
        StoryCluster cluster = new StoryCluster(3, Rules.ALL);
        cluster.lead(1, 1);
        StoryNode one = cluster.node(1);
        Interim interim =
                new Interim(one.replica(), new HeldTexts(one.replica(), Rules.ALL, _ -> {}).replies(), Runnable::run);
        interim.handOver(OTHER, 0);
        for (int i = 1; i < 65_536; i++) interim.park(() -> {});
        assertThat(interim.isFull()).isFalse();
        interim.park(() -> {});
        assertThat(interim.isFull()).isTrue();
    }

    // ---- Lives of logs ----

    @Test
    void answersTellWhichLifeOfALogTheyAreAbout() {
        LogLife life = new LogLife(3, 4);
        for (Message message : List.of(
                new Message.Accepted(1, 2, 3, 4, life),
                new Message.Mismatched(1, Position.START, EpochHistory.EMPTY, life))) {
            ByteSink sink = new ByteSink(64);
            MessageCodec.encode(Integer.MAX_VALUE, message, sink);
            assertThat(MessageCodec.decode(new ByteSource(sink.toByteArray())).toString())
                    .contains(message.toString());
        }
        assertThat(life).isEqualByComparingTo(new LogLife(3, 4)).isLessThan(new LogLife(3, 5));
        assertThat(life).isLessThan(new LogLife(4, 0)).isGreaterThan(new LogLife(2, 9));
    }

    @Test
    void aLearnerThatVotesIsNoLearnerAnyMore() {
        HandJournal journal = new HandJournal();
        ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
        Electorate electorate = new Electorate(log, nodes(1, 2, 3), Rules.ALL);
        electorate.follow(nodes(3, 4));
        HandCluster cluster = new HandCluster(Rules.ALL, 1);
        assertThat(electorate.assignment(1, cluster.process(1)).learners()).isEqualTo(nodes(4));
    }

    @Test
    void aReplyThatNeedsLessDoesNotWaitForAnEarlierOneThatNeedsMore() {
        HandCluster cluster = new HandCluster(Rules.ALL, 3).lead(1, 1);
        List<String> left = new ArrayList<>();
        HeldTexts held = new HeldTexts(cluster.replica(1), Rules.ALL, left::add);
        long first = cluster.append(1, 7, false);
        cluster.settle();
        long second = cluster.append(1, 8, false);
        Demand eventual = new Demand(Ack.MAJORITY, true, false);
        held.hold("more", eventual, second, 0, false);
        List<String> less = List.of("a", "b", "c", "d", "e", "f", "g");
        for (String reply : less) held.hold(reply, eventual, first, 0, false);
        held.release();
        assertThat(left).isEqualTo(less);
    }
}
