package io.quorate.jobs.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.jobs.bench.Comparison.Source;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportTest {
    @Test
    void aScanIsComparedByItsMedianWithTheFasterWayToReadRedis() {
        Report report = report(6, 200, 125);

        assertThat(report.toString()).containsPattern("faster Redis +3.00 +at least 3 +met");
        assertThat(report.meetsTargets()).isTrue();
    }

    @Test
    void eachMissedTargetFailsTheRun() {
        for (Report report : List.of(report(5.9, 200, 125), report(6, 201, 125), report(6, 200, 126))) {
            assertThat(report.meetsTargets()).isFalse();
            assertThat(report.toString()).containsOnlyOnce("MISSED");
        }
    }

    @Test
    void theLatencyOnSharedCoresIsShownBesideThatWhichCounts() {
        assertThat(report(6, 200, 125).toString())
                .containsPattern("cores of its own +100 +200 +2.00")
                .containsPattern("Spark on the node's cores +100 +900 +9.00");
    }

    @Test
    void coresAreReadFromRangesAndSingleNumbers() {
        assertThat(Cores.parse("\t0-2,8")).containsExactly(0, 1, 2, 8);
    }

    private static Report report(double redisSeconds, long p99Micros, long heapBytes) {
        var scans = Map.of(
                Source.QUORATE, List.of(9.0, 1.0, 2.0),
                Source.REDIS, List.of(20.0),
                Source.REDIS_ON_ALL_CORES, List.of(redisSeconds),
                Source.PARQUET, List.of(1.0));
        var latencies = new Report.Latencies(
                150, new Report.Disturbance(100, 900, 500), Optional.of(new Report.Disturbance(100, p99Micros, 500)));
        return new Report(1000, "", scans, new Report.Writes(30, 20, 10), latencies, 100, heapBytes);
    }
}
