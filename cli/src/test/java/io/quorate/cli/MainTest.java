package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.server.config.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MainTest {
    private static Run run(String... args) {
        return Run.of(args);
    }

    static Stream<String> words() {
        return Arrays.stream(Subcommand.values()).map(Subcommand::word);
    }

    @Test
    void helpListsEveryCommand() {
        assertThat(run("--help").status()).isZero();
        words().forEach(word -> assertThat(run("--help").out()).contains("\n  " + word));
        assertThat(run().out()).isEqualTo(run("--help").out());
    }

    @ParameterizedTest
    @MethodSource("words")
    void everyCommandHasHelp(String word) {
        Run help = run(word, "--help");
        assertThat(help.status()).isZero();
        assertThat(help.out()).startsWith("Usage: quorate " + word);
    }

    @ParameterizedTest
    @MethodSource("words")
    void wrongUseIsOneLineAndStatus2(String word) {
        Run wrong = run(word, "--no-such-option");
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.err()).contains("quorate " + word + " --help").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "sim --seed 1 --without TAKEOVER_FENCES, profile node",
        "sim --profile log --seed 1 --without EXPIRY_IS_LOGGED, profile log",
        "sim --explore --without EPOCHS_GROW, profile log",
        "sim --seeds 1 --without EXPIRY_IS_LOGGED, needs --seed or --explore"
    })
    void aRuleThatNoProfileTestsIsRefused(String command, String why) {
        Run wrong = run(command.split(" "));
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.err()).contains("--without: ", why);
    }

    @ParameterizedTest
    @CsvSource({
        "--storms log=0, log=0 (must be at least 1)",
        "--storms logs=1, profile: logs (must be one of",
        "'--storms log=1,log=2', a profile is named twice",
        "--storms log=1 --profile log, --storms names its profiles"
    })
    void stormsThatCannotRunAreRefused(String options, String why) {
        Run wrong = run(("sim " + options).split(" "));
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.err()).contains(why);
    }

    @ParameterizedTest
    @CsvSource({"--nodes 0, 1 to 9", "--nodes 10, 1 to 9", "--port 60000 --nodes 3, 1 to 55533"})
    void aClusterThatCannotBeIsRefused(String options, String bound) {
        Run wrong = run(("dev " + options).split(" "));
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.err()).contains(bound).hasLineCount(1);
    }

    @Test
    void unknownCommandIsOneLineAndStatus2() {
        Run wrong = run("strat");
        assertThat(wrong.status()).isEqualTo(2);
        assertThat(wrong.err()).contains("strat", "quorate --help").hasLineCount(1);
    }

    @Test
    void aBatchJobWithoutSparkSaysWhereItRuns() {
        assertThat(run("batch", "--help").out()).contains("sql", "page-rank", "doctor");
        Run refused = run("batch", "sql", "SELECT 1", "--limit", "5");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err())
                .contains("needs Apache Spark", "./quorate batch sql")
                .hasLineCount(1);
    }

    @Test
    void theBatchBenchmarkWithoutSparkSaysWhereItRuns() {
        assertThat(run("bench", "batch", "--rows", "5").err()).contains("needs Apache Spark", "./quorate bench batch");
    }

    @Test
    void theDoctorReportsOnALogAndDrawsIt(@TempDir Path folder) throws IOException {
        String events = """
                {"Event":"SparkListenerApplicationStart","App Name":"nightly","Timestamp":1000}
                {"Event":"SparkListenerTaskEnd","Task Info":{"Launch Time":2000,"Finish Time":9000}}
                {"Event":"SparkListenerApplicationEnd","Timestamp":9000}
                """;
        Path log = Files.writeString(folder.resolve("log"), events);
        Path picture = folder.resolve("chart.svg");
        Run report = run("batch", "doctor", log.toString(), "--svg", picture.toString());
        assertThat(report.status()).isZero();
        assertThat(report.out()).contains("nightly", "Serial share: 100 %");
        assertThat(picture).content().contains("<svg", "nightly");
        assertThat(run("batch", "doctor", "--svg", log.toString(), log.toString())
                        .status())
                .isEqualTo(2);
        assertThat(log).hasContent(events);
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("gone"));
        assertThat(run("batch", "doctor", folder.toString()).err()).contains("link: no such file or folder");
        Run failed = run("batch", "doctor", picture.toString());
        assertThat(failed.status()).isEqualTo(1);
        assertThat(failed.err()).contains("chart.svg, line 1: not an event log").hasLineCount(1);
    }

    @Test
    void failureIsOneLineAndStatus1(@TempDir Path folder) {
        Run failed = run("restore", folder.toString(), folder.resolve("data").toString());
        assertThat(failed.status()).isEqualTo(1);
        assertThat(failed.err())
                .startsWith("quorate restore: ")
                .contains(folder.toString())
                .hasLineCount(1);
    }

    @Test
    void versionNamesTheRuntime() {
        assertThat(run("version").out()).contains("quorate ", Runtime.version().toString());
    }

    @Test
    void versionNamesCommitAndFeatureLevel() {
        assertThat(run("--version").out())
                .contains("commit " + Build.commit() + ", feature level " + FeatureLevel.CURRENT);
    }
}
