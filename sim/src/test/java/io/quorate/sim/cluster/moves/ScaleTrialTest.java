package io.quorate.sim.cluster.moves;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScaleTrialTest {
    @Test
    void aNodeOfALargeClusterComesAndGoesWithItsShareOfTheCopies() {
        List<ScaleTrial.Step> steps = new ArrayList<>();
        new ScaleTrial(100, 1_024, () -> 0).run(steps::add);
        int share = 3 * 1_024 / 100;
        assertThat(steps).hasSize(4).allMatch(step -> step.replicasMax() < 2 * share);
        assertThat(steps.subList(1, 4)).allMatch(step -> step.copyCount() < 2 * share);
        assertThat(steps.get(1).copyCount()).isPositive();
    }
}
