package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.core.command.RedisServer;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// `quorate import` from a real Redis.
@Execution(ExecutionMode.CONCURRENT)
class ImportTest {
    private static final long DEADLINE = 4_102_444_800_000L;

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void allKeysComeWithTheirDeadlines() throws Exception {
        try (var redis = redis();
                var source = new RespClient(redis.port());
                var node = Launched.start(folder.resolve("data"), List.of(), SmallStore.options());
                var target = new RespClient(node.port())) {
            MixedKeys.fill(source);
            source.ask("XADD", "events", "*", "a", "b");
            var copied = copy(redis.port(), node.port());
            assertThat(copied.awaitEnd()).as(copied::output).isZero();
            assertThat(copied.output()).contains("keys are equal, 0 differ");
            assertThat(target.ask("DBSIZE")).isEqualTo((long) MixedKeys.COUNT + 1);
            assertThat(target.ask("XRANGE", "events", "-", "+")).isEqualTo(source.ask("XRANGE", "events", "-", "+"));
            assertThat(target.ask("LRANGE", "large", "0", "-1")).isEqualTo(source.ask("LRANGE", "large", "0", "-1"));
            for (int i = 0; i < 3_000; i += 300) {
                assertThat(target.ask("PEXPIRETIME", "" + i)).isEqualTo(source.ask("PEXPIRETIME", "" + i));
            }

            source.ask("SET", "1", "newer");
            var again = copy(redis.port(), node.port());
            assertThat(again.awaitEnd()).as(again::output).isZero();
            assertThat(target.ask("GET", "1")).isEqualTo("newer");
        }
    }

