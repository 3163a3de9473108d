package io.quorate.core.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.MembershipMessage.Echo;
import io.quorate.core.membership.MembershipMessage.Hearing;
import io.quorate.core.membership.MembershipMessage.Heartbeat;
import io.quorate.core.membership.MembershipMessage.Probe;
import io.quorate.core.membership.MembershipMessage.Stamps;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// One node, number 1, whose peers say exactly what the test says, when the test says so.
class MembershipStoryTest {
    private static final long MILLI = 1_000_000;
    private static final NodeId SELF = new NodeId(1);
    private static final Incarnation FIRST = new Incarnation(1, 0);

    /// The start number of this process.
    private static final long START = 5;

    private final List<String> changes = new ArrayList<>();
    private final List<Sent> sent = new ArrayList<>();
    private long nowMillis = 1_000;
    private long lastVersion;

    private record Sent(long to, MembershipMessage message) {}

    private final Membership membership = new Membership(
            SELF,
            START,
            new MembershipEnv() {
                @Override
                public long monotonicNanos() {
                    return nowMillis * MILLI;
                }

                @Override
                public long wallMicros() {
                    return nowMillis * 1_000;
                }

                @Override
                public void send(NodeId to, MembershipMessage message) {
                    sent.add(new Sent(to.value(), message));
                }

                @Override
                public void changed(Verdict verdict) {
                    changes.add(verdict.node() + " " + verdict.sight());
                }
            },
            MembershipConfig.DEFAULT,
            Rules.ALL);

    private static SortedSet<NodeId> nodes(long last) {
        var nodes = new TreeSet<NodeId>();
        LongStream.rangeClosed(1, last).forEach(number -> nodes.add(new NodeId(number)));
        return nodes;
    }

    private static Row row(long observer, Incarnation incarnation, long version, Opinion... opinions) {
        return new Row(new NodeId(observer), incarnation, version, List.of(opinions));
    }

    private static Opinion opinion(long subject, Incarnation incarnation, Sight sight) {
        return new Opinion(new NodeId(subject), incarnation, sight);
    }

    private void receive(long from, Stamps stamps, Row own, Row... relayed) {
        membership.receive(new NodeId(from), new Heartbeat(stamps, own, List.of(relayed)));
    }

    /// A heartbeat that was sent just now, by the peer's first process.
    private void beat(long from, Opinion... opinions) {
        receive(from, new Stamps(nowMillis * MILLI, 0, Optional.empty()), row(from, FIRST, ++lastVersion, opinions));
    }

    /// Lets time pass in ticks of 25 ms. Some peers send their heartbeats meanwhile.
    private void pass(long millis, long... beating) {
        for (long end = nowMillis + millis; nowMillis < end; ) {
            nowMillis += 25;
            if (nowMillis % 100 == 0) for (long peer : beating) beat(peer);
            membership.tick();
        }
    }

    private void passUntilProbes(long... beating) {
        for (int tick = 0; tick < 40 && probes().isEmpty(); tick++) pass(25, beating);
        assertThat(probes()).as("questions within a second").isNotEmpty();
    }

    private Sight sight(long peer) {
        return membership.verdict(new NodeId(peer)).orElseThrow().sight();
    }

    private List<Heartbeat> heartbeats() {
        return sent.stream()
                .map(Sent::message)
                .filter(Heartbeat.class::isInstance)
                .map(Heartbeat.class::cast)
                .toList();
    }

    private List<Sent> probes() {
        return sent.stream().filter(each -> each.message() instanceof Probe).toList();
    }

    /// The number of the latest round of questions.
    private long round() {
        return ((Probe) probes().getLast().message()).round();
    }

    private void answer(long helper, long round, long subject, Optional<Long> agoMillis) {
        membership.receive(
                new NodeId(helper), new Hearing(round, new NodeId(subject), agoMillis.map(ago -> ago * MILLI)));
    }

    /// Node 2 falls silent, in a cluster of five, until questions about it have just been sent.
    private void node2FallsSilent() {
        membership.setMembers(nodes(5));
        pass(2_000, 2, 3, 4, 5);
        passUntilProbes(3, 4, 5);
    }

