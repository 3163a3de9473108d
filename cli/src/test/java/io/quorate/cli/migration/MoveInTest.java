package io.quorate.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.quorate.cli.clients.Packages;
import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.node.Launched;
import io.quorate.core.Waiting;
import io.quorate.core.command.RedisServer;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisException;

/// Applications move from Redis to a cluster, and out again.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
@Tag("faults")
class MoveInTest {
    private static final int NODES = 3;

    /// Lines of the application between two faults.
    private static final int LINES = 40;

    @TempDir
    private Path folder;

    @BeforeAll
    static void install() throws IOException {
        Packages.install("applications");
    }

    private Launched follow(int from, int to) throws IOException {
        var process = Launched.run(
                List.of(),
                "import",
                "--from",
                "redis://127.0.0.1:" + from,
                "--to",
                "redis://127.0.0.1:" + to,
                "--follow",
                "--state",
                folder.resolve("state").toString());
        process.awaitLine(line -> line.startsWith("caught up"));
        return process;
    }

    private static void switchOver(Launched following) {
        following.terminate();
        assertThat(following.awaitEnd()).as(following::output).isZero();
        assertThat(following.output()).contains(" 0 differ");
    }

    @Test
    void noJobOfBullMqIsLostOrDoneTwice() throws Exception {
        List<String> lines = new ArrayList<>();
        try (var redis = RedisServer.startOf(
                        "QUORATE_NEWEST_REDIS",
                        Files.createDirectory(folder.resolve("redis")),
                        "--repl-diskless-sync-delay",
                        "0",
                        "--repl-backlog-size",
                        "64mb");
                var cluster = ClusterProcesses.start(NODES, folder)) {
            try (var before = new Script("node", "moved.mjs", "" + redis.port(), "old")) {
                before.awaitMore(LINES);
                try (var killed = follow(redis.port(), cluster.port(0))) {
                    redis.run("CLIENT", "KILL", "TYPE", "replica");
                    killed.awaitLine(line -> line.contains("going on from"));
                    before.awaitMore(LINES);
                }
                // The session's first deadline passes before the target hears of the second.
                redis.run("HSET", "session", "a", "1");
                redis.run("PEXPIRE", "session", "300");
                redis.run("PEXPIREAT", "session", Contents.DEADLINE);
                before.awaitMore(LINES);
                try (var following = follow(redis.port(), cluster.port(0))) {
                    cluster.kill(0);
                    cluster.launch(0);
                    cluster.awaitReady(0);
                    before.awaitMore(LINES);
                    lines.addAll(before.finish());
                    switchOver(following);
                    assertThat(following.output()).doesNotContain("copied anew");
                }
            }
            Map<String, String> moved = Contents.of(cluster.port(1));
            assertThat(moved).isEqualTo(Contents.of(redis.port()));
            assertThat(jobs(lines, "ran "))
                    .as("jobs wait at the switch")
                    .hasSizeLessThan(jobs(lines, "added ").size());
            assertExportLoads(cluster.port(1), moved);

            try (var after = new Script("node", "moved.mjs", "" + cluster.port(1), "new", "drain")) {
                after.awaitMore(LINES);
                lines.addAll(after.finish());
            }
        }
        assertThat(jobs(lines, "ran ")).isEqualTo(jobs(lines, "added "));
    }

    private static List<String> jobs(List<String> lines, String verb) {
        return lines.stream()
                .filter(line -> line.startsWith(verb))
                .map(line -> line.substring(verb.length()))
                .sorted()
                .toList();
    }

    private void assertExportLoads(int port, Map<String, String> expected) throws IOException {
        Path back = Files.createDirectory(folder.resolve("back"));
        try (var export = Launched.run(
                List.of(),
                "export",
                "--from",
                "redis://127.0.0.1:" + port,
                "--to",
                back.resolve("dump.rdb").toString())) {
            assertThat(export.awaitEnd()).as(export::output).isZero();
        }
        try (var redis = RedisServer.startFromPath(back)) {
            assertThat(Contents.of(redis.port())).isEqualTo(expected);
        }
    }

