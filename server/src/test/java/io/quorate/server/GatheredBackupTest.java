package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import io.quorate.storage.Restore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A backup to a folder has the gathered keys, and the others of their slots.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GatheredBackupTest {
    private static final int COUNT = 10;

    /// So many members lie in rows of their own.
    private static final int MEMBERS = 600;

    /// The prefix `job` is gathered. The keys that begin with `late` are written afterwards.
    private static final List<String> EARLY = List.of("job:", "other:", "t:{job}");

    private static final List<String> LATE = List.of("late{job}", "late:");

    @TempDir
    private Path folder;

    private static void fill(RespClient client, List<String> prefixes) throws IOException {
        for (String prefix : prefixes) {
            for (int i = 0; i < COUNT; i++) client.call("SET", prefix + i, prefix + i, "EX", "100000");
            client.call(Stream.concat(
                            Stream.of("SADD", prefix + "set"),
                            IntStream.range(0, MEMBERS).mapToObj(i -> prefix + i))
                    .toArray(String[]::new));
        }
    }

    private static void assertHasAll(int port) throws IOException {
        List<String> prefixes = Stream.concat(EARLY.stream(), LATE.stream()).toList();
        try (var client = new RespClient(port)) {
            for (String prefix : prefixes) {
                for (int i = 0; i < COUNT; i++)
                    assertThat(client.ask("GET", prefix + i)).isEqualTo(prefix + i);
                assertThat((Long) client.ask("TTL", prefix + 0)).isPositive();
                assertThat((List<?>) client.ask("SMEMBERS", prefix + "set"))
                        .hasSize(MEMBERS)
                        .allMatch(member -> String.valueOf(member).startsWith(prefix));
            }
            assertThat(client.ask("EXISTS", "job:deleted")).isEqualTo(0L);
            assertThat(client.ask("DBSIZE")).isEqualTo(prefixes.size() * (COUNT + 1L));
        }
    }

    @Test
    void everyKeyComesBackOnOneNodeAndInTheClusterThatItForms() throws Exception {
        Path backup = folder.resolve("backup");
        try (var cluster = QuorateCluster.start(3, folder.resolve("old"), _ -> List.of("initial-partitions=2"));
                var client = new RespClient(cluster.port(0))) {
            client.call("TABLE", "CREATE", "t");
            fill(client, EARLY);
            client.call("SET", "job:deleted", "v");
            client.call("GATHER", "ADD", "default", "job");
            client.call("DEL", "job:deleted");
            fill(client, LATE);
            client.call("BACKUP", backup.toString());
        }
        Path restored = Files.createDirectory(folder.resolve("restored"));
        Restore.run(backup, restored.resolve("n1"));
        try (var node = RunningNode.start(restored.resolve("n1"))) {
            assertHasAll(node.port());
        }
        try (var cluster = QuorateCluster.start(3, restored, _ -> List.of("initial-partitions=2"))) {
            assertHasAll(cluster.port(2));
        }
    }
}
