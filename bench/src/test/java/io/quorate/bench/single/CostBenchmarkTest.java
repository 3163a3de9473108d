package io.quorate.bench.single;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.CapturedRunner;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.peer.ServerCommand;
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
    void loadsOverTlsAndAsAUserGetTheirRepliesAndLeaveNoFiles(@TempDir Path folder) throws Exception {
        // With values of 2,000 bytes, the replies to a pipeline span several records.
        var plan = new Plan(
                Rounds.exactly(1),
                Duration.ofMillis(20),
                Duration.ZERO,
                100,
                2_000,
                List.of("TLS GET 64 pipeline", "ACL SET"));
        var setup = new SingleNodeBenchmark.Setup(ServerCommand.REDIS, Optional.empty(), 50, 1, false);
        var run = new CapturedRunner(folder);

        boolean isGood = run.runner.run(new SingleNodeBenchmark(run.runner, plan, setup));

        assertThat(run.report())
                .containsPattern("\\| TLS GET 64 pipeline 16, redis \\| with \\| [0-9.]+[kM]?/s \\|")
                .containsPattern("\\| TLS GET 64 pipeline 16, redis \\| without \\| [0-9.]+[kM]?/s \\|")
                .containsPattern("\\| ACL SET buffered 64, redis: cost \\| redis \\| -?[0-9.]+ % lost \\[")
                .doesNotContain("p50");
        assertThat(isGood).isTrue();
        assertThat(folder).isEmptyDirectory();
    }
}
