package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.node.Launched;
import io.quorate.core.Soak;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Data in each released format can be opened completely, and accepts new writes.
class ReleasedDataTest {
    private static final int NODES = 3;
    private static final long OPENED_WITHIN_NANOS = TimeUnit.MINUTES.toNanos(3);
    private static final long POLL_MILLIS = 1;

    /// The tables of format 3, whose listings have only keys.
    private static final List<String> FIRST_TABLES = List.of(
            "default replication=log n=3 zones=any ack=majority read=linearizable reads=confirmed durability=fsync",
            "quick replication=log n=3 zones=any ack=majority read=linearizable reads=confirmed durability=buffered");

    private static final List<String> SINCE = List.of("written-since", "quick:written-since");

    @TempDir
    private Path folder;

    static List<String> formats() {
        return List.of("format-3", "format-6", "format-9", "format-10");
    }

    /// The newest format in CI, and all in a soak.
    static List<String> chosenFormats() {
        return Soak.isOn() ? formats() : List.of(formats().getLast());
    }

    @ParameterizedTest
    @MethodSource("formats")
    @Tag("slow")
    void aNodesFolderIsOpenedThoughTheFirstTriesAreKilled(String format) throws Exception {
        Path data = folder.resolve("data");
        Listing written = Released.unpack(format + "/node", folder);
        killWhileItOpens(data, "LOCK");
        killWhileItOpens(data, "rows");
        try (var node = start(data)) {
            compareAndWrite(node.port(), written);
        }
        try (var node = start(data)) {
            compareAgain(node.port(), written);
        }
    }

