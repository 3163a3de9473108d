package io.quorate.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutflowTest {
    private final List<Long> said = new ArrayList<>();
    private final Outflow outflow = new Outflow((number, _) -> said.add(number), Rules.ALL);

    private void tickAt(long millis) {
        outflow.tick(TimeUnit.MILLISECONDS.toNanos(millis), 0);
    }

    @Test
    void whatIsNotTakenIsSaidAgain() {
        outflow.say(new byte[100], 0);
        tickAt(100);
        assertThat(said).containsExactly(1L);
        tickAt(300);
        assertThat(said).containsExactly(1L, 1L);
        outflow.taken(1, 0);
        tickAt(10_000);
        assertThat(said).containsExactly(1L, 1L);
    }

    /// When a connection breaks, all messages under way are lost.
    @Test
    void whatIsLostTogetherIsSaidAgainAsSoonAsTheOtherEndKeepsUp() {
        for (int i = 0; i < 5; i++) outflow.say(new byte[256 << 10], 0);
        tickAt(300);
        assertThat(said).containsExactly(1L, 2L, 3L, 4L, 5L, 1L);
        said.clear();
        for (int i = 1; i <= 5; i++) outflow.taken(i, 0);
        assertThat(said).containsExactly(2L, 3L, 4L, 5L);
    }

    @Test
    void whatIsLargeIsNotSaidAgainWhileItIsOnItsWay() {
        outflow.say(new byte[16 << 20], 0);
        tickAt(600);
        assertThat(said).containsExactly(1L);
        tickAt(900);
        assertThat(said).containsExactly(1L, 1L);
    }

    @Test
    void patienceDoublesWhileNothingIsTakenAndShrinksSlowly() {
        outflow.say(new byte[0], 0);
        long at = 0;
        for (long patience : new long[] {200, 400, 800, 1_600, 1_600}) {
            said.clear();
            tickAt(at + patience - 1);
            assertThat(said).as("before " + patience + " ms").isEmpty();
            at += patience;
            tickAt(at);
            assertThat(said).containsExactly(1L);
        }
        outflow.taken(1, TimeUnit.MILLISECONDS.toNanos(at));
        outflow.say(new byte[0], TimeUnit.MILLISECONDS.toNanos(at));
        said.clear();
        tickAt(at + 1_499);
        assertThat(said).isEmpty();
        tickAt(at + 1_500);
        assertThat(said).containsExactly(2L);
    }

    @Test
    void whatIsUnderWayIsCountedInBytes() {
        outflow.say(new byte[10], 0);
        outflow.say(new byte[5], 0);
        assertThat(outflow.bytes()).isEqualTo(15);
        outflow.taken(1, 0);
        assertThat(outflow.bytes()).isEqualTo(5);
        assertThat(outflow.isEmpty()).isFalse();
        outflow.taken(1, 0);
        outflow.taken(2, 0);
        assertThat(outflow.bytes()).isZero();
        assertThat(outflow.isEmpty()).isTrue();
    }

    @Test
    void silenceCountsFromTheLastProgress() {
        outflow.say(new byte[0], 0);
        outflow.say(new byte[0], 0);
        outflow.taken(1, TimeUnit.MILLISECONDS.toNanos(150));
        said.clear();
        outflow.taken(1, TimeUnit.MILLISECONDS.toNanos(300));
        tickAt(349);
        assertThat(said).isEmpty();
        tickAt(350);
        assertThat(said).containsExactly(2L);
    }

    @Test
    void whatWasSaidSinceTheSilenceIsNotSaidAgain() {
        outflow.say(new byte[256 << 10], 0);
        outflow.say(new byte[10], 0);
        tickAt(300);
        outflow.say(new byte[10], TimeUnit.MILLISECONDS.toNanos(300));
        said.clear();
        outflow.taken(1, TimeUnit.MILLISECONDS.toNanos(310));
        assertThat(said).containsExactly(2L);
        outflow.taken(2, TimeUnit.MILLISECONDS.toNanos(320));
        assertThat(said).containsExactly(2L);
    }

    @Test
    void whatIsSaidAgainIsSaidOncePerLoss() {
        for (int i = 0; i < 4; i++) outflow.say(new byte[128 << 10], 0);
        said.clear();
        tickAt(300);
        assertThat(said).containsExactly(1L, 2L);
        outflow.taken(1, 0);
        assertThat(said).as("the second is on its way").containsExactly(1L, 2L);
        outflow.taken(2, 0);
        assertThat(said).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void silenceCountsFromTheFirstThatIsNotTaken() {
        outflow.say(new byte[0], 0);
        outflow.taken(1, 0);
        outflow.say(new byte[0], TimeUnit.MILLISECONDS.toNanos(1_000));
        said.clear();
        tickAt(1_199);
        assertThat(said).isEmpty();
        tickAt(1_200);
        assertThat(said).containsExactly(2L);
    }
}
