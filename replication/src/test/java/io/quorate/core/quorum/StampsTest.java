package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Stamp;
import io.quorate.core.time.HybridTime;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class StampsTest {
    private static final long NOW = 1_800_000_000_000L;

    private long wallMillis = NOW;
    private final Stamps stamps = new Stamps(new ProcessId(new NodeId(1), 1), () -> wallMillis, 500);

    @Test
    void theClockFollowsANearTimeAndNoFarOne() {
        assertThat(stamps.follow(HybridTime.of(NOW + 400, 0))).isTrue();
        assertThat(stamps.next().time()).isGreaterThan(HybridTime.of(NOW + 400, 0));
        long far = HybridTime.of(NOW + 600_000, 0);
        assertThat(stamps.follow(far)).isFalse();
        assertThat(stamps.above(far).time()).isGreaterThan(far);
        assertThat(stamps.next().time()).isLessThan(far);
    }

    /// The clock reaches times that were issued early, above the stamp of a clock that was ahead.
    @Test
    void noStampIsIssuedTwice() {
        var random = new SplittableRandom(7);
        var issued = new TreeSet<Stamp>();
        int count = 20_000;
        for (int i = 0; i < count; i++) {
            if (random.nextInt(50) == 0) wallMillis += random.nextInt(2_000) - 500;
            long time = HybridTime.of(wallMillis + random.nextInt(5_000), random.nextInt(4));
            issued.add(random.nextBoolean() ? stamps.next() : stamps.above(time));
        }
        assertThat(issued).hasSize(count);
    }
}
