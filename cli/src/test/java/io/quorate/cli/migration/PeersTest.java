package io.quorate.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.rdb.RdbWriter;
import io.quorate.core.command.RedisServer;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One node beside the newest Redis and Valkey: their files, commands and eviction.
@Tag("slow")
class PeersTest {
    private static final String NEWEST = "QUORATE_NEWEST_REDIS";

    @RegisterExtension
    static final EmptyNode NODE = new EmptyNode("8MiB");

    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();
    private int port;

    @BeforeEach
    void findNode() throws IOException {
        port = NODE.port();
    }

    private static @Nullable Object ask(int port, String... request) throws IOException {
        try (var client = new RespClient(port)) {
            return client.call(request);
        }
    }

    private boolean load(Path from) throws IOException {
        var job = new Job(
                Server.of("127.0.0.1:" + port),
                Databases.Choice.of("all"),
                folder.resolve("state"),
                false,
                Duration.ZERO,
                false,
                new PrintWriter(said));
        return new FileImport(job, folder).run(from) == Outcome.WHOLE;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", NEWEST, "QUORATE_VALKEY"})
    void aDumpComesInAndItsExportLoadsInRedis(String variable) throws IOException {
        Map<String, String> expected;
        try (var source =
                variable.isEmpty() ? RedisServer.startFromPath(folder) : RedisServer.startOf(variable, folder)) {
            Contents.fill(source.port());
            ask(source.port(), "SAVE");
            expected = Contents.of(source.port());
        }
        assertThat(load(folder.resolve("dump.rdb"))).as(said::toString).isTrue();
        assertThat(Contents.of(port)).isEqualTo(expected);

        Path back = Files.createDirectory(folder.resolve("back"));
        assertThat(new Export(Server.of("127.0.0.1:" + port), new PrintWriter(said))
                        .run(back.resolve("dump.rdb"), RdbWriter.Format.REDIS, false))
                .as(said::toString)
                .isTrue();
        try (var redis = variable.isEmpty() ? RedisServer.startFromPath(back) : RedisServer.startOf(NEWEST, back)) {
            assertThat(Contents.of(redis.port())).isEqualTo(expected);
            assertThat(ask(redis.port(), "FCALL", "seven", "0")).isEqualTo(7L);
        }
    }

    @Test
    void fieldsThatExpireAreExportedForValkey() throws IOException {
        Contents.fill(port);
        assertThat(new Export(Server.of("127.0.0.1:" + port), new PrintWriter(said))
                        .run(folder.resolve("dump.rdb"), RdbWriter.Format.VALKEY, false))
                .isTrue();
        try (var valkey = RedisServer.startOf("QUORATE_VALKEY", folder)) {
            assertThat(Contents.of(valkey.port())).isEqualTo(Contents.of(port));
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS," + NEWEST, "VALKEY,QUORATE_VALKEY"})
    void collectionsThatAreExportedInPagesLoad(RdbWriter.Format format, String variable) throws IOException {
        Contents.fill(port);
        try (var client = new RespClient(port);
                var writer = new RdbWriter(folder.resolve("dump.rdb"), format)) {
            for (String key : List.of("set600", "hash600", "scores600", "stream600", "list600")) {
                new LargeExport(new Paging(client::ask, key, client.text("TYPE", key)), writer)
                        .write(0, key.equals("list600") ? Long.parseLong(Contents.DEADLINE) : -1);
            }
            writer.finish();
        }
        try (var redis = RedisServer.startOf(variable, folder)) {
            assertThat(Contents.of(port)).containsAllEntriesOf(Contents.of(redis.port()));
            assertThat(ask(redis.port(), "DBSIZE")).isEqualTo(5L);
        }
    }

    @Test
    void keysWithSaltAreExportedWhole() throws IOException {
        ask(port, "TABLE", "CREATE", "hot", "salt=4");
        try {
            for (int i = 0; i < 9; i++) {
                ask(port, "INCR", "hot:count");
                ask(port, "SADD", "hot:set", "member" + i);
                ask(port, "HSET", "hot:hash", "field" + i, "value");
            }
            assertThat(new Export(Server.of("127.0.0.1:" + port), new PrintWriter(said))
                            .run(folder.resolve("dump.rdb"), RdbWriter.Format.REDIS, false))
                    .as(said::toString)
                    .isTrue();
        } finally {
            ask(port, "TABLE", "DROP", "hot", "FORCE");
        }
        try (var redis = RedisServer.startFromPath(folder)) {
            assertThat(Arrays.asList(
                            ask(redis.port(), "DBSIZE"),
                            ask(redis.port(), "GET", "hot:count"),
                            ask(redis.port(), "SCARD", "hot:set"),
                            ask(redis.port(), "HLEN", "hot:hash")))
                    .containsExactly(3L, "9", 9L, 9L);
        }
    }

    @Test
    void damageChangesNothingAndForeignTypesAreNamed() throws IOException {
        try (var source = RedisServer.startOf(NEWEST, folder)) {
            source.run("MSET", "a", "first value", "b", "second value");
            source.run("ARSET", "sparse", "0", "x", "12", "1.5");
            source.run("SAVE");
        }
        byte[] dump = Files.readAllBytes(folder.resolve("dump.rdb"));
        Path cut = Files.write(folder.resolve("cut.rdb"), Arrays.copyOf(dump, dump.length - 12));
        assertThatThrownBy(() -> load(cut)).hasMessageContaining("at byte " + (dump.length - 12));
        assertThat(Contents.of(port)).isEmpty();

        assertThat(load(folder.resolve("dump.rdb"))).isFalse();
        assertThat(said.toString()).contains("copied 2 keys", "an array", "(sparse)");
    }

    @Test
    void anAppendOnlyFolderIsReplayedAsIfNoTimeHadPassed() throws IOException {
        Path log = Files.createDirectory(folder.resolve("appendonlydir"));
        try (var source = RedisServer.startFromPath(folder)) {
            source.run("RPUSH", "list", "a");
            source.run("SADD", "read", "2");
            source.run("SET", "migrated", "old");
            source.run("SAVE");
        }
        Files.move(folder.resolve("dump.rdb"), log.resolve("base.rdb"));
        var commands = new StringBuilder("#TS:1\r\n");
        for (String line : List.of(
                "SELECT 0",
                "RPUSH list b",
                "SET session v PXAT 1000",
                "PEXPIREAT session " + Contents.DEADLINE + " GT",
                "SET gone v PXAT 1000",
                "HSET hash 1 v",
                "HPEXPIREAT hash 1000 FIELDS 1 1",
                "HPEXPIREAT hash " + Contents.DEADLINE + " FIELDS 1 1",
                "SUNIONSTORE union own read",
                "DEL migrated",
                "SELECT 3",
                "SET flushed 1",
                "FLUSHDB",
                "MULTI",
                "INCR count",
                "INCR count",
                "EXEC",
                "MULTI",
                "INCR count")) {
            String[] words = line.split(" ", -1);
            commands.append('*').append(words.length).append("\r\n");
            for (String word : words)
                commands.append('$')
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
        }
        Files.writeString(log.resolve("incr.aof"), commands);
        Files.writeString(
                log.resolve("a.manifest"),
                "file base.rdb seq 1 type b\nfile gone.aof seq 1 type h\nfile incr.aof seq 2 type i\n");
        ask(port, "SADD", "own", "1");
        ask(port, "SET", "migrated", "new");
        try (var redis = RedisServer.startOf(NEWEST, Files.createDirectory(folder.resolve("model")))) {
            for (String line : List.of(
                    "RPUSH list a b",
                    "SET session v PXAT " + Contents.DEADLINE,
                    "HSETEX hash PXAT " + Contents.DEADLINE + " FIELDS 1 1 v",
                    "SADD own 1",
                    "SADD read 2",
                    "SADD union 2",
                    "SET migrated new",
                    "SELECT 3",
                    "SET count 2")) {
                redis.run(line.split(" ", -1));
            }
            for (int run = 0; run < 2; run++) {
                assertThat(load(log)).as(said::toString).isTrue();
                assertThat(Contents.of(port)).isEqualTo(Contents.of(redis.port()));
            }
        }
        assertThat(said.toString()).contains("which is left out");
    }

    @Test
    void newerCommandsAreAnsweredAsRedisAndValkeyAnswerThem() throws IOException {
        var random = new SplittableRandom(1);
        try (var redis = RedisServer.startOf(NEWEST, folder)) {
            List<String[]> requests = new ArrayList<>(NewerCommands.digests(random));
            for (int round = 0; round < 150; round++) requests.addAll(NewerCommands.sequence(random));
            compare(redis.port(), requests);
        }
        try (var valkey = RedisServer.startOf("QUORATE_VALKEY", folder)) {
            compare(valkey.port(), NewerCommands.ofValkey());
        }
    }

    private void compare(int other, List<String[]> requests) throws IOException {
        try (var theirs = new RespClient(other);
                var ours = new RespClient(port)) {
            for (int i = 0; i < requests.size(); i++) {
                List<String[]> last = requests.subList(Math.max(0, i - 8), i + 1);
                assertThat(ours.ask(requests.get(i)))
                        .as(() -> last.stream().map(Arrays::toString).toList().toString())
                        .isEqualTo(theirs.ask(requests.get(i)));
            }
        }
    }

    @Test
    void maxmemoryEvictsWithEventsAndSparesWatchedAndStagedKeys() throws IOException {
        try (var client = new RespClient(port);
                var watcher = new RespClient(port);
                var nearCache = new RespClient(port);
                var listener = new RespClient(port)) {
            client.call("CONFIG", "SET", "notify-keyspace-events", "Ee");
            listener.call("SUBSCRIBE", "__keyevent@0__:evicted");
            client.call("CLIENT", "TRACKING", "ON", "REDIRECT", "" + nearCache.call("CLIENT", "ID"));
            nearCache.call("SUBSCRIBE", "__redis__:invalidate");
            client.call("MSET", "watched", "1", "_spark-staging:t", "1", "oldest", "1");
            watcher.call("WATCH", "watched");
            client.call("GET", "oldest");
            client.call("CONFIG", "SET", "maxmemory", "50kb", "maxmemory-policy", "allkeys-lru");
            for (int i = 0; i < 1_000; i++) client.call("SET", "key" + i, "v".repeat(500));
            assertThat(listener.receive()).asString().contains("evicted");
            assertThat(nearCache.receive()).asString().contains("[oldest]");
            assertThat(client.call("MGET", "watched", "_spark-staging:t", "oldest", "key999"))
                    .isEqualTo(Arrays.asList("1", "1", null, "v".repeat(500)));
            assertThat((Long) client.call("DBSIZE")).isBetween(90L, 112L);
            assertThat(client.text("INFO"))
                    .contains("maxmemory:51200", "maxmemory_policy:allkeys-lru")
                    .doesNotContain("evicted_keys:0");
        } finally {
            ask(port, "CONFIG", "SET", "maxmemory", "0", "maxmemory-policy", "noeviction");
            ask(port, "CONFIG", "SET", "notify-keyspace-events", "");
        }
    }
}
