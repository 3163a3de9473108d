package io.quorate.core.clocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.membership.PeerClocks;
import io.quorate.core.membership.PeerClocks.Span;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clocks are given by their error in milliseconds.
class SteadyClockTest {
    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;
    private static final long HOLD = SteadyClock.HOLD.toMillis();

    private long elapsedMillis;
    private long own;
    private SteadyClock clock = start(0);

    private SteadyClock start(long error) {
        own = error;
        return new SteadyClock(
                () -> (START_MILLIS + elapsedMillis + own) * 1_000,
                () -> elapsedMillis * 1_000_000,
                Duration.ofMillis(500),
                Rules.ALL);
    }

    private static Span peer(long error, long roundTripMillis) {
        return new Span(
                (START_MILLIS + error - roundTripMillis / 2) * 1_000,
                (START_MILLIS + error + roundTripMillis / 2) * 1_000);
    }

    /// Lets time pass while some peers are heard, and returns the error of the node's time.
    private long after(long millis, int nodeCount, long... peers) {
        var heard = new PeerClocks(
                nodeCount, Arrays.stream(peers).mapToObj(it -> peer(it, 0)).toList());
        clock.look(heard);
        for (long passed = 0; passed < millis; passed += 100) {
            elapsedMillis += 100;
            clock.look(heard);
        }
        return error();
    }

    private long error() {
        return clock.millis() - START_MILLIS - elapsedMillis;
    }

    @Test
    void theWallClockIsReadAgainWhenItsMillisecondEnds() {
        long[] micros = {0};
        long[] readCount = {0};
        var its = new SteadyClock(
                () -> {
                    readCount[0]++;
                    return START_MILLIS * 1_000 + 300 + micros[0];
                },
                () -> micros[0] * 1_000,
                Duration.ofMillis(500),
                Rules.ALL);
        for (; micros[0] < 5_000; micros[0]++)
            assertThat(its.millis(micros[0] * 1_000)).isEqualTo(START_MILLIS + (300 + micros[0]) / 1_000);
        assertThat(readCount[0]).isLessThan(15);
    }

    @ParameterizedTest
    @ValueSource(longs = {DAY, -DAY, 600})
    void aJumpOfOneClockIsNeverFollowed(long jump) {
        after(0, 3, 0, 0);
        own = jump;
        assertThat(error()).as("before the next look").isZero();
        assertThat(after(3 * HOLD, 3, 0, 0)).isZero();
        assertThat(after(3 * HOLD, 3, 0)).as("with one peer down").isZero();
        assertThat(after(3 * HOLD, 3)).as("cut off").isZero();
        assertThat(clock.ignoredMillis()).hasValue(jump);
        own = 0;
        assertThat(after(0, 3)).isZero();
        assertThat(clock.ignoredMillis()).isEmpty();
    }

    @Test
    void aJumpIsNotFollowedWithinTheMillisecondOfTheLastReading() {
        after(0, 3, 0, 0);
        own = DAY;
        assertThat(error()).isZero();
        assertThat(error()).as("read again").isZero();
    }

    @Test
    void aSmallStepIsFollowedAtOnce() {
        after(0, 3, 0, 0);
        own = 400;
        assertThat(error()).isEqualTo(400);
    }

    @Test
    void manySmallStepsAreOutvoted() {
        after(0, 3, 0, 0);
        for (own = 0; own < 60_000; own += 300) assertThat(after(100, 3, 0, 0)).isLessThanOrEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {DAY, -DAY})
    void aJumpOfAllClocksIsFollowedAtOnce(long jump) {
        after(0, 3, 0, 0);
        own = jump;
        assertThat(after(0, 3, jump, jump)).isEqualTo(jump);
    }

    @Test
    void aMajorityOverrulesTheOwnClockOnceItsJumpHasLasted() {
        after(0, 3, 0, 0);
        assertThat(after(HOLD - 100, 3, DAY, DAY)).isZero();
        assertThat(clock.isSettled()).isFalse();
        assertThat(after(100, 3, DAY, DAY)).isEqualTo(DAY);
        assertThat(clock.ignoredMillis()).hasValue(-DAY);
    }

    @Test
    void twoWrongClocksThatDisagreeAreNoMajority() {
        after(0, 3, 0, 0);
        assertThat(after(3 * HOLD, 3, DAY, 2 * DAY)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {DAY, -DAY})
    void aSingleNodeFollowsAJumpThatLasts(long jump) {
        after(0, 1);
        for (int round = 0; round < 3; round++) {
            own = jump;
            assertThat(after(HOLD - 100, 1)).isZero();
            own = 0;
            assertThat(after(0, 1)).isZero();
        }
        own = jump;
        assertThat(after(HOLD, 1)).isEqualTo(jump);
        assertThat(clock.isSettled()).isTrue();
    }

    @Test
    void aNodeThatStartsAheadTakesTheTimeOfTheFirstPeerThatItHears() {
        clock = start(DAY);
        after(HOLD, 0);
        after(HOLD, 5);
        assertThat(clock.isChecked()).isFalse();
        assertThat(after(0, 5, 0)).isZero();
        assertThat(clock.isChecked()).isTrue();
    }

    @Test
    void aNodeThatStartsBehindTakesTheTimeOfTheMajority() {
        clock = start(-DAY);
        assertThat(after(0, 3, 0, 0)).isZero();
    }

    @Test
    void aNodeThatStartsBesideAWrongPeerEndsWithTheMajority() {
        assertThat(after(0, 3, DAY)).isZero();
        assertThat(after(0, 3, -DAY)).isEqualTo(-DAY);
        assertThat(after(0, 3, -DAY, 0)).isZero();
    }

    @Test
    void lateHeartbeatsOutvoteNobody() {
        var late = new Span((START_MILLIS - 5_000) * 1_000, Span.UNBOUNDED);
        clock.look(new PeerClocks(3, List.of(late, late)));
        assertThat(clock.ignoredMillis()).isEmpty();
        clock.look(new PeerClocks(3, List.of(peer(0, 10_000), peer(0, 10_000))));
        assertThat(error()).isZero();
        for (long passed = 0; passed < 2 * HOLD; passed += 100) {
            elapsedMillis += 100;
            clock.look(new PeerClocks(3, List.of(late, late)));
        }
        assertThat(error()).isZero();
    }
}
