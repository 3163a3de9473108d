package io.quorate.doctor.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Finding;
import io.quorate.doctor.analysis.Finding.Kind;
import io.quorate.doctor.eventlog.EventLogs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Logs that Spark itself has written. Those in `spark-events` come with the tests of Apache Spark, whose developers
/// recorded them.
class RecordedLogsTest {
    @TempDir
    private Path folder;

    private Diagnosis diagnosis(String resource) throws IOException {
        Path file = folder.resolve("log");
        try (InputStream bytes = Objects.requireNonNull(RecordedLogsTest.class.getResourceAsStream(resource))) {
            Files.copy(bytes, file);
        }
        List<Diagnosis> all = new ArrayList<>();
        EventLogs.read(file, run -> all.add(Diagnosis.of(run)), _ -> {});
        return all.getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "local-1422981759269,8,33",
        "local-1430917381534,12,110",
        "app-20161115172038-0000,16,16",
        "application_1516285256255_0012,5,20",
        "application_1553914137147_0018,3,6",
        "app-20200706201101-0003,16,48",
        "local-1642039451826,8,35"
    })
    void logsOfManyVersionsAreRead(String name, int cores, long taskCount) throws IOException {
        Diagnosis diagnosis = diagnosis("/spark-events/" + name);
        assertThat(diagnosis.run().cores()).isEqualTo(cores);
        assertThat(diagnosis.run().taskCount()).isEqualTo(taskCount);
        assertThat(diagnosis.forecast().floorMillis())
                .isLessThanOrEqualTo((double) diagnosis.run().millis());
        assertThat(TextReport.of(diagnosis)).contains("Serial share").doesNotContain("NaN", "Infinity");
    }

    @Test
    void aTaskForWhichSparkStartedASecondCopyIsAStraggler() throws IOException {
        assertThat(diagnosis("/spark-events/application_1628109047826_1317105").findings())
                .extracting(Finding::kind)
                .contains(Kind.STRAGGLER, Kind.FAILED_TASKS)
                .doesNotContain(Kind.LOST_EXECUTORS);
    }

    /// Spark 4.1.2 without automatic broadcasts, 2,000,000 rows and 1,000: an inner join, a left join of the small
    /// side, and a join with `broadcast()`. The log lacks its environment and its stack traces.
    @Test
    void ofThreeJoinsOnlyTheFirstShouldBeBroadcast() throws IOException {
        assertThat(diagnosis("joins.gz").findings())
                .filteredOn(finding -> finding.kind() == Kind.SHUFFLED_JOIN)
                .singleElement()
                .satisfies(finding -> assertThat(finding.evidence()).contains("query 2", "the right side"));
    }
}
