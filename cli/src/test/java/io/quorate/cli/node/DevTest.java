package io.quorate.cli.node;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.status.AdminPort;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate dev`: a cluster of child processes, and the commands from a second terminal.
class DevTest {
    private static final long NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
    private static final int PORT_COLUMN = 1;
    private static final int ADMIN_COLUMN = 3;
    private static final int PROCESS_COLUMN = 5;

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void writesSurviveAKilledNodeAndNoNodeOutlivesDev() throws Exception {
        try (var dev = dev()) {
            List<String[]> nodes = nodes(dev, 3);
            try (var client = client(nodes.getFirst())) {
                assertThat(client.ask("SET", "k", "v")).isEqualTo("OK");
            }
            var admin = new AdminPort("127.0.0.1", Integer.parseInt(nodes.getFirst()[ADMIN_COLUMN]));
            assertThat(admin.get("/metrics").body())
                    .contains("quorate_cluster_partitions 1.0", "quorate_cluster_partitions_short 0.0")
                    .contains("quorate_cluster_suspected{node=\"n2\",state=\"member\",zone=\"z2\"} 0.0");
            assertThat(admin.get("/metrics").body())
                    .contains("quorate_transactions_in_doubt 0.0", "quorate_transactions_total{outcome=\"written\"}");
            try (var client = client(nodes.getFirst())) {
                client.call("GATHER", "ADD", "default", "job:");
                client.call("TABLE", "CREATE", "lone", "n=1");
            }
            assertThat(said(0, "where", "job:1"))
                    .containsPattern("lies in the common partition .* n. leads; n., n. follow");
            assertThat(said(0, "where", "lone:1").strip()).matches("lone:1 lies in slot \\d+, which n. leads");
            assertThat(said(1, "partition", "n1")).contains("quorate dev --chaos");
            assertThat(said(0, "kill", "n1")).contains("n1 killed");
            assertThat(process(nodes.getFirst())).isEmpty();
            try (var client = client(nodes.getLast())) {
                assertThat(answer(client, "GET", "k")).isEqualTo("v");
            }
            ProcessHandle.of(pid(nodes.get(1))).orElseThrow().destroyForcibly();
            dev.awaitLine(line -> line.startsWith("n2 has ended by itself"));
            dev.terminate();
            assertThat(dev.awaitEnd()).as(dev::output).isZero();
            assertThat(process(nodes.getLast())).isEmpty();
        }
    }

    @Test
    @Tag("faults")
    void allKeysGoTogetherInOnePartition() throws Exception {
        try (var dev = dev("--partition", "one")) {
            List<ProcessHandle> processes = new ArrayList<>();
            for (String[] node : nodes(dev, 3)) {
                processes.add(ProcessHandle.of(pid(node)).orElseThrow());
                try (var client = client(node)) {
                    assertThat(answer(client, "MSET", "a", "1", "b", "2")).isEqualTo("OK");
                    assertThat(answer(client, "RENAME", "a", "c")).isEqualTo("OK");
                    assertThat(answer(client, "MGET", "b", "c")).isEqualTo(List.of("2", "1"));
                }
            }
            dev.kill();
            for (ProcessHandle process : processes) process.onExit().get(NANOS_MAX, TimeUnit.NANOSECONDS);
        }
    }

    @Test
    @Tag("faults")
    void nodesEndWhenDevIsKilled() throws Exception {
        try (var dev = dev("--nodes", "1")) {
            ProcessHandle node = ProcessHandle.of(pid(nodes(dev, 1).getFirst())).orElseThrow();
            dev.kill();
            assertThat(node.onExit().get(NANOS_MAX, TimeUnit.NANOSECONDS).isAlive())
                    .isFalse();
        }
    }

    @Test
    @Tag("faults")
    void thePrintedLineOfRedisCliWorksWithTls() throws Exception {
        try (var dev = dev("--nodes", "1", "--tls")) {
            String line = dev.awaitLine(each -> each.contains("redis-cli") && each.contains(" set "));
            assertThat(line).contains(" --tls ");
            Process client = new ProcessBuilder("sh", "-c", line)
                    .redirectErrorStream(true)
                    .start();
            assertThat(client.getInputStream()).hasContent("OK\n");
            assertThat(said(0, "where", "k1")).contains("k1 lies in slot 12706, which n1 leads");
            dev.terminate();
            assertThat(dev.awaitEnd()).as(dev::output).isZero();
        }
    }

    @Test
    @Tag("slow")
    void aTakenPortIsOneLine() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var dev = Launched.run(
                        List.of(),
                        "dev",
                        "--nodes=1",
                        "--data=" + folder,
                        "--port=" + (taken.getLocalPort() - 10_000))) {
            assertThat(dev.awaitEnd()).isEqualTo(1);
            assertThat(dev.errors()).hasSize(1);
            assertThat(dev.errors().getFirst()).contains("port " + taken.getLocalPort() + " is taken", "--port");
        }
    }

    private Launched dev(String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("dev", "--data", folder.toString()));
        words.addAll(List.of(options));
        return Launched.run(List.of(), words.toArray(String[]::new));
    }

    /// The output in the second terminal.
    private String said(int status, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of("dev", "--data", folder.toString()));
        all.addAll(List.of(words));
        try (var second = Launched.run(List.of(), all.toArray(String[]::new))) {
            assertThat(second.awaitEnd()).as(second::output).isEqualTo(status);
            return second.output();
        }
    }

    /// The lines of the table, once the cluster is ready.
    private static List<String[]> nodes(Launched dev, int count) throws IOException {
        List<String[]> nodes = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            String name = "n" + i + " ";
            nodes.add(dev.awaitLine(line -> line.startsWith(name) && !line.contains("by itself"))
                    .split(" +"));
        }
        return nodes;
    }

    private static RespClient client(String[] node) throws IOException {
        return new RespClient(Integer.parseInt(node[PORT_COLUMN]));
    }

    private static long pid(String[] node) {
        return Long.parseLong(node[PROCESS_COLUMN]);
    }

    private static Optional<ProcessHandle> process(String[] node) {
        return ProcessHandle.of(pid(node));
    }

    /// The first reply that does not ask to try again: another node may have to take over first.
    private static Object answer(RespClient client, String... request) throws IOException {
        return await().until(
                        () -> Objects.requireNonNullElse(client.ask(request), "nothing"),
                        answer -> !(answer instanceof RespClient.Refused));
    }
}
