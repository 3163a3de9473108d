package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.status.ClusterReport;
import io.quorate.core.Waiting;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes that find each other by one name, die, move, damage their files and are flooded. Nobody types a repair.
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@Tag("faults")
class RepairTest {
    private static final int KEYS = 300;
    private static final int FLOODERS = 400;
    private static final int PIPELINE = 250;
    private static final int REPLY_MILLIS = 60_000;

    private final int port = FreePorts.next();
    private final int peerPort = FreePorts.next();
    private final Map<Integer, Launched> nodes = new TreeMap<>();
    private String network = "127.0.39.";

    @TempDir
    private Path folder;

    RepairTest() throws IOException {}

    @BeforeEach
    void formACluster() throws IOException {
        startAll();
        for (int i = 0; i < KEYS; i++) call(1, "SET", "key" + i, "value".repeat(20));
    }

    @AfterEach
    void killAll() {
        nodes.values().forEach(Launched::close);
    }

    @Test
    void allNodesMoveThenASpareStandsInForADeadOne() throws IOException {
        killAll();
        network = "127.0.40.";
        startAll();
        assertThat(call(2, "CONFIG", "SET", "repair-after", "2s")).isEqualTo("OK");
        start(4).port();
        kill(3);
        await(report -> report.partitions().stream()
                .allMatch(each -> each.isInPlace() && each.replicas().contains("n4")));
        assertThat(call(4, "CONFIG", "GET", "repair-after")).isEqualTo(List.of("repair-after", "2"));

        assertThat(call(1, "CONFIG", "SET", "repair-after", "off")).isEqualTo("OK");
        var maintenance =
                Launched.run(List.of(), "node", "maintenance", "n2", "--host", network + 1, "--port", "" + port);
        assertThat(maintenance.awaitEnd()).as(maintenance::output).isZero();
        assertThat(maintenance.output()).contains("n2 leads nothing");
        kill(2);
        assertKeys(4);
    }

    @Test
    void damagedFilesAreFoundByTheScrubOrAtTheStartAndRebuilt() throws IOException {
        call(3, "SAVE");
        for (Path file : files(3, "rows", ".sst")) flipBits(file);
        awaitRebuilt(3, 1);

        kill(2);
        for (Path file : files(2, "rows", "CURRENT")) Files.delete(file);
        start(2);
        awaitRebuilt(2, 2);
        assertKeys(2);
    }

    private void kill(int node) {
        Objects.requireNonNull(nodes.remove(node)).kill();
    }

    private void awaitRebuilt(int node, int removedCount) throws IOException {
        await(report -> report.outOfPlace() == 0
                && report.members().stream()
                                .filter(each -> each.state().equals("removed"))
                                .count()
                        == removedCount);
        assertThat(report().partitions()).allMatch(each -> each.replicas().contains("n" + node));
        assertThat(files(node, "", "damaged-")).hasSize(1);
    }

    @Test
    void aFloodIsShedAndWhatIsRefusedHasNoEffect() throws IOException {
        assertThat(call(1, "CONFIG", "SET", "limits.overload-wait", "1ms")).isEqualTo("OK");
        List<String[]> pipeline = Collections.nCopies(PIPELINE, new String[] {"INCR", "count"});
        List<RespClient> clients = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        try {
            for (int i = 0; i < FLOODERS; i++)
                clients.add(new RespClient(new InetSocketAddress(network + 1, port), REPLY_MILLIS));
            for (RespClient client : clients) client.send(pipeline);
            for (RespClient client : clients) {
                for (int i = 0; i < PIPELINE; i++)
                    if (client.receive() instanceof RespClient.Refused(String why)) refusals.add(why);
            }
        } finally {
            for (RespClient client : clients) client.close();
        }
        assertThat(refusals).anyMatch(why -> why.startsWith("OVERLOADED"));
        long uncertainCount =
                refusals.stream().filter(why -> why.startsWith("UNCERTAIN")).count();
        long least = (long) FLOODERS * PIPELINE - refusals.size();
        eventually(() -> assertThat(Long.parseLong(String.valueOf(call(2, "GET", "count"))))
                .isBetween(least, least + uncertainCount));
    }

    private List<Path> files(int node, String within, String part) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("n" + node).resolve(within))) {
            return files.filter(file -> file.getFileName().toString().contains(part))
                    .toList();
        }
    }

    private static void flipBits(Path file) throws IOException {
        try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
            int first = bytes.read();
            bytes.seek(0);
            bytes.write(~first);
        }
    }

    /// Repeats a check until it passes.
    private void eventually(ThrowingRunnable check) {
        try {
            Waiting.await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(check);
        } catch (ConditionTimeoutException late) {
            throw new AssertionError(
                    nodes.values().stream().map(Launched::output).toList().toString(), late);
        }
    }

    private void assertKeys(int node) {
        eventually(() -> assertThat(call(node, "DBSIZE")).isEqualTo((long) KEYS));
    }

    private void await(Predicate<ClusterReport> isSo) {
        eventually(() -> assertThat(report()).matches(isSo));
    }

    private ClusterReport report() throws IOException {
        return ClusterReport.ask(() -> String.valueOf(call(1, "NODE", "REPORT")));
    }

    private @Nullable Object call(int node, String... words) throws IOException {
        try (var client = new RespClient(new InetSocketAddress(network + node, port), REPLY_MILLIS)) {
            return client.call(words);
        }
    }

    private void startAll() throws IOException {
        Files.writeString(
                folder.resolve("hosts"),
                IntStream.rangeClosed(1, 3)
                        .mapToObj(i -> network + i + " nodes.test\n")
                        .collect(Collectors.joining()));
        for (int i = 1; i <= 3; i++) start(i);
        for (Launched node : nodes.values()) node.awaitLine(line -> line.contains("node.caught-up"));
    }

    private Launched start(int number) throws IOException {
        String line = "start --join nodes.test --expect 3 --admin-port -1 --direct-port -1 --set initial-partitions=8"
                + " --name n" + number + " --host " + network + number + " --port " + port + " --peer-port " + peerPort;
        var node = Launched.run(
                List.of("-Djdk.net.hosts.file=" + folder.resolve("hosts")),
                Stream.concat(
                                Stream.of(line.split(" ", -1)),
                                Stream.of("--data", folder.resolve("n" + number).toString()))
                        .toArray(String[]::new));
        nodes.put(number, node);
        return node;
    }
}
