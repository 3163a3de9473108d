package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.ClusterWorkload;
import io.quorate.cli.node.Launched;
import io.quorate.cli.status.ClusterReport;
import io.quorate.core.Soak;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Upgrades a cluster of the last release node by node, while clients work. The soak adds downgrades in between.
@Execution(ExecutionMode.CONCURRENT)
class RollingUpgradeTest {
    private static final int NODES = 3;
    private static final int ANSWERS = 300;
    /// More data than a node keeps in its log, so that a returning node needs a snapshot.
    private static final int BULK = 100;

    private static final int BULK_BYTES = 100_000;

    private static final long WHOLE_WITHIN_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long POLL_MILLIS = 20;
    /// About the number of requests in progress at any time.
    private static final long LAG_ENTRIES_MAX = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Tag("slow")
    @Tag("faults")
    @SuppressWarnings("try") // the workload is complete only once it is closed
    void clientsWorkWhileTheLastReleaseIsUpgraded() throws Exception {
        String old = Released.classPath();
        List<ClusterProcesses.Site> sites = IntStream.range(0, NODES)
                .mapToObj(node -> ClusterProcesses.Site.local(folder.resolve(ClusterProcesses.name(node))))
                .toList();
        try (var cluster = ClusterProcesses.start(sites, folder, ClusterProcesses.BRIEF, old)) {
            var workload = ClusterWorkload.start(cluster, new SplittableRandom(FeatureLevel.PREVIOUS))
                    .sparing();
            try (workload) {
                ask(cluster, 0, "TABLE", "CREATE", "quick", "AS", "fast");
                var mixture = new Mixture(cluster);
                mixture.check("old");
                run(cluster, workload, 0, Released.today());
                mixture.check("one new");
                mixture.checkServices("one new");
                mixture.checkMoves("first");
                run(cluster, workload, 1, Released.today());
                mixture.check("two new");
                mixture.checkMoves("second");
                if (Soak.isOn()) takeBack(cluster, workload, mixture);
                finishUpgrade(cluster, workload, Soak.isOn() ? NODES : 2);
                if (!Soak.isOn()) mixture.check("new");
            }
            assertThat(workload.violations()).isEmpty();
        }
    }

    /// Downgrades a node, upgrades all, and replaces the second one by an old one.
    private void takeBack(ClusterProcesses cluster, ClusterWorkload workload, Mixture mixture) throws Exception {
        String old = Released.classPath();
        run(cluster, workload, 0, old);
        mixture.check("one taken back");
        mixture.checkServices("one taken back");
        run(cluster, workload, 2, Released.today());
        run(cluster, workload, 0, Released.today());
        mixture.check("new");
        replace(cluster, 1, old);
        workload.awaitAnswers(ANSWERS);
        mixture.check("one replaced by an old one");
    }

