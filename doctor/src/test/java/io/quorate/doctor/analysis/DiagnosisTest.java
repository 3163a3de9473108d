package io.quorate.doctor.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.doctor.analysis.Finding.Kind;
import io.quorate.doctor.eventlog.HandLog;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    private static final String INPUT = "Input Metrics/Bytes Read";
    private static final String SHUFFLED = "Shuffle Read Metrics/Total Records Read";
    private static final String WRITTEN = "Shuffle Write Metrics/Shuffle Bytes Written";
    private static final long MB = 1_000_000;

    private final HandLog log = new HandLog("job", 4);

    private List<Finding> findings() {
        return Diagnosis.of(log.end().run()).findings();
    }

    private void assertOnly(Kind kind, String... evidence) {
        List<Finding> findings = findings();
        assertThat(findings).extracting(Finding::kind).containsExactly(kind);
        assertThat(findings.getFirst().evidence()).contains(evidence);
    }

    @Test
    void anEvenJobHasNoFinding() {
        log.driver(3_000).even(40, 5_000).stage(200);
        assertThat(findings()).isEmpty();
    }

    @Test
    void slowFirstTasksOnAllCoresAreNoStragglers() {
        log.stage(5_000, 5_100, 5_000, 5_000, 300, 300, 300, 300, 300, 300, 300, 300);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aSlowTaskWithMostRowsOfTheShuffleHasSkewedKeys() {
        log.stage(1_000, 9_000, 1_000, 1_000).with(SHUFFLED, 100, 90_000, 100, 100);
        assertOnly(Kind.SKEWED_KEYS, "task 1 took 9.0 s", "90,000 rows", "100 rows");
    }

    @Test
    void aSlowTaskWithTheUsualRowsIsAStraggler() {
        log.stage(1_000, 9_000, 1_000, 1_000).with(SHUFFLED, 100, 110, 100, 100).with("JVM GC Time", 0, 6_000);
        List<Finding> findings = findings();
        assertThat(findings).extracting(Finding::kind).containsExactly(Kind.STRAGGLER, Kind.GARBAGE_COLLECTION);
        assertThat(findings.getFirst().evidence()).contains("executor 7", "Garbage collection took 6.0 s");
    }

    @Test
    void twoStagesThatFillTheCoresTogetherHaveEnoughTasks() {
        log.even(2, 9_000).driver(-9_000).even(2, 11_000);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aShortStageDoesNotExcuseALongOneBesideIt() {
        log.even(3, 2_000).driver(-2_000).stage(9_000);
        assertOnly(Kind.FEW_TASKS, "stage 1");
    }

    @Test
    void aSlowTaskBesideAStageThatUsesTheOtherCoresIsNoStraggler() {
        log.stage(9_000, 500, 500, 500).driver(-8_500).even(3, 8_500);
        assertThat(findings()).isEmpty();
    }

    @Test
    void coresThatCameLaterWereNotIdle() {
        log.even(4, 9_000).executor("8", 12);
        log.even(4, 500);
        assertThat(findings()).isEmpty();
    }

    @Test
    void tasksOfTwoCoresFillTwiceAsMany() {
        log.event("SparkListenerEnvironmentUpdate")
                .putObject("Spark Properties")
                .put("spark.task.cpus", "2");
        Diagnosis diagnosis = Diagnosis.of(log.even(2, 9_000).end().run());
        assertThat(diagnosis.findings()).isEmpty();
        assertThat(diagnosis.usage().meanCores() / diagnosis.run().cores()).isGreaterThan(0.99);
        assertThat(diagnosis.run().caveats()).singleElement().asString().contains("spark.task.cpus");
    }

    @ParameterizedTest
    @CsvSource({
        "Command exited with code 137,true",
        "Executor heartbeat timed out after 130000 ms,true",
        "Executor killed by driver.,false",
        "Container c1 exited from explicit termination request.,false"
    })
    void anExecutorIsLostUnlessTheDriverHasStoppedIt(String reason, boolean isLost) {
        log.executor("8", 1);
        log.even(4, 500).executor("8", 0).put("Removed Reason", reason);
        if (isLost) assertOnly(Kind.LOST_EXECUTORS, "1 executor", "executor 8: " + reason);
        else assertThat(findings()).isEmpty();
    }

    @Test
    void aSpillNamesItsStageAndItsSize() {
        log.even(4, 500).with("Memory Bytes Spilled", 900 * MB).with("Disk Bytes Spilled", 200 * MB);
        assertOnly(Kind.SPILL, "stage 0", "1 of 4 tasks", "900.0 MB", "200.0 MB");
    }

    @Test
    void garbageCollectionAddsUpOverShortStages() {
        log.even(4, 9_000).with("JVM GC Time", 800, 800, 800, 800);
        for (int i = 0; i < 5; i++) log.even(4, 600).with("JVM GC Time", 300, 300, 300, 300);
        assertOnly(Kind.GARBAGE_COLLECTION, "1.5 s, in 5 stages", "50 %");
    }

    @ParameterizedTest
    @CsvSource({
        "spark.job.description,broadcast exchange (runId 1a)",
        "spark.job.tags,'spark-session-1,broadcast exchange (runId 1a)'",
        "spark.rdd.scope,{\"name\":\"BroadcastExchange\"}"
    })
    void aBroadcastThatOnlyItsJobNamesIsNoCollect(String property, String value) {
        ObjectNode job = log.event("SparkListenerJobStart");
        job.putArray("Stage IDs").add(0);
        job.putObject("Properties").put(property, value);
        log.even(4, 500).with("Result Size", 20 * MB);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aSlowTaskWithMostOfTheInputHasUnevenInput() {
        log.stage(1_000, 9_000, 1_000).with(INPUT, MB, 90 * MB, MB).rdd("/data/part.snappy.parquet");
        assertOnly(Kind.UNEVEN_INPUT, "90.0 MB");
    }

    @Test
    void oneTaskThatReadsAFileHasInputThatWasNotSplit() {
        log.stage(9_000).with(INPUT, 90 * MB).rdd("/data/day.csv.gz");
        assertOnly(Kind.UNSPLIT_INPUT, "90.0 MB", "A .gz file cannot be split");
    }

    @Test
    void fewCompressedFilesLeaveCoresIdle() {
        log.even(2, 9_000).with(INPUT, 90 * MB, 90 * MB).rdd("/data/*.gz");
        assertOnly(Kind.UNSPLIT_INPUT, "2 tasks did all the work on 4 cores");
    }

    @Test
    void largeFilesInAFolderAreNotSplitEvenIfTheLogLacksTheirNames() {
        log.even(2, 9_000).with(INPUT, 900 * MB, 900 * MB);
        assertOnly(Kind.UNSPLIT_INPUT, "1.8 GB");
    }

    @Test
    void theFirstPartitionOfShowIsNotBlamedOnTheFile() {
        log.stage(9_000).with(INPUT, 90 * MB).named("showString at Job.java:3");
        assertOnly(Kind.FEW_TASKS, "showString");
    }

    @Test
    void aRetryOfOnePartitionIsNotSerial() {
        log.even(8, 9_000).stage(9_000).with(INPUT, 90 * MB).retry();
        Diagnosis diagnosis = Diagnosis.of(log.end().run());
        assertThat(diagnosis.findings()).isEmpty();
        assertThat(diagnosis.forecast().singleMillis()).isZero();
    }

    @Test
    void aStragglerDoesNotHideSkewedKeys() {
        log.stage(1_000, 9_000, 9_500, 1_000, 1_000)
                .with("Shuffle Read Metrics/Local Bytes Read", MB, 30 * MB, MB, MB, MB);
        assertOnly(Kind.SKEWED_KEYS, "task 1 took");
    }

    @Test
    void aTaskThatHangsIsNoIdleDriver() {
        Diagnosis diagnosis =
                Diagnosis.of(log.even(8, 500).hanging().driver(3_600_000).end().run());
        assertThat(diagnosis.usage().driverMillis()).isZero();
        assertThat(diagnosis.hasForecast()).isFalse();
        assertOnly(Kind.OPEN_TASKS, "task 199 of stage 1", "60.0 min");
    }

    @Test
    void aJobThatFailsHasItsReasonAndNoForecast() {
        Diagnosis diagnosis =
                Diagnosis.of(log.even(8, 500).failing(600_000).end().run());
        assertThat(diagnosis.hasForecast()).isFalse();
        assertThat(diagnosis.run().isComplete()).isFalse();
        assertThat(diagnosis.run().caveats()).singleElement().asString().contains("Job aborted");
        assertOnly(Kind.FAILED_TASKS, "OutOfMemoryError");
    }

    @Test
    void oneConnectionToADatabaseIsInputThatWasNotSplit() {
        log.stage(9_000).rdd("JDBCRDD");
        assertOnly(Kind.UNSPLIT_INPUT, "JDBC");
    }

    @Test
    void coalesceIsNotBlamedOnTheFile() {
        log.stage(9_000).with(INPUT, 90 * MB).rdd("CoalescedRDD");
        assertOnly(Kind.FEW_TASKS, "coalesce()");
    }

    @Test
    void largeResultsAreCollectedToTheDriver() {
        log.even(4, 500).with("Result Size", 20 * MB, 20 * MB, 20 * MB, 20 * MB);
        assertOnly(Kind.COLLECT, "80.0 MB");
    }

    @Test
    void aBroadcastIsNoCollect() {
        log.even(4, 500).with("Result Size", 20 * MB).rdd("BroadcastExchange");
        assertThat(findings()).isEmpty();
    }

    @Test
    void aJobThatMostlyWaitsForSparkIsTooSmall() {
        log.driver(6_000).even(4, 100).with(INPUT, MB);
        assertOnly(Kind.SMALL_JOB, "400 ms", "1.0 MB");
    }

    @Test
    void anIdleSessionOnMuchDataIsNotTooSmall() {
        log.driver(600_000).even(4, 900).with(INPUT, 5_000 * MB);
        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Inner,1,900,left",
        "Inner,900,1,right",
        "LeftOuter,900,1,right",
        "LeftAnti,900,1,right",
        "RightOuter,1,900,left",
        "LeftOuter,1,900,none",
        "FullOuter,900,1,none",
        "Inner,80,90,none",
        "Inner,500,90000,none",
        "Inner,0,900,none"
    })
    void aJoinIsToBroadcastASmallSideThatItsTypeAllows(String type, long left, long right, String side) {
        ObjectNode join = log.event("org.apache.spark.sql.execution.ui.SparkListenerSQLExecutionStart")
                .putObject("sparkPlanInfo")
                .put("nodeName", "SortMergeJoin")
                .put("simpleString", "SortMergeJoin [Left#1L], [Right#2L], " + type);
        for (int id = 1; id <= 2; id++) {
            ObjectNode sort = join.withArrayProperty("children").addObject().put("nodeName", "Sort");
            ObjectNode exchange = sort.putArray("children").addObject().put("nodeName", "Exchange");
            exchange.putArray("metrics").addObject().put("name", "data size").put("accumulatorId", id);
        }
        log.even(4, 500).measured(1, "data size", left * MB).measured(2, "data size", right * MB);
        if (side.equals("none")) assertThat(findings()).isEmpty();
        else assertOnly(Kind.SHUFFLED_JOIN, "shuffled 900.0 MB", "the " + side + " side has at most 1.0 MB");
    }

    @Test
    void aJoinOfRddsIsJudgedByItsTwoShuffles() {
        log.even(4, 500).with(WRITTEN, 900 * MB).even(4, 500).with(WRITTEN, MB);
        log.even(4, 500).rdd("CoGroupedRDD", 0, 1);
        assertThat(Diagnosis.of(log.run()).findings()).as("a cogroup").isEmpty();
        log.rdd("{\"name\":\"join\"}");
        assertOnly(Kind.SHUFFLED_JOIN, "900.0 MB", "1.0 MB");
    }
}
