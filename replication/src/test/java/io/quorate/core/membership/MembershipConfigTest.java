package io.quorate.core.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MembershipConfigTest {
    private static MembershipConfig config(long millis, double threshold, int samples, int helpers) {
        return new MembershipConfig(Duration.ofMillis(millis), threshold, samples, helpers);
    }

    @Test
    void valuesAreTakenUpToTheirBounds() {
        assertThat(config(10, 1, 4, 1).helpers()).isEqualTo(1);
        assertThat(config(10_000, 100, 1_024, 16).helpers()).isEqualTo(16);
        assertThatThrownBy(() -> config(9, 1, 4, 1)).hasMessageStartingWith("heartbeat interval: 9 ms");
        assertThatThrownBy(() -> config(11_000, 1, 4, 1)).hasMessageStartingWith("heartbeat interval: 11000 ms");
        assertThatThrownBy(() -> config(10, 0.99, 4, 1)).hasMessageStartingWith("threshold: 0.99");
        assertThatThrownBy(() -> config(10, 100.01, 4, 1)).hasMessageStartingWith("threshold: 100.01");
        assertThatThrownBy(() -> config(10, Double.NaN, 4, 1)).hasMessageStartingWith("threshold: NaN");
        assertThatThrownBy(() -> config(10, 1, 3, 1)).hasMessageStartingWith("window: 3 samples");
        assertThatThrownBy(() -> config(10, 1, 1_025, 1)).hasMessageStartingWith("window: 1025 samples");
        assertThatThrownBy(() -> config(10, 1, 4, 0)).hasMessageStartingWith("helpers: 0");
        assertThatThrownBy(() -> config(10, 1, 4, 17)).hasMessageStartingWith("helpers: 17");
    }

    @Test
    void allTimesFollowFromTheHeartbeat() {
        MembershipConfig config = config(100, 1, 4, 1);
        assertThat(config.heartbeatIntervalNanos()).isEqualTo(100_000_000);
        assertThat(config.tickNanos()).isEqualTo(25_000_000);
        assertThat(config.ownGapMaxNanos()).isEqualTo(50_000_000);
        assertThat(config.deviationMinNanos()).isEqualTo(25_000_000);
        assertThat(config.probeTimeoutNanos()).isEqualTo(100_000_000);
    }
}