    @Test
    void heartbeatsKeepTheirIntervalAndAreNeverMadeUpFor() {
        membership.setMembers(nodes(2));
        long begin = nowMillis;
        List<Long> sentAfter = new ArrayList<>();
        for (long after : new long[] {0, 75, 99, 100, 110, 199, 230, 299, 300, 650, 699, 724, 725}) {
            nowMillis = begin + after;
            int before = sent.size();
            membership.tick();
            if (sent.size() > before) sentAfter.add(after);
        }
        // The heartbeat due after 200 ms is 30 ms late, more than a tick: the next one follows after 75 ms at least.
        assertThat(sentAfter).containsExactly(0L, 100L, 230L, 650L, 725L);
    }

    @Test
    void aHeartbeatRefersToTheLastOneOfThePeer() {
        membership.setMembers(nodes(2));
        membership.tick();
        assertThat(heartbeats().getLast().stamps().echo()).isEmpty();
        receive(2, new Stamps(70, 0, Optional.empty()), row(2, new Incarnation(3, 0), 1));
        receive(2, new Stamps(70, 0, Optional.empty()), row(2, new Incarnation(3, 0), 2));
        receive(2, new Stamps(60, 0, Optional.empty()), row(2, new Incarnation(3, 0), 3));
        receive(2, new Stamps(90, 0, Optional.empty()), row(2, new Incarnation(2, 0), 4));
        assertThat(membership.rows()).as("late heartbeats are ignored").contains(row(2, new Incarnation(3, 0), 1));
        nowMillis += 100;
        membership.tick();
        assertThat(heartbeats().getLast().stamps())
                .isEqualTo(new Stamps(nowMillis * MILLI, nowMillis * 1_000, Optional.of(new Echo(3, 70, 100 * MILLI))));
        // The next process has a clock of its own.
        receive(2, new Stamps(10, 0, Optional.empty()), row(2, new Incarnation(4, 0), 1));
        nowMillis += 100;
        membership.tick();
        assertThat(heartbeats().getLast().stamps().echo()).contains(new Echo(4, 10, 100 * MILLI));
    }

    @Test
    void clocksAreComparedOnlyThroughHeartbeatsOfThisVeryProcess() {
        membership.setMembers(nodes(2));
        long sentNanos = (nowMillis - 10) * MILLI;
        long peerWall = 7_000_000;
        var toFormer = new Stamps(1, peerWall, Optional.of(new Echo(START - 1, sentNanos, 0)));
        receive(2, toFormer, row(2, FIRST, 1));
        assertThat(membership.clockOffset(new NodeId(2))).isEmpty();
        var toThis = new Stamps(2, peerWall, Optional.of(new Echo(START, sentNanos, 4 * MILLI)));
        receive(2, toThis, row(2, FIRST, 2));
        // Six of the ten milliseconds were spent on the way, half of them in this direction.
        ClockOffset offset = membership.clockOffset(new NodeId(2)).orElseThrow();
        assertThat(offset.offsetMicros()).isEqualTo(peerWall + 3_000 - nowMillis * 1_000);
        assertThat(offset.errorMicros(nowMillis * MILLI)).isBetween(3_000L, 3_020L);
    }

    private void clock(int peer, long aheadMillis) {
        nowMillis++; // an older heartbeat would be ignored
        long sentNanos = (nowMillis - 2) * MILLI;
        var stamps = new Stamps(
                nowMillis * MILLI + peer,
                (nowMillis + aheadMillis) * 1_000,
                Optional.of(new Echo(START, sentNanos, MILLI)));
        receive(peer, stamps, row(peer, FIRST, nowMillis));
    }

    @Test
    void aClockIsWrongIfTwoOthersAgreeThatItIs() {
        membership.setMembers(nodes(3));
        clock(2, -60_000);
        assertThat(membership.skewMicros(500_000)).as("one against one").isEmpty();
        clock(3, 10);
        assertThat(membership.skewMicros(500_000)).as("the clock of 2 is wrong").isEmpty();
        clock(3, -61_000);
        assertThat(membership.skewMicros(500_000).orElseThrow()).isBetween(59_000_000L, 62_000_000L);
        assertThat(membership.skewMicros(90_000_000)).as("less than allowed").isEmpty();
    }

