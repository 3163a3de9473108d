package io.quorate.bench.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.bench.CapturedRunner;
import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Estimate;
import io.quorate.bench.load.Turns;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostTest {
    private static final Aim ACL = Aim.of(Aim.Figure.VALUE, Aim.Relation.NOT_CLEARLY_ABOVE, 1);

    private final CapturedRunner run = new CapturedRunner(Path.of("."));

    @Test
    void aCostOfHalfAPercentIsFoundUnderDriftNoiseAndPauses() {
        Estimate cost = Estimate.median(CostBenchmark.losses(List.of(round(0.5, 4_000))));

        assertThat(cost.value()).isCloseTo(0.5, within(0.3));
        assertThat(cost.low()).isBetween(0.0, 0.5);
        assertThat(cost.high()).isBetween(0.5, 1.0);
    }

    @ParameterizedTest
    @CsvSource({"0.2,1000,met,true", "1,20,unclear: measure longer,true", "3,1000,MISSED,false"})
    void anAimIsMetOrMissedOnlyByTheWholeInterval(double percent, int pairs, String met, boolean isGood)
            throws Exception {
        run.runner.add(CostBenchmark.cost("ACL", "quorate", List.of(round(percent, pairs))), ACL);

        assertThat(run.finish()).isEqualTo(isGood);
        assertThat(run.report()).contains("| <= 1 % lost " + met + " |");
    }

    @Test
    void aRowWithErrorsMeetsNoAim() throws Exception {
        var refused = new Turns.Result(round(0, 100).pairs(), new TreeMap<>(Map.of("GET: -NOPERM", 7L)));
        run.runner.add(CostBenchmark.cost("ACL", "quorate", List.of(refused)), ACL);

        assertThat(run.finish()).isFalse();
        assertThat(run.report()).contains("<= 1 % lost MISSED", "{GET: -NOPERM=7}");
    }

    /// The machine's speed drifts by a fifth, each turn is off by 3 %, and every fiftieth turn has a long
    /// pause.
    private static Turns.Result round(double percent, int pairCount) {
        var random = new Random(1);
        List<Turns.Pair> pairs = IntStream.range(0, pairCount)
                .mapToObj(i -> {
                    double nanos = 20e6 * (1 + 0.2 * Math.sin(i / 50.0));
                    return new Turns.Pair(turn(nanos, random), turn(nanos / (1 - percent / 100), random));
                })
                .toList();
        return new Turns.Result(pairs, new TreeMap<>());
    }

    private static Turns.Turn turn(double nanos, Random random) {
        double pause = random.nextInt(50) == 0 ? 100e6 : 0;
        Duration elapsed = Duration.ofNanos((long) (nanos * (1 + 0.03 * random.nextGaussian()) + pause));
        return new Turns.Turn(2_000, elapsed, elapsed);
    }
}
