package io.quorate.bench.cores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ScalingTest {
    @Test
    void aPredictionFollowsAmdahlsLaw() {
        var scaling = new Scaling(2, 1.6);
        assertThat(scaling.serialShare()).isCloseTo(0.25, within(1e-9));
        assertThat(scaling.predicted(2)).isCloseTo(1.6, within(1e-9));
        assertThat(scaling.predicted(8)).isCloseTo(32.0 / 11, within(1e-9));
    }

    @Test
    void noisePredictsNeitherMoreThanAllCoresNorALoss() {
        assertThat(new Scaling(2, 2.1).predicted(8)).isEqualTo(8);
        assertThat(new Scaling(2, 0.9).predicted(8)).isEqualTo(1);
    }
}