    @Test
    void messagesOfStrangersAndInOthersNamesAreDropped() {
        membership.setMembers(nodes(3));
        long version = membership.rows().getFirst().version();
        beat(9);
        receive(2, new Stamps(1, 0, Optional.empty()), row(3, FIRST, 1));
        receive(2, new Stamps(1, 0, Optional.empty()), row(2, FIRST, 1), row(9, FIRST, 1));
        assertThat(membership.rows()).extracting(Row::observer).containsExactly(SELF, new NodeId(2));
        assertThat(membership.rows().getFirst().version()).isEqualTo(version + 1);
        membership.receive(new NodeId(9), new Probe(1, new NodeId(2)));
        assertThat(sent).isEmpty();
    }

    @Test
    void aSilentPeerIsAskedForAndHeardByAnother() {
        node2FallsSilent();
        assertThat(probes()).hasSize(MembershipConfig.DEFAULT.helpers()).allSatisfy(probe -> {
            assertThat(probe.to()).isBetween(3L, 5L);
            assertThat(((Probe) probe.message()).subject()).isEqualTo(new NodeId(2));
        });
        assertThat(sight(2)).isEqualTo(Sight.HEARD);
        answer(3, round(), 2, Optional.of(20L));
        assertThat(sight(2)).isEqualTo(Sight.RELAYED);
        assertThat(membership.verdict(new NodeId(2)).orElseThrow().heardBy()).isEmpty();
        assertThat(changes).isEmpty();
        beat(2);
        assertThat(sight(2)).isEqualTo(Sight.HEARD);
        assertThat(changes).isEmpty();
    }

    @Test
    void onlyTheHelpersThatHaveNotAnsweredAreAskedAgain() {
        node2FallsSilent();
        long round = round();
        answer(4, round, 2, Optional.empty());
        sent.clear();
        pass(25, 3, 4, 5);
        assertThat(probes()).extracting(Sent::to).containsExactlyInAnyOrder(3L, 5L);
        assertThat(round()).isEqualTo(round);
    }

    @Test
    void aPeerIsSuspectedOnceAllHelpersHaveNotHeardIt() {
        node2FallsSilent();
        long round = round();
        answer(3, round, 2, Optional.empty());
        answer(3, round, 2, Optional.empty());
        answer(4, round - 1, 2, Optional.empty());
        answer(4, round, 3, Optional.empty());
        answer(4, round, 9, Optional.empty());
        answer(5, round, 2, Optional.empty());
        assertThat(sight(2)).as("node 4 has not answered").isEqualTo(Sight.HEARD);
        answer(4, round, 2, Optional.empty());
        assertThat(sight(2)).isEqualTo(Sight.SUSPECT);
        assertThat(changes).containsExactly("n2 SUSPECT");
        Verdict verdict = membership.verdict(new NodeId(2)).orElseThrow();
        assertThat(verdict.isAlive()).isFalse();
        assertThat(verdict.sinceNanos()).isEqualTo(nowMillis * MILLI);
        assertThat(membership.verdicts()).hasSize(4).contains(verdict);
    }

    @Test
    void helpersThatDoNotAnswerHaveTheTimeOfAHeartbeat() {
        node2FallsSilent();
        pass(75, 3, 4, 5);
        assertThat(changes).isEmpty();
        pass(25, 3, 4, 5);
        assertThat(changes).containsExactly("n2 SUSPECT");
        sent.clear();
        pass(1_000, 3, 4, 5);
        assertThat(probes()).as("nobody is asked about a suspect").isEmpty();
        assertThat(changes).hasSize(1);
    }

