package io.quorate.sim.cluster.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LoadTrialTest {
    /// From 17 nodes on, most heartbeats have no rows.
    @Test
    @Tag("slow")
    @Tag("seeds")
    void aLargerClusterDoesHardlyMoreForAWriteAndRepairsSooner() {
        var nine = new LoadTrial(9);
        LoadTrial.Work small = nine.writes();
        Duration repair = nine.repair();
        var more = new LoadTrial(Soak.count(21, 36));
        LoadTrial.Work large = more.writes();

        assertThat(small.frames()).isBetween(1.0, 5.0);
        assertThat(small.syncs()).isBetween(0.1, 3.0);
        assertThat(large.frames()).isLessThan(1.5 * small.frames());
        assertThat(large.syncs()).isLessThan(1.5 * small.syncs());
        assertThat(more.repair()).isPositive().isLessThan(repair);
    }
}
