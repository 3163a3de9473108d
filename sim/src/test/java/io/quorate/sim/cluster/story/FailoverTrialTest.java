package io.quorate.sim.cluster.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sim.cluster.story.FailoverTrial.Failover;
import io.quorate.sim.cluster.story.FailoverTrial.Trouble;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// All times are simulated, so these figures are the same on every machine.
class FailoverTrialTest {
    @Test
    void writesGoOnSoonAfterEachLeadersDeath() {
        List<Failover> failovers = FailoverTrial.crashes(7, 3, 8);
        assertThat(failovers)
                .hasSize(8)
                .allSatisfy(one -> assertThat(one.millis()).isBetween(1.0, 1_000.0));
    }

    @ParameterizedTest
    @EnumSource(Trouble.class)
    @Tag("seeds")
    void oneNodeInTroubleChangesEachLeaderOnceAtMost(Trouble trouble) {
        assertThat(FailoverTrial.leaderChangesMax(7, 3, trouble)).isLessThanOrEqualTo(1);
    }
}
