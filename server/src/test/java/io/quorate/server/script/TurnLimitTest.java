package io.quorate.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CutShort;
import org.junit.jupiter.api.Test;

class TurnLimitTest {
    private static final long MILLI = 1_000_000;

    private long processorNanos = 700 * MILLI;
    private final TurnLimit limit = new TurnLimit(() -> processorNanos);

    @Test
    void aRunEndsAfterItsProcessorTimeAndNotAfterAPause() {
        assertThat(limit.endAfter(50 * MILLI, 0)).isNull();
        processorNanos += 7 * MILLI;
        assertThat(limit.endAfter(900 * MILLI, 0)).isNull();
        processorNanos += 2 * MILLI;
        assertThat(limit.endAfter(902 * MILLI, 0)).isInstanceOf(CutShort.class);
    }

    @Test
    void aRunEndsBeforeWorkThatWouldOutlastTheTurn() {
        assertThat(limit.endAfter(0, 11 * MILLI)).isInstanceOf(CutShort.class);
    }

    @Test
    void withoutAClockOfTheThreadAllTimeCounts() {
        processorNanos = -1;
        assertThat(limit.endAfter(9 * MILLI, 0)).isNull();
        assertThat(limit.endAfter(11 * MILLI, 0)).isInstanceOf(CutShort.class);
    }
}
