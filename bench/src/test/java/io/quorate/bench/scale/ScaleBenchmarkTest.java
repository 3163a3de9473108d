package io.quorate.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.CapturedRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScaleBenchmarkTest {

    @Test
    void aMissedMustFailsTheRunAndAMissedAimDoesNot(@TempDir Path folder) throws Exception {
        var met = new CapturedRunner(folder);
        var missed = new CapturedRunner(folder);
        var options = new ScaleOptions(List.of(0), List.of(9, 100), 1, 1, 0, Duration.ofSeconds(1));

        assertThat(met.runner.run(new ScaleBenchmark(met.runner, options, new Growing(1.2))))
                .isTrue();
        assertThat(met.report()).contains("<= 1.1x missed").doesNotContain("MISSED");
        assertThat(missed.runner.run(new ScaleBenchmark(missed.runner, options, new Growing(1.6))))
                .isFalse();
        assertThat(missed.report()).contains("<= 1.5x MISSED");
    }

    @Test
    void theLargestRealSizeIsSimulatedTooIfThePredictionGoesBeyondIt() {
        assertThat(simulatedBeside(List.of(3, 6), List.of(9, 100))).containsExactly(6, 9, 100);
        assertThat(simulatedBeside(List.of(3, 9), List.of(9, 100))).containsExactly(9, 100);
        assertThat(simulatedBeside(List.of(3, 9), List.of(6))).containsExactly(6);
        assertThat(simulatedBeside(List.of(3, 9), List.of(0))).isEmpty();
    }

    private static List<Integer> simulatedBeside(List<Integer> real, List<Integer> simulated) {
        var options = new ScaleOptions(real, simulated, 1, 1, 0, Duration.ofSeconds(1));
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