    /// @param last the node that still runs the old program
    private static void finishUpgrade(ClusterProcesses cluster, ClusterWorkload workload, int last) throws Exception {
        String[] finish = {"upgrade", "finish", "--yes", "--port", Integer.toString(cluster.port(0))};
        try (var early = Launched.run(List.of(), finish)) {
            assertThat(early.awaitEnd()).isEqualTo(1);
            assertThat(early.output()).contains("Upgrade all nodes first");
        }
        awaitAlarm(cluster, true);
        cluster.use(last, Released.today());
        assertThat(cluster.stop(last)).as(cluster::output).isZero();
        cluster.launch(last);
        cluster.awaitReady(last);
        workload.awaitAnswers(ANSWERS);
        try (var client = new RespClient(cluster.port(0))) {
            long began = System.nanoTime();
            while (client.ask("NODE", "UPGRADE", "FINISH") instanceof RespClient.Refused refused) {
                if (System.nanoTime() - began > WHOLE_WITHIN_NANOS)
                    throw new AssertionError(refused); // it has to hear of the restart
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            assertThat(Lister.ask(client, "MSET", "from", "1", "to", "2")).isEqualTo("OK");
            assertThat(Lister.ask(client, "MGET", "from", "to")).isEqualTo(List.of("1", "2"));
        }
        try (var repeated = Launched.run(List.of(), finish)) {
            assertThat(repeated.awaitEnd()).as(repeated::output).isZero();
        }
        awaitAlarm(cluster, false);
    }

    private static void awaitAlarm(ClusterProcesses cluster, boolean isExpected) throws Exception {
        long began = System.nanoTime();
        while (ask(cluster, 0, "NODE", "REPORT").toString().contains("an upgrade is not finished") != isExpected) {
            if (System.nanoTime() - began > WHOLE_WITHIN_NANOS) throw new IOException(cluster.output());
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /// Restarts a node with another program, and writes so much meanwhile that the node needs a snapshot.
    private static void run(ClusterProcesses cluster, ClusterWorkload workload, int node, String classPath)
            throws Exception {
        cluster.use(node, classPath);
        assertThat(cluster.stop(node)).as(cluster::output).isZero();
        fill(cluster, (node + 1) % NODES);
        workload.awaitAnswers(ANSWERS);
        cluster.launch(node);
        awaitWhole(cluster);
        workload.awaitAnswers(ANSWERS);
        workload.use("after-" + System.nanoTime());
        assertThat(workload.violations()).as(cluster::output).isEmpty();
    }

    /// Replaces a node by a new one; the old process then ends.
    private void replace(ClusterProcesses cluster, int node, String classPath)
            throws IOException, InterruptedException {
        int successor = cluster.add(ClusterProcesses.Site.local(folder.resolve("successor")), classPath);
        String former = ClusterProcesses.name(node);
        awaitMember(cluster, ClusterProcesses.name(successor), true);
        try (var client = new RespClient(cluster.port(0))) {
            awaitHeard(client, former, ClusterProcesses.name(successor));
        }
        awaitMember(cluster, former, false);
        cluster.kill(node);
    }

    /// Begins the replacement as soon as the new node is heard: the cluster knows it before.
    private static void awaitHeard(RespClient client, String former, String successor)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (client.ask("NODE", "REPLACE", former, successor) instanceof RespClient.Refused refused) {
            boolean isUnheard = refused.message().contains("does not answer") || Lister.isPassing(refused);
            if (!isUnheard || System.nanoTime() - began > WHOLE_WITHIN_NANOS) throw new AssertionError(refused);
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static void awaitMember(ClusterProcesses cluster, String name, boolean isExpected)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (isMember(cluster, name) != isExpected) {
            if (System.nanoTime() - began > WHOLE_WITHIN_NANOS) throw new IOException(cluster.output());
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static boolean isMember(ClusterProcesses cluster, String name) throws IOException {
        try (var client = new RespClient(cluster.port(0))) {
            return ClusterReport.ask(() -> (String) Lister.ask(client, "NODE", "REPORT"))
                    .isMember(name);
        }
    }

    /// Waits until all nodes have caught up, because before that no other node may stop.
    private static void awaitWhole(ClusterProcesses cluster) throws IOException, InterruptedException {
        for (int node = 0; node < NODES; node++) cluster.awaitReady(node);
        long began = System.nanoTime();
        while (!isWhole(cluster)) {
            if (System.nanoTime() - began > WHOLE_WITHIN_NANOS) throw new IOException(cluster.output());
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static boolean isWhole(ClusterProcesses cluster) {
        long led = 0;
        long partitions = 0;
        for (int node = 0; node < NODES; node++) {
            ClusterReport said;
            try {
                if (!cluster.admin(node).get("/readyz").isOk()) return false;
                said = ClusterReport.ask(cluster.admin(node));
            } catch (IOException silent) {
                return false; // it is busy
            }
            led += said.ledHere();
            partitions = said.partitions().size();
            boolean isBehind = said.partitions().stream()
                    .flatMap(partition -> partition.lagEntries().values().stream())
                    .anyMatch(entries -> entries > LAG_ENTRIES_MAX);
            if (isBehind) return false;
        }
        return led == partitions;
    }

    private static void fill(ClusterProcesses cluster, int through) throws IOException {
        String value = "-".repeat(BULK_BYTES);
        for (int i = 0; i < BULK; i++) ask(cluster, through, "SET", "bulk:" + i, value);
    }

    private static Object ask(ClusterProcesses cluster, int through, String... request) throws IOException {
        try (var client = new RespClient(cluster.port(through))) {
            return Objects.requireNonNull(client.ask(request));
        }
    }
}
