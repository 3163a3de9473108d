package io.quorate.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stories of requests that another node forwards, and of how long their sessions are kept.
class InletTest {
    private static final int LARGE_BYTES = 400;
    private static final int LINK_BYTES = 1_000;
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private final HandInlet hand = new HandInlet(LINK_BYTES);

    @Test
    void eachSessionIsAnsweredInItsOrder() {
        hand.ask(1, 1, "SET a 1")
                .ask(2, 1, "GET a")
                .ask(1, 2, "INCR a", "INCR a")
                .ask(1, 3, "GET nothing");
        assertThat(hand.heard).containsExactly("1/1: OK", "2/1: 1 bytes", "1/2: 3", "1/3: nil");
    }

    /// The first request waits for the store, and those behind it begin later. Each is admitted with its own user.
    @Test
    void eachRequestIsAdmittedWithTheUserThatTheOtherNodeNames() {
        hand.store.isWarm = false;
        hand.send(User.DEFAULT, 1, 1, "GET cold");
        hand.send(User.ANONYMOUS, 1, 2, "GET a");
        hand.send(User.DEFAULT, 1, 3, "GET a");
        assertThat(hand.heard).isEmpty();
        hand.advance(Duration.ZERO);
        assertThat(hand.heard).containsExactly("1/1: nil", "1/2: NOAUTH Authentication required.", "1/3: nil");
    }

    @Test
    void whatArrivesTwiceIsCarriedOutOnceAndTheOtherNodeIsToldSo() {
        byte[] body = new Ask(1, 1, 0, 0, List.<byte[][]>of(new byte[][] {{'I', 'N', 'C', 'R'}, {'n'}}), User.DEFAULT)
                .encoded();
        hand.say(1, body);
        hand.beat();
        hand.advance(Duration.ofSeconds(1));
        int before = hand.saidCount;
        hand.say(1, body);
        hand.advance(Duration.ofMillis(25));
        assertThat(hand.saidCount).isGreaterThan(before);
        assertThat(hand.heard).containsExactly("1/1: 1");
        assertThat(hand.events).containsExactly(RouteEvent.DOUBLE_DROPPED);
    }

    @Test
    void anAnswerIsSaidAgainUntilItIsTaken() {
        hand.isTelling = false;
        hand.ask(1, 1, "SET a 1").advance(Duration.ofSeconds(1));
        assertThat(hand.repeatedCount).isPositive();
        hand.isTelling = true;
        hand.beat();
        hand.repeatedCount = 0;
        hand.advance(Duration.ofSeconds(10));
        assertThat(hand.repeatedCount).isZero();
    }

    /// Two large answers fill the link. Waiting requests and unsent answers are kept, up to a bound.
    @Test
    void noMoreIsOnTheWayThanFitsAndAllOfItArrivesInTheEnd() {
        int count = 40;
        hand.ask(1, 1, "SET large " + "v".repeat(LARGE_BYTES)).ask(2, 1, "SET small v");
        hand.isTelling = false;
        hand.heard.clear();
        for (int number = 2; number < 2 + count; number++) hand.ask(1, number, "GET large");
        assertThat(hand.heard).hasSize(3);
        hand.ask(2, 2, "GET small");
        assertThat(hand.heard).as("the way is full").hasSize(3);
        hand.isTelling = true;
        hand.beat();
        assertThat(hand.heard).hasSizeBetween(5, 7).contains("2/2: 1 bytes");
        for (int i = 0; i < count; i++) hand.beat();
        List<String> expected = new ArrayList<>();
        for (int number = 2; number < 2 + count; number++) expected.add("1/" + number + ": " + LARGE_BYTES + " bytes");
        hand.heard.remove("2/2: 1 bytes");
        assertThat(hand.heard).isEqualTo(expected);
    }

