package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Databases on the plain port of a cluster, past the death of a node, and in a backup that a single node continues.
@Tag("faults")
class ClusterDatabasesTest {
    private static final int NODES = 3;
    private static final List<String> DATABASES = List.of("0", "1", "15");
    private static final int KEYS = 200;
    private static final long DEADLINE = 4_102_444_800_000L;
    private static final String LONG = "long".repeat(1_000);

    @TempDir
    private Path folder;

    @Test
    void eachDatabaseKeepsItsKeys() throws Exception {
        Path backup = folder.resolve("backup");
        Path restored = folder.resolve("restored");
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            try (var client = new RespClient(cluster.port(0))) {
                fill(client);
            }
            for (int node = 0; node < NODES; node++) check(cluster.port(node));
            cluster.kill(2);
            check(cluster.port(0));
            cluster.launch(2);
            cluster.awaitReady(2);
            check(cluster.port(2));
            try (var client = new RespClient(cluster.port(1))) {
                assertThat(client.ask("BACKUP", backup.toString())).isEqualTo("OK");
                assertThat(client.ask("SELECT", "1")).isEqualTo("OK");
                assertThat(client.ask("FLUSHDB")).isEqualTo("OK");
                assertThat(client.ask("DBSIZE")).isEqualTo(0L);
                assertThat(client.ask("SELECT", "15")).isEqualTo("OK");
                assertThat(client.ask("DBSIZE")).isEqualTo(KEYS + 2L);
            }
            for (int node = 0; node < NODES; node++) cluster.kill(node);
        }
        try (var restore = Launched.run(List.of(), "restore", backup.toString(), restored.toString())) {
            assertThat(restore.awaitEnd()).as(restore::output).isZero();
        }
        try (var node = Launched.start(restored, List.of(), SmallStore.options())) {
            check(node.port());
        }
    }

    private static void fill(RespClient client) throws IOException {
        for (String database : DATABASES) {
            assertThat(client.ask("SELECT", database)).isEqualTo("OK");
            for (int i = 0; i < KEYS; i++) client.ask("SET", "k" + i, database + "-" + i, "EX", "1000");
            client.ask("RPUSH", "list", LONG, database);
            client.ask("HSET", "hash", "timed", database, "other", database);
            assertThat(client.ask("HPEXPIREAT", "hash", "" + DEADLINE, "FIELDS", "1", "timed"))
                    .isEqualTo(List.of(1L));
        }
    }

    private static void check(int port) throws IOException {
        try (var client = new RespClient(port)) {
            for (String database : DATABASES) {
                assertThat(client.ask("SELECT", database)).isEqualTo("OK");
                assertThat(client.ask("DBSIZE")).as("database " + database).isEqualTo(KEYS + 2L);
                for (int i = 0; i < KEYS; i += 10) {
                    assertThat(client.ask("GET", "k" + i)).isEqualTo(database + "-" + i);
                }
                assertThat(client.ask("LINDEX", "list", "1")).isEqualTo(database);
                assertThat(client.ask("HMGET", "hash", "timed", "other")).isEqualTo(List.of(database, database));
                assertThat(client.ask("HPEXPIRETIME", "hash", "FIELDS", "2", "timed", "other"))
                        .isEqualTo(List.of(DEADLINE, -1L));
            }
            assertThat(client.ask("SELECT", "2")).isEqualTo("OK");
            assertThat(client.ask("KEYS", "*")).isEqualTo(List.of());
        }
    }
}
