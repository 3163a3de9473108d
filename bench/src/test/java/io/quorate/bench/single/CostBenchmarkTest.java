package io.quorate.bench.single;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.figures.Rounds;
import io.quorate.bench.peer.ServerCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the rows of costs on a small scale, with Debian's Redis, which has TLS.
@Tag("batch")
class CostBenchmarkTest {
    @Test
    void loadsOverTlsAndAsAUserGetTheirRepliesAndLeaveNoFiles(@TempDir Path folder) throws IOException {
        var options = new SingleNodeOptions(
                Optional.of(ServerCommand.REDIS),
                Optional.empty(),
                Rounds.exactly(1),
                Duration.ofMillis(20),
                Duration.ZERO,
                100,
                // The replies to a pipeline span several records.
                2_000,
                50,
                List.of("TLS GET 64 pipeline", "ACL SET"),
                true,
                false,
                folder);
        var report = new ByteArrayOutputStream();

        boolean isGood = new SingleNodeBenchmark(options)
                .run(
                        new PrintStream(report, true, UTF_8),
                        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));

        assertThat(report.toString(UTF_8))
                .containsPattern("\\| TLS GET 64 pipeline 16 \\| redis \\| [0-9.]+[kM]? \\| [0-9.]+[kM]? \\|")
                .contains("| ACL SET buffered 64 | redis |")
                .doesNotContain("p50");
        assertThat(isGood).isTrue();
        assertThat(folder).isEmptyDirectory();
    }
}