    @Test
    @Tag("faults")
    void keysThatTheSourceHasDroppedAreListedAndPruned() throws Exception {
        try (var redis = redis();
                var source = new RespClient(redis.port());
                var node = Launched.start(folder.resolve("data"), List.of(), SmallStore.options());
                var target = new RespClient(node.port())) {
            source.call("MSET", "kept", "1", "deleted", "1", "changed", "1", "prolonged", "1");
            source.call("SET", "timed", "1", "PXAT", "" + DEADLINE);
            source.call("RPUSH", "list", "a");
            source.call("HSET", "hash", "b", "1", "a", "2");
            source.call("ZADD", "scores", "1.5", "a");
            source.call("XADD", "stream", "*", "a", "b");
            String large = "x".repeat(600_000);
            for (String key : List.of("large", "grown")) source.call("HSET", key, "a", large, "b", large);
            source.call("FUNCTION", "LOAD", library("old", "answer", 42));
            source.call("SELECT", "2");
            source.call("SADD", "emptied", "1", "2");
            assertThat(copy(redis.port(), node.port()).awaitEnd()).isZero();

            source.call("FLUSHALL");
            source.call("FUNCTION", "FLUSH");
            source.call("SELECT", "0");
            source.call("SET", "kept", "1");
            target.call("MSET", "own", "1", "changed", "2");
            target.call("EXPIRE", "prolonged", "10000");
            target.call("HSET", "grown", "c", "1");
            var listed = copy(redis.port(), node.port());
            assertThat(listed.awaitEnd()).as(listed::output).isEqualTo(1);
            assertThat(listed.output().lines().filter(line -> line.contains("still here: ")))
                    .map(line -> line.substring(line.indexOf(": ") + 2))
                    .containsExactlyInAnyOrder(
                            "deleted",
                            "timed",
                            "list",
                            "hash",
                            "scores",
                            "stream",
                            "large",
                            "emptied in database 2",
                            "library old");
            assertThat(target.ask("DBSIZE")).isEqualTo(12L);

            var pruned = copy(redis.port(), node.port(), "--prune");
            assertThat(pruned.awaitEnd()).as(pruned::output).isZero();
            assertThat(target.ask("DBSIZE")).as(pruned::output).isEqualTo(5L);
            assertThat(target.ask("EXISTS", "kept", "own", "changed", "prolonged", "grown"))
                    .isEqualTo(5L);
            assertThat(target.ask("FUNCTION", "LIST")).isEqualTo(List.of());
            target.call("SELECT", "2");
            assertThat(target.ask("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    @Tag("faults")
    void librariesOfFunctionsAreCopiedAndRefusedOnesNamed() throws Exception {
        try (var redis = redis();
                var source = new RespClient(redis.port());
                var node = Launched.start(folder.resolve("data"), List.of(), SmallStore.options());
                var target = new RespClient(node.port())) {
            source.call("FUNCTION", "LOAD", library("shared", "answer", 42));
            target.call("FUNCTION", "LOAD", library("shared", "answer", 1));
            target.call("FUNCTION", "LOAD", library("own", "kept", 2));
            var kept = copy(redis.port(), node.port());
            assertThat(kept.awaitEnd()).as(kept::output).isOne();
            assertThat(target.ask("FCALL", "answer", "0")).isEqualTo(1L);
            var copied = copy(redis.port(), node.port(), "--overwrite");
            assertThat(copied.awaitEnd()).as(copied::output).isZero();
            assertThat(target.ask("FCALL", "answer", "0")).isEqualTo(42L);

            source.call("FUNCTION", "LOAD", library("rival", "kept", 3));
            var again = copy(redis.port(), node.port());
            assertThat(again.awaitEnd()).as(again::output).isEqualTo(1);
            assertThat(again.output()).contains("not copied: library rival: ERR Function kept already exists");
            assertThat(target.ask("FCALL", "kept", "0")).isEqualTo(2L);
        }
    }

    private static String library(String name, String function, int result) {
        return "#!lua name=" + name + "\nredis.register_function('" + function + "', function() return " + result
                + " end)";
    }

    /// From another node: the Redis of most machines is older than such fields.
    @Test
    @Tag("faults")
    void fieldsComeWithTheirDeadlines() throws Exception {
        try (var from = Launched.start(folder.resolve("from"), List.of(), SmallStore.options());
                var source = new RespClient(from.port());
                var node = Launched.start(folder.resolve("data"), List.of(), SmallStore.options());
                var target = new RespClient(node.port())) {
            fillTimed(source, "small", 3);
            fillTimed(source, "large", 20_000); // copied in pieces
            var copied = copy(from.port(), node.port());
            assertThat(copied.awaitEnd()).as(copied::output).isZero();
            for (String key : List.of("small", "large")) {
                assertThat(target.ask("HLEN", key)).isEqualTo(source.ask("HLEN", key));
                String[] deadlines = ofFields("HPEXPIRETIME", key, 3);
                assertThat(target.ask(deadlines)).isEqualTo(List.of(DEADLINE, DEADLINE + 1, -1L));
            }
            assertThat(target.ask("INFO", "keyspace")).isEqualTo(source.ask("INFO", "keyspace"));
            String[] all = ofFields("HPEXPIRETIME", "large", 20_000);
            assertThat(target.ask(all)).isEqualTo(source.ask(all));
        }
    }

    /// These tables carry out no `RESTORE`, and each takes the types of its rule.
    @Test
    @Tag("faults")
    void tablesWithoutLeadersTakeWhatTheyCan() throws Exception {
        try (var from = Launched.start(folder.resolve("from"), List.of(), SmallStore.options());
                var source = new RespClient(from.port());
                var cluster = ClusterProcesses.start(3, folder);
                var target = new RespClient(cluster.port(0))) {
            create(target, "device", "conflict=lww");
            create(target, "likes", "conflict=crdt");
            source.ask("MSET", "device:1", "on", "likes:count", "41");
            source.ask("SET", "device:2", "off", "PXAT", "" + DEADLINE);
            source.ask("SADD", "likes:set", "a", "b");
            source.ask("PEXPIREAT", "likes:set", "" + DEADLINE);
            source.ask("HSET", "likes:hash", "field", "value");
            source.ask("ZADD", "likes:scores", "1.5", "a", "-2", "b");
            source.ask("SADD", "device:set", "a");
            source.ask("RPUSH", "likes:list", "a", "b");
            source.ask("XADD", "likes:stream", "*", "a", "b");

            var refused = copy(from.port(), cluster.port(0));
            assertThat(refused.awaitEnd()).as(refused::output).isEqualTo(1);
            assertThat(refused.output()).contains("has no leaders, so the import could replace", "--overwrite");
            assertThat(target.ask("DBSIZE")).isEqualTo(0L);

            var copied = copy(from.port(), cluster.port(0), "--overwrite");
            assertThat(copied.awaitEnd()).as(copied::output).isEqualTo(1);
            assertThat(copied.output())
                    .contains("(device:set)", "(likes:list)", "(likes:stream)", "6 keys are equal, 0 differ");
            assertThat(target.ask("MGET", "device:1", "device:2")).isEqualTo(List.of("on", "off"));
            assertThat(target.ask("PEXPIRETIME", "device:2")).isEqualTo(DEADLINE);
            assertThat(target.ask("INCR", "likes:count")).isEqualTo(42L);
            assertThat(target.ask("SMISMEMBER", "likes:set", "a", "b")).isEqualTo(List.of(1L, 1L));
            assertThat(target.ask("PEXPIRETIME", "likes:set")).isEqualTo(DEADLINE);
            assertThat(target.ask("HGETALL", "likes:hash")).isEqualTo(List.of("field", "value"));
            assertThat(target.ask("ZRANGE", "likes:scores", "0", "-1", "WITHSCORES"))
                    .isEqualTo(List.of("b", "-2", "a", "1.5"));
            assertThat(target.ask("DBSIZE")).isEqualTo(6L);

            source.ask("FLUSHALL");
            var pruned = copy(from.port(), cluster.port(1), "--prune", "--overwrite");
            assertThat(pruned.awaitEnd()).as(pruned::output).isZero();
            assertThat(target.ask("KEYS", "*")).as(pruned::output).isEqualTo(List.of());
        }
    }

    private static void create(RespClient target, String table, String conflict) throws IOException {
        assertThat(target.ask("TABLE", "CREATE", table, "replication=quorum", conflict))
                .isEqualTo("OK");
    }

    /// Two of three fields get deadlines.
    private static void fillTimed(RespClient source, String key, int count) throws IOException {
        List<String> set = new ArrayList<>(List.of("HSET", key));
        for (int i = 0; i < count; i++) {
            set.addAll(List.of("field" + i, "value of some length, for more than a megabyte together " + i));
        }
        assertThat(source.ask(set.toArray(String[]::new))).isEqualTo((long) count);
        for (int rest = 0; rest < 2; rest++) {
            List<String> fields = new ArrayList<>();
            for (int i = rest; i < count; i += 3) fields.add("field" + i);
            List<String> expire = new ArrayList<>(List.of("HPEXPIREAT", key, "" + (DEADLINE + rest), "FIELDS"));
            expire.add("" + fields.size());
            expire.addAll(fields);
            assertThat(source.ask(expire.toArray(String[]::new))).asString().startsWith("[1");
        }
    }

    private static String[] ofFields(String name, String key, int count) {
        List<String> words = new ArrayList<>(List.of(name, key, "FIELDS", "" + count));
        for (int i = 0; i < count; i++) words.add("field" + i);
        return words.toArray(String[]::new);
    }

    @Test
    @Tag("faults")
    void eachDatabaseIsCopiedToThatOfTheSameNumber() throws Exception {
        try (var redis = redis();
                var source = new RespClient(redis.port());
                var node = Launched.start(folder.resolve("data"), List.of(), SmallStore.options());
                var target = new RespClient(node.port())) {
            source.ask("MSET", "both", "0", "first", "0");
            source.ask("SELECT", "1");
            source.ask("MSET", "both", "1", "second", "1");
            var copied = copy(redis.port(), node.port());
            assertThat(copied.awaitEnd()).as(copied::output).isZero();
            assertThat(target.ask("MGET", "both", "first", "second")).isEqualTo(Arrays.asList("0", "0", null));
            target.ask("SELECT", "1");
            assertThat(target.ask("MGET", "both", "first", "second")).isEqualTo(Arrays.asList("1", null, "1"));

            source.ask("SET", "both", "newer");
            var named = copy(redis.port(), node.port(), "--db", "1", "--to", "redis://127.0.0.1:" + node.port() + "/5");
            assertThat(named.awaitEnd()).as(named::output).isZero();
            assertThat(named.output()).contains("not copied, as asked: 2 keys in database 0");
            target.ask("SELECT", "5");
            assertThat(target.ask("MGET", "both", "first", "second")).isEqualTo(Arrays.asList("newer", null, "1"));
        }
    }

    @Test
    @Tag("faults")
    void allDatabasesOfAClusterAreCopiedThroughAnyNode() throws Exception {
        try (var cluster = ClusterProcesses.start(3, folder);
                var source = new RespClient(cluster.port(0));
                var node = Launched.start(folder.resolve("to"), List.of(), SmallStore.options());
                var target = new RespClient(node.port())) {
            source.ask("SELECT", "3");
            source.ask("SET", "k", "v");
            target.ask("SELECT", "3");
            for (int through = 0; through < 3; through++) {
                target.ask("FLUSHALL");
                var copied = copy(cluster.port(through), node.port());
                assertThat(copied.awaitEnd()).as(copied::output).isZero();
                assertThat(target.ask("GET", "k")).isEqualTo("v");
            }
        }
    }

    @Test
    @Tag("faults")
    void anImportSurvivesTheDeathOfANode() throws Exception {
        try (var redis = redis();
                var source = new RespClient(redis.port());
                var cluster = ClusterProcesses.start(3, folder);
                var target = new RespClient(cluster.port(0))) {
            MixedKeys.fill(source);
            var copied = copy(redis.port(), cluster.port(0));
            copied.awaitLine(line -> line.contains("keys"));
            cluster.kill(1);
            assertThat(copied.awaitEnd()).as(copied::output).isZero();
            assertThat(copied.output()).contains("keys are equal, 0 differ");
            assertThat(target.ask("DBSIZE")).isEqualTo((long) MixedKeys.COUNT);
            assertThat(target.ask("LRANGE", "large", "0", "-1")).isEqualTo(source.ask("LRANGE", "large", "0", "-1"));
        }
    }

    private RedisServer redis() throws IOException {
        return RedisServer.startFromPath(Files.createDirectory(folder.resolve("redis")), "--rdbcompression", "no");
    }

    private Launched copy(int from, int to, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("import", "--from", "redis://127.0.0.1:" + from));
        if (!List.of(options).contains("--to")) arguments.addAll(List.of("--to", "redis://127.0.0.1:" + to));
        arguments.addAll(List.of("--state", folder.resolve("state").toString()));
        arguments.addAll(List.of(options));
        return Launched.run(List.of(), arguments.toArray(String[]::new));
    }
}
