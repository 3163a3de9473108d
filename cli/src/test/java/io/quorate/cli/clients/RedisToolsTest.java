package io.quorate.cli.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.deploy.Await;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/// The tools that are shipped with Redis.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class RedisToolsTest {
    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    @Test
    void redisCliFollowsToTheLeader() throws IOException {
        String port = direct(0);
        for (int i = 0; i < 8; i++) {
            assertThat(said("redis-cli", "-c", "-p", port, "set", "cli" + i, "v" + i))
                    .isEqualTo("OK\n");
            assertThat(said("redis-cli", "-c", "-3", "-p", port, "get", "cli" + i))
                    .isEqualTo("v" + i + "\n");
            assertThat(said("redis-cli", "-p", plain(i % 3), "get", "cli" + i)).isEqualTo("v" + i + "\n");
        }
    }

    @Test
    void redisCliFindsTheClusterWhole() throws IOException {
        assertThat(said("redis-cli", "--cluster", "check", "127.0.0.1:" + direct(1)))
                .contains("All nodes agree about slots configuration", "All 16384 slots covered");
    }

    @Test
    void redisBenchmarkSpreadsItsLoad() throws IOException, InterruptedException {
        // A node that was slow beside earlier tests leads nothing for a while. A leader's line ends with its slots.
        Await.until(() -> assertThat(said("redis-cli", "-p", direct(2), "cluster", "nodes")
                        .strip()
                        .lines())
                .hasSize(3)
                .allMatch(line -> line.matches(".*connected [0-9].*")));
        assertThat(said("redis-benchmark", "--cluster", "-p", direct(2), "-t", "set,get", "-n", "1000", "--csv"))
                .contains("Cluster has 3 master nodes", "\"SET\",", "\"GET\",");
        assertThat(said("redis-benchmark", "-p", plain(2), "-t", "set,get,mset", "-P", "16", "-n", "1000", "--csv"))
                .contains("\"SET\",", "\"GET\",", "\"MSET (10 keys)\",");
    }

    private static String plain(int node) {
        return Integer.toString(CLUSTER.nodes().port(node));
    }

    private static String direct(int node) {
        return Integer.toString(CLUSTER.nodes().directPort(node));
    }

    private static String said(String... words) throws IOException {
        return Scripts.output(
                new ProcessBuilder(words).redirectErrorStream(true).start());
    }
}
