package io.quorate.tools.verify;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.quorate.cli.status.Access;
import io.quorate.cli.status.ClientPort;
import io.quorate.cli.workload.Finding;
import io.quorate.core.command.RedisServer;
import io.quorate.server.QuorateCluster;
import io.quorate.tools.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int RATE = 600;

    @TempDir
    private Path folder;

    private interface Faults {
        void inject(Verification verification) throws Exception;
    }

    /// Waits until each workload has had so many more successes.
    private static void awaitMore(Verification verification, int count) throws Exception {
        int wanted = verification.progress() + count;
        await().until(() -> verification.progress() >= wanted);
    }

    private static Verification.Result verify(Servers servers, Faults faults) throws Exception {
        var verification = new Verification(servers, RATE, PATIENCE);
        try (var thread = Executors.newSingleThreadExecutor()) {
            Future<Verification.Result> result = thread.submit(() -> verification.run(Duration.ofHours(1), _ -> {}));
            try {
                awaitMore(verification, Verification.OPERATIONS_MIN);
                faults.inject(verification);
                awaitMore(verification, 20);
            } finally {
                verification.stop();
            }
            return result.get();
        }
    }

    private static List<ClientPort> at(int... ports) {
        return IntStream.of(ports)
                .mapToObj(port -> new ClientPort("127.0.0.1", port, Access.OPEN))
                .toList();
    }

    private static Finding finding(Verification.Result result, String name) {
        return result.checks().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .finding();
    }

    @Test
    @Tag("slow")
    void aClusterKeepsItsPromisesWithoutTheNamedNodeAndIsLeftClean() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            Verification.Result result = verify(new QuorateServers(at(cluster.port(0)), "checked"), verification -> {
                cluster.stop(0);
                awaitMore(verification, 20);
                cluster.start(0);
            });

            assertThat(result.checks())
                    .hasSize(5)
                    .allMatch(each -> each.finding().verdict() == Finding.Verdict.HOLDS);
            ClientPort node = at(cluster.port(1)).getFirst();
            assertThat(node.askForAll("TABLE", "LIST"))
                    .singleElement()
                    .asString()
                    .startsWith("default ");
            assertThat(node.reply("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    @SuppressWarnings("try") // the primary ends early
    @Tag("faults")
    void theWritesThatRedisWithSentinelLosesInAFailoverAreFound() throws Exception {
        try (var primary = RedisServer.startFromPath(
                        Files.createDirectory(folder.resolve("a")), "--repl-diskless-sync-delay", "0");
                var replica = RedisServer.startFromPath(
                        Files.createDirectory(folder.resolve("b")), "--replicaof", "127.0.0.1", "" + primary.port())) {
            ClientPort first = at(primary.port()).getFirst();
            ClientPort second = at(replica.port()).getFirst();
            await().until(() -> second.ask("INFO", "replication").contains("master_link_status:up"));
            int port = freePort();
            Path settings = Files.writeString(
                    folder.resolve("sentinel.conf"),
                    String.join(
                            "\n",
                            "bind 127.0.0.1",
                            "port " + port,
                            "sentinel monitor main 127.0.0.1 " + primary.port() + " 1",
                            "sentinel down-after-milliseconds main 2000",
                            ""));
            Process sentinel = new ProcessBuilder("redis-server", settings.toString(), "--sentinel")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile())
                    .start();
            try {
                await().until(() -> Files.readString(folder.resolve("log")).contains("+slave"));
                Verification.Result result = verify(new RedisServers(at(port), "checked", null), verification -> {
                    // The link to the replica breaks shortly before the primary fails.
                    second.reply("CONFIG", "SET", "masterauth", "wrong");
                    first.reply("CLIENT", "KILL", "TYPE", "replica");
                    awaitMore(verification, 20);
                    primary.close();
                });

                assertThat(finding(result, "durability").explanation())
                        .containsPattern("^\\d+ acknowledged writes are lost");
                assertThat(finding(result, "transactions").verdict()).isEqualTo(Finding.Verdict.VIOLATED);
                assertThat(finding(result, "convergence").verdict()).isEqualTo(Finding.Verdict.VIOLATED);
                assertThat(result.checks()).allMatch(each -> !each.gaps().isEmpty());
                assertThat(Page.of(result, "<b>"))
                        .contains("Violation of durability", "<rect class=\"violated\"", "a gap of", "&lt;b&gt;")
                        .doesNotContain("<b>");
                assertThat(second.reply("DBSIZE")).isEqualTo(0L);
            } finally {
                sentinel.destroyForcibly().waitFor();
            }
        }
    }

    private static int freePort() throws IOException {
        try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        }
    }

    @Test
    @Tag("faults")
    void twoPrimariesBreakLinearizabilityAndTransactions() throws Exception {
        try (var one = RedisServer.startFromPath(folder, "--repl-diskless-sync-delay", "0");
                var other = RedisServer.startFromPath(folder, "--replicaof", "127.0.0.1", "" + one.port())) {
            List<ClientPort> both = at(one.port(), other.port());
            await().until(() -> both.getLast().ask("INFO", "replication").contains("master_link_status:up"));
            Verification.Result result = verify(new RedisServers(both, "checked", null), verification -> {
                both.getLast().reply("REPLICAOF", "NO", "ONE");
                both.getFirst().reply("CLIENT", "KILL", "TYPE", "normal");
                awaitMore(verification, Verification.OPERATIONS_MIN);
            });

            for (ClientPort each : both) assertThat(each.reply("DBSIZE")).isEqualTo(0L);
            assertThat(Run.of("verify --redis --address " + both.getFirst() + "," + both.getLast())
                            .err())
                    .contains("different primaries");
            for (String name : List.of("linearizability", "transactions")) {
                assertThat(finding(result, name).verdict()).isEqualTo(Finding.Verdict.VIOLATED);
                assertThat(finding(result, name).culprits()).isNotEmpty();
            }
        }
    }

    @Test
    @Tag("faults")
    void addressesOfTwoStoresAreRefusedBeforeAnyWrite() throws Exception {
        try (var one = QuorateCluster.start(1, folder.resolve("a"));
                var other = QuorateCluster.start(1, folder.resolve("b"))) {
            List<ClientPort> both = at(one.port(0), other.port(0));

            Run run = Run.of(
                    "verify --seconds 1 --address " + both.getFirst() + "," + both.getLast() + " --report",
                    folder.resolve("page").toString());

            assertThat(run.err()).contains("are not nodes of one cluster");
            assertThat(both.getLast().reply("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    @Tag("faults")
    void tooFewOperationsAreUndecided() throws Exception {
        try (var redis = RedisServer.startFromPath(folder)) {
            Path page = folder.resolve("report.html");
            String command = "verify --seconds 1 --rate 12 --json --address 127.0.0.1:" + redis.port();

            Run run = Run.of(command + " --redis --report", page.toString());

            assertThat(run.status()).isEqualTo(3);
            assertThat(ConfigFactory.parseString(run.out()).getString("verdict"))
                    .isEqualTo("undecided");
            assertThat(page).content().contains("Verdict: undecided", "a verdict needs 100");
            assertThat(Run.of(command).err()).contains("is no node of Quorate: add --redis");
            assertThat(Run.of(command + " --redis --master m").err()).contains("--master is for Sentinels");
            redis.run("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "1");
            assertThat(Run.of(command + " --redis").err()).contains("would evict your keys");
        }
    }
}
