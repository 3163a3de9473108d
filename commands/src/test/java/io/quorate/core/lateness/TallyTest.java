package io.quorate.core.lateness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TallyTest {
    private static final long NOW_MILLIS = 1_700_000_000_000L;
    private static final long NOW = HybridTime.of(NOW_MILLIS, 0);

    @Test
    void aPercentileIsNeverTooLowAndAtMostOneThirtySecondTooHigh() {
        var random = new Random(1);
        long[] delays = LongStream.generate(() -> random.nextLong(1L << random.nextInt(48)))
                .limit(1_000)
                .toArray();
        var histogram = new Delays();
        for (long delay : delays) histogram.record(delay);
        long[] sorted = LongStream.of(delays).sorted().toArray();
        for (int percent = 1; percent <= 100; percent++) {
            long exact = sorted[10 * percent - 1];
            assertThat(histogram.percentileMillis(percent)).isBetween(exact, exact + exact / 32);
        }
        assertThat(histogram.maxMillis()).isEqualTo(sorted[999]);
    }

    @Test
    void theResultDoesNotDependOnOrderOrPieces() {
        var whole = new Tally();
        var pieces = List.of(new Tally(), new Tally());
        for (long i = 0; i < 100; i++) whole.count(NOW_MILLIS - i * i * 99_999, NOW, i);
        for (long i = 99; i >= 0; i--) pieces.get((int) (i % 2)).count(NOW_MILLIS - i * i * 99_999, NOW, i);
        var merged = new Tally();
        for (Tally piece : pieces) merged.add(piece.encoded());
        assertThat(merged.dayCount()).isGreaterThan(10);
        assertThat(merged.encoded()).isEqualTo(whole.encoded());
    }

    @Test
    void rowsWithoutATimeAreCountedAndRowsFromTheFutureAreNotLate() {
        var tally = new Tally();
        tally.count(EventTime.NONE, NOW, 1);
        tally.count(-1, 0, 2);
        tally.count(NOW_MILLIS + 1_000, NOW, 3);
        assertThat(tally.rowCount()).isEqualTo(3);
        assertThat(tally.withoutEventCount()).isEqualTo(1);
        assertThat(tally.days()).extracting(Tally.Day::date).containsExactly("1969-12-31", "2023-11-14");
        assertThat(tally.delays().count()).isEqualTo(1);
        assertThat(tally.delays().maxMillis()).isZero();
    }

    /// Jobs keep digests from one run to the next, also across an upgrade.
    @Test
    void theRuleOfDigestsStays() {
        var tally = new Tally();
        tally.count(0, NOW, Digest.of(Digest.of(new byte[] {'k'}), new byte[] {'v'}));
        assertThat(tally.days().getFirst().digest()).isEqualTo("2d649d6aaf00a342");
    }
}
