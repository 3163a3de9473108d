package io.quorate.core.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Collections;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        assertThat(pace.keysOfShortPage(2_000)).isEqualTo(100);
        assertThat(pace.keysOfShortPage(7)).isEqualTo(7);

        serve(0, 100);
        assertThat(pace.keysOfShortPage(2_000)).isEqualTo(2_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 30000", "4, 30000", "64, 30000", "1, 500", "16, 1000"})
    void theRateHoldsForAnyNumberOfReaders(int readerCount, long keysPerSecond) {
        pace.limitTo(keysPerSecond);
        serve(50, 100);
        var resumeNanos = new PriorityQueue<>(Collections.nCopies(readerCount, 0L));
        long keyCount = 0;
        int seconds = 100;
        for (int millis = 0; millis < seconds * 1_000; millis++) {
            serve(1, 1);
            while (resumeNanos.element() <= nanos.get()) {
                resumeNanos.remove();
                int keysOfPage = pace.keysOfPage(2_000);
                long pauseMicros = pace.afterPage(keysOfPage);
                assertThat(pauseMicros).isBetween(1L, 500_000L);
                resumeNanos.add(nanos.get() + 1_000 * pauseMicros);
                keyCount += keysOfPage;
            }
        }
        assertThat(keyCount / seconds).isCloseTo(keysPerSecond, withinPercentage(5));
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
        assertThat(pace.keysOfShortPage(1_000)).isEqualTo(1_000);
        assertThat(pace.afterPage(1_000)).isZero();
    }
}