    @Test
    void whileOthersHearAPeerTheyAreAskedOncePerIntervalAndTakeTurns() {
        membership.setMembers(nodes(6));
        pass(2_000, 2, 3, 4, 5, 6);
        passUntilProbes(3, 4, 5, 6);
        var helpersByRound = new TreeMap<Long, Set<Long>>();
        for (int tick = 0; tick < 40; tick++) {
            List<Sent> asked = List.copyOf(probes());
            sent.clear();
            for (Sent probe : asked) {
                long round = ((Probe) probe.message()).round();
                helpersByRound.computeIfAbsent(round, _ -> new TreeSet<>()).add(probe.to());
                answer(probe.to(), round, 2, Optional.of(10L));
            }
            pass(25, 3, 4, 5, 6);
        }
        assertThat(helpersByRound).hasSize(10); // a second has ten intervals
        assertThat(Set.copyOf(helpersByRound.values()))
                .containsExactlyInAnyOrder(
                        Set.of(3L, 4L, 5L), Set.of(4L, 5L, 6L), Set.of(5L, 6L, 3L), Set.of(6L, 3L, 4L));
        assertThat(sight(2)).isEqualTo(Sight.RELAYED);
        assertThat(changes).isEmpty();
    }

    @Test
    void aNodeTellsWhenItHeardAPeerItself() {
        membership.setMembers(nodes(4));
        beat(2);
        nowMillis += 30;
        membership.receive(new NodeId(3), new Probe(8, new NodeId(2)));
        membership.receive(new NodeId(3), new Probe(9, new NodeId(4)));
        membership.receive(new NodeId(3), new Probe(10, new NodeId(7)));
        assertThat(sent)
                .containsExactly(
                        new Sent(3, new Hearing(8, new NodeId(2), Optional.of(30 * MILLI))),
                        new Sent(3, new Hearing(9, new NodeId(4), Optional.empty())),
                        new Sent(3, new Hearing(10, new NodeId(7), Optional.empty())));
    }

    @Test
    void aNodeDoesNotVouchForASuspect() {
        membership.setMembers(nodes(3));
        beat(2);
        pass(2_000, 3);
        assertThat(changes).containsExactly("n2 SUSPECT");
        sent.clear();
        membership.receive(new NodeId(3), new Probe(8, new NodeId(2)));
        assertThat(sent).containsExactly(new Sent(3, new Hearing(8, new NodeId(2), Optional.empty())));
    }

    @Test
    void eachSuspicionOfThisNodeIsRefutedOnce() {
        membership.setMembers(nodes(3));
        var current = new Incarnation(START, 0);
        beat(2, opinion(1, new Incarnation(START - 1, 9), Sight.SUSPECT));
        beat(2, opinion(1, current, Sight.RELAYED));
        beat(2, opinion(3, current, Sight.SUSPECT));
        assertThat(membership.incarnation()).isEqualTo(current);
        long version = membership.rows().getFirst().version();
        nowMillis++;
        beat(2, opinion(1, current, Sight.SUSPECT));
        beat(3, opinion(1, current, Sight.SUSPECT));
        assertThat(membership.incarnation()).isEqualTo(new Incarnation(START, 1));
        // The refutation, and node 3 heard for the first time: others take a row only if its version is higher.
        assertThat(membership.rows().getFirst().version()).isEqualTo(version + 2);
        assertThat(membership.rows().getFirst().incarnation()).isEqualTo(new Incarnation(START, 1));
    }

    @Test
    void aSuspectIsAliveOnceOthersPassOnItsNewerIncarnation() {
        membership.setMembers(nodes(3));
        beat(2);
        pass(2_000, 3);
        assertThat(changes).containsExactly("n2 SUSPECT");
        var stamps = new Stamps(nowMillis * MILLI + 1, 0, Optional.empty());
        receive(3, stamps, row(3, FIRST, ++lastVersion), row(2, FIRST, ++lastVersion));
        assertThat(sight(2)).as("a late row of the same incarnation").isEqualTo(Sight.SUSPECT);
        var refuted = new Incarnation(1, 1);
        stamps = new Stamps(nowMillis * MILLI + 2, 0, Optional.empty());
        receive(3, stamps, row(3, FIRST, ++lastVersion), row(2, refuted, ++lastVersion));
        assertThat(sight(2)).isEqualTo(Sight.RELAYED);
        assertThat(membership.verdict(new NodeId(2)).orElseThrow().incarnation())
                .isEqualTo(refuted);
        pass(100, 3);
        assertThat(sight(2)).as("it was alive just now").isEqualTo(Sight.RELAYED);
        assertThat(changes).containsExactly("n2 SUSPECT", "n2 RELAYED");
    }

