package io.quorate.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.shard.forwarding.Route.Watch;
import io.quorate.core.shard.request.ScriptSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stories of a client's requests on their way to the leaders, and of the replies that the client gets.
class ClientRouteTest {
    private static final int A = 1;
    private static final int B = 2;
    private static final Duration AGAIN = Duration.ofMillis(25);
    private static final Reply NOT_READY = Reply.error("TRYAGAIN not ready");
    private static final String WRITE = "SET a " + "v".repeat(1_000);
    /// Bytes counted for the request: its letters and 128 more.
    private static final long REQUEST_BYTES = 128L + "SETa".length() + 1_000;

    private final HandRoute hand = new HandRoute().lead(A, 1, 2).lead(B, 1, 2);

    private static RouteConfig withMemory(long bytesMax, long linkBytesMax) {
        RouteConfig usual = RouteConfig.DEFAULT;
        return new RouteConfig(
                usual.patience(),
                usual.silence(),
                usual.answerWithin(),
                usual.reignOverAfter(),
                bytesMax,
                linkBytesMax);
    }

    // ---- The way there and back ----

    @Test
    void requestsLeaveInTheirOrderAndAreAnsweredInIt() {
        hand.ask(A, "SET a 1").ask(B, "SET b 2").ask(A, "GET a").ask(A, "GET a");
        assertThat(hand.news()).containsExactly("SET a 1 to 2", "SET b 2 to 2", "GET a to 2", "GET a to 2");
        assertThat(hand.route.isUnderWay(A)).isTrue();
        hand.answer(0, Reply.OK);
        hand.answer(1, Reply.integer(2));
        assertThat(hand.heard).containsExactly("OK", "2");
        assertThat(hand.route.isUnderWay(A)).isTrue();
        assertThat(hand.route.isUnderWay(B)).isFalse();
        hand.answer(2, Reply.integer(1));
        assertThat(hand.route.isUnderWay(A)).isTrue();
        hand.answer(3, Reply.integer(1));
        assertThat(hand.route.isUnderWay(A)).isFalse();
        assertThat(hand.events).hasSize(4).containsOnly(RouteEvent.FORWARDED);
    }

    @Test
    void aRequestNamesTheUserWhomItsClientHadWhenItBegan() {
        hand.ask(A, "GET a").user = new User("alice");
        hand.lead(A, 2, 3).ask(A, "GET a");
        hand.user = User.DEFAULT;
        hand.answer(0, Reply.OK);
        assertThat(hand.sent.stream().map(sent -> sent.ask().user().name())).containsExactly("default", "alice");
    }

    @Test
    void whatWaitsForTheSamePartitionDoesNotOvertakeWhatIsUnderWayElsewhere() {
        hand.ask(A, "SET a 1").lead(A, 2, 3).ask(A, "GET a").ask(B, "GET b");
        assertThat(hand.news()).containsExactly("SET a 1 to 2");
        hand.answer(0, Reply.OK);
        assertThat(hand.news()).containsExactly("GET a to 3", "GET b to 2");
    }

    @Test
    void requestsBeyondTheMemoryForAllClientsAreRefusedUntilOthersAreAnswered() {
        var full = new HandRoute(withMemory(2 * REQUEST_BYTES, 1 << 20), Rules.ALL).lead(A, 1, 2);
        full.ask(A, WRITE).ask(A, WRITE).ask(A, WRITE);
        assertThat(full.heard)
                .containsExactly("OVERLOADED requests of more than " + 2 * REQUEST_BYTES
                        + " bytes wait for other nodes: nothing was done, try again later");
        assertThat(full.news()).hasSize(2);
        full.heard.clear();
        full.answer(0, Reply.OK);
        full.ask(A, WRITE).ask(A, WRITE);
        assertThat(full.news()).hasSize(1);
        assertThat(full.heard).hasSize(2).first().isEqualTo("OK");
    }

    @Test
    void aRequestThatIsLargerThanTheMemoryIsSentAlone() {
        var small = new HandRoute(withMemory(1, 1), Rules.ALL).lead(A, 1, 2);
        small.ask(A, WRITE);
        assertThat(small.news()).hasSize(1);
    }

    @Test
    void theWayToAnotherNodeTakesSoMuchAtATimeAndTheRestAfterIt() {
        var narrow = new HandRoute(withMemory(1 << 20, 2 * REQUEST_BYTES), Rules.ALL).lead(A, 1, 2);
        for (int i = 0; i < 4; i++) narrow.ask(A, WRITE);
        assertThat(narrow.news()).hasSize(2);
        narrow.answer(0, Reply.OK);
        assertThat(narrow.news()).hasSize(1);
        narrow.answer(1, Reply.OK);
        assertThat(narrow.news()).hasSize(1);
    }

