package io.quorate.tools.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("six nodes need the whole machine")
class RealSizeTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Tag("chaos")
    @Timeout(3 * 3_600)
    void anHourAtRealSizeLosesAndLeaksNothing(int round, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        long seed = Soak.seed() + round;
        var run = new RealSizeRun(
                Duration.ofMinutes(Soak.count(5, 60)),
                Soak.count(50, RealSizeRun.USUAL_DATA_MEGABYTES),
                seed,
                Path.of(System.getProperty("quorate.root")),
                folder,
                new PrintWriter(System.out, true, StandardCharsets.UTF_8));

        assertThat(run.run()).as("seed %d; the logs are in %s", seed, folder).isEmpty();
    }
}
