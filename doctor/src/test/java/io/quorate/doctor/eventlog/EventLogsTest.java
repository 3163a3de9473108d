package io.quorate.doctor.eventlog;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.github.luben.zstd.ZstdOutputStream;
import com.ning.compress.lzf.LZFOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jpountz.lz4.LZ4BlockOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.SnappyOutputStream;

class EventLogsTest {
    private static final String NAME = "Übersicht";
    /// Enough for many blocks of each compression.
    private static final int TASKS = 3_000;

    private static final String LOG = new HandLog(NAME, 4).even(TASKS, 10).end().text();

    @TempDir
    private Path folder;

    private final List<String> skipped = new ArrayList<>();

    private List<Run> read(Path path) throws IOException {
        List<Run> runs = new ArrayList<>();
        EventLogs.read(path, runs::add, failure -> skipped.add(String.valueOf(failure.getMessage())));
        return runs;
    }

    private Run read(byte[] file) throws IOException {
        return read(Files.write(folder.resolve("log"), file)).getFirst();
    }

    private static byte[] packed(String compression, String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (OutputStream out = switch (compression) {
            case "zstd" -> new ZstdOutputStream(bytes);
            case "lz4" -> new LZ4BlockOutputStream(bytes);
            case "snappy" -> new SnappyOutputStream(bytes);
            case "lzf" -> new LZFOutputStream(bytes);
            case "gzip" -> new GZIPOutputStream(bytes);
            default -> bytes;
        }) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static void assertWhole(Run run) {
        assertThat(run.name()).isEqualTo(NAME);
        assertThat(run.stages().getFirst().tasks()).hasSize(TASKS);
        assertThat(run.millis()).isEqualTo(TASKS * 10 / 4);
        assertThat(run.cores()).isEqualTo(4);
        assertThat(run.caveats()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd", "lz4", "snappy", "lzf", "gzip"})
    void aCompressionIsRecognizedWhateverTheName(String compression) throws IOException {
        assertWhole(read(packed(compression, LOG)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd", "lz4", "snappy", "lzf", "gzip"})
    void theLogOfARunningJobIsReadAsFarAsItGoes(String compression) throws IOException {
        byte[] whole = packed(compression, LOG);
        var random = new SplittableRandom(1);
        for (int i = 0; i < 10; i++) {
            Run run = read(Arrays.copyOf(whole, random.nextInt(whole.length / 2, whole.length * 9 / 10)));
            assertThat(run.isFinished()).isFalse();
            assertThat(run.stages().getFirst().tasks()).hasSizeBetween(TASKS / 5, TASKS - 1);
            assertThat(run.caveats()).anyMatch(caveat -> caveat.contains("has not finished"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd", "lz4", "snappy", "lzf", "gzip"})
    void aDamagedFileIsReadOrRefusedWithItsName(String compression) throws IOException {
        byte[] whole =
                packed(compression, new HandLog(NAME, 4).even(20, 10).end().text());
        var random = new SplittableRandom(2);
        int refusedCount = 0;
        for (int i = 0; i < 200; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(i % 2 == 0 ? 32 : damaged.length)] = (byte) random.nextInt();
            try {
                assertThat(read(damaged).stages()).isNotEmpty();
            } catch (IOException refused) {
                assertThat(refused).hasMessageStartingWith(folder.resolve("log").toString());
                refusedCount++;
            }
        }
        assertThat(refusedCount).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "UTF-16LE,false", "UTF-16BE,false"})
    void aFileThatWindowsHasSavedIsRead(String encoding, boolean hasMark) throws IOException {
        String text = (hasMark ? "\ufeff" : "") + LOG.replace("\n", "\r\n\r\n");
        assertWhole(read(text.getBytes(Charset.forName(encoding))));
    }

    @Test
    void aNameInAnOldEncodingIsRefusedWithItsLine() {
        assertThatIOException()
                .isThrownBy(() -> read(LOG.getBytes(ISO_8859_1)))
                .withMessageEndingWith("line 2: not UTF-8: convert the file to UTF-8, as iconv does");
    }

    @Test
    void theFilesOfARollingLogAreReadInTheOrderOfTheirNumbers() throws IOException {
        List<String> lines = LOG.lines().toList();
        for (int i = 0; i < 11; i++) {
            String part = String.join("\n", lines.subList(i * lines.size() / 11, (i + 1) * lines.size() / 11));
            Files.write(folder.resolve("events_" + (i + 1) + "_app.zstd"), packed("zstd", part));
        }
        Files.createFile(folder.resolve("appstatus_app"));
        assertWhole(read(folder).getFirst());
        Files.delete(folder.resolve("events_5_app.zstd"));
        assertThat(read(folder).getFirst().caveats()).containsExactly("File 5 is missing.");
    }

    @Test
    void theFilesOfDatabricksAreOneLog() throws IOException {
        int middle = LOG.indexOf('\n', LOG.length() / 2);
        Files.write(folder.resolve("eventlog-2026-12-01--10-00.gz"), packed("gzip", LOG.substring(0, middle)));
        Files.writeString(folder.resolve("eventlog"), LOG.substring(middle));
        assertThat(read(folder)).singleElement().satisfies(EventLogsTest::assertWhole);
    }

    @Test
    void aFileNamedEventlogHidesNoOtherLog() throws IOException {
        for (String name : List.of("eventlog", "eventlog-second", "third"))
            Files.writeString(folder.resolve(name), LOG);
        assertThat(read(folder)).hasSize(3);
    }

    @Test
    void anImpossibleTimeIsRefused() {
        String text = new HandLog(NAME, 2).stage(Long.MAX_VALUE / 2).end().text();
        assertThatIOException().isThrownBy(() -> read(text.getBytes(UTF_8))).withMessageContaining("ten years");
    }

    @Test
    void aCancelledJobAndALostEndOfATaskAreNoFailures() {
        var log = new HandLog(NAME, 2).hanging();
        log.event("SparkListenerStageCompleted").putObject("Stage Info").put("Completion Time", 1);
        log.event("SparkListenerJobEnd")
                .putObject("Job Result")
                .put("Result", "JobFailed")
                .putObject("Exception")
                .put("Message", "Job 3 cancelled");
        Run run = log.stage(5).end().run();
        assertThat(run.losses().open()).isEmpty();
        assertThat(run.losses().hasJobFailed()).isFalse();
    }

    @Test
    void aTaskEndsWhenTheDriverBeginsToFetchItsResult() {
        var log = new HandLog(NAME, 2);
        log.event("SparkListenerTaskEnd")
                .putObject("Task Info")
                .put("Launch Time", 1_700_000_000_000L)
                .put("Getting Result Time", 1_700_000_000_300L)
                .put("Finish Time", 1_700_000_009_000L);
        assertThat(log.run().stages().getFirst().longest().millis()).isEqualTo(300);
    }

    @Test
    void aTarArchiveAndARemotePathAreRefusedWithTheWayOut() {
        assertThatIOException()
                .isThrownBy(() -> read(packed("gzip", "log" + "\0".repeat(254) + "ustar" + "\0".repeat(250))))
                .withMessageEndingWith("unpack it first");
        assertThatIOException().isThrownBy(() -> read(Path.of("s3://logs/app"))).withMessageContaining("copy the log");
    }

    @Test
    void aCompactedFileReplacesThoseUpToItsNumber() throws IOException {
        for (String name : List.of("events_1_app", "events_2_app", "events_2_app.compact")) {
            Files.writeString(folder.resolve(name), LOG);
        }
        Run run = read(folder).getFirst();
        assertThat(run.stages().getFirst().tasks()).hasSize(TASKS);
        assertThat(run.caveats()).singleElement().asString().contains("compacted");
    }

    @Test
    void aZipFileOfTheHistoryServerIsRead() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("eventlog_v2_app/events_1_app.zstd"));
            zip.write(packed("zstd", LOG));
        }
        assertWhole(read(bytes.toByteArray()));
        assertThatIOException()
                .isThrownBy(() -> read(Arrays.copyOf(bytes.toByteArray(), 100)))
                .withMessageEndingWith("log: a damaged or incomplete zip file");
    }

    @Test
    void otherFilesInAFolderOfLogsAreNamedAndSkipped() throws IOException {
        Files.writeString(folder.resolve("a"), LOG);
        Files.writeString(folder.resolve(".a.crc"), "crc");
        Files.writeString(folder.resolve("b"), LOG);
        Files.writeString(folder.resolve("notes.txt"), "Monday's runs\n");
        assertThat(read(folder)).hasSize(2);
        assertThat(skipped).singleElement().asString().contains("notes.txt, line 1: not an event log of Spark");
    }

    @Test
    void damageInTheMiddleIsRefusedWithItsLine() {
        String damaged = LOG.replaceFirst("\"Index\":9,", "\"Index\":,");
        assertThatIOException()
                .isThrownBy(() -> read(damaged.getBytes(UTF_8)))
                .withMessageContaining("log, line 13: not JSON");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a,b\n1,2\n", "{\"name\":1}", "[1]", "26/12/26 INFO SparkContext: Running", "{"})
    void anotherKindOfFileIsRefused(String text) {
        assertThatIOException()
                .isThrownBy(() -> read(text.getBytes(UTF_8)))
                .withMessageContaining("not an event log of Spark");
    }

    @Test
    void twoRunsInOneFileAndARunWithoutTasksAreRefused() {
        assertThatIOException()
                .isThrownBy(() -> read((LOG + LOG).getBytes(UTF_8)))
                .withMessageContaining("2 runs");
        assertThatIOException()
                .isThrownBy(() -> read(new HandLog(NAME, 1).end().text().getBytes(UTF_8)))
                .withMessageContaining("no task has finished");
    }

    @Test
    void coresAreThoseThatTasksCouldUseAtOnce() {
        var log = new HandLog(NAME, 1);
        log.event("SparkListenerExecutorRemoved").put("Executor ID", "7");
        log.event("SparkListenerEnvironmentUpdate")
                .putObject("Spark Properties")
                .put("spark.task.cpus", "2");
        for (String id : List.of("1", "2", "3")) {
            if (id.equals("3")) log.event("SparkListenerExecutorRemoved").put("Executor ID", "1");
            log.event("SparkListenerExecutorAdded")
                    .put("Executor ID", id)
                    .putObject("Executor Info")
                    .put("Total Cores", 8);
        }
        Run run = log.stage(5).end().run();
        assertThat(run.cores()).isEqualTo(8);
        assertThat(run.executors()).isEqualTo(2);
    }
}
