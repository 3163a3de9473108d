package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FreshnessTest {
    private final Freshness freshness = new Freshness();

    @Test
    void withoutAMarkNothingIsKnown() {
        freshness.applied(100);
        assertThat(freshness.ageNanos(5)).isEmpty();
    }

    @Test
    void theAgeCountsFromTheMarkOnceAllBelowItIsApplied() {
        freshness.marked(10, 1_000, 9);
        assertThat(freshness.ageNanos(1_500)).isEmpty();
        freshness.applied(10);
        assertThat(freshness.ageNanos(1_500)).hasValue(500);
    }

    @Test
    void whoIsFarBehindReachesAnOldMarkAlthoughNewerOnesCome() {
        freshness.marked(10, 1_000, 0);
        freshness.marked(20, 2_000, 5);
        freshness.marked(30, 3_000, 9);
        freshness.applied(12);
        assertThat(freshness.ageNanos(4_000)).hasValue(3_000);
        freshness.applied(30);
        assertThat(freshness.ageNanos(4_000)).hasValue(1_000);
    }

    @Test
    void anotherStateIsNotAsFreshAsTheFormerOne() {
        freshness.marked(10, 1_000, 10);
        freshness.forget();
        freshness.applied(10);
        assertThat(freshness.ageNanos(1_500)).isEmpty();
    }

    @Test
    void aMomentIsReachedOnceAMarkOfItIs() {
        assertThat(freshness.isKnown()).isFalse();
        assertThat(freshness.isReached(0)).isFalse();
        freshness.marked(10, 1_000, 10);
        assertThat(freshness.isKnown()).isTrue();
        assertThat(freshness.isReached(999)).isTrue();
        assertThat(freshness.isReached(1_000)).isTrue();
        assertThat(freshness.isReached(1_001)).isFalse();
    }

    @Test
    void marksThatWereReachedOrForgottenDoNotComeBack() {
        freshness.marked(10, 1_000, 10);
        freshness.marked(20, 2_000, 10);
        freshness.applied(19);
        assertThat(freshness.isReached(2_000)).isFalse();
        freshness.marked(30, 3_000, 20);
        assertThat(freshness.isReached(2_000))
                .as("the oldest that was not reached")
                .isTrue();
        freshness.applied(30);
        assertThat(freshness.isReached(3_000)).isTrue();

        freshness.marked(40, 4_000, 30);
        freshness.forget();
        freshness.applied(50);
        assertThat(freshness.isKnown()).isFalse();
        freshness.marked(60, 6_000, 50);
        freshness.applied(59);
        assertThat(freshness.isKnown()).isFalse();
    }

    @Test
    void theNewestMarkCountsOnceAllBelowItIsApplied() {
        freshness.marked(10, 1_000, 0);
        freshness.marked(20, 2_000, 0);
        freshness.applied(20);
        assertThat(freshness.isReached(2_000)).isTrue();
        freshness.marked(30, 3_000, 20);
        assertThat(freshness.isReached(2_000)).isTrue();
    }

    @Test
    void afterAnOldMarkTheNextIsTheNewestOfThatTime() {
        freshness.marked(10, 1_000, 0);
        freshness.marked(30, 3_000, 0);
        freshness.applied(12);
        freshness.marked(40, 4_000, 12);
        freshness.applied(30);
        assertThat(freshness.isReached(3_000)).isTrue();
    }
}
