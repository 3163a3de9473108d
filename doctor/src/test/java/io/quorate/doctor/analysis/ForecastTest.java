package io.quorate.doctor.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.doctor.eventlog.HandLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForecastTest {
    private static Forecast forecast(HandLog log) {
        return Diagnosis.of(log.end().run()).forecast();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 95})
    void theSerialShareIsTheSameOnAnyNumberOfCores(int cores) {
        Forecast forecast =
                forecast(new HandLog("job", cores).driver(3_000).stage(2_000).even(950, 100));
        assertThat(forecast.driverMillis()).isEqualTo(3_000);
        assertThat(forecast.singleMillis()).isEqualTo(2_000);
        assertThat(forecast.serialShare()).isCloseTo(0.05, within(1e-9));
        assertThat(forecast.millisOn(19)).isEqualTo(10_000);
    }

    @Test
    void noStageIsShorterThanItsLongestTask() {
        Forecast forecast = forecast(new HandLog("job", 2).even(8, 1_000).stage(4_000, 100, 100));
        assertThat(forecast.millisOn(4)).isEqualTo(6_000);
        assertThat(forecast.floorMillis()).isEqualTo(5_000);
        assertThat(forecast.usefulCores(2)).isEqualTo(8);
    }

    @Test
    void singleTasksThatRanSideBySideCountOnce() {
        // The second stage begins with the first; the third follows it while the first still runs.
        Forecast forecast = forecast(
                new HandLog("job", 2).stage(5_000).driver(-5_000).stage(3_000).stage(3_000));
        assertThat(forecast.driverMillis()).isZero();
        assertThat(forecast.singleMillis()).isEqualTo(6_000);
        assertThat(forecast.floorMillis()).isEqualTo(6_000);
        assertThat(forecast.millisOn(1)).isEqualTo(11_000);
    }

    @Test
    void busyCoresAreShownWhereTheyWereBusy() {
        var log = new HandLog("job", 4).driver(2_400).even(4, 2_400).stage(2_400);
        Usage usage = Diagnosis.of(log.end().run()).usage();
        assertThat(usage.busyCores().subList(0, 24)).containsOnly(0.0);
        assertThat(usage.busyCores().subList(24, 48)).containsOnly(4.0);
        assertThat(usage.busyCores().subList(48, 72)).containsOnly(1.0);
    }
}
