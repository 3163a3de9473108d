package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.core.Soak;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes with their own disks, which lose power or fill up.
@Tag("slow")
class DiskFaultsTest {
    private static final int NODES = 3;
    private static final int CUTS = Soak.count(1, 4);
    private static final int ANSWERS = 300;
    private static final int DISK_MEGABYTES = 256;
    private static final int MEGABYTE = 1 << 20;
    private static final int VALUE_BYTES = 20_000;

    @TempDir
    private Path logs;

    private final List<MountedDisk> disks = new ArrayList<>();

    @AfterEach
    void unmount() throws IOException {
        for (MountedDisk disk : disks) disk.close();
    }

    private ClusterProcesses start() throws IOException {
        for (int node = 0; node < NODES; node++) {
            disks.add(Privileged.open(() -> MountedDisk.ext4(DISK_MEGABYTES)));
        }
        return ClusterProcesses.start(
                disks.stream()
                        .map(disk -> ClusterProcesses.Site.local(disk.folder().resolve("data")))
                        .toList(),
                logs,
                ClusterProcesses.BRIEF);
    }

    /// Cuts the power of one node, then of another, and every other time of all nodes.
    @Test
    @Tag("faults")
    void nothingThatWasAcknowledgedIsLostWithThePower() throws Exception {
        long seed = Soak.seed();
        var random = new SplittableRandom(seed);
        try (var cluster = start()) {
            var workload = ClusterWorkload.start(cluster, random.split());
            try (workload) {
                for (int cut = 0; cut < CUTS; cut++) {
                    workload.use("cut" + cut);
                    workload.awaitAnswers(1 + random.nextInt(ANSWERS));
                    int one = random.nextInt(NODES);
                    List<Integer> without = cut % 2 == 0
                            ? List.of(one)
                            : IntStream.range(0, NODES).boxed().toList();
                    for (int node : without) disks.get(node).cut();
                    for (int node : without) cluster.kill(node);
                    if (without.size() == 1) workload.awaitAnswers(ANSWERS);
                    for (int node : without) {
                        disks.get(node).powerUp();
                        cluster.launch(node);
                    }
                    for (int node : without) cluster.awaitReady(node);
                    workload.awaitAnswers(ANSWERS);
                }
            }
            assertThat(workload.violations())
                    .as("seed %d, %s", seed, workload.outcomes())
                    .isEmpty();
        }
    }

    /// A majority of the nodes has room. The full node hands its leads over, and no write is refused.
    @Test
    void aFullDiskOnOneNodeCostsNothingAndPassesWhenThereIsRoom() throws Exception {
        try (var cluster = start()) {
            var workload = ClusterWorkload.start(cluster, new SplittableRandom(1), VALUE_BYTES);
            try (workload) {
                workload.awaitAnswers(ANSWERS);
                Path ballast = disks.getFirst().folder().resolve("ballast");
                fill(ballast);
                workload.use("full");
                while (leadsAny(cluster, 0)) workload.awaitAnswers(10);
                workload.awaitAnswers(ANSWERS);
                assertThat(workload.wasTold("MISCONF")).isFalse();
                Files.delete(ballast);
                workload.use("room");
                workload.awaitAnswers(ANSWERS);
            }
            assertThat(workload.violations()).as("%s", workload.outcomes()).isEmpty();
        }
    }

    /// True if the node's line in `CLUSTER NODES` ends with slots.
    private static boolean leadsAny(ClusterProcesses cluster, int node) throws IOException {
        try (var client = new RespClient(cluster.directPort(node))) {
            return String.valueOf(client.call("CLUSTER", "NODES"))
                    .lines()
                    .noneMatch(line -> line.contains("myself") && line.strip().endsWith("connected"));
        }
    }

    /// Writes until the disk is full.
    private static void fill(Path ballast) throws IOException {
        var piece = new byte[MEGABYTE];
        try (var out = Files.newOutputStream(ballast)) {
            for (int i = 0; i < DISK_MEGABYTES; i++) out.write(piece);
        } catch (IOException full) {
            return;
        }
        throw new IOException(ballast + " was to fill the disk");
    }
}
