package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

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
}