    @Test
    void whatIsAskedForWaitsWhileTooMuchIsKept() {
        String value = "v".repeat(LARGE_BYTES);
        hand.ask(1, 1, "SET large " + value);
        hand.isTelling = false;
        for (int number = 2; number < 40; number++) hand.ask(1, number, "GET large");
        // Behind answers without room, at most four times the bytes that may be under way are kept.
        for (int number = 40; number < 60; number++) hand.ask(1, number, "SET other " + value);
        hand.ask(2, 1, "GET other");
        hand.isTelling = true;
        for (int i = 0; i < 100; i++) hand.beat();
        assertThat(hand.heard).hasSize(60).contains("2/1: " + LARGE_BYTES + " bytes");
    }

    @Test
    void aClientThatGoesIsForgottenOnceAllOfItsRequestsAreCarriedOut() {
        hand.ask(1, 1, "SET a 1").ask(1, 0);
        hand.beat();
        hand.advance(Duration.ofSeconds(1));
        int before = hand.wakeCount;
        hand.advance(SILENCE.multipliedBy(2));
        assertThat(hand.wakeCount).as("there is nothing to look after").isEqualTo(before);
        assertThat(hand.events).isEmpty();
        hand.ask(1, 0).ask(1, 1, "GET a");
        assertThat(hand.heard).as("its number may serve another").containsExactly("1/1: OK", "1/1: 1 bytes");
    }

    @Test
    void aNodeThatSaysNothingForAMinuteIsForgotten() {
        hand.ask(1, 1, "SET a 1");
        hand.beat();
        hand.advance(Duration.ofSeconds(30));
        hand.beat();
        hand.advance(SILENCE.minusSeconds(1));
        assertThat(hand.events).isEmpty();
        hand.advance(Duration.ofSeconds(3));
        assertThat(hand.events).containsExactly(RouteEvent.PROCESS_FORGOTTEN);
        hand.ask(1, 2, "GET a");
        assertThat(hand.closed).containsExactly(hand.link);
        assertThat(hand.heard).hasSize(1);
    }

    @Test
    void whileThisProcessStoodStillNobodyWasSilent() {
        hand.ask(1, 1, "SET a 1");
        hand.beat();
        hand.standStill(SILENCE.multipliedBy(2));
        hand.advance(SILENCE.minusSeconds(2));
        hand.ask(1, 2, "GET a");
        assertThat(hand.heard).hasSize(2);
        assertThat(hand.events).isEmpty();
    }

    @Test
    void aNewLinkOfANodeEndsTheOneBefore() {
        LinkName first = hand.link;
        hand.ask(1, 1, "SET a 1");
        hand.link = new LinkName(HandInlet.OTHER, 0, HandInlet.SELF, 0, 2);
        hand.ask(1, 1, "GET a");
        assertThat(hand.events).containsExactly(RouteEvent.PROCESS_FORGOTTEN);
        hand.link = first;
        hand.ask(1, 2, "SET a 2");
        assertThat(hand.closed).containsExactly(first);
        assertThat(hand.heard).containsExactly("1/1: OK", "1/1: 1 bytes");
    }

    @Test
    void whatWasMeantForAnotherProcessOfThisNodeIsNotCarriedOut() {
        hand.link = new LinkName(HandInlet.OTHER, 0, new ProcessId(HandInlet.SELF.node(), 2), 0, 1);
        hand.ask(1, 1, "SET a 1");
        assertThat(hand.closed).containsExactly(hand.link);
        assertThat(hand.heard).isEmpty();
    }

    @Test
    void oneNodeHasSoManyClientsHereAndNotOneMore() {
        int most = 65_536;
        for (int session = 1; session <= most; session++) hand.ask(session, 1, "GET a");
        assertThat(hand.heard).hasSize(most).allMatch(answer -> answer.endsWith("nil"));
        hand.heard.clear();
        hand.ask(most + 1L, 1, "GET a");
        assertThat(hand.heard)
                .containsExactly(
                        "65537/1: OVERLOADED 65536 clients are served for one node: nothing was done (not done)");
        hand.ask(1, 0).ask(most + 1L, 2, "GET a");
        assertThat(hand.heard)
                .last()
                .asString()
                .as("it would overtake the first")
                .startsWith("65537/2: OVERLOADED");
        hand.ask(most + 2L, 1, "GET a");
        assertThat(hand.heard).last().isEqualTo("65538/1: nil");
    }
}
