package io.quorate.core.clocks;

import static io.quorate.core.clocks.ClockedNodes.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.ClockReading;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockSurveyTest {
    private static final long TEN_MINUTES_MICROS = 600_000_000;
    private static final long ALLOWED_MICROS = 500_000;

    /// 17 s a day.
    private static final long DRIFT_PPM = 197;

    private static final NodeId N1 = new NodeId(1);
    private static final NodeId N2 = new NodeId(2);
    private static final NodeId N3 = new NodeId(3);

    private final ClockedNodes nodes = new ClockedNodes(3);

    /// Asks a node, and checks that each pair is measured and that the truth lies within the bound.
    private ClockTable checked(int asked) {
        long beganNanos = nodes.nowNanos();
        ClockTable table = nodes.ask(asked);
        for (var from : nodes.all) {
            for (var to : nodes.all) {
                if (from == to) continue;
                ClockReading reading = table.reading(from.id, to.id).orElseThrow();
                long driftMicros =
                        Math.abs(to.driftPpm - from.driftPpm) * (nodes.nowNanos() - beganNanos) / 1_000_000_000;
                assertThat(reading.offsetMicros())
                        .as("%s to %s", from.id, to.id)
                        .isCloseTo(
                                to.trueWallMicros() - from.trueWallMicros(),
                                within(reading.errorMicros() + driftMicros));
            }
        }
        return table;
    }

    @Test
    void underAsymmetricDelayTheTruthIsAtTheEdgeOfABoundOfHalfTheRoundTrip() {
        nodes.node(2).delayNanos = 80 * MILLI;
        nodes.node(2).aheadMicros = 7_000;
        nodes.run(1_000);

        for (int asked = 1; asked <= 3; asked++) {
            ClockReading reading = checked(asked).reading(N1, N2).orElseThrow();

            assertThat(reading.errorMicros()).isBetween(40_000L, 40_500L);
            assertThat(reading.offsetMicros()).isCloseTo(7_000 - 40_000L, within(200L));
        }
    }

    /// The small jumps are smaller than the bound: only a new measurement shows them.
    @ParameterizedTest
    @ValueSource(longs = {TEN_MINUTES_MICROS, -TEN_MINUTES_MICROS, -1_000_000, 30_000, -30_000, 900, -900})
    void theBoundHoldsRightAfterAJumpAndWithDrift(long jumpMicros) {
        nodes.node(2).delayNanos = 80 * MILLI;
        nodes.node(2).driftPpm = DRIFT_PPM;
        nodes.node(3).driftPpm = -DRIFT_PPM;
        nodes.node(3).jitterNanos = 20 * MILLI;
        nodes.run(1_000);

        for (int round = 0; round < 45; round++) {
            nodes.run(7L * round);
            nodes.node(1 + round % 3).aheadMicros += jumpMicros;
            checked(1 + round / 3 % 3);
        }
    }

    @Test
    void theDriftIsFoundAndAJumpDoesNotCountAsDrift() {
        nodes.node(2).driftPpm = DRIFT_PPM;
        nodes.run(1_000);
        assertThat(checked(3).reading(N1, N2).orElseThrow().drift()).isEmpty();

        for (long jumpMicros : new long[] {0, -1_000_000}) {
            nodes.node(2).aheadMicros += jumpMicros;
            nodes.run(60_000);
            ClockTable table = checked(3);

            var drift = table.reading(N1, N2).flatMap(ClockReading::drift).orElseThrow();
            assertThat(drift.ppm()).isCloseTo(DRIFT_PPM, within(drift.errorPpm()));
            assertThat(drift.errorPpm()).isLessThan(10);
            var back = table.reading(N2, N1).flatMap(ClockReading::drift).orElseThrow();
            assertThat(back.ppm()).isCloseTo(-DRIFT_PPM, within(back.errorPpm()));
        }
    }

    @Test
    void aClockThatDiffersFromAMajorityIsWrongWhicheverNodeIsAsked() {
        nodes.node(2).aheadMicros = -TEN_MINUTES_MICROS;

        for (int asked = 1; asked <= 3; asked++) {
            ClockTable table = checked(asked);

            assertThat(table.wrongByMicros(N2, ALLOWED_MICROS).orElseThrow())
                    .isCloseTo(-TEN_MINUTES_MICROS, within(1_000L));
            assertThat(table.wrongByMicros(N1, ALLOWED_MICROS)).isEmpty();
            assertThat(table.wrongByMicros(N3, ALLOWED_MICROS)).isEmpty();
        }
    }

    @Test
    void aDeadSpareDoesNotHideAWrongClock() {
        var four = new ClockedNodes(4);
        for (var node : four.all) node.membership.setSpares(new TreeSet<>(List.of(new NodeId(4))));
        four.node(4).isDown = true;
        four.node(2).aheadMicros = TEN_MINUTES_MICROS;
        assertThat(four.ask(1).wrongByMicros(N2, ALLOWED_MICROS)).isPresent();
        assertThat(four.node(2).membership.skewMicros(ALLOWED_MICROS)).isPresent();
    }

    @Test
    void aSlowLinkMakesNoClockWrong() {
        nodes.node(2).delayNanos = 1_200 * MILLI;
        nodes.run(5_000);

        ClockTable table = checked(1);

        assertThat(table.reading(N1, N2).orElseThrow().offsetMicros()).isLessThan(-ALLOWED_MICROS);
        assertThat(table.wrongByMicros(N2, ALLOWED_MICROS)).isEmpty();
    }

    @Test
    void aNodeThatIsDownIsSilentAndTwoOthersCannotOutvoteEachOther() {
        nodes.run(1_000);
        nodes.node(3).isDown = true;
        nodes.node(2).aheadMicros = TEN_MINUTES_MICROS;

        ClockTable table = nodes.ask(1);

        assertThat(table.nodes()).filteredOn(table::isSilent).containsExactly(N3);
        assertThat(table.reading(N1, N3)).as("a measurement from before").isEmpty();
        assertThat(table.leadMicros(N2, N1, ALLOWED_MICROS).orElseThrow()).isPositive();
        assertThat(table.wrongByMicros(N1, ALLOWED_MICROS)).isEmpty();
        assertThat(table.wrongByMicros(N2, ALLOWED_MICROS)).isEmpty();
    }

    @Test
    void lostQuestionsAndAnswersAreRepeatedForALimitedTime() {
        nodes.node(1).lossCount = 3;
        nodes.node(2).lossCount = 2;
        checked(1);

        nodes.node(2).lossCount = Integer.MAX_VALUE;
        assertThat(nodes.ask(1).isSilent(N2)).isTrue();
    }

    @Test
    void aRequestDuringASurveyWaitsForTheNextOne() {
        nodes.run(1_000);
        List<ClockTable> tables = new ArrayList<>();
        nodes.node(1).survey.ask(tables::add);
        nodes.run(50);
        nodes.node(1).survey.ask(tables::add);
        nodes.node(1).survey.ask(tables::add);

        nodes.run(1_000);

        assertThat(tables).hasSize(3);
        assertThat(tables.get(1)).isNotSameAs(tables.get(0)).isSameAs(tables.get(2));
    }
}
