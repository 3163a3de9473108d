package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.cli.cluster.MountedDisk;
import io.quorate.core.Soak;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Loss of power under load, with a real file system that is cut off, and with a disk whose cache is lost with the
/// process.
@Execution(ExecutionMode.CONCURRENT)
class PowerCutTest {
    private static final int CUTS = Soak.count(1, 10);
    /// Together with the kills of [KillTest] fifty, even where no file system can be mounted.
    private static final int CACHES_LOST = 20;

    private static final int CUTS_BUFFERED = 4;
    private static final int ANSWERS_MAX = 6_000;
    /// Enough for several seconds of load, so that there are writes older than the loss window.
    private static final int ANSWERS_BUFFERED = 40_000;

    private static final int DISK_MEGABYTES = 512;
    /// `buffered` may lose a second, plus the time of the sync that begins then, which is longer on a busy machine.
    private static final long LOSS_WINDOW_NANOS = 3_000_000_000L;

    private static final String FSYNC = "durability=fsync";
    private static final String BUFFERED = "durability=buffered";

    @Test
    @Tag("slow")
    @Tag("faults")
    void cutFileSystemHasAllThatWasAcknowledgedAndNothingElse() throws Exception {
        long seed = Soak.seed();
        var random = new SplittableRandom(seed);
        var ledger = new Ledger();
        try (var disk = Privileged.open(() -> MountedDisk.ext4(DISK_MEGABYTES))) {
            for (int cut = 1; cut <= CUTS; cut++) {
                try (var node = Launched.launch(disk.folder(), List.of(), SmallStore.options(FSYNC))) {
                    assertThat(ledger.compare(node))
                            .as("cut %d, seed %d", cut, seed)
                            .isEmpty();
                    try (var workload =
                            Workload.start(node.port(), ledger, Workload.Kind.MIXED, "c" + cut, random.nextLong())) {
                        workload.awaitAnswers(random.nextInt(ANSWERS_MAX));
                        ledger.diskFails();
                        disk.cut();
                        node.kill();
                    }
                    ledger.settled();
                }
                disk.powerUp();
            }
            try (var node = Launched.launch(disk.folder(), List.of(), SmallStore.options(FSYNC))) {
                assertThat(ledger.compare(node)).as("seed %d", seed).isEmpty();
            }
        }
        assertThat(ledger.acknowledged()).isGreaterThan(CUTS);
    }

    @Test
    @Tag("faults")
    void bufferedWritesOlderThanTheLossWindowSurviveACutAndNothingIsThereWithoutWhatCameBefore() throws Exception {
        long seed = Soak.seed();
        var random = new SplittableRandom(seed);
        try (var disk = Privileged.open(() -> MountedDisk.ext4(DISK_MEGABYTES))) {
            for (int cut = 1; cut <= CUTS_BUFFERED; cut++) {
                var ledger = new Ledger();
                long at;
                try (var node = Launched.start(disk.folder(), List.of(), SmallStore.options(BUFFERED));
                        var workload = Workload.start(
                                node.port(), ledger, Workload.Kind.FRESH_KEYS, "b" + cut, random.nextLong())) {
                    workload.awaitAnswers(ANSWERS_BUFFERED + random.nextInt(ANSWERS_MAX));
                    at = System.nanoTime();
                    ledger.diskFails();
                    disk.cut();
                    node.kill();
                }
                ledger.settled();
                disk.powerUp();
                try (var node = Launched.launch(disk.folder(), List.of(), SmallStore.options(BUFFERED))) {
                    assertThat(ledger.compareAllowingLoss(node, at, LOSS_WINDOW_NANOS))
                            .as("cut %d, seed %d", cut, seed)
                            .isEmpty();
                }
            }
        }
    }

    @Test
    @Tag("slow")
    @Tag("faults")
    void lostDiskCacheCostsNothingThatWasAcknowledged(@TempDir Path data) throws Exception {
        long seed = Soak.seed();
        assertThat(cutDiskCache(data, "honest", seed, Soak.count(1, CACHES_LOST)))
                .as("seed %d", seed)
                .isEmpty();
    }

    /// Without this test the ones above would prove nothing.
    @Test
    @Tag("faults")
    void nodeWhoseSyncsDoNothingIsCaught(@TempDir Path data) throws Exception {
        assertThat(cutDiskCache(data, "lying", Soak.seed(), CACHES_LOST)).isNotEmpty();
    }

    /// Runs, kills and restarts a node whose disk has its own cache, and reads the data back.
    ///
    /// @return the violations of the first round that has any, including a node that finds the damage itself
    ///     and does not start
    private static List<String> cutDiskCache(Path data, String syncs, long seed, int cuts) throws Exception {
        var random = new SplittableRandom(seed);
        var ledger = new Ledger();
        var flags = List.of("-Dquorate.test.disk-cache=" + syncs);
        for (int cut = 1; cut <= cuts; cut++) {
            try (var node = Launched.launch(data, flags, SmallStore.options(FSYNC))) {
                List<String> wrong = ledger.compare(node);
                if (!wrong.isEmpty()) return wrong;
                try (var workload =
                        Workload.start(node.port(), ledger, Workload.Kind.MIXED, "v" + cut, random.nextLong())) {
                    workload.awaitAnswers(random.nextInt(ANSWERS_MAX));
                    node.kill();
                }
                ledger.settled();
            }
        }
        try (var node = Launched.launch(data, flags, SmallStore.options(FSYNC))) {
            return ledger.compare(node);
        }
    }
}
