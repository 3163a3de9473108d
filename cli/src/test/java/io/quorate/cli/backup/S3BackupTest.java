package io.quorate.cli.backup;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.cluster.S3Server;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.Node;
import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import io.quorate.server.backup.S3Backups;
import io.quorate.server.backup.S3Restore;
import io.quorate.server.backup.Schedule;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.S3Address;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Backups in a real S3 server. The nodes run in this process, whose system properties name the server.
class S3BackupTest {
    private static final int KEYS = 300;
    private static final List<String> TABLES = List.of("", "ranged:", "lax:", "whole:");
    private static final String LIBRARY = "#!lua name=lib\nredis.register_function('seven', function() return 7 end)";

    @TempDir
    private static Path shared;

    private static S3Server s3;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startServer() throws IOException {
        s3 = S3Server.start(shared);
        s3.properties().forEach(System::setProperty);
    }

    @AfterAll
    static void stopServer() {
        s3.properties().keySet().forEach(System::clearProperty);
        s3.close();
    }

    private static String at(String path) {
        return "s3://" + S3Server.BUCKET + "/" + path;
    }

    private static Node single(Path data, String... settings) throws StartException {
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("port=0", "admin-port=-1", "data=" + data))
            configuration = Sources.set(configuration, setting);
        for (String setting : settings) configuration = Sources.set(configuration, setting);
        return Node.start(configuration);
    }

    private static void stop(Node node) {
        node.stop();
        assertThat(node.awaitEnd()).isZero();
    }

    /// The first reply that does not ask to try again.
    private static @Nullable Object ask(RespClient client, String... request) throws IOException {
        Object reply = client.ask(request);
        while (reply instanceof RespClient.Refused(String why)
                && why.matches("(TRYAGAIN|CLUSTERDOWN).*")
                && !Thread.interrupted()) reply = client.ask(request);
        return reply;
    }

    private static void fill(RespClient client, List<String> tables) throws IOException {
        List<String[]> requests = new ArrayList<>();
        for (String table : tables) {
            for (int i = 0; i < KEYS; i++) {
                requests.add(new String[] {"SET", table + "k" + i, "v" + i});
                requests.add(new String[] {"HSET", table + "h" + i % 3, "f" + i, "v".repeat(100) + i});
            }
        }
        for (List<String[]> some :
                requests.stream().gather(Gatherers.windowFixed(100)).toList()) {
            client.send(some);
            for (int i = 0; i < some.size(); i++)
                assertThat(client.receive()).isNotInstanceOf(RespClient.Refused.class);
        }
        client.call("SET", "large", "x".repeat(9 << 20), "EX", "100000");
        client.call("FUNCTION", "LOAD", LIBRARY);
        client.call("ONCE", "token", "INCR", "counter");
        client.call("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all");
    }

    private static void check(RespClient client, List<String> tables) throws IOException {
        checkKeys(client, tables);
        assertThat(ask(client, "DBSIZE")).isEqualTo(tables.size() * (KEYS + 3L) + 2);
    }

    private static void checkKeys(RespClient client, List<String> tables) throws IOException {
        assertThat(ask(client, "ONCE", "token", "INCR", "counter")).isEqualTo(1L);
        client.call("AUTH", "app", "secret");
        for (String table : tables) {
            for (int i = 0; i < KEYS; i += 7)
                assertThat(ask(client, "GET", table + "k" + i)).isEqualTo("v" + i);
            assertThat(ask(client, "HLEN", table + "h1")).isEqualTo(KEYS / 3L);
            assertThat(ask(client, "HGET", table + "h2", "f5")).isEqualTo("v".repeat(100) + 5);
        }
        assertThat(ask(client, "STRLEN", "large")).isEqualTo(9L << 20);
        assertThat((Long) ask(client, "TTL", "large")).isPositive();
        assertThat(ask(client, "FCALL", "seven", "0")).isEqualTo(7L);
    }

    @Test
    @Tag("faults")
    void aClusterComesBackAsOneNodeAndSpreadOverFour() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder.resolve("old"), _ -> List.of("initial-partitions=8"));
                var client = new RespClient(cluster.port(0))) {
            client.call("TABLE", "CREATE", "ranged", "partition=range");
            client.call("TABLE", "CREATE", "whole", "partition=one");
            client.call("TABLE", "CREATE", "lax", "replication=quorum", "r=2", "w=2", "conflict=crdt");
            fill(client, TABLES);
            client.call("TABLE", "SPLIT", "ranged", "ranged:h1");
            client.call("TABLE", "SPLIT", "ranged", "ranged:k2");
            client.call("GATHER", "ADD", "default", "k1", "h1");
            cluster.stop(2);

            assertThat(client.ask("BACKUP", at("cluster"))).isEqualTo("OK");
            assertThat(client.ask("BACKUP", at("cluster/"))).asString().contains("there is one already");
            assertThat(client.ask("BACKUP", "s3://missing/x")).asString().contains("there is no bucket missing");
        }

        S3Restore.toSingleNode(S3Address.parse(at("cluster")), folder.resolve("one"));
        Node node = single(folder.resolve("one"));
        try (var client = new RespClient(node.port())) {
            checkKeys(client, List.of("", "ranged:", "whole:"));
            assertThat(client.ask("DBSIZE")).asString().contains("has no leaders");
        } finally {
            stop(node);
        }

        try (var cluster = QuorateCluster.start(4, folder.resolve("new"), _ -> List.of("restore=" + at("cluster")));
                var client = new RespClient(cluster.port(0))) {
            // No replica has had to be sent: each node has fetched its own.
            cluster.stop(3);
            check(client, TABLES);
            assertThat(ask(client, "GATHER", "LIST")).asString().contains("k1", "h1", "gathered");
            assertThat(ask(client, "TABLE", "PARTITIONS", "ranged"))
                    .asInstanceOf(InstanceOfAssertFactories.LIST)
                    .hasSize(3);
            assertThat(ask(client, "RANGE", "ranged", "[ranged:k199", "+", "LIMIT", "2"))
                    .asString()
                    .contains("ranged:k199", "ranged:k2");
            for (String table : TABLES)
                assertThat(ask(client, "SET", table + "k0", "new")).isEqualTo("OK");

            s3.delete("cluster/BACKUP");
            cluster.start(3);
            cluster.stop(1);
            try (var other = new RespClient(cluster.port(3))) {
                for (String table : TABLES)
                    assertThat(ask(other, "GET", table + "k0")).isEqualTo("new");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "former"})
    @Tag("faults")
    void aRestoredClusterHasThePasswordOfItsSettings(String former) throws Exception {
        String backup = at("password-" + former);
        try (var cluster = QuorateCluster.start(1, folder.resolve("old"), _ -> List.of("requirepass=" + former));
                var client = new RespClient(cluster.port(0))) {
            client.call("AUTH", "default", former);
            client.call("ACL", "SETUSER", "anna", "on", ">a");
            assertThat(client.ask("BACKUP", backup)).isEqualTo("OK");
        }
        List<String> settings = List.of("restore=" + backup, "requirepass=present");
        try (var cluster = QuorateCluster.start(2, folder.resolve("new"), _ -> settings)) {
            for (int node = 0; node < cluster.size(); node++) {
                try (var client = new RespClient(cluster.port(node))) {
                    assertThat(client.ask("PING")).asString().contains("NOAUTH");
                    assertThat(client.ask("AUTH", former)).asString().contains("WRONGPASS");
                    assertThat(client.ask("AUTH", "present")).isEqualTo("OK");
                    assertThat(client.ask("AUTH", "anna", "a")).isEqualTo("OK");
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void aSingleNodeComesBackUnlessItsBackupIsDamagedOrIncomplete() throws Exception {
        Node node = single(folder.resolve("old"));
        try (var client = new RespClient(node.port())) {
            client.call("TABLE", "CREATE", "ranged", "partition=range");
            fill(client, List.of("", "ranged:"));
            assertThat(client.ask("BACKUP", at("single/1"))).isEqualTo("OK");
            assertThat(client.ask("BACKUP", "LIST")).isEqualTo(List.of(at("single/1")));
            assertThat(client.ask("BACKUP", "LIST", at("single"))).isEqualTo(List.of(at("single/1")));
        } finally {
            stop(node);
        }
        S3Address place = S3Address.parse(at("single/1"));
        Path target = folder.resolve("new");
        String object = s3.keys("single/1/rows/").getLast();
        byte[] right = s3.get(object);
        byte[] wrong = right.clone();
        wrong[wrong.length / 2] ^= 1;

        s3.put(object, wrong);
        assertThatThrownBy(() -> S3Restore.toSingleNode(place, target)).hasMessageContaining("damaged");
        s3.delete(object);
        assertThatThrownBy(() -> S3Restore.toSingleNode(place, target)).hasMessageContaining("the backup lacks");
        assertThatThrownBy(() -> S3Restore.toSingleNode(S3Address.parse(at("single")), target))
                .hasMessageContainingAll("no complete backup", at("single/1"));
        assertThatThrownBy(() -> S3Restore.describe(at("single/1"))).hasMessageContaining("quorate restore");
        assertThat(target).isEmptyDirectory();

        s3.put(object, right);
        S3Restore.toSingleNode(place, target);
        Node restored = single(target);
        try (var client = new RespClient(restored.port())) {
            check(client, List.of("", "ranged:"));
            assertThat(client.ask("RANGE", "ranged", "[ranged:k199", "+", "LIMIT", "2"))
                    .asString()
                    .contains("ranged:k199", "ranged:k2");
        } finally {
            stop(restored);
        }
    }

    @Test
    @Tag("faults")
    void outagesAreWaitedOutAndMissingPartsOfTheProtocolWorkedAround() throws Exception {
        Node node = single(folder.resolve("old"), "backup.every=1s", "backup.keep=1", "backup.alarm-after=1h");
        try (var store = new FaultyStore(s3.port());
                var client = new RespClient(node.port())) {
            System.setProperty("aws.endpointUrl", store.endpoint());
            client.call("SET", "k", "v");
            // More failures than the library repeats by itself.
            var left = new AtomicInteger(9);
            store.answer(head -> head.contains(".zst ") && left.getAndDecrement() > 0 ? 503 : 0);
            assertThat(client.ask("BACKUP", at("outage"))).isEqualTo("OK");
            assertThat(left.getAndSet(9)).isNegative();
            assertThat(S3Restore.toSingleNode(S3Address.parse(at("outage")), folder.resolve("new"))
                            .keyCount())
                    .isOne();

            store.answer(head -> head.matches("(?s)PUT \\S*/BACKUP .*") ? 403 : 0);
            assertThat(client.ask("BACKUP", at("refused"))).asString().contains("no backup was made", "403");
            assertThat(s3.keys("refused/")).noneMatch(key -> key.endsWith(".zst"));

            store.answer(head -> head.matches("(?is)POST .*|DELETE .*|.*if-none-match: .*") ? 501 : 0);
            client.call("CONFIG", "SET", "backup.to", at("plain"));
            await().until(() -> client.text("INFO").contains("cannot be deleted"));
            String first = s3.keys("plain/").getFirst();
            store.answer(head -> head.matches("(?is)POST .*|.*if-none-match: .*") ? 501 : 0);
            await().until(() -> !client.text("INFO").contains("cannot be deleted"));
            assertThat(s3.keys("plain/")).doesNotContain(first).anyMatch(key -> key.endsWith("/BACKUP"));
        } finally {
            stop(node);
            s3.properties().forEach(System::setProperty);
        }
    }

    private static List<String> complete() {
        return s3.keys("nightly/").stream()
                .filter(key -> key.endsWith("/BACKUP"))
                .toList();
    }

    @Test
    @Tag("faults")
    void aScheduleKeepsTheNewestBackupsAndRaisesAnAlarmWhenItFails() throws Exception {
        List<String> foreign = List.of("nightly/2001-01-01T00-00-00Z-5f3a/rows/1", "nightly/notes.txt");
        foreign.forEach(key -> s3.put(key, new byte[] {1}));
        String[] settings = {"backup.to=" + at("nightly"), "backup.every=1s", "backup.keep=2", "backup.alarm-after=1h"};
        Node node = single(folder.resolve("lost"), settings);
        try (var client = new RespClient(node.port())) {
            client.call("SET", "k", "v");
            Set<String> seen = new TreeSet<>();
            awaitBackups(seen, 1);
            String abandoned =
                    seen.iterator().next().replaceFirst("/.*Z-(.*)/BACKUP", "/2001-01-01T00-00-00Z-$1/abandoned");
            s3.put(abandoned, new byte[] {1});
            awaitBackups(seen, 4);
            assertThat(client.text("INFO")).doesNotContain("backup in s3");

            client.call("CONFIG", "SET", "backup.to", "s3://missing/nightly", "backup.alarm-after", "1s");
            String info = await().until(() -> client.text("INFO"), text -> text.contains("there is no bucket missing"));
            assertThat(info).contains("there is no backup in s3://missing/nightly");
            assertThat(complete()).hasSize(2).doesNotContain(seen.iterator().next());
            assertThat(s3.keys("nightly/")).containsAll(foreign).noneMatch(key -> key.endsWith("abandoned"));
        } finally {
            stop(node);
        }

        List<String> ofLostDisk = complete();
        Node empty = single(folder.resolve("empty"), settings);
        try {
            Set<String> seen = new TreeSet<>();
            awaitBackups(seen, 6);
            assertThat(complete()).containsAll(ofLostDisk);
        } finally {
            stop(empty);
        }
    }

    /// Collects the complete backups, of which the node deletes the older ones, until so many have been seen.
    private void awaitBackups(Set<String> seen, int count) {
        await().until(() -> {
            seen.addAll(complete());
            return seen.size() >= count;
        });
    }

    @Test
    @Tag("slow")
    void aScheduleWaitsForTheBackupOfAFormerControllerWhileThatGrows() throws InterruptedException {
        var answers = new LinkedBlockingQueue<Runnable>();
        var clock = new AtomicLong(Instant.parse("2001-01-01T00:00:00Z").toEpochMilli());
        var owner = new NewController(new ArrayList<>());
        try (var backups = new S3Backups(answers::add)) {
            var schedule = new Schedule(backups, owner, clock::get);
            for (int minute = 1; minute <= 4; minute++) {
                assertThat(owner.begun()).isEmpty();
                if (minute < 4) s3.put("handed/2001-01-01T00-00-00Z-5f3a/rows/" + minute, new byte[] {1});
                clock.addAndGet(60_000);
                schedule.tick();
                answers.take().run();
            }
        }
        assertThat(owner.begun()).containsExactly(at("handed/2001-01-01T00-04-00Z-5f3a"));
    }

    private record NewController(List<String> begun) implements Schedule.Owner {
        @Override
        public Configuration configuration() {
            return Sources.set(Sources.set(Configuration.defaults(), "backup.to=" + at("handed")), "backup.every=1h");
        }

        @Override
        public S3Backups.Work<String> name() {
            return () -> "5f3a";
        }

        @Override
        public boolean isInCharge() {
            return true;
        }

        @Override
        public void backUp(S3Address place, Consumer<OrderedStore.Outcome> then) {
            begun.add(place.toString());
        }
    }
}
