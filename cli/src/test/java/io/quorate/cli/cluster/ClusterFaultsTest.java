package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Kills and pauses nodes of a real cluster under load: the replies to clients must be linearizable, and clients must
/// be served once there is a majority.
@Execution(ExecutionMode.CONCURRENT)
@Tag("faults")
class ClusterFaultsTest {
    private static final int NODES = 3;
    private static final int ROUNDS = Soak.count(1, 10);
    /// Replies to all clients together between two faults.
    private static final int ANSWERS = 300;

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void acknowledgedWritesSurviveKilledNodes() throws Exception {
        long seed = Soak.seed();
        var random = new SplittableRandom(seed);
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            var workload = ClusterWorkload.start(cluster, random.split()).sparing();
            try (workload) {
                for (int round = 1; round <= ROUNDS; round++) {
                    workload.use(Integer.toString(round));
                    workload.awaitAnswers(random.nextInt(ANSWERS));
                    List<Integer> killed = drawn(random);
                    for (int node : killed) cluster.kill(node);
                    if (killed.size() == 1) workload.awaitAnswers(ANSWERS); // the others still serve
                    for (int node : killed) cluster.launch(node);
                    for (int node : killed) cluster.awaitReady(node);
                    workload.awaitAnswers(ANSWERS);
                }
            }
            assertThat(workload.violations())
                    .as("seed %d, %s", seed, workload.outcomes())
                    .isEmpty();
        }
    }

    /// Mostly one node, sometimes two, sometimes all.
    private static List<Integer> drawn(SplittableRandom random) {
        int count = random.nextInt(4) > 0 ? 1 : 2 + random.nextInt(NODES - 1);
        int first = random.nextInt(NODES);
        return IntStream.range(0, count).mapToObj(i -> (first + i) % NODES).toList();
    }

    @Test
    @Tag("slow")
    void aNodeThatStandsStillIsReplacedAndAnswersNothingStaleWhenItGoesOn() throws Exception {
        long seed = Soak.seed();
        var random = new SplittableRandom(seed);
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            var workload = ClusterWorkload.start(cluster, random.split()).sparing();
            try (workload) {
                for (int node = 0; node < Soak.count(1, NODES); node++) {
                    workload.use("stopped" + node);
                    workload.awaitAnswers(ANSWERS);
                    cluster.pause(node);
                    workload.awaitAnswers(ANSWERS);
                    cluster.resume(node);
                    workload.awaitAnswers(ANSWERS);
                }
            }
            assertThat(workload.violations())
                    .as("seed %d, %s", seed, workload.outcomes())
                    .isEmpty();
        }
    }

    @Test
    void aNodeThatIsToldToStopEndsWell() throws Exception {
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            var workload =
                    ClusterWorkload.start(cluster, new SplittableRandom(1)).sparing();
            try (workload) {
                for (int node = 0; node < Soak.count(1, NODES); node++) {
                    workload.awaitAnswers(ANSWERS);
                    assertThat(cluster.stop(node)).as(cluster.output()).isZero();
                    workload.awaitAnswers(ANSWERS);
                    cluster.launch(node);
                    cluster.awaitReady(node);
                }
            }
            assertThat(workload.violations()).isEmpty();
        }
    }
}
