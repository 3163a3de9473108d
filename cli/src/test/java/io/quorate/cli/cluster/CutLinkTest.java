package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cuts the link between two of three nodes, while the third one reaches both. Clients of all three nodes are served
/// for every key.
@Tag("faults")
class CutLinkTest {
    private static final int NODES = 3;
    private static final int KEYS = 40;
    private static final int ANSWER_MILLIS = 10_000;

    @TempDir
    private Path folder;

    @Test
    void clientsOfAllNodesAreServedWhileOneLinkIsCut() throws Exception {
        try (var hosts = Privileged.open(() -> Hosts.open(NODES));
                var cluster = ClusterProcesses.start(sites(hosts), folder, ClusterProcesses.BRIEF)) {
            assertThat(refused(cluster, "whole")).isEmpty();
            hosts.lose(0, 1, 1);
            refused(cluster, "falling"); // requests may be refused until the nodes have noticed
            assertThat(refused(cluster, "one way")).as(cluster::output).isEmpty();
            hosts.lose(1, 0, 1);
            refused(cluster, "falling");
            assertThat(refused(cluster, "both ways")).as(cluster::output).isEmpty();
        }
    }

    /// Writes and reads keys of all partitions through each node.
    ///
    /// @return the requests with a wrong reply
    private static List<String> refused(ClusterProcesses cluster, String value) throws IOException {
        List<String> refused = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            try (var client = new RespClient(cluster.address(node), ANSWER_MILLIS)) {
                for (int key = 0; key < KEYS; key++) {
                    Object set = client.ask("SET", "k" + key, value);
                    Object got = client.ask("GET", "k" + key);
                    if (!Objects.equals(set, "OK") || !Objects.equals(got, value)) {
                        refused.add("k" + key + " through " + ClusterProcesses.name(node) + ": " + set + ", " + got);
                    }
                }
            }
        }
        return refused;
    }

    private List<ClusterProcesses.Site> sites(Hosts hosts) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> new ClusterProcesses.Site(
                        hosts.address(node), hosts.before(node), folder.resolve(ClusterProcesses.name(node))))
                .toList();
    }
}
