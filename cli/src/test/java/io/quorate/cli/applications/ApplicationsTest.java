package io.quorate.cli.applications;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.applications.Application.Task;
import io.quorate.cli.applications.RunningApplication.Account;
import io.quorate.cli.clients.Packages;
import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.node.Launched;
import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.status.ClusterReport.Partition;
import io.quorate.core.partition.HashSlot;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Applications do their main job, all at the same time: each job is done once, locks are exclusive, limits are counted
/// and messages arrive. An application ends with an error if what it sees is wrong.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class ApplicationsTest {
    private static final int NODES = 3;
    /// What each application does at least between two events.
    private static final int JOBS = 30;
    private static final int DEATHS = 2;

    /// The logs of the nodes stay here after a failure.
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    /// The node that leads all keys; -1 if none does.
    private static int leaderOf(ClusterProcesses cluster) throws IOException {
        for (int node = 0; node < NODES; node++) {
            for (Partition each : ClusterReport.ask(cluster.admin(node)).partitions()) {
                if (each.isLedHere() && each.slotCount() == HashSlot.COUNT) return node;
            }
        }
        return -1;
    }

    @BeforeAll
    static void install() throws IOException {
        Packages.install("applications");
    }

    @Test
    @Tag("faults")
    void applicationsWorkOnOneNode() throws Exception {
        String data = folder.resolve("node").toString();
        try (var node = Launched.run(List.of(), "start", "--port", "0", "--admin-port", "-1", "--data", data);
                var applications = Applications.start(Application.ALL, node.port(), node.port())) {
            applications.awaitDone(JOBS);
            assertThat(applications.finish()).allMatch(Account::isPerfect, "without a fault");
        }
    }

    @Test
    @Tag("faults")
    void applicationsWorkOnAClusterWithOnePartition() throws Exception {
        try (var cluster = ClusterProcesses.startWhole(NODES, folder)) {
            int leader = await().until(() -> leaderOf(cluster), node -> node >= 0);
            // Through a node that has to forward all requests.
            int port = cluster.port((leader + 1) % NODES);
            try (var applications = Applications.start(Application.ALL, port, cluster.port(leader))) {
                applications.awaitDone(JOBS);
                assertThat(applications.finish()).as(cluster::output).allMatch(Account::isPerfect, "without a fault");
            }
        }
    }

    @Test
    @Tag("faults")
    void applicationsWorkOnASpreadCluster() throws Exception {
        try (var cluster = ClusterProcesses.startWithShards(NODES, folder, ClusterProcesses.BRIEF)) {
            try (var applications = Applications.start(Application.ALL, cluster.port(0), cluster.port(1))) {
                applications.awaitDone(JOBS);
                assertThat(applications.finish()).as(cluster::output).allMatch(Account::isPerfect, "without a fault");
            }
        }
    }

    @Test
    @Tag("faults")
    void applicationsWorkOnTheDefaultClusterWhileItSplits() throws Exception {
        try (var cluster = ClusterProcesses.startUsual(NODES, folder);
                var applications = Applications.start(Application.ALL, cluster.port(0), cluster.port(1));
                var operator = new RespClient(cluster.port(2))) {
            applications.awaitDone(JOBS);
            assertThat(operator.ask("GATHER", "ADD", "default", "bull", "celery", "unacked", "queue"))
                    .isEqualTo("OK");
            assertThat(operator.ask("TABLE", "SPLIT", "default", "k")).isEqualTo("OK");
            applications.awaitDone(JOBS);
            assertThat(applications.finish()).allMatch(Account::isPerfect, "without a fault");
        }
    }

    /// First the applications' own node dies, so that they have to connect again; then one that leads a third of their
    /// keys.
    @Test
    @Tag("slow")
    void applicationsWorkOnWhileLeadersDie() throws Exception {
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            List<Partition> first = ClusterReport.ask(cluster.admin(2)).partitions();
            try (var applications = Applications.start(Application.ALL, cluster.port(0), cluster.port(1), "faults")) {
                applications.awaitDone(JOBS);
                killAndRestart(cluster, 0, applications);
                applications.awaitDone(JOBS);
                killAndRestart(cluster, 1, applications);
                applications.awaitDone(JOBS);
                List<Account> accounts = applications.finish();
                List<Partition> last = ClusterReport.ask(cluster.admin(2)).partitions();
                long faults = DEATHS
                        + IntStream.range(0, first.size())
                                .mapToLong(
                                        i -> last.get(i).epoch() - first.get(i).epoch())
                                .max()
                                .orElseThrow();
                for (Account each : accounts) {
                    System.out.printf(
                            "%s: %d done, %d lost, %d again, %d errors%n",
                            each.application().name(), each.done(), each.lost(), each.again(), each.errors());
                    // A queue may lose the job whose reply its only worker awaits.
                    if (each.application().task() == Task.JOBS) {
                        assertThat((long) each.lost()).as("%s", each).isLessThanOrEqualTo(faults);
                    }
                }
            }
        }
    }

    private static void killAndRestart(ClusterProcesses cluster, int node, Applications applications) throws Exception {
        applications.atFullSpeed(() -> {
            cluster.kill(node);
            return null;
        });
        cluster.launch(node);
        cluster.awaitReady(node);
    }
}