    @ParameterizedTest
    @MethodSource("chosenFormats")
    @Tag("slow")
    @Tag("faults")
    void aBackupIsRestored(String format) throws Exception {
        Listing written = Released.unpack(format + "/backup", folder);
        try (var node = start(restored())) {
            compareAndWrite(node.port(), written);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-6", "format-9", "format-10"})
    @Tag("faults")
    void aClustersBackupIsRestoredAndFoundsACluster(String format) throws Exception {
        Listing written = Released.unpack(format + "/cluster-backup", folder);
        try (var node = found(restored(), List.of())) {
            compareAndWrite(node.port(), written);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-9", "format-10"})
    @Tag("faults")
    void aBackupInS3FoundsACluster(String format) throws Exception {
        Listing written = Released.unpack(format + "/s3-backup", folder);
        HttpServer objects = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                folder.resolve("data"),
                SimpleFileServer.OutputLevel.NONE);
        objects.start();
        List<String> flags = List.of(
                "-Daws.endpointUrl=http://127.0.0.1:" + objects.getAddress().getPort(),
                "-Daws.region=us-east-1",
                "-Daws.accessKeyId=any",
                "-Daws.secretAccessKey=any");
        try (var node = found(folder.resolve("restored"), flags, "--restore=s3://backups/c")) {
            compareAndWrite(node.port(), written);
        } finally {
            objects.stop(0);
        }
    }

    @ParameterizedTest
    @MethodSource("chosenFormats")
    @Tag("slow")
    @Tag("faults")
    void aClustersFoldersAreOpenedUnderOtherAddresses(String format) throws Exception {
        Listing written = Released.unpack(format + "/cluster", folder);
        try (var cluster = startCluster(NODES, Released.today())) {
            compareAndWrite(cluster.port(0), written);
            for (int node = 0; node < NODES; node++) cluster.kill(node);
            for (int node = 0; node < NODES; node++) cluster.launch(node);
            for (int node = 0; node < NODES; node++) cluster.awaitReady(node);
            compareAgain(cluster.port(NODES - 1), written);
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    @Tag("faults")
    void aClusterIsOpenedWithOneMemberGone(String format) throws Exception {
        Listing written = Released.unpack(format + "/cluster", folder);
        try (var cluster = startCluster(NODES - 1, Released.today())) {
            compareAndWrite(cluster.port(0), written);
        }
    }

    /// The last release leaves the cluster at its old level. One member is gone, so a majority has to raise it.
    @ParameterizedTest
    @MethodSource("formats")
    @Tag("faults")
    void aClusterIsOpenedThoughItsMigrationIsKilled(String format) throws Exception {
        Listing written = Released.unpack(format + "/cluster", folder);
        try (var cluster = startCluster(NODES - 1, Released.classPath())) {
            for (String part : List.of("LOCK", "rows", "HISTORY", "log")) {
                for (int node = 0; node < NODES - 1; node++) cluster.kill(node);
                String before = look(cluster.data(0).resolve(part));
                launchToday(cluster);
                awaitChange(cluster.data(0).resolve(part), before);
            }
            for (int node = 0; node < NODES - 1; node++) cluster.kill(node);
            launchToday(cluster);
            for (int node = 0; node < NODES - 1; node++) cluster.awaitReady(node);
            compareAndWrite(cluster.port(1), written);
        }
    }

    private static void launchToday(ClusterProcesses cluster) throws IOException {
        for (int node = 0; node < cluster.size(); node++) {
            cluster.use(node, Released.today());
            cluster.launch(node);
        }
    }

    @Test
    @Tag("slow")
    @Tag("faults")
    void theFirstUpgradedNodeRaisesAnOldClusterToTheLastReleaseAndMayGoBack() throws Exception {
        Listing written = Released.unpack("format-3/cluster", folder);
        try (var cluster = startCluster(NODES, Released.classPath())) {
            for (String program : List.of(Released.today(), Released.classPath())) {
                cluster.kill(0);
                cluster.use(0, program);
                cluster.launch(0);
                cluster.awaitReady(0);
                compare(cluster.port(0), written);
            }
            try (var client = new RespClient(cluster.port(1))) {
                assertThat(client.ask("INFO")).asString().contains("cluster_feature_level:" + FeatureLevel.PREVIOUS);
            }
        }
    }

    @Test
    @Tag("faults")
    void anUpgradedClusterSplitsItsPartitions() throws Exception {
        Listing written = Released.unpack("format-6/cluster", folder);
        try (var cluster = startCluster(NODES, Released.today());
                var client = new RespClient(cluster.port(0))) {
            compare(cluster.port(0), written);
            for (int i = 0; i < 16; i++)
                assertThat(Lister.ask(client, "TABLE", "SPLIT", "default", "k" + i))
                        .isEqualTo("OK");
            assertThat((List<?>) Lister.ask(client, "TABLE", "PARTITIONS", "default"))
                    .hasSize(80);
            compareAndWrite(cluster.port(1), written);
            for (int node = 0; node < NODES; node++) cluster.kill(node);
            for (int node = 0; node < NODES; node++) cluster.launch(node);
            for (int node = 0; node < NODES; node++) cluster.awaitReady(node);
            compareAgain(cluster.port(NODES - 1), written);
        }
    }

    @Test
    @Tag("faults")
    void restoreCountsTheKeysOfTablesWithoutLeaders() throws Exception {
        Listing written = Released.unpack("format-6/cluster-backup", folder);
        String backup = folder.resolve("data").toString();
        try (var restore = Launched.run(
                ClusterProcesses.BRIEF, "restore", backup, folder.resolve("new").toString())) {
            assertThat(restore.awaitEnd()).isZero();
            assertThat(restore.output().replace(",", ""))
                    .contains("restored " + written.keys().size() + " keys");
        }
    }

    @Test
    @Tag("faults")
    void aSingleNodeWithTablesWithoutLeadersExportsNoPartOfItsKeys() throws Exception {
        Released.unpack("format-6/cluster-backup", folder);
        Path file = folder.resolve("dump.rdb");
        try (var node = start(restored());
                var export = Launched.run(List.of(), "export", "--from=127.0.0.1:" + node.port(), "--to=" + file)) {
            assertThat(export.awaitEnd()).as(export::output).isOne();
            assertThat(export.output()).contains("has no leaders", "--join");
            assertThat(file).doesNotExist();
            try (var client = new RespClient(node.port())) {
                for (String command : List.of("'DBSIZE'", "'KEYS', '*'", "'FLUSHALL'")) {
                    assertThat(client.ask("EVAL", "return redis.call(" + command + ")", "0"))
                            .asString()
                            .contains("has no leaders", "--join");
                }
            }
        }
    }

    @Test
    @Tag("faults")
    void oneNodeOfAClusterIsRecoveredWithEverythingButItsLocks() throws Exception {
        Listing written = Released.unpack("format-6/cluster", folder);
        assertThat(written.others().removeIf(line -> line.startsWith("[#lock"))).isTrue();
        Path data = folder.resolve("data/n1");
        try (var recover = Launched.run(ClusterProcesses.BRIEF, "recover", "--yes", data.toString())) {
            assertThat(recover.awaitEnd()).as(recover::output).isZero();
        }
        try (var node =
                start(data, "--name=n1", "--peer-port=" + FreePorts.next(), "--direct-port=" + FreePorts.next())) {
            compareAndWrite(node.port(), written);
        }
    }

    private ClusterProcesses startCluster(int count, String classPath) throws Exception {
        List<ClusterProcesses.Site> sites = IntStream.range(0, count)
                .mapToObj(node ->
                        ClusterProcesses.Site.local(folder.resolve("data").resolve(ClusterProcesses.name(node))))
                .toList();
        return ClusterProcesses.start(sites, folder, ClusterProcesses.BRIEF, classPath);
    }

    private Path restored() throws IOException {
        Path data = folder.resolve("restored");
        try (var restore = Launched.run(
                ClusterProcesses.BRIEF, "restore", folder.resolve("data").toString(), data.toString())) {
            assertThat(restore.awaitEnd()).as(restore::output).isZero();
        }
        return data;
    }

    /// Starts a node that founds a cluster alone.
    private Launched found(Path data, List<String> flags, String... options) throws IOException {
        int peerPort = FreePorts.next();
        Stream<String> own = Stream.of(
                "--name=n1",
                "--join=127.0.0.1:" + peerPort,
                "--peer-port=" + peerPort,
                "--direct-port=" + FreePorts.next());
        return start(data, flags, Stream.concat(own, Stream.of(options)).toArray(String[]::new));
    }

    private Launched start(Path data, String... options) throws IOException {
        return start(data, List.of(), options);
    }

    private Launched start(Path data, List<String> flags, String... options) throws IOException {
        var words = new ArrayList<>(List.of("start", "--port=0", "--admin-port=-1", "--data=" + data));
        words.addAll(List.of(options));
        Path users = folder.resolve("users.acl");
        if (Files.exists(users)) words.add("--set=aclfile=" + users);
        return Launched.run(flags, words.toArray(String[]::new));
    }

    /// Sends `kill -9` as soon as the node has changed a part of its folder.
    private void killWhileItOpens(Path data, String part) throws IOException, InterruptedException {
        String before = look(data.resolve(part));
        try (var _ = start(data)) {
            awaitChange(data.resolve(part), before);
        }
    }

    private static void awaitChange(Path part, String before) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (look(part).equals(before)) {
            if (System.nanoTime() - began > OPENED_WITHIN_NANOS) throw new IOException(part + " was not touched");
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static String look(Path part) throws IOException {
        if (!Files.isDirectory(part))
            return Files.exists(part) ? Files.readString(part, StandardCharsets.ISO_8859_1) : "";
        try (Stream<Path> files = Files.list(part)) {
            return files.sorted().toList().toString();
        }
    }

    private static void compareAndWrite(int port, Listing written) throws IOException {
        compare(port, written);
        try (var client = new RespClient(port)) {
            for (String key : SINCE)
                assertThat(Lister.ask(client, "SET", key, "v")).isEqualTo("OK");
        }
    }

    /// Compares again after `kill -9`, which a buffered write also survives.
    private static void compareAgain(int port, Listing written) throws IOException {
        compare(port, written.and(SINCE, "v"));
    }

    private static void compare(int port, Listing written) throws IOException {
        long now = System.currentTimeMillis();
        Listing expected = written.living(now);
        Listing found = Lister.list(port, written.hasLeases(now));
        assertThat(expected.differences(found)).isEmpty();
        if (!expected.others().isEmpty()) {
            assertThat(found.others()).containsExactlyElementsOf(expected.others());
            return;
        }
        try (var client = new RespClient(port)) {
            assertThat(client.ask("TABLE", "LIST")).isEqualTo(FIRST_TABLES);
        }
    }
}
