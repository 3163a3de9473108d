package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.core.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes on their own hosts, between which the network fails: in one direction, in both, or at random. Clients always
/// reach all nodes, including an isolated one, which must not answer with stale data.
@Tag("slow")
@Tag("faults")
class NetworkFaultsTest {
    private static final int NODES = 3;
    private static final int ANSWERS = 300;
    private static final double LOST = 0.2;

    @TempDir
    private Path folder;

    private interface Fault {
        void begin(Hosts hosts, int node, int other) throws IOException;
    }

    private static final List<Fault> FAULTS = List.of(
            (hosts, node, _) -> hosts.isolate(node),
            (hosts, node, other) -> hosts.lose(node, other, 1),
            (hosts, node, other) -> {
                hosts.lose(node, other, 1);
                hosts.lose(other, node, 1);
            },
            (hosts, _, _) -> {
                for (int from = 0; from < NODES; from++) {
                    for (int to = 0; to < NODES; to++) if (from != to) hosts.lose(from, to, LOST);
                }
            });

    @Test
    void repliesStayTrueDespiteCutLinksAndPacketLoss() throws Exception {
        long seed = Soak.seed();
        var random = new SplittableRandom(seed);
        try (var hosts = Privileged.open(() -> Hosts.open(NODES));
                var cluster = ClusterProcesses.start(sites(hosts), folder, ClusterProcesses.BRIEF)) {
            var workload = ClusterWorkload.start(cluster, random.split());
            try (workload) {
                for (int fault = 0; fault < FAULTS.size(); fault++) {
                    workload.use("fault" + fault);
                    workload.awaitAnswers(ANSWERS);
                    int node = random.nextInt(NODES);
                    FAULTS.get(fault).begin(hosts, node, (node + 1 + random.nextInt(NODES - 1)) % NODES);
                    workload.awaitAnswers(ANSWERS);
                    hosts.heal();
                    workload.awaitAnswers(ANSWERS);
                }
            }
            assertThat(workload.violations())
                    .as("seed %d, %s", seed, workload.outcomes())
                    .isEmpty();
        }
    }

    private List<ClusterProcesses.Site> sites(Hosts hosts) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> new ClusterProcesses.Site(
                        hosts.address(node), hosts.before(node), folder.resolve(ClusterProcesses.name(node))))
                .toList();
    }
}
