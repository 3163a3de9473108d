package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Incarnation;
import io.quorate.core.membership.Row;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.membership.Sight;
import io.quorate.core.node.Pulse;
import io.quorate.server.net.WallClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The heartbeats of a node whose shard's thread is busy.
class StandInTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId ONE = new NodeId(2);
    private static final NodeId OTHER = new NodeId(3);
    private static final long TICK_NANOS = 50_000_000;

    private final List<NodeId> beaten = new ArrayList<>();
    private final StandIn standIn = new StandIn(
            (to, _, isUrgent) -> {
                assertThat(isUrgent).isTrue();
                beaten.add(to);
            },
            new WallClock());

    private void beat(long nowNanos) {
        var opinions = List.of(
                new Opinion(ONE, new Incarnation(1, 0), Sight.HEARD),
                new Opinion(OTHER, new Incarnation(1, 0), Sight.HEARD));
        standIn.beat(new Pulse(new Row(SELF, new Incarnation(1, 0), 1, opinions), nowNanos));
    }

    /// Simulates the time since time 0, when the shard's thread has last shown that it is alive.
    private void passTime(long nanos) {
        beat(0);
        for (long now = 0; now <= nanos; ) now += standIn.tick(now, 0);
    }

    @Test
    void theStandInSleepsUntilAHeartbeatCanBeLate() {
        beat(0);
        assertThat(standIn.tick(TICK_NANOS, 0)).isEqualTo(StandIn.LATE_NANOS - TICK_NANOS);
        beat(2 * TICK_NANOS);
        assertThat(standIn.tick(StandIn.LATE_NANOS, 0)).isEqualTo(2 * TICK_NANOS);
        assertThat(beaten).isEmpty();
        standIn.tick(StandIn.LATE_NANOS + 2 * TICK_NANOS, 0);
        assertThat(beaten).containsExactly(ONE, OTHER);
    }

    @Test
    void aThreadThatIsOnTimeBeatsItself() {
        passTime(StandIn.LATE_NANOS - 1);
        assertThat(beaten).isEmpty();
    }

    @Test
    void aThreadThatIsBusyIsStoodInForTowardsEverybody() {
        passTime(10 * Pulse.INTERVAL_NANOS);
        assertThat(beaten).hasSizeBetween(2 * 9, 2 * 10).containsOnly(ONE, OTHER);
    }

    @Test
    void aThreadThatStandsStillForVeryLongFallsSilent() {
        passTime(StandIn.STUCK_NANOS);
        int count = beaten.size();
        for (int i = 1; i < 100; i++) standIn.tick(StandIn.STUCK_NANOS + i * TICK_NANOS, 0);
        assertThat(beaten).hasSize(count);
    }
}
