package io.quorate.core.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentCountTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void eventsAreForgottenAfterAMinuteButStayInTheTotal() {
        var count = new RecentCount();
        assertThat(count.lastMinute(-5 * SECOND)).isZero();
        count.add(-5 * SECOND);
        count.add(12 * SECOND);
        count.add(13 * SECOND);
        assertThat(count.lastMinute(39 * SECOND)).isEqualTo(3);
        assertThat(count.lastMinute(61 * SECOND)).isEqualTo(2);
        assertThat(count.lastMinute(500 * SECOND)).isZero();
        assertThat(count.total()).isEqualTo(3);
    }
}
