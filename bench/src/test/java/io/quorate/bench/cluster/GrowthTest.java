package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.bench.figures.Sample;
import io.quorate.bench.figures.Series;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class GrowthTest {
    @Test
    void eachLargerClusterIsComparedWithThreeNodesAnd64Partitions() throws IOException {
        assertThat(Growth.figures(shape -> 10.0 * shape.nodes() + 0.2 * shape.idleTables()))
                .extracting(Figure::aim)
                .containsExactly("CPU of a write with 3 nodes and 1,024 partitions <= 1.15 x met");
        assertThat(Growth.figures(shape -> 30.0 + shape.idleTables())).noneMatch(Figure::isMet);
    }

    @Test
    void withoutAFigureForTheUsualClusterNoAimIsMet() throws IOException {
        assertThat(Growth.figures(shape -> shape.equals(new Growth.Shape(3, 0)) ? Double.NaN : 1))
                .noneMatch(Figure::isMet)
                .allMatch(figure -> figure.aim().endsWith("NOT MEASURED"));
    }

    @Test
    void disturbedWindowsAndThoseOfCompilingNodesDoNotCount() throws IOException {
        List<Sample> windows = List.of(sample(400, 0.6, 1), sample(200, 0, 40), sample(80, 0.1, 2), sample(90, 0, 1));
        assertThat(Growth.steady(windows::get, 2)).contains(new Series(windows.subList(2, 4)));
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
        return new Sample(1, 1, 1, 1, cpu, 0.2, othersCores, new TreeMap<>(), new TreeMap<>(Map.of("JIT", compiling)));
    }
}
