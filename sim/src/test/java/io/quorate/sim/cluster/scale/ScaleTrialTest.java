package io.quorate.sim.cluster.scale;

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
        assertThat(steps).hasSize(5).allMatch(step -> step.replicasMax() < 2 * share);
        assertThat(steps.subList(1, 4)).allMatch(step -> step.copyCount() < 2 * share);
        assertThat(steps.get(1).copyCount()).isPositive();

        // All nodes send at once for the one that is removed, but the new one receives only eight copies at a time.
        assertThat(steps.get(3).rounds()).isLessThan(steps.get(1).rounds());
    }

    @Test
    void theBalancerBringsTheFullestNodeWithinATenthOfTheMean() {
        assertThat(new ScaleTrial(100, 1_024, () -> 0).fullestOnceBalanced()).isBetween(1.0, 1.1);
    }
}