    @Test
    void theSourcesOfScriptsCountTowardsTheBytesOfALink() {
        var narrow = new HandRoute(withMemory(1 << 20, 60_000), Rules.ALL).lead(A, 1, 2);
        List<byte[][]> requests = List.<byte[][]>of(new byte[][] {{'x'}});
        for (int i = 0; i < 10; i++) {
            var scripts = List.of(new ScriptSource("s" + i, new byte[30_000]));
            narrow.route.ask(new Route.Asked(
                    User.DEFAULT, A, requests, true, Watch.NONE, NOT_READY, _ -> {}, Route.ANY_SPAN, false, scripts));
        }
        assertThat(narrow.news()).hasSize(2);
        narrow.answer(0, Reply.OK);
        assertThat(narrow.news()).hasSize(1);
    }

    @Test
    void aClientThatGoesLeavesNoMemoryTaken() {
        var full = new HandRoute(withMemory(4 * REQUEST_BYTES, 2 * REQUEST_BYTES), Rules.ALL).lead(A, 1, 2);
        for (int i = 0; i < 4; i++) full.ask(A, WRITE);
        full.refuse(0, NOT_READY);
        full.route.unwatch();
        full.news();
        full.route.close();
        assertThat(full.news()).containsExactly("end");
        full.answer(1, Reply.OK);
        full.advance(Duration.ofSeconds(10));
        assertThat(full.heard).isEmpty();
        assertThat(full.news()).isEmpty();
        full.receive(new RouteMessage.Answering(full.sent.getFirst().link(), 3, 0, new byte[0]));
        full.advance(Duration.ofSeconds(2));
        assertThat(full.isAtRest()).isTrue();
        assertThat(full.router.admit(4 * REQUEST_BYTES)).isTrue();
        assertThat(full.router.admit(1)).isFalse();
    }

    @Test
    void noMoreThanSixteenThousandRequestsWaitForOneNode() {
        int most = 16_384;
        for (int i = 0; i <= most; i++) hand.ask(A, "GET a");
        assertThat(hand.news()).hasSize(most);
        hand.answer(0, Reply.OK);
        assertThat(hand.news()).hasSize(1);
    }

    // ---- Refusals ----

    @Test
    void whatWasRefusedGoesBeforeWhatWasAskedSinceThoughAnotherNodeLeads() {
        hand.ask(A, "SET a 1").ask(B, "SET b 1");
        hand.refuse(0, NOT_READY);
        hand.lead(A, 2, 3).ask(A, "SET a 2");
        assertThat(hand.news()).containsExactly("SET a 1 to 2", "SET b 1 to 2");
        hand.answer(1, Reply.OK);
        assertThat(hand.news()).containsExactly("end", "SET a 1 to 3", "SET a 2 to 3");
    }

    @Test
    void whatALeaderRefusesIsAskedAgainAfterAMoment() {
        hand.ask(A, "SET a 1");
        hand.refuse(0, NOT_READY);
        hand.advance(Duration.ofMillis(19));
        assertThat(hand.news()).containsExactly("SET a 1 to 2", "end");
        hand.advance(AGAIN);
        assertThat(hand.news()).containsExactly("SET a 1 to 2");
        hand.answer(2, Reply.OK);
        assertThat(hand.heard).containsExactly("OK");
        assertThat(hand.events)
                .containsExactly(
                        RouteEvent.FORWARDED, RouteEvent.REFUSED, RouteEvent.REIGN_ENDED, RouteEvent.ASKED_AGAIN);
    }

    @Test
    void whatALeaderRefusesIsAskedOfTheNextOneAtOnce() {
        hand.ask(A, "SET a 1").lead(A, 2, 3);
        hand.refuse(0, NOT_READY);
        assertThat(hand.news()).containsExactly("SET a 1 to 2", "end", "SET a 1 to 3");
    }

    @Test
    void whatEveryLeaderRefusesIsRefusedWithTheLastReasonWhenPatienceEnds() {
        hand.ask(A, "SET a 1");
        int place = 0;
        for (long millis = 0; millis < RouteConfig.DEFAULT.patience().toMillis(); millis += AGAIN.toMillis()) {
            assertThat(hand.heard).isEmpty();
            for (; place < hand.sent.size(); place++) {
                if (!hand.sent.get(place).ask().isEnd()) hand.refuse(place, NOT_READY);
            }
            hand.advance(AGAIN);
        }
        if (place < hand.sent.size()) hand.refuse(place, NOT_READY);
        assertThat(hand.heard).containsExactly("TRYAGAIN not ready");
        assertThat(hand.route.isUnderWay(A)).isFalse();
    }

