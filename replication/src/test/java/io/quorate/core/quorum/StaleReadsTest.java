package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.core.table.LeaderlessFigures;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StaleReadsTest {
    private static final int READS = 20_000;
    private static final double PRECISION = 0.015;
    private static final long MILLI = 1_000_000;

    private static TimedWrite write(long ackNanos, long first, long second) {
        return new TimedWrite(ackNanos, new long[] {first, second}, new boolean[2]);
    }

    private static LeaderlessFigures predicted(int readers, TimedWrite... writes) {
        var figures = new LeaderlessFigures();
        new StaleReads(List.of(writes), readers, new SplittableRandom(1)).predict(READS, figures);
        return figures;
    }

    @Test
    void aWriteThatAllHaveWhenItIsAcknowledgedIsNeverMissed() {
        assertThat(predicted(1, write(10 * MILLI, MILLI, MILLI)).predictedShare())
                .isZero();
    }

    /// Two equal delays: each comes first in half of the cases. One of three reads asks the coordinator itself.
    @Test
    void aReadThatRacesWithTheWriteLosesInHalfOfTheCases() {
        assertThat(predicted(1, write(0, MILLI, MILLI)).predictedShare()).isCloseTo(1 / 3.0, within(PRECISION));
    }

    /// The slow replica has the write after 0 to 100 ms, nearly always too late for a read; one of three asks it.
    @Test
    void aDistantReplicaIsStaleForTheTimeOfTheWay() {
        LeaderlessFigures figures = predicted(1, write(MILLI / 2, MILLI / 10, 100 * MILLI));
        assertThat(figures.predictedShare()).isCloseTo(1 / 3.0, within(PRECISION));
        assertThat(figures.foundAfterMicros(0.999)).isBetween(95_000L, 100_000L);
        assertThat(figures.foundAfterMicros(0.5)).isZero();
    }

    /// Of the three pairs of replicas, one lacks the coordinator, and misses if both of its replicas do: 1/2 * 1/2
    /// * 1/3.
    @Test
    void aReadOfTwoReplicasMissesOnlyWhatBothLack() {
        assertThat(predicted(2, write(0, MILLI, MILLI)).predictedShare()).isCloseTo(1 / 12.0, within(PRECISION));
    }

    @Test
    void aReplicaThatHasConfirmedTheWriteIsNeverStale() {
        var confirmed = new TimedWrite(0, new long[] {MILLI, MILLI}, new boolean[] {true, false});
        assertThat(predicted(1, confirmed).predictedShare()).isCloseTo(1 / 6.0, within(PRECISION));
    }

    @Test
    void aReplicaThatCannotBeReachedIsNotRead() {
        assertThat(predicted(1, write(0, MILLI, TimedWrite.NOT_ASKED)).predictedShare())
                .isCloseTo(1 / 4.0, within(PRECISION));
    }
}