    @Test
    void allMastersOfARedisClusterAreFollowed() throws Exception {
        try (var low = clusterNode("low", "0", "8191");
                var high = clusterNode("high", "8192", "16383");
                var node = Launched.start(folder.resolve("data"), List.of());
                var one = new RespClient(low.port());
                var other = new RespClient(high.port())) {
            one.call(
                    "CLUSTER",
                    "MEET",
                    "127.0.0.1",
                    "" + high.port(),
                    "" + ((List<?>) Objects.requireNonNull(other.call("CONFIG", "GET", "cluster-port"))).getLast());
            await(() -> one.text("CLUSTER", "INFO").contains("state:ok")
                    && other.text("CLUSTER", "INFO").contains("state:ok"));
            count(one, other);
            try (var following = follow(low.port(), node.port())) {
                count(one, other);
                other.call("FLUSHALL");
                count(one, other);
                switchOver(following);
            }
            Map<String, String> expected = new TreeMap<>(Contents.of(low.port()));
            expected.putAll(Contents.of(high.port()));
            assertThat(Contents.of(node.port())).hasSize(LINES).isEqualTo(expected);
        }
    }

    private RedisServer clusterNode(String name, String first, String last) throws IOException {
        var redis = RedisServer.startFromPath(
                Files.createDirectory(folder.resolve(name)),
                "--cluster-enabled",
                "yes",
                "--cluster-port",
                "" + FreePorts.next(),
                "--repl-diskless-sync-delay",
                "0");
        redis.run("CLUSTER", "ADDSLOTSRANGE", first, last);
        return redis;
    }

    private static void count(RespClient one, RespClient other) throws IOException {
        for (int key = 0; key < LINES; key++)
            if (one.ask("INCR", "key" + key) instanceof RespClient.Refused) other.call("INCR", "key" + key);
    }

    @Test
    void theClientsOfSentinelFindAnotherNode() throws Exception {
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            List<Integer> ports =
                    IntStream.range(0, NODES).mapToObj(cluster::port).toList();
            RedisURI.Builder address =
                    RedisURI.builder().withSentinelMasterId("mymaster").withTimeout(Duration.ofSeconds(5));
            ports.forEach(port -> address.withSentinel("127.0.0.1", port));
            try (var ioredis = script(ports, "node", "sentinel_ioredis.mjs");
                    var python = script(ports, "/usr/bin/python3", "sentinel_redis_py.py");
                    var sidekiq = script(ports, "/usr/bin/ruby", "sentinel_sidekiq.rb");
                    var jedis = RedisSentinelClient.builder()
                            .masterName("orders")
                            .sentinels(ports.stream()
                                    .map(port -> new HostAndPort("127.0.0.1", port))
                                    .collect(Collectors.toSet()))
                            .clientConfig(DefaultJedisClientConfig.builder().build())
                            .build();
                    var client = RedisClient.create(address.build());
                    var lettuce = client.connect()) {
                int named = -1;
                for (String round : List.of("before", "after")) {
                    if (named >= 0) cluster.kill(named);
                    for (Script script : List.of(ioredis, python, sidekiq)) script.tell(round);
                    await(() -> "OK".equals(jedis.set("jedis:" + round, "1")));
                    await(() -> "OK".equals(lettuce.sync().set("lettuce:" + round, "1")));
                    for (Script script : List.of(ioredis, python, sidekiq)) script.awaitLine(round);
                    try (var any = new RespClient(cluster.port((named + 1) % NODES))) {
                        for (String library : List.of("ioredis", "redis-py", "sidekiq", "jedis", "lettuce"))
                            await(() -> "1".equals(any.ask("GET", library + ":" + round)));
                        List<?> master = (List<?>)
                                Objects.requireNonNull(any.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "any"));
                        int now = ports.indexOf(Integer.valueOf((String) master.getLast()));
                        assertThat(now).isNotNegative().isNotEqualTo(named);
                        named = now;
                    }
                }
            }
        }
    }

    private static Script script(List<Integer> ports, String... words) throws IOException {
        return new Script(Stream.concat(Stream.of(words), ports.stream().map(Object::toString))
                .toArray(String[]::new));
    }

    /// The libraries throw while they have no master.
    static void await(Callable<Boolean> isSo) {
        Waiting.await()
                .ignoreExceptionsMatching(
                        failure -> failure instanceof JedisException || failure instanceof RedisException)
                .until(isSo);
    }
}
