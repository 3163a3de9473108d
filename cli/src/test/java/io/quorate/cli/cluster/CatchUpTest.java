package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node misses more than the logs keep, and returns under writes that are far faster than `move-rate`.
@Tag("faults")
class CatchUpTest {
    private static final int KEYS = 40_000;
    private static final int BATCH = 200;
    private static final String VALUE = "v".repeat(4_000);
    private static final int ANSWER_MILLIS = 60_000;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void itCatchesUpWhileTheWritesGoOn(@TempDir Path folder) throws Exception {
        try (var cluster = ClusterProcesses.startWhole(3, folder);
                var client = new RespClient(cluster.port(0), ANSWER_MILLIS)) {
            cluster.stop(2);
            for (int node = 0; node < 2; node++) {
                try (var operator = new RespClient(cluster.port(node))) {
                    operator.call("CONFIG", "SET", "move-rate", "2mib");
                }
            }
            int count = 0;
            while (count < KEYS) count += write(client, count);
            cluster.launch(2);
            cluster.awaitReady(2);
            assertThat(lag(cluster)).isGreaterThanOrEqualTo(KEYS);
            do {
                for (int end = count + 5 * BATCH; count < end; ) count += write(client, count);
            } while (lag(cluster) > BATCH);

            try (var reader = new RespClient(cluster.port(2), ANSWER_MILLIS)) {
                for (int i = count - KEYS; i < count - 5 * BATCH; i += 17)
                    assertThat(reader.ask("AT", "eventual", "GET", "k" + i % KEYS))
                            .isEqualTo(i + VALUE);
            }
        }
    }

    /// Writes a batch, and returns its size; 0 if a change of the leader has refused a part of it.
    private static int write(RespClient client, int first) throws IOException {
        List<String[]> batch = new ArrayList<>();
        for (int i = first; i < first + BATCH; i++) batch.add(new String[] {"SET", "k" + i % KEYS, i + VALUE});
        client.send(batch);
        boolean isWritten = true;
        for (int i = 0; i < BATCH; i++) isWritten &= "OK".equals(client.receive());
        return isWritten ? BATCH : 0;
    }

    /// The entries that the last node lacks.
    private static double lag(ClusterProcesses cluster) throws IOException {
        return (cluster.admin(0).get("/metrics").body()
                        + cluster.admin(1).get("/metrics").body())
                .lines()
                .filter(line ->
                        line.startsWith("quorate_cluster_lag_entries{") && line.contains(ClusterProcesses.name(2)))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
