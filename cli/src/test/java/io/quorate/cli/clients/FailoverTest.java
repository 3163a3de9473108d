package io.quorate.cli.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.core.Soak;
import io.quorate.server.client.RespClient;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Kills nodes under applications that use client libraries with their defaults, and as docs/guides/clients.md advises.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
@Tag("faults")
class FailoverTest {
    private static final int NODES = 3;

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void everyLibraryIsServedAgainToldNothingWrongAndFindsTheNewLeader() throws Exception {
        killNodes(() -> ClusterProcesses.startWithShards(NODES, folder, ClusterProcesses.BRIEF));
    }

    @Test
    void everyLibraryOutlivesTheOnlyLeaderOfAWholeTable() throws Exception {
        killNodes(() -> ClusterProcesses.startUsual(NODES, folder));
    }

    private static void killNodes(Callable<ClusterProcesses> cluster) throws Exception {
        Scripts.install();
        long seed = Soak.seed();
        // A separate cluster, because a node that was in trouble leads nothing for a while.
        try (var nodes = cluster.call();
                var workload = new LiveWorkload(new SplittableRandom(seed))) {
            // On a busy machine a node may pause while the cluster forms, and then lead nothing. That node is the
            // witness, which never dies and can be asked for the leaders.
            SlotMap formed = SlotMap.of(nodes.port(0));
            List<Integer> byLead = IntStream.range(0, NODES)
                    .boxed()
                    .sorted(Comparator.comparing(node -> !formed.leaders().contains(nodes.directPort(node))))
                    .toList();
            int first = byLead.getFirst(); // the plain clients know only this node
            int witness = byLead.getLast();
            List<Integer> plain = List.of(nodes.port(first));
            List<Integer> direct =
                    IntStream.range(0, NODES).mapToObj(nodes::directPort).toList();
            for (Library library : Library.ALL) {
                workload.add(library, library.connect(library.isCluster() ? direct : plain));
            }

            // First a node whose keys the first one forwards, then the first one itself, which restarts at once.
            for (int victim : List.of(byLead.get(1), first)) {
                SlotMap before = SlotMap.of(nodes.port(witness));
                // The node may have lost its leadership in a pause; its clients must still continue without it.
                int port = nodes.directPort(victim);
                int leader = before.leaders().contains(port)
                        ? port
                        : before.leaders().getFirst();
                workload.use(before.keysOf(leader, "live:" + victim + ":", workload.keyCount()));
                workload.awaitServed(System.nanoTime());
                long killed = System.nanoTime();
                nodes.kill(victim);
                if (victim == first) nodes.launch(victim);
                List<String> report = workload.awaitServed(killed);
                System.out.println("Served again after kill -9 of " + ClusterProcesses.name(victim) + ":\n"
                        + String.join("\n", report));
                try (var asked = new RespClient(nodes.port(witness))) {
                    workload.awaitMaps(asked);
                }
                if (victim != first) nodes.launch(victim);
                nodes.awaitReady(victim);
            }
            LiveHistory history = workload.stop();
            try (var reader = new RespClient(nodes.port(witness))) {
                history.readBack(Library.ALL.size(), reader);
            }
            assertThat(history.violations()).as("seed %d", seed).isEmpty();
        }
    }
}
