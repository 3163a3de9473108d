package io.quorate.bench.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.CapturedRunner;
import io.quorate.bench.ChildServer;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.peer.ServerCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the whole benchmark on a small scale, with servers that return constants.
@EnabledOnOs(OS.LINUX)
@Tag("batch")
class SingleNodeBenchmarkTest {
    @TempDir
    Path folder;

    @Test
    void bothServersAreMeasuredInTurnAndCompared() throws Exception {
        var run = new CapturedRunner(folder);
        run(run, ChildServer.command("quorate"), Optional.of(ChildServer.command("redis")), "GET 64", "RSS");

        assertThat(run.progress().lines().map(line -> line.replaceAll(":.*", "")))
                .containsSequence("GET 64, quorate", "GET 64, redis", "GET 64, redis", "GET 64, quorate")
                .contains("RSS after 50 keys, quorate", "RSS after 50 keys, redis");
        assertThat(run.report())
                .contains("- quorate: redis_version:0.0.0 (", "- redis: redis_version:0.0.0 (", "100 keys")
                .containsPattern("\\| GET 64 \\| quorate \\| [0-9.]+k?/s \\[.*\\| CPU <= 9 s/M ")
                .containsPattern("\\| GET 64 \\| redis \\| [0-9.]+k?/s \\[.*x \\[.*\\] \\| >= 1x \\w+; p99 <= 1.5x ")
                .containsPattern("\\| RSS after 50 keys \\| quorate \\| [0-9.]+ MB \\|")
                .doesNotContain("ERRORS");
    }

    @Test
    void oneServerAloneIsMeasured() throws Exception {
        var run = new CapturedRunner(folder);
        run(run, ChildServer.command("two"), Optional.empty(), "SET buffered 64");

        assertThat(run.report()).containsPattern("\\| SET buffered 64 \\| two \\| [0-9.]+k?/s \\[");
    }

    @Test
    void aServerThatCannotStartIsTold() {
        var broken = new ServerCommand("broken", List.of("sh", "-c", "echo no disk; exit 1", "{port}", "{data}"));

        assertThatThrownBy(() -> run(new CapturedRunner(folder), broken, Optional.empty(), "GET 64"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no disk");
    }

    @Test
    void aRowThatDoesNotExistIsRefusedBeforeAnythingStarts() {
        var run = new CapturedRunner(folder);

        assertThatThrownBy(() -> run(run, ChildServer.command("two"), Optional.empty(), "XADD"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("--only: XADD (must be one of");
        assertThat(run.progress()).isEmpty();
    }

    private static void run(CapturedRunner run, ServerCommand quorate, Optional<ServerCommand> other, String... only)
            throws Exception {
        var plan = new Plan(Rounds.exactly(2), Duration.ofMillis(250), Duration.ofMillis(20), 100, 100, List.of(only));
        run.runner.run(
                new SingleNodeBenchmark(run.runner, plan, new SingleNodeBenchmark.Setup(quorate, other, 50, 1, false)));
    }
}
