package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Limits and time-outs at the bounds of their ranges.
class SettingsTest {
    private static ElectionConfig election(long timeoutMillis, long heartbeatMicros) {
        return new ElectionConfig(Duration.ofMillis(timeoutMillis), Duration.ofNanos(heartbeatMicros * 1_000));
    }

    @Test
    void anElectionsTimesAreTakenUpToTheirBounds() {
        assertThat(election(100, 1_000).timeoutNanos()).isEqualTo(100_000_000);
        assertThat(election(60_000, 20_000_000).heartbeatNanos()).isEqualTo(20_000_000_000L);
        assertThatThrownBy(() -> election(99, 1_000)).hasMessageContaining("election time-out: 99 ms");
        assertThatThrownBy(() -> election(61_000, 1_000)).hasMessageContaining("election time-out: 61000 ms");
        assertThatThrownBy(() -> election(100, 999)).hasMessageContaining("heartbeat: 0 ms");
        assertThatThrownBy(() -> election(60_000, 20_000_001)).hasMessageContaining("heartbeat: 20000 ms");
    }

    @Test
    void limitsAreTakenUpToTheirBounds() {
        assertThat(new LogLimits(1, 1, 1, 0).viewBytesMax()).isZero();
        assertThatThrownBy(() -> new LogLimits(0, 1, 1, 0)).hasMessageContaining("appendBytesMax: 0");
        assertThatThrownBy(() -> new LogLimits(2, 1, 1, 0)).hasMessageContaining("windowBytesMax: 1");
        assertThatThrownBy(() -> new LogLimits(1, 1, 0, 0)).hasMessageContaining("chunkBytesMax: 0");
        assertThatThrownBy(() -> new LogLimits(1, 1, 1, -1)).hasMessageContaining("viewBytesMax: -1");
    }
}
