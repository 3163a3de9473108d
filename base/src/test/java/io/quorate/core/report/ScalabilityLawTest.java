package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScalabilityLawTest {
    @Test
    void theFitFindsTheLawBehindItsPointsAndIsReadBack() {
        var law = new ScalabilityLaw(0.8, 0.02, 0.0001);
        List<ScalabilityLaw.Point> points = Stream.of(6, 9, 36, 100)
                .map(nodes -> point(nodes, law.workOf(nodes)))
                .toList();
        assertThat(ScalabilityLaw.parse(
                        "Fit of the universal " + ScalabilityLaw.fit(points, 3).orElseThrow() + "\r\n"))
                .contains(law);
    }

    @Test
    void aCostThatFallsPromisesNoMoreThanALinearGain() {
        ScalabilityLaw fit = ScalabilityLaw.fit(List.of(point(6, 4), point(9, 6.5), point(36, 30)), 2)
                .orElseThrow();
        assertThat(fit.sigma()).isZero();
        assertThat(fit.kappa()).isZero();
        assertThat(ScalabilityLaw.fit(List.of(point(9, 6.3)), 1).orElseThrow().gamma())
                .isCloseTo(0.7, within(1e-9));
    }

    @Test
    void aPredictionFollowsAmdahlsLaw() {
        var law = ScalabilityLaw.amdahl(2, 1.6);
        assertThat(law.sigma()).isCloseTo(0.25, within(1e-9));
        assertThat(law.workOf(2)).isCloseTo(1.6, within(1e-9));
        assertThat(law.workOf(8)).isCloseTo(32.0 / 11, within(1e-9));
    }

    @Test
    void noisePredictsNeitherMoreThanAllCoresNorALoss() {
        assertThat(ScalabilityLaw.amdahl(2, 2.1).workOf(8)).isEqualTo(8);
        assertThat(ScalabilityLaw.amdahl(2, 0.9).workOf(8)).isEqualTo(1);
    }

    private static ScalabilityLaw.Point point(int workers, double work) {
        return new ScalabilityLaw.Point(workers, work);
    }
}
