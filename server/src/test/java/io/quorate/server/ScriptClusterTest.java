package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Scripts through the plain ports of a cluster.
@Tag("slow")
class ScriptClusterTest {
    private static final int NODES = 3;

    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        cluster = QuorateCluster.start(NODES, folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String ask(int node, String... words) throws IOException {
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            request.append("$").append(word.getBytes(ISO_8859_1).length).append("\r\n");
            request.append(word).append("\r\n");
        }
        String answer = RunningNode.talk(cluster.port(node), request + "QUIT\r\n");
        return answer.substring(0, answer.length() - "\r\n+OK\r\n".length());
    }

    @Test
    void aScriptRunsWhereItsKeysAre() throws IOException {
        String add = "return redis.call('incrby', KEYS[1], ARGV[1])";
        for (int key = 0; key < 20; key++) {
            for (int node = 0; node < NODES; node++) {
                assertThat(ask(node, "EVAL", add, "1", "counter" + key, "2")).isEqualTo(":" + 2 * (node + 1));
            }
        }
    }

    @Test
    void aScriptMayAskForInfoThroughAnyNode() throws IOException {
        String info = "return string.match(redis.call('info'), 'redis_mode:(%a+)')";
        for (int node = 0; node < NODES; node++) {
            assertThat(ask(node, "EVAL", info, "1", "k")).isEqualTo("$10\r\nstandalone");
        }
    }

    @Test
    void aScriptLoadedThroughOneNodeRunsThroughAll() throws IOException {
        String hash =
                ask(0, "SCRIPT", "LOAD", "return redis.call('get', KEYS[1])").substring("$40\r\n".length());
        for (int key = 0; key < 20; key++) {
            for (int node = 0; node < NODES; node++) {
                assertThat(ask(node, "EVALSHA", hash, "1", "none" + key)).isEqualTo("$-1");
            }
        }
        assertThat(ask(1, "SCRIPT", "FLUSH")).isEqualTo("+OK");
        assertThat(ask(2, "SCRIPT", "EXISTS", hash)).isEqualTo("*1\r\n:0");
    }

    @Test
    void aScriptMayUseKeysOfOtherPartitionsOnThePlainPortAlone() throws IOException {
        String refused = "-ERR Script attempted to access a non local key in a cluster node";
        assertThat(ask(0, "EVAL", "return redis.call('set', 'a', 'b')", "0")).isEqualTo("+OK");
        assertThat(RunningNode.talk(cluster.directPort(0), "EVAL \"return redis.call('set', 'a', 'b')\" 0\r\nQUIT\r\n"))
                .startsWith(refused);
        assertThat(RunningNode.talk(cluster.directPort(0), "EVAL \"return redis.call('dbsize')\" 0\r\nQUIT\r\n"))
                .startsWith(refused);
        String purge = "redis.call('mset', 'gone:1', 1, 'gone:2', 2)"
                + " return redis.call('del', unpack(redis.call('keys', 'gone:*')))";
        assertThat(ask(0, "EVAL", purge, "1", "b")).isEqualTo(":2");
        assertThat(ask(0, "EVAL", "return redis.call('get', 'a')", "1", "b")).isEqualTo("$1\r\nb");
        String ofTheClock = "local t = redis.call('time') return redis.call('incr', KEYS[1] .. t[1] .. t[2])";
        assertThat(ask(0, "EVAL", ofTheClock, "1", "b")).isEqualTo(":1");
        assertThat(ask(0, "EVAL", "return redis.call('set', '{b}a', 'b')", "1", "b"))
                .isEqualTo("+OK");
        assertThat(ask(0, "EVAL", "return ARGV[1]", "0", "x")).isEqualTo("$1\r\nx");
    }

    /// Dramatiq recovers jobs in this way: one script, with undeclared keys, and a `KEYS` for each dead worker.
    @Test
    void aScriptRecoversTheJobsOfAllDeadWorkers() throws IOException {
        String recover = """
                local workers, queue = KEYS[1] .. ':workers', KEYS[1] .. ':mail'
                for _, worker in ipairs(redis.call('zrangebyscore', workers, 0, ARGV[1])) do
                    local taken = KEYS[1] .. ':taken.' .. worker
                    redis.call('rpush', queue, unpack(redis.call('smembers', taken .. '.mail')))
                    redis.call('del', taken .. '.mail')
                    if #redis.call('keys', taken .. '.*') == 0 then redis.call('zrem', workers, worker) end
                end""";
        for (int node = 0; node < NODES; node++) {
            String name = "jobs" + node;
            ask(node, "ZADD", name + ":workers", "1", "a", "2", "b", "3", "c", "9", "alive");
            for (String worker : List.of("a", "b", "c", "alive"))
                ask(node, "SADD", name + ":taken." + worker + ".mail", worker + 1, worker + 2);
            ask(node, "SADD", name + ":taken.b.other", "b3");

            assertThat(ask(node, "EVAL", recover, "1", name, "5")).isEqualTo("$-1");

            assertThat(elements(ask(node, "LRANGE", name + ":mail", "0", "-1")))
                    .containsExactlyInAnyOrder("a1", "a2", "b1", "b2", "c1", "c2");
            assertThat(elements(ask(node, "ZRANGE", name + ":workers", "0", "-1")))
                    .containsExactly("b", "alive");
        }
    }

    private static List<String> elements(String array) {
        return array.lines().skip(1).filter(line -> !line.startsWith("$")).toList();
    }

    @Test
    void aRunningFunctionIsShownThroughAnyNode() throws IOException {
        ask(
                0,
                "FUNCTION",
                "LOAD",
                "#!lua name=loops\nredis.register_function('endless', function() while true do end end)");
        try (var client = new LineClient(cluster.port(0))) {
            client.send("FCALL endless 1 looped");
            for (int node : IntStream.range(0, NODES).toArray())
                await().until(() -> ask(node, "FUNCTION", "STATS").contains("endless"));
            assertThat(ask(1, "FUNCTION", "KILL")).isEqualTo("+OK");
            assertThat(client.read(1)).startsWith("-ERR Script killed by user");
        }
        assertThat(ask(2, "FUNCTION", "STATS")).contains("running_script\r\n$-1");
    }

    /// Clients do not know which node runs a script.
    @Test
    void aScriptIsKilledThroughAnyNode() throws IOException {
        for (int node = 0; node < NODES; node++) {
            try (var client = new LineClient(cluster.port(0));
                    var other = new LineClient(cluster.port(node))) {
                client.send("EVAL \"redis.call('set', KEYS[1], 'x') while true do end\" 1 looped");
                other.askUntil("SCRIPT KILL", 1, "+OK");
                assertThat(client.read(1)).startsWith("-ERR Script killed by user");
                assertThat(other.ask("EXISTS looped", 1)).isEqualTo(":0");
                assertThat(other.ask("FUNCTION KILL", 1)).startsWith("-NOTBUSY");
            }
        }
    }
}