    @Test
    void severalThatAreRefusedAreAskedAgainInTheirOrder() {
        hand.ask(A, "SET a 1").ask(A, "SET a 2").ask(A, "SET a 3");
        hand.refuse(0, NOT_READY);
        hand.ask(A, "SET a 4");
        hand.refuse(1, NOT_READY);
        assertThat(hand.news()).as("one has not been answered yet").hasSize(3);
        hand.refuse(2, NOT_READY);
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.news()).containsExactly("end", "SET a 1 to 2", "SET a 2 to 2", "SET a 3 to 2", "SET a 4 to 2");
    }

    @Test
    void whatAWriteBehindItHasOvertakenIsNotAskedAgain() {
        hand.ask(A, "SET a 1").ask(B, "SET b 1").ask(A, "SET a 2");
        hand.refuse(0, NOT_READY);
        hand.refuse(1, NOT_READY);
        hand.answer(2, Reply.OK);
        assertThat(hand.heard).containsExactly("OK", "TRYAGAIN not ready");
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.news()).endsWith("end", "SET b 1 to 2");
    }

    @Test
    void aReadBehindItOvertakesNothing() {
        hand.ask(A, "SET a 1").ask(A, "GET a");
        hand.refuse(0, NOT_READY);
        hand.answer(1, Reply.integer(0));
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.news()).endsWith("end", "SET a 1 to 2");
    }

    @Test
    void whatAnUncertainWriteMayHaveOvertakenIsNotAskedAgain() {
        hand.ask(B, "SET b 1").ask(A, "SET a 2");
        hand.refuse(0, NOT_READY);
        hand.answer(1, Reply.error("UNCERTAIN the write may or may not be applied"));
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.heard).containsExactly("UNCERTAIN the write may or may not be applied", "TRYAGAIN not ready");
    }

    // ---- Answers that do not come ----

    @Test
    void aLeaderThatDoesNotAnswerForTooLongIsGivenUpThoughItIsHeard() {
        hand.ask(A, "SET a 1");
        hearFor(RouteConfig.DEFAULT.answerWithin());
        assertThat(hand.heard).isEmpty();
        hearFor(AGAIN);
        assertThat(hand.heard)
                .containsExactly("UNCERTAIN the write may or may not be applied: node 2 has not answered for 60 s");
        assertThat(hand.events).containsExactly(RouteEvent.FORWARDED, RouteEvent.UNCERTAIN);
    }

    /// Node 2 acknowledges the first request a hundred times a second.
    private void hearFor(Duration duration) {
        Duration beat = Duration.ofMillis(5);
        for (long beats = duration.dividedBy(beat); beats > 0; beats--) {
            hand.receive(new RouteMessage.Answering(hand.sent.getFirst().link(), 1, 0, new byte[0]));
            hand.advance(beat);
        }
    }

    @Test
    void aLeaderWhoseReignIsOverHasAMomentToAnswer() {
        hand.ask(A, "SET a 1").lead(A, 2, 3);
        hand.advance(RouteConfig.DEFAULT.reignOverAfter().plus(AGAIN));
        assertThat(hand.heard).isEmpty();
        hand.advance(AGAIN);
        assertThat(hand.heard)
                .containsExactly(
                        "UNCERTAIN the write may or may not be applied: node 2 leads no more and has not answered");
    }

    @Test
    void aLeaderThatSeemsToHaveEndedIsGivenUpAsSoonAsItHasASuccessor() {
        hand.ask(A, "SET a 1");
        hand.refusing.add(new ProcessId(new NodeId(2), 1));
        hand.ask(A, "SET a 2").advance(AGAIN.multipliedBy(2));
        assertThat(hand.news()).containsExactly("SET a 1 to 2");
        assertThat(hand.heard).isEmpty();
        hand.lead(A, 2, 3).advance(AGAIN.multipliedBy(2));
        assertThat(hand.heard).containsExactly("UNCERTAIN the write may or may not be applied: node 2 has gone");
        assertThat(hand.news()).containsExactly("end", "SET a 2 to 3");
    }

    @Test
    void aWriteForALeaderThatSeemsToHaveEndedIsRefusedIfNoSuccessorComes() {
        hand.refusing.add(new ProcessId(new NodeId(2), 1));
        hand.ask(A, "SET a 1").advance(RouteConfig.DEFAULT.patience().plusSeconds(1));
        assertThat(hand.news()).isEmpty();
        assertThat(hand.heard).containsExactly("TRYAGAIN nothing was written: node 2 has gone");
    }

    @Test
    void eachLeaderWhoseReignIsOverHasAMomentToAnswerARead() {
        Duration moment = RouteConfig.DEFAULT.reignOverAfter();
        hand.ask(A, "GET a").lead(A, 2, 3).advance(moment.plus(AGAIN.multipliedBy(2)));
        assertThat(hand.news()).containsExactly("GET a to 2", "end", "GET a to 3");
        hand.lead(A, 3, 4).advance(moment);
        assertThat(hand.news()).isEmpty();
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.news()).containsExactly("end", "GET a to 4");
    }

    @Test
    void aProcessThatKnowsTheLinkNoMoreHasLostItsRequests() {
        hand.ask(A, "SET a 1").ask(B, "GET b");
        LinkName link = hand.sent.getFirst().link();
        hand.receive(new RouteMessage.Closed(new LinkName(link.origin(), 0, link.target(), 0, link.number() + 1)));
        assertThat(hand.heard).as("of another link").isEmpty();
        hand.receive(new RouteMessage.Closed(link));
        assertThat(hand.heard)
                .containsExactly(
                        "UNCERTAIN the write may or may not be applied: node 2 has gone",
                        "TRYAGAIN nothing was written: node 2 has gone");
        assertThat(hand.events).contains(RouteEvent.LINK_LOST);
        hand.ask(A, "GET a");
        assertThat(hand.sent.getLast().link()).isNotEqualTo(link);
    }

    @Test
    void aReadIsAskedOfTheNextLeaderAtOnceWhenTheFirstHasGone() {
        hand.ask(A, "GET a").lead(A, 2, 3);
        hand.receive(new RouteMessage.Closed(hand.sent.getFirst().link()));
        assertThat(hand.news()).containsExactly("GET a to 2", "GET a to 3");
        assertThat(hand.heard).isEmpty();
    }

    /// After each of the first two lost leaders, the next one gets full patience.
    @Test
    void aReadWhoseLeadersAreLostAgainAndAgainIsGivenUpSomeTime() {
        Duration patience = RouteConfig.DEFAULT.patience();
        Duration most = patience.multipliedBy(2).dividedBy(3);
        hand.ask(A, "GET a");
        for (long epoch = 2; epoch <= 4; epoch++) {
            hand.advance(most);
            hand.lead(A, epoch, epoch + 1);
            if (epoch == 4) hand.lead(A, epoch, HandRoute.SELF.value(), 2); // not asked yet
            hand.receive(new RouteMessage.Closed(hand.sent.getLast().link()));
        }
        hand.advance(patience.minus(most).minus(AGAIN));
        assertThat(hand.heard).isEmpty();
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.heard).containsExactly("TRYAGAIN nothing was written: node 4 has gone");
    }

    @Test
    void aNewProcessOfANodeEndsWhatWasAskedOfTheOneBefore() {
        hand.ask(A, "SET a 1").lead(B, 2, 2, 2).ask(B, "SET b 1");
        assertThat(hand.heard).containsExactly("UNCERTAIN the write may or may not be applied: node 2 has gone");
        hand.advance(AGAIN);
        assertThat(hand.sent.getLast().link().target().start()).isEqualTo(2);
        hand.ask(A, "SET a 2");
        assertThat(hand.news()).as("the former process is not asked").containsExactly("SET a 1 to 2", "SET b 1 to 2");
    }

    @Test
    void aProcessThatIsKnownToBeNoMoreIsGivenUpAtOnce() {
        hand.ask(A, "SET a 1");
        hand.ended.add(hand.sent.getFirst().link().target());
        hand.advance(AGAIN);
        assertThat(hand.heard).containsExactly("UNCERTAIN the write may or may not be applied: node 2 has gone");
    }

    @Test
    void silenceCountsFromTheRequestAndNotWhileThisProcessStoodStill() {
        hand.ask(A, "SET a 1");
        hand.answer(0, Reply.OK);
        hand.advance(Duration.ofMinutes(1));
        hand.ask(A, "SET a 2");
        hand.advance(Duration.ofSeconds(2));
        hand.standStill(Duration.ofSeconds(2));
        hand.advance(RouteConfig.DEFAULT.silence());
        assertThat(hand.heard).containsExactly("OK");
        hand.advance(AGAIN);
        assertThat(hand.heard).hasSize(2);
    }

    @Test
    void whatIsLargeHasLongerToArrive() {
        hand.ask(A, "SET a " + "v".repeat(16 << 20));
        hand.advance(RouteConfig.DEFAULT.silence().plusMillis(500));
        assertThat(hand.heard).isEmpty();
        hand.advance(Duration.ofMillis(100));
        assertThat(hand.heard).hasSize(1);
    }

    // ---- Several clients, and none ----

    @Test
    void eachClientIsToldThoughAnotherIsServed() {
        Route other = hand.router.open().orElseThrow();
        hand.depose(B).ask(A, "SET a 1");
        hand.ask(other, B, Watch.NONE, _ -> {}, "SET b 1");
        hand.answer(0, Reply.OK);
        hand.advance(RouteConfig.DEFAULT.patience());
        assertThat(hand.heard).containsExactly("OK", "CLUSTERDOWN nobody leads");
        hand.advance(RouteConfig.DEFAULT.patience());
        hand.lead(B, 1, 2).news();
        hand.ask(other, B, Watch.NONE, _ -> {}, "GET b");
        assertThat(hand.news()).as("what was given up is not sent any more").containsExactly("GET b to 2");
        assertThat(hand.heard).hasSize(2);
    }

    @Test
    void aClientThatGoesMakesRoomForOthersOnTheWay() {
        var narrow = new HandRoute(withMemory(1 << 20, REQUEST_BYTES), Rules.ALL).lead(A, 1, 2);
        Route other = narrow.router.open().orElseThrow();
        narrow.ask(A, WRITE);
        narrow.ask(other, A, Watch.NONE, _ -> {}, "SET a c");
        assertThat(narrow.news()).hasSize(1);
        narrow.route.close();
        narrow.advance(AGAIN);
        assertThat(narrow.news()).containsExactly("end", "SET a c to 2");
    }

    @Test
    void aClientMayAskForMoreWhenItIsAnswered() {
        var full = new HandRoute(withMemory(2 * REQUEST_BYTES, 1 << 20), Rules.ALL).lead(A, 1, 2);
        full.ask(
                full.route,
                A,
                Watch.NONE,
                _ -> {
                    for (int i = 0; i < 3; i++) full.ask(full.route, A, Watch.NONE, _ -> {}, WRITE);
                },
                WRITE);
        full.ask(A, WRITE);
        full.receive(new RouteMessage.Closed(full.sent.getFirst().link()));
        assertThat(full.heard).hasSize(3).last().asString().startsWith("OVERLOADED");
    }

    @Test
    void aRouterWithoutRequestsIsAlmostAtRest() {
        hand.ask(A, "SET a 1");
        hand.answer(0, Reply.OK);
        hand.advance(Duration.ofSeconds(1));
        long before = hand.taskCount();
        hand.signCount = 0;
        hand.advance(Duration.ofMinutes(1));
        assertThat(hand.taskCount() - before).as("it looks once a second").isLessThan(70);
        assertThat(hand.signCount).as("signs of life").isBetween(5, 6);
        assertThat(hand.repeatedCount).isZero();

        hand.signCount = 0;
        LinkName link = hand.sent.getFirst().link();
        hand.receive(new RouteMessage.Answering(link, 1, 0, new byte[0]));
        hand.advance(Duration.ofSeconds(1));
        assertThat(hand.signCount).as("a sign of life needs no answer").isZero();

        hand.route.close();
        hand.receive(new RouteMessage.Answering(link, 2, 0, new byte[0]));
        hand.advance(Duration.ofSeconds(2));
        assertThat(hand.isAtRest()).isTrue();
    }

    // ---- Watched keys ----

    @Test
    void aTransactionIsCarriedOutWhereItsKeysWereWatched() {
        hand.ask(A, Watch.BEGINS, "WATCH a").ask(A, Watch.REQUIRED, "MULTI", "SET a 1", "EXEC");
        assertThat(hand.news()).containsExactly("WATCH a to 2", "MULTI, SET a 1, EXEC to 2");
        assertThat(hand.events).containsExactly(RouteEvent.FORWARDED, RouteEvent.TRANSACTION_FORWARDED);
    }

    @Test
    void aWatchServesOneTransaction() {
        hand.ask(A, Watch.BEGINS, "WATCH a").ask(A, Watch.REQUIRED, "EXEC").ask(A, Watch.REQUIRED, "EXEC");
        hand.advance(AGAIN);
        assertThat(hand.heard).containsExactly("nil");
        assertThat(hand.events).contains(RouteEvent.WATCH_LOST);
    }

    @Test
    void keysThatAreWatchedOnTwoNodesAreWatchedOnNone() {
        hand.lead(B, 1, 3).ask(A, Watch.BEGINS, "WATCH a").ask(B, Watch.BEGINS, "WATCH b");
        hand.answer(0, Reply.OK);
        hand.answer(1, Reply.OK);
        hand.ask(A, Watch.REQUIRED, "EXEC");
        assertThat(hand.heard).containsExactly("OK", "OK", "nil");
        hand.ask(B, Watch.BEGINS, "WATCH b").ask(B, Watch.REQUIRED, "EXEC");
        assertThat(hand.news()).as("the next transaction begins anew").endsWith("WATCH b to 3", "EXEC to 3");
    }

    @Test
    void aTransactionWhoseLeaderHasChangedIsNotCarriedOut() {
        hand.ask(A, Watch.BEGINS, "WATCH a");
        hand.answer(0, Reply.OK);
        hand.lead(A, 2, 3).ask(A, Watch.REQUIRED, "EXEC");
        hand.advance(AGAIN);
        assertThat(hand.heard).containsExactly("OK", "nil");
        assertThat(hand.news()).containsExactly("WATCH a to 2");
        assertThat(hand.events).last().isEqualTo(RouteEvent.WATCH_LOST);
        hand.ask(A, "GET a");
        assertThat(hand.heard).as("it was told once").hasSize(2);
    }

    @Test
    void whatIsWatchedNoMoreHindersNoTransaction() {
        hand.ask(A, Watch.BEGINS, "WATCH a");
        hand.answer(0, Reply.OK);
        hand.route.unwatch();
        hand.lead(A, 2, 3).ask(A, Watch.BEGINS, "WATCH a").ask(A, Watch.REQUIRED, "EXEC");
        assertThat(hand.news()).containsExactly("WATCH a to 2", "WATCH a to 3", "EXEC to 3");
    }

    /// Node 2 was deposed between the two requests, and has not seen later writes.
    @Test
    void aWatchThatWasLostIsNotMendedByTheNextOne() {
        loseAWatch();
        hand.ask(A, Watch.BEGINS, "WATCH b").ask(A, Watch.REQUIRED, "EXEC");
        assertThat(hand.heard).last().isEqualTo("nil");
        hand.answer(hand.sent.size() - 1, Reply.OK);
        loseAWatch();
        hand.route.unwatch();
        hand.news();
        hand.ask(A, Watch.BEGINS, "WATCH b").ask(A, Watch.REQUIRED, "EXEC");
        assertThat(hand.news()).as("it was given up before").containsExactly("WATCH b to 2", "EXEC to 2");
    }

    private void loseAWatch() {
        hand.ask(A, Watch.BEGINS, "WATCH a");
        hand.answer(hand.sent.size() - 1, Reply.OK);
        hand.ask(A, "SET a 1");
        hand.refuse(hand.sent.size() - 1, NOT_READY);
        hand.advance(AGAIN.multipliedBy(2));
        hand.answer(hand.sent.size() - 1, Reply.OK);
    }

    /// The watch may have been refused because its leader was deposed: a write in between would go unseen.
    @Test
    void aTransactionThatIsRefusedIsNotAskedAgainNorIsItsWatch() {
        hand.ask(A, Watch.BEGINS, "WATCH a").ask(A, Watch.REQUIRED, "EXEC");
        hand.refuse(0, NOT_READY);
        hand.refuse(1, NOT_READY);
        hand.advance(AGAIN.multipliedBy(2));
        assertThat(hand.heard).containsExactlyInAnyOrder("nil", "TRYAGAIN not ready");
        assertThat(hand.events).contains(RouteEvent.WATCH_LOST).doesNotContain(RouteEvent.ASKED_AGAIN);
        assertThat(hand.news()).containsExactly("WATCH a to 2", "EXEC to 2", "end");
    }

    @Test
    void theAddressOfALeaderIsToldUnlessItIsThisProcess() {
        hand.lead(B, 1, 1);
        assertThat(List.of(A, B, 3))
                .map(partition -> hand.router.addressOfLeader(partition, false).orElse("none"))
                .containsExactly("host2:6379", "none", "none");
    }
}
