package io.quorate.core.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PaceTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Pace pace = new Pace(nanos::get);

    private void serve(int requestCount, long millis) {
        for (int i = 0; i < requestCount; i++) pace.onRequest();
        nanos.addAndGet(millis * 1_000_000);
    }

    @Test
    void readersShareTheRateWhileOthersAreServedAndRunFreeAfterwards() {
        pace.limitTo(100_000);
        serve(50, 100);
        assertThat(pace.afterPage(1_000)).isEqualTo(10_000);
        assertThat(pace.afterPage(1_000)).isEqualTo(20_000);

        serve(0, 100);
        assertThat(pace.afterPage(1_000)).isZero();
    }

    @Test
    void pagesAreShortFromTheFirstOneWhileOthersAreServed() {
        pace.limitTo(100_000);
        serve(50, 100);
        assertThat(pace.keysOfPage(2_000)).isEqualTo(100);
        assertThat(pace.keysOfPage(7)).isEqualTo(7);

        serve(0, 100);
        assertThat(pace.keysOfPage(2_000)).isEqualTo(2_000);
    }

    @Test
    void aMonitorDoesNotMakeANodeBusy() {
        pace.limitTo(100_000);
        serve(60, 60_000);
        assertThat(pace.afterPage(1_000)).isZero();
    }

    @Test
    void aRateOfZeroIsNoLimit() {
        pace.limitTo(0);
        serve(50, 100);
        assertThat(pace.keysOfPage(1_000)).isEqualTo(1_000);
        assertThat(pace.afterPage(1_000)).isZero();
    }
}
