package io.quorate.cli.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.protocol.ProtocolVersion;
import io.quorate.cli.node.Launched;
import io.quorate.core.command.RedisServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.RedisProtocol;

/// Each library gives the same results with collections on a real Redis, on one node, and on both ports of a cluster.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class CollectionsTest {
    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    /// Commands for each type, with replies of each form.
    private static final String TYPED = """
        HSET {k}hash name Ada born 1815
        HGETALL {k}hash
        HINCRBYFLOAT {k}hash born 0.5
        SADD {k}set 3 1 2
        SADD {k}one member
        SMEMBERS {k}one
        SISMEMBER {k}set 4
        RPUSH {k}list a b "c d" e
        LRANGE {k}list 1 -1
        LMPOP 1 {k}list LEFT COUNT 2
        ZADD {k}ranks 1.5 a 2 b 1e30 c -inf d
        ZADD {k}ranks INCR 1 a
        ZRANGE {k}ranks 0 -1 WITHSCORES
        ZRANGEBYSCORE {k}ranks (2 +inf LIMIT 0 1
        ZMSCORE {k}ranks a none
        ZRANK {k}ranks b
        ZSCAN {k}ranks 0
        ZPOPMIN {k}ranks 2
        SETBIT {k}bits 9 1
        BITFIELD {k}bits GET u8 4 SET i5 0 -3 GET i5 0
        SORT {k}set DESC
        TYPE {k}ranks
        OBJECT ENCODING {k}none
        LPUSH {k}hash x
        ZADD {k}ranks NX GT 1 a
        DEL {k}hash {k}set {k}one {k}list {k}ranks {k}bits
        """;

    private static RedisServer redis;
    private static Launched node;

    /// Ports of the servers that answer for all keys.
    private static List<Integer> plain;

    private static int direct;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Scripts.install();
        redis = RedisServer.startFromPath(Files.createDirectory(folder.resolve("redis")));
        String data = folder.resolve("node").toString();
        node = Launched.run(List.of(), "start", "--port", "0", "--admin-port", "-1", "--data", data);
        plain = List.of(redis.port(), node.port(), CLUSTER.nodes().port(0));
        direct = CLUSTER.nodes().directPort(0);
    }

    @AfterAll
    static void stop() throws IOException {
        node.close();
        redis.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void jedis(RedisProtocol protocol) {
        for (int port : plain) JedisCollections.onServer(protocol, port);
        JedisCollections.onCluster(protocol, direct);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void lettuce(ProtocolVersion protocol) {
        for (int port : plain) LettuceCollections.onServer(protocol, port);
        LettuceCollections.onCluster(protocol, direct);
    }

    @ParameterizedTest
    @CsvSource({"ioredis.mjs,2", "ioredis.mjs,3", "node-redis.mjs,2", "node-redis.mjs,3", "redis_py.py,2"})
    void scripts(String script, String protocol) throws IOException {
        for (int port : plain) assertThat(said(script, "plain", protocol, port)).isEqualTo("content\n");
        assertThat(said(script, "cluster", protocol, direct)).isEqualTo("content\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-2", "-3"})
    void redisCli(String protocol) throws IOException {
        String expected = typed(protocol, redis.port());
        for (int port : plain) assertThat(typed(protocol, port)).isEqualTo(expected);
        String followed = typed(protocol, direct, "-c").replaceAll("(?m)^-> Redirected.*\n", "");
        assertThat(followed).isEqualTo(expected);
    }

    /// The output of redis-cli for commands of every kind, as typed by a person.
    private static String typed(String protocol, int port, String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("redis-cli", protocol, "--no-raw", "-p", "" + port));
        words.addAll(List.of(more));
        Process cli = new ProcessBuilder(words).redirectErrorStream(true).start();
        try (var input = cli.outputWriter(StandardCharsets.UTF_8)) {
            input.write(TYPED);
        }
        return Scripts.output(cli);
    }

    private static String said(String script, String mode, String protocol, int port) throws IOException {
        return Scripts.output(script, List.of("collections", mode, protocol, Integer.toString(port)));
    }
}
