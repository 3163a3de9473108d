package io.quorate.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScaleBenchmarkTest {
    @Test
    void theFitFindsTheLawBehindItsPointsAndIsReadBack() {
        var law = new Scalability(0.8, 0.02, 0.0001);
        Map<Integer, Double> works =
                Stream.of(6, 9, 36, 100).collect(Collectors.toMap(nodes -> nodes, nodes -> law.workOf(nodes)));

        assertThat(Scalability.parse("Fit of the universal " + Scalability.fit(works) + "\r\n"))
                .contains(law);
    }

    @Test
    void aCostThatFallsPromisesNoMoreThanALinearGain() {
        Scalability fit = Scalability.fit(Map.of(6, 4.0, 9, 6.5, 36, 30.0));

        assertThat(fit.sigma()).isZero();
        assertThat(fit.kappa()).isZero();
        assertThat(Scalability.fit(Map.of(9, 6.3)).gamma()).isCloseTo(0.7, within(1e-9));
    }

    @Test
    void aMissedMustFailsTheRunAndAMissedAimDoesNot(@TempDir Path folder) throws IOException {
        var text = new ByteArrayOutputStream();
        var out = new PrintStream(text, true, StandardCharsets.UTF_8);
        var options = new ScaleOptions("none", List.of(0), List.of(9, 100), 1, 1, 0, Duration.ofSeconds(1), folder);

        assertThat(new ScaleBenchmark(options, new Growing(1.2), out, out).run())
                .isTrue();
        assertThat(text.toString(StandardCharsets.UTF_8))
                .contains("1.10 missed")
                .doesNotContain("MISSED");
        assertThat(new ScaleBenchmark(options, new Growing(1.6), out, out).run())
                .isFalse();
        assertThat(text.toString(StandardCharsets.UTF_8)).contains("1.50 MISSED");
    }

    @Test
    void theLargestRealSizeIsSimulatedTooIfThePredictionGoesBeyondIt() {
        assertThat(simulatedBeside(List.of(3, 6), List.of(9, 100))).containsExactly(6, 9, 100);
        assertThat(simulatedBeside(List.of(3, 9), List.of(9, 100))).containsExactly(9, 100);
        assertThat(simulatedBeside(List.of(3, 9), List.of(6))).containsExactly(6);
        assertThat(simulatedBeside(List.of(3, 9), List.of(0))).isEmpty();
    }

    private static List<Integer> simulatedBeside(List<Integer> real, List<Integer> simulated) {
        var options = new ScaleOptions("none", real, simulated, 1, 1, 0, Duration.ofSeconds(1), Path.of("unused"));
        return options.simulatedCounts();
    }

    /// @param frames those of a write at 100 nodes, where it has one at 9
    private record Growing(double frames) implements ScaleBenchmark.Simulator {
        @Override
        public int rate() {
            return 1;
        }

        @Override
        public Result run(int nodeCount) {
            return new Result(
                    new Usage(nodeCount, 1, 1, "shard", nodeCount == 9 ? 1 : frames, 1, 1),
                    64,
                    Optional.of(Duration.ofSeconds(900 / nodeCount)));
        }

        @Override
        public double fullest(int nodeCount) {
            return 1;
        }
    }
}
