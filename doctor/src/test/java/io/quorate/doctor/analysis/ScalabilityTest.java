package io.quorate.doctor.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.doctor.eventlog.HandLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScalabilityTest {
    private static Diagnosis run(String name, int cores, double millis) {
        return Diagnosis.of(
                new HandLog(name, cores).stage(Math.round(millis)).end().run());
    }

    private static List<Diagnosis> runs(String name, double contention, double coherency, int... sizes) {
        return Arrays.stream(sizes)
                .mapToObj(n -> run(name + n, n, 1e7 * (1 + contention * (n - 1) + coherency * n * (n - 1)) / n))
                .toList();
    }

    @Test
    void theFactorsAreFoundWithoutARunOnOneCore() {
        Scalability fit =
                Scalability.of(runs("job", 0.04, 0.0006, 4, 8, 16, 64)).getFirst();
        assertThat(fit.oneCoreMillis()).isCloseTo(1e7, withinPercentage(0.1));
        assertThat(fit.contention()).isCloseTo(0.04, withinPercentage(0.1));
        assertThat(fit.coherency()).isCloseTo(0.0006, withinPercentage(0.1));
        assertThat(fit.fastestCores()).hasValue(40);
        assertThat(fit.isPoor()).isFalse();
        assertThat(fit.isMixed()).isFalse();
    }

    @Test
    void runsOnDifferentInputAreMixed() {
        var more = new HandLog("a", 4).stage(500).with("Input Metrics/Bytes Read", 1_000);
        List<Diagnosis> runs =
                List.of(run("a", 2, 1_000), Diagnosis.of(more.end().run()));
        assertThat(Scalability.of(runs).getFirst().isMixed()).isTrue();
    }

    @Test
    void twoSizesFitAmdahlsLaw() {
        Scalability fit = Scalability.of(runs("job", 0.05, 0, 2, 8, 8)).getFirst();
        assertThat(fit.contention()).isCloseTo(0.05, withinPercentage(0.1));
        assertThat(fit.fastestCores()).isEmpty();
    }

    @Test
    void noFactorIsNegativeIfAJobScalesBetterThanLinearly() {
        Scalability fit = Scalability.of(List.of(run("a", 1, 9_000), run("a", 2, 4_300), run("a", 4, 2_000)))
                .getFirst();
        assertThat(fit.contention()).isZero();
        assertThat(fit.coherency()).isZero();
    }

    @Test
    void aJobThatOnlyGetsSlowerIsFastestOnOneCore() {
        assertThat(Scalability.of(List.of(run("a", 1, 1_000), run("a", 4, 1_500)))
                        .getFirst()
                        .fastestCores())
                .hasValue(1);
    }

    @Test
    void jobsAreFittedApartAndUnfinishedRunsAreLeftOut() {
        List<Diagnosis> all = new ArrayList<>(runs("a", 0.1, 0, 1, 2, 4));
        all.addAll(runs("b", 0.2, 0, 1, 2));
        all.addAll(runs("c", 0.2, 0, 8, 8));
        all.add(Diagnosis.of(new HandLog("a", 8).stage(1).run()));
        assertThat(Scalability.of(all)).extracting(fit -> fit.runs().size()).containsExactly(3, 2);
    }

    @Test
    void runsOfDifferentJobsAreNoGroundForAForecast() {
        Scalability fit = Scalability.of(List.of(run("a", 2, 1_000), run("b", 2, 90_000), run("c", 4, 7_000)))
                .getFirst();
        assertThat(fit.hasOtherNames()).isTrue();
        assertThat(fit.isPoor()).isTrue();
        Diagnosis longer =
                Diagnosis.of(new HandLog("b", 4).stage(500).stage(100).end().run());
        assertThat(Scalability.of(List.of(run("a", 2, 1_000), longer))).isEmpty();
    }
}
