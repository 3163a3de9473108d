package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.status.StatusReport;
import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A cluster that is founded by a heavy node, two usual ones and a front end.
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class MachinesDifferTest {
    private static final int FRONT_END = 3;

    @SuppressWarnings("NullAway.Init") // set before all tests
    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = QuorateCluster.start(4, folder, node -> switch (node) {
            case 0 -> List.of("initial-partitions=16", "weight=6");
            case FRONT_END -> List.of("initial-partitions=16", "weight=0");
            default -> List.of("initial-partitions=16");
        });
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static ClusterReport report(RespClient client) throws IOException {
        return ClusterReport.ask(() -> client.text("NODE", "REPORT"));
    }

    @Test
    void aFrontEndServesClientsWithoutReplicas() throws IOException {
        try (var client = new RespClient(cluster.port(FRONT_END))) {
            client.call("MSET", "a", "1", "b", "2");

            assertThat(client.call("MGET", "a", "b")).isEqualTo(List.of("1", "2"));
            assertThat(report(client).partitions())
                    .noneMatch(its -> its.replicas().contains("n4"));
            assertThat(new StatusReport(report(client)).members()).contains("front-end", "member, weight 6");
        }
    }

    @Test
    void aWeightChangesWhileItsNodeRunsAndOutlastsARestart() throws Exception {
        try (var client = new RespClient(cluster.port(1))) {
            assertThat(String.valueOf(client.ask("CONFIG", "SET", "weight", "0")))
                    .contains("too few nodes");
            assertThat(client.call("CONFIG", "GET", "weight")).isEqualTo(List.of("weight", "1"));
            client.call("CONFIG", "SET", "weight", "2");
        }

        cluster.stop(1);
        cluster.start(1);

        try (var client = new RespClient(cluster.port(1))) {
            assertThat(client.call("CONFIG", "GET", "weight")).isEqualTo(List.of("weight", "2"));
        }
    }

    @Test
    void valkeyGlideFindsFollowersUnderAddressesThatNoLeaderHas() throws IOException {
        try (var client = new RespClient(cluster.directPort(0))) {
            client.call("CLIENT", "SETNAME", "glide_management_connection");
            List<?> runs = (List<?>) Objects.requireNonNull(client.call("CLUSTER", "SLOTS"));

            for (Object run : runs) {
                List<Integer> ports = ((List<?>) run)
                        .stream()
                                .skip(2)
                                .map(node -> ((Long) ((List<?>) node).get(1)).intValue())
                                .toList();
                assertThat(ports.getFirst()).isIn(cluster.directPort(0), cluster.directPort(1), cluster.directPort(2));
                assertThat(ports.subList(1, ports.size()))
                        .isNotEmpty()
                        .isSubsetOf(cluster.port(0), cluster.port(1), cluster.port(2));
            }
        }
    }

    @Test
    void clientsLearnTheZoneAsFromValkey() throws IOException {
        try (var client = new RespClient(cluster.directPort(2))) {
            assertThat(client.text("INFO", "server")).contains("availability_zone:z3\r\n");
            assertThat(String.valueOf(client.call("HELLO", "2"))).contains("availability_zone, z3");
            assertThat(client.call("CONFIG", "GET", "availability-zone")).isEqualTo(List.of("availability-zone", "z3"));
        }
    }
}
