package io.quorate.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.node.Launched;
import io.quorate.core.command.RedisServer;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Status 0 of an import means that every key of the source is here, and that nothing else was harmed.
@Tag("faults")
class SuccessTest {
    @RegisterExtension
    static final EmptyNode NODE = new EmptyNode("1MiB");

    @TempDir
    private Path folder;

    private int port;

    @BeforeEach
    void findNode() throws IOException {
        port = NODE.port();
    }

    @Test
    void anOpenSlotStopsTheSwitchAndAReshardingCostsOneCopy() throws Exception {
        try (var old = clusterNode();
                var added = clusterNode()) {
            old.run("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            String bus = ask(added.port(), "CONFIG GET cluster-port").replaceAll("\\D", "");
            ask(old.port(), "CLUSTER MEET 127.0.0.1 " + added.port() + " " + bus);
            for (var each : List.of(old, added))
                MoveInTest.await(() -> ask(each.port(), "CLUSTER INFO").contains("state:ok"));
            String addedId = ask(added.port(), "CLUSTER MYID");
            ask(old.port(), "MSET {a}1 1 {a}2 2");
            try (var following = follow(old)) {
                ask(added.port(), "CLUSTER SETSLOT 15495 IMPORTING " + ask(old.port(), "CLUSTER MYID"));
                ask(old.port(), "CLUSTER SETSLOT 15495 MIGRATING " + addedId);
                ask(old.port(), "MIGRATE 127.0.0.1 " + added.port() + " {a}1 0 60000");
                assertThat(switchOver(following, 1)).contains("not switched: slot 15495 is open");
            }
            try (var following = follow(old)) {
                ask(old.port(), "CONFIG RESETSTAT");
                ask(old.port(), "MIGRATE 127.0.0.1 " + added.port() + " {a}2 0 60000");
                for (int slot : List.of(15495, 1, 2)) {
                    ask(added.port(), "CLUSTER SETSLOT " + slot + " IMPORTING " + ask(old.port(), "CLUSTER MYID"));
                    for (var each : List.of(added, old))
                        ask(each.port(), "CLUSTER SETSLOT " + slot + " NODE " + addedId);
                    long looks = looksAt(old);
                    MoveInTest.await(() -> looksAt(old) > looks + 1);
                }
                assertThat(switchOver(following, 0)).contains("2 keys are equal");
            }
            for (var each : List.of(old, added))
                assertThat(ask(each.port(), "INFO stats")).contains("sync_full:1\r");
            assertThat(ask(port, "MGET {a}1 {a}2")).isEqualTo("[1, 2]");
        }
    }

    private static long looksAt(RedisServer master) throws IOException {
        String calls = Master.find(ask(master.port(), "INFO commandstats"), "cmdstat_cluster.slots");
        return calls.isEmpty() ? 0 : Long.parseLong(calls.split("[=,]", -1)[1]);
    }

    @Test
    void aReplicaIsSwitchedOnlyWhileItHasItsMaster() throws Exception {
        try (var master = redis();
                var replica = redis("--replicaof", "127.0.0.1", "" + master.port())) {
            master.run("SET", "early", "1");
            try (var following = follow(replica)) {
                ask(replica.port(), "CONFIG SET masterauth wrong");
                master.run("CLIENT", "KILL", "TYPE", "replica");
                master.run("SET", "late", "1");
                MoveInTest.await(() -> ask(replica.port(), "INFO").contains("master_link_status:down"));
                assertThat(switchOver(following, 1)).contains("not switched", "has lost its master");
            }
            assertThat(end(importing(replica), 1)).contains("has lost its master");
            replica.run("CONFIG", "SET", "masterauth", "");
            assertThat(switchOver(follow(replica), 0)).contains("2 keys are equal");
        }
    }

    @Test
    void aSourceThatTakesWritesHasItsOwnStatus() throws Exception {
        try (var source = redis();
                var scan = importing(source)) {
            // Every write leaves the same value, so no comparison can notice one.
            var ended = CompletableFuture.supplyAsync(scan::awaitEnd);
            MoveInTest.await(() -> ask(source.port(), "SET beat 1").equals("OK") && ended.isDone());
            assertThat(end(scan, 3)).contains("still changing", "Stop its writers");
            end(importing(source), 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aKilledImportKnowsWhatItsLastBatchHasWritten(boolean isFollowing, boolean isDeleted) throws Exception {
        int direct = port;
        try (var source = redis();
                var target = new Relay(direct)) {
            port = target.port();
            var killed = new CompletableFuture<Launched>();
            target.once("EXISTS session", "1"::equals, () -> killed.join().close());
            if (isFollowing) killed.complete(follow(source));
            source.run("MSET", "session", "1", "balance", "100");
            if (!isFollowing) killed.complete(importing(source));
            assertThat(killed.join().awaitEnd()).isNotZero();
            if (isDeleted) ask(direct, "DEL session");
            source.run("MSET", "session", "2", "balance", "90");
            if (isFollowing && !isDeleted) switchOver(follow(source), 0);
            else end(isFollowing ? importing(source, "--follow") : importing(source), isDeleted ? 1 : 0);
            assertThat(ask(direct, "GET session")).isEqualTo(isDeleted ? "null" : "2");
            if (!isDeleted) assertThat(ask(direct, "INFO keyspace")).doesNotContain("db15");
        }
    }

    @Test
    void aSwitchConcernsOnlyItsOwnSource() throws Exception {
        try (var first = redis();
                var second = redis()) {
            first.run("SET", "a", "1");
            second.run("SET", "b", "1");
            switchOver(follow(first), 0);
            switchOver(follow(second), 0);
            assertThat(end(importing(first, "--follow"), 1)).contains("has switched");
        }
    }

    @Test
    void keysThatTheSourceRefusesAreCounted() throws Exception {
        try (var source = redis()) {
            ask(source.port(), "MSET open 1 hidden 2 secret 3");
            ask(source.port(), "ACL SETUSER default resetkeys ~open");
            assertThat(switchOver(follow(source), 1)).contains("1 keys are equal, 0 differ, 2 were not compared");
        }
    }

    @Test
    void aScanNeitherMovesDeadlinesNorLosesCollectionsForLackOfRights() throws Exception {
        try (var source = redis()) {
            source.run("SET", "session", "1", "PXAT", Contents.DEADLINE);
            ask(source.port(), "ACL SETUSER default -time -lrange");
            end(importing(source), 0);
            assertThat(ask(port, "PEXPIRETIME session")).isEqualTo(Contents.DEADLINE);
            for (int i = 0; i < 100; i++) source.run("RPUSH", "list", "v".repeat(100_000));
            assertThat(end(importing(source), 1)).contains("LRANGE list was refused");
        }
    }

    @Test
    void afterTheSwitchNothingIsOverwrittenUnasked() throws Exception {
        try (var source = redis()) {
            source.run("SET", "key", "old");
            switchOver(follow(source), 0);
            ask(port, "SET key live");
            assertThat(end(importing(source, "--follow"), 1)).contains("--overwrite");
            assertThat(ask(port, "GET key")).isEqualTo("live");
            switchOver(follow(source, "--overwrite"), 0);
            assertThat(ask(port, "GET key")).isEqualTo("old");
        }
    }

    @Test
    void aSourceThatReturnsEmptyDeletesNothingUnasked() throws Exception {
        try (var source = redis();
                var empty = redis()) {
            source.run("SET", "key", "only");
            try (var following = follow(source)) {
                // As a restart does, this drops the keys, the history and the replicas.
                source.run("REPLICAOF", "127.0.0.1", "" + empty.port());
                assertThat(end(following, 1)).contains("may have lost writes", "--overwrite");
            }
            end(importing(source, "--follow"), 1);
            assertThat(ask(port, "GET key")).isEqualTo("only");
            switchOver(follow(source, "--overwrite"), 0);
            assertThat(ask(port, "DBSIZE")).isEqualTo("0");
        }
    }

    @Test
    void keysThatCannotBeKeptAreNamedAndTheRestIsCopied() throws Exception {
        String[] named = {"proto-max-bulk-len", "large", "(sparse)", "--skip-refused"};
        try (var source = redis("--dir", folder.toString())) {
            source.run("MSET", "large", "v".repeat(2 << 20), "deleted", "v".repeat(2 << 20), "small", "1");
            source.run("ARSET", "sparse", "0", "x");
            try (var following = follow(source)) {
                source.run("MSET", "larger", "v".repeat(3 << 20), "beside", "2");
                source.run("DEL", "deleted");
                assertThat(switchOver(following, 1).split("compared in", -1)[1])
                        .contains(named)
                        .contains("0 differ", "larger", "the switch is done")
                        .doesNotContain("deleted");
            }
            assertThat(ask(port, "MGET small beside")).isEqualTo("[1, 2]");
            assertThat(end(importing(source), 1)).contains(named);
            source.run("SAVE");
        }
        ask(port, "FLUSHALL");
        assertThat(end(importing(folder + "/dump.rdb", "--skip-refused"), 0)).contains("copied 2 keys", "larger");
    }

    @Test
    void equalKeysAreEqualAndOthersStay() throws Exception {
        ask(port, "TABLE CREATE hot salt=4");
        ask(port, "SET foreign 1");
        try (var source = redis()) {
            source.run("SADD", "hot:set", "a", "b");
            try (var following = follow(source, "--overwrite")) {
                for (int i = 0; i < 300; i++) source.run("PFADD", "visitors", "" + i);
                for (String line :
                        List.of("PFCOUNT visitors", "INCR hot:n", "HSET hot:h f v", "SET k 1", "DEL k foreign"))
                    ask(source.port(), line);
                assertThat(switchOver(following, 0)).contains("4 keys are equal");
            }
            assertThat(ask(port, "GET foreign")).isEqualTo("1");
            assertThat(end(importing(source), 0)).contains("4 keys are equal");
            source.run("PEXPIREAT", "hot:set", Contents.DEADLINE);
            assertThat(end(importing(source, "--overwrite"), 1)).contains("without TTLs", "(hot:set)");
        }
    }

    @Test
    void aLogDeletesNoKeyOfAnotherSource() throws Exception {
        try (var source = redis("--dir", folder.toString())) {
            ask(source.port(), "MSET untouched 1 counted 1 migrated old");
            ask(source.port(), "CONFIG SET appendonly yes");
            MoveInTest.await(() -> ask(source.port(), "INFO").contains("aof_rewrite_in_progress:0"));
            source.run("INCR", "counted");
            source.run("DEL", "migrated");
        }
        ask(port, "SET migrated new");
        end(importing(folder + "/appendonlydir"), 0);
        assertThat(ask(port, "MGET untouched counted migrated")).isEqualTo("[1, 2, new]");
        assertThat(folder).isDirectoryNotContaining("glob:**/quorate-import*");
    }

    @Test
    void aDumpComesThroughAPipe() throws Exception {
        String pipe = folder + "/pipe";
        assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
        try (var source = redis()) {
            source.run("SET", "key", "piped");
            Process writer = new ProcessBuilder(
                            "sh", "-c", "exec redis-cli -p $0 --rdb - >$1", "" + source.port(), pipe)
                    .start();
            try {
                end(importing(pipe), 0);
            } finally {
                writer.destroy();
            }
        }
        assertThat(ask(port, "GET key")).isEqualTo("piped");
    }

    private RedisServer redis(String... options) throws IOException {
        return RedisServer.startOf(
                "QUORATE_NEWEST_REDIS",
                Files.createTempDirectory(folder, "redis"),
                Stream.concat(Stream.of("--repl-diskless-sync-delay", "0"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private RedisServer clusterNode() throws IOException {
        return redis("--cluster-enabled", "yes", "--cluster-port", "" + FreePorts.next());
    }

    private Launched importing(RedisServer source, String... options) throws IOException {
        return importing("127.0.0.1:" + source.port(), options);
    }

    private Launched importing(String from, String... options) throws IOException {
        var words = new ArrayList<>(
                List.of("import", "--from=" + from, "--to=127.0.0.1:" + port, "--state=" + folder + "/state"));
        words.addAll(List.of(options));
        return Launched.run(List.of(), words.toArray(String[]::new));
    }

    private Launched follow(RedisServer source, String... options) throws IOException {
        Launched following = importing(
                source, Stream.concat(Stream.of("--follow"), Stream.of(options)).toArray(String[]::new));
        following.awaitLine(line -> line.startsWith("caught up"));
        return following;
    }

    private static String switchOver(Launched following, int status) {
        following.terminate();
        return end(following, status);
    }

    /// The output of an import that ends with a status.
    private static String end(Launched importing, int status) {
        assertThat(importing.awaitEnd()).as(importing::output).isEqualTo(status);
        return importing.output();
    }

    private static String ask(int port, String line) throws IOException {
        try (var client = new RespClient(port)) {
            return String.valueOf(client.call(line.split(" ", -1)));
        }
    }
}
