package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.bench.CapturedRunner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GrowthTest {
    @Test
    void theLargerClusterIsComparedWithThreeNodesAnd64Partitions() throws Exception {
        CapturedRunner met = judged(List.of(sample(30, 0, 0)), sample(33, 0, 0));

        assertThat(met.finish()).isTrue();
        assertThat(met.report())
                .contains("CPU of a write with 3 nodes and 1,024 partitions | quorate | 1.10x | <= 1.15x met");
        assertThat(judged(List.of(sample(30, 0, 0)), sample(45, 0, 0)).finish()).isFalse();
    }

    @Test
    void withoutAFigureForTheUsualClusterNoAimIsMet() throws Exception {
        CapturedRunner run = judged(List.of(), sample(1, 0, 0));

        assertThat(run.finish()).isFalse();
        assertThat(run.report()).contains("NOT MEASURED");
    }

    private static CapturedRunner judged(List<Sample> usual, Sample larger) {
        var run = new CapturedRunner(Path.of("."));
        Growth.judge(run.runner, usual, List.of(larger));
        return run;
    }

    @Test
    void disturbedWindowsAndThoseOfCompilingNodesDoNotCount() throws IOException {
        List<Sample> windows = List.of(sample(400, 0.6, 1), sample(200, 0, 40), sample(80, 0.1, 2), sample(90, 0, 1));
        assertThat(Growth.steady(windows::get, 2)).isEqualTo(windows.subList(2, 4));
    }

    @Test
    void aMachineThatStaysBusyGivesNoFigure() throws IOException {
        assertThat(Growth.steady(_ -> sample(400, 0.6, 1), 3)).isEmpty();
    }

    @Test
    void anErrorEndsTheRow() {
        assertThatIOException()
                .isThrownBy(() -> Growth.steady(_ -> Sample.failed("no leader"), 3))
                .withMessageContaining("no leader");
    }

    private static Sample sample(double cpu, double othersCores, double compiling) {
        return new Sample(
                1,
                new LoadResult.Latency(1, 1, 1, 1),
                cpu,
                0.2,
                othersCores,
                new TreeMap<>(),
                new TreeMap<>(Map.of("JIT", compiling)));
    }
}
