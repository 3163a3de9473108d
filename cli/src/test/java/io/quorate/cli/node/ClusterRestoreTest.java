package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Backs up a cluster through one node while clients write through another.
@Execution(ExecutionMode.CONCURRENT)
@Tag("faults")
class ClusterRestoreTest {
    private static final int NODES = 3;
    private static final int ANSWERS = 2_000;
    /// Number of pairs of keys, half of them with a hash tag.
    private static final int PAIRS = 50;

    @TempDir
    private Path folder;

    @Test
    void aNodeOnTheBackupOfAClusterHasAllThatWasAcknowledgedBeforeItAndNoHalfTransaction() throws Exception {
        var ledger = new Ledger();
        Path backup = folder.resolve("backup");
        Path restored = folder.resolve("restored");
        long asked;
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            try (var client = new RespClient(cluster.port(2))) {
                for (int pair = 0; pair < PAIRS; pair++)
                    client.call("MSET", prefix(pair) + "1", "first", prefix(pair) + "2", "first");
            }
            var isOver = new AtomicBoolean();
            var pairs = Thread.ofPlatform().start(() -> writePairs(cluster.port(2), isOver));
            try (var client = new RespClient(cluster.port(1));
                    var workload = Workload.start(cluster.port(0), ledger, Workload.Kind.FRESH_KEYS, "b", 1)) {
                workload.awaitAnswers(ANSWERS);
                asked = System.nanoTime();
                assertThat(client.ask("BACKUP", backup.toString())).isEqualTo("OK");
                workload.awaitAnswers(2 * ANSWERS);
            }
            isOver.set(true);
            pairs.join();
            for (int node = 0; node < NODES; node++) cluster.kill(node);
        }
        try (var restore = Launched.run(List.of(), "restore", backup.toString(), restored.toString())) {
            assertThat(restore.awaitEnd()).as(restore::output).isZero();
        }
        try (var node = Launched.launch(restored, List.of(), SmallStore.options())) {
            assertThat(ledger.compareMoments(node, asked)).isEmpty();
            try (var client = new RespClient(node.port())) {
                for (int pair = 0; pair < PAIRS; pair++) {
                    Object one = client.ask("GET", prefix(pair) + "1");
                    assertThat(one).isNotNull().isEqualTo(client.ask("GET", prefix(pair) + "2"));
                }
            }
        }
    }

    private static String prefix(int pair) {
        return pair % 2 == 0 ? "{" + pair + "}" : "pair" + pair + "-";
    }

    /// Writes the same number to both keys of a pair in one transaction, repeatedly.
    private static void writePairs(int port, AtomicBoolean isOver) {
        try (var client = new RespClient(port)) {
            for (int number = 0; !isOver.get(); number++) {
                String tag = prefix(number % PAIRS);
                client.send(List.of(
                        new String[] {"MULTI"},
                        new String[] {"SET", tag + "1", "" + number},
                        new String[] {"SET", tag + "2", "" + number},
                        new String[] {"EXEC"}));
                for (int reply = 0; reply < 4; reply++) client.receive();
            }
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }
}
