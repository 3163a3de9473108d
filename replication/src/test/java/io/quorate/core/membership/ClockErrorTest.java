package io.quorate.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The exact bound on the error of a clock offset, and the measurement that is kept.
class ClockErrorTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /// Offset of the peer's clock, microseconds.
    private static final long AHEAD = 7_000_000;

    /// A measurement at second 1, with an offset that is known except for the error.
    private static ClockOffset measured(long offsetMicros, long roundTripMillis) {
        long halfMicros = roundTripMillis * 500;
        return ClockOffset.measured(offsetMicros - halfMicros, 0, roundTripMillis * MILLI, 0, SECOND);
    }

    @Test
    void theErrorIsHalfOfTheRoundTripAndTheDriftMeanwhileAndSince() {
        ClockOffset offset = ClockOffset.measured(AHEAD, 0, 10 * MILLI, 990 * MILLI, SECOND);
        assertThat(offset.offsetMicros()).isEqualTo(AHEAD + 5_000);
        // 5 ms, 2 us for the readings, and 1 ms for a second of drift.
        assertThat(offset.errorMicros(SECOND)).isEqualTo(6_002);
        assertThat(offset.errorMicros(3 * SECOND)).isEqualTo(8_002);
        assertThat(offset.errorMicros(0)).as("a time before the measurement").isEqualTo(6_002);
    }

    @Test
    void ofEquallyGoodMeasurementsTheNewerOneIsKept() {
        ClockOffset older = measured(AHEAD, 10);
        ClockOffset newer = measured(AHEAD, 10);
        assertThat(older.improvedBy(newer)).isSameAs(newer);
    }

    @Test
    void aWorseMeasurementIsKeptOnlyIfTheErrorsDoNotExplainTheDifference() {
        ClockOffset good = measured(AHEAD, 10);
        long errors = good.errorMicros(SECOND) + measured(AHEAD, 40).errorMicros(SECOND);
        ClockOffset explained = measured(AHEAD + errors, 40);
        ClockOffset contradicting = measured(AHEAD + errors + 1, 40);
        assertThat(good.improvedBy(explained)).isSameAs(good);
        assertThat(good.improvedBy(contradicting)).isSameAs(contradicting);
    }
}