    @Test
    void aLateHeartbeatOfAnEndedProcessDoesNotEndASuspicion() {
        membership.setMembers(nodes(3));
        pass(2_000, 2, 3);
        var stamps = new Stamps(nowMillis * MILLI + 1, 0, Optional.empty());
        receive(3, stamps, row(3, FIRST, ++lastVersion), row(2, new Incarnation(2, 0), 1));
        pass(1_000, 3);
        assertThat(changes).containsExactly("n2 SUSPECT");
        beat(2);
        assertThat(sight(2)).isEqualTo(Sight.SUSPECT);
    }

    @Test
    void aPeerIsHeardByThoseWhoSaySoAndAreNotSuspected() {
        membership.setMembers(nodes(5));
        beat(3, opinion(2, FIRST, Sight.HEARD));
        beat(4, opinion(2, FIRST, Sight.HEARD));
        beat(5, opinion(2, FIRST, Sight.RELAYED));
        assertThat(membership.verdict(new NodeId(2)).orElseThrow().heardBy())
                .containsExactly(SELF, new NodeId(3), new NodeId(4));
        pass(2_000, 2, 5);
        assertThat(sight(4)).isEqualTo(Sight.SUSPECT);
        assertThat(membership.verdict(new NodeId(2)).orElseThrow().heardBy()).containsExactly(SELF);
    }

    @Test
    void halfOfTheClusterIsNoMajority() {
        membership.setMembers(nodes(4));
        pass(2_000, 2, 3);
        assertThat(membership.hearsMajority()).as("three of four").isTrue();
        pass(2_000, 2);
        assertThat(membership.hearsMajority()).as("two of four").isFalse();
        membership.setMembers(nodes(3));
        assertThat(membership.hearsMajority()).as("two of three").isTrue();
    }

    @Test
    void anOldAnswerDoesNotSaveAPeerForLong() {
        node2FallsSilent();
        long silenceMillis = nowMillis - 3_000; // since its last heartbeat
        long round = round();
        answer(3, round, 2, Optional.of(silenceMillis - 50));
        assertThat(sight(2)).isEqualTo(Sight.RELAYED);
        pass(25, 3, 4, 5);
        assertThat(round()).as("the answer still counts").isEqualTo(round);
        pass(25, 3, 4, 5);
        assertThat(round()).as("all are asked again before a suspicion").isGreaterThan(round);
        assertThat(sight(2)).isEqualTo(Sight.RELAYED);
    }

    @Test
    void aPauseIsExcusedBeforeTheFirstMessageIsTaken() {
        membership.setMembers(nodes(3));
        pass(2_000, 2, 3);
        nowMillis += 2_000;
        beat(2);
        beat(3);
        pass(600, 3);
        assertThat(changes).as("node 2 has failed since").containsExactly("n2 SUSPECT");
    }

    @Test
    void aPauseIsExcusedBeforeAMemberIsAdded() {
        membership.setMembers(nodes(2));
        pass(2_000, 2);
        nowMillis += 2_000;
        membership.setMembers(nodes(3));
        pass(600, 2);
        assertThat(changes).as("node 3 was never heard").containsExactly("n3 SUSPECT");
    }

    @Test
    void aNewMemberHasTimeToSendItsFirstHeartbeat() {
        membership.setMembers(nodes(2));
        pass(2_000, 2);
        long version = membership.rows().getFirst().version();
        membership.setMembers(nodes(3));
        assertThat(membership.rows().getFirst().version()).isEqualTo(version + 1);
        pass(200, 2);
        assertThat(sight(3)).isEqualTo(Sight.HEARD);
        pass(1_000, 2);
        assertThat(changes).containsExactly("n3 SUSPECT");
        membership.setMembers(nodes(3));
        assertThat(sight(3)).as("a member that stays is not new").isEqualTo(Sight.SUSPECT);
    }

    @Test
    void thereAreAtMost128MembersAndOneThatIsRebuilt() {
        membership.setMembers(nodes(129));
        assertThat(membership.verdicts()).hasSize(128);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> membership.setMembers(nodes(130)))
                .withMessage("130 members (must be at most 128)");
    }
}
