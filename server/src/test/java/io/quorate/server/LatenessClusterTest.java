package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `LATENESS` over the partitions of a cluster.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LatenessClusterTest {
    private static final long KEYS = 40;

    private static List<?> lateness(int port, String table) throws IOException {
        try (var client = new RespClient(port)) {
            return (List<?>) Objects.requireNonNull(client.call("LATENESS", table, "at"));
        }
    }

    @Test
    void eachPortOfEachNodeCountsTheWholeTable(@TempDir Path folder) throws Exception {
        try (var cluster = QuorateCluster.start(3, folder);
                var client = new RespClient(cluster.port(0))) {
            client.call("TABLE", "CREATE", "led");
            client.call("TABLE", "CREATE", "merged", "replication=quorum", "conflict=crdt");
            for (String table : List.of("led", "merged")) {
                for (int i = 0; i < KEYS; i++) client.call("HSET", table + ":" + i, "at", "2020-01-0" + (1 + i % 2));
                List<?> reply = lateness(cluster.port(0), table);
                assertThat(reply.subList(0, 2)).isEqualTo(List.of("rows", KEYS));
                assertThat(reply.subList(8, 12)).isEqualTo(List.of("without-event-time", 0L, "without-arrival", 0L));
                assertThat((List<?>) reply.getLast()).hasSize(2);
                assertThat(lateness(cluster.port(1), table)).isEqualTo(reply);
                assertThat(lateness(cluster.directPort(2), table)).isEqualTo(reply);
            }
            assertThat(client.ask("LATENESS", "nothing")).asString().contains("there is no table 'nothing'");
        }
    }
}
