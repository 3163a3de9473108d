package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompactionPaceTest {
    private static final long MIB = 1 << 20;

    @Test
    void lightWritesOnBusyProcessorsSlowACompactionButLeaveItFasterThanThey() {
        assertThat(CompactionPace.rate(MIB / 2, 12, 256 * MIB, 0.9)).isBetween(2 * MIB, 8 * MIB);
    }

    @Test
    void freeProcessorsHeavyWritesAndAFullLevel0LiftTheLimit() {
        assertThat(List.of(
                        CompactionPace.rate(MIB / 2, 12, 256 * MIB, 0.5),
                        CompactionPace.rate(MIB / 2, 12, 256 * MIB, -1),
                        CompactionPace.rate(8 * MIB, 12, 256 * MIB, 0.9),
                        CompactionPace.rate(MIB / 2, RocksDatabase.LEVEL_0_FILES_MAX - 4, 256 * MIB, 0.9),
                        CompactionPace.rate(MIB / 2, 12, 1024 * MIB, 0.9)))
                .containsOnly(CompactionPace.UNLIMITED);
    }

    @Test
    void aWritePausesByItsSizeAndTwiceAsLongWithEachFileButNeverAboveTwoSeconds() {
        assertThat(pauseMillis(18, 1)).isZero();
        assertThat(pauseMillis(19, 1.0 / 16)).isEqualTo(125);
        assertThat(pauseMillis(19, 1.0 / 8)).isEqualTo(250);
        assertThat(pauseMillis(21, 1.0 / 8)).isEqualTo(1_000);
        assertThat(pauseMillis(1_000, 3)).isEqualTo(2_000);
    }

    @Test
    void writesPauseOnlyWhileCompactionsHaveNoLimit() {
        for (int files = 0; files <= RocksDatabase.LEVEL_0_FILES_MAX; files++) {
            boolean isUnlimited = CompactionPace.rate(MIB / 2, files, MIB, 0.9) == CompactionPace.UNLIMITED;
            assertThat(pauseMillis(files, 1) > 0).as("%d files", files).isEqualTo(isUnlimited);
        }
    }

    private static long pauseMillis(int level0Files, double bufferShare) {
        return Duration.ofNanos(CompactionPace.pauseNanos(level0Files, bufferShare))
                .toMillis();
    }
}
