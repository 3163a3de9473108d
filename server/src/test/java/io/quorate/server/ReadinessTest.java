package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The answer to `/readyz` at a node of a cluster that has restarted.
@Tag("slow")
@Timeout(300)
class ReadinessTest {
    @Test
    void aNodeWaitsForANodeThatRefusesItButNotForOneThatIsDown(@TempDir Path folder) throws Exception {
        List<List<String>> settings = new ArrayList<>(List.of(
                List.of("cluster-secret=new"),
                List.of("cluster-secret=new", "cluster-secret-former=old"),
                List.of("cluster-secret=new")));
        try (var cluster = QuorateCluster.start(3, folder, settings::get)) {
            cluster.stop(0);
            int port = FreePorts.next();
            settings.set(0, List.of("cluster-secret=old", "admin-port=" + port));
            cluster.start(0);
            String answer;
            do {
                answer = readiness(port);
                assertThat(answer).startsWith("HTTP/1.1 503");
            } while (!answer.endsWith("catching up: not connected with n3\n"));

            cluster.stop(2);
            await().until(() -> readiness(port).startsWith("HTTP/1.1 200"));
        }
    }

    @Test
    void aStoppedClusterCanBeStartedOneNodeAfterAnother(@TempDir Path folder) throws Exception {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
        try (var cluster = QuorateCluster.start(3, folder, node -> List.of("admin-port=" + ports.get(node)))) {
            for (int node = 0; node < 3; node++) cluster.stop(node);
            for (int node = 0; node < 3; node++) {
                cluster.start(node);
                int port = ports.get(node);
                await().until(() -> readiness(port).startsWith("HTTP/1.1 200"));
            }
            for (int port : ports) assertThat(readiness(port)).doesNotContain("catching up");
        }
    }

    private static String readiness(int port) throws IOException {
        assertThat(Thread.interrupted()).as("time is over").isFalse();
        return RunningNode.talk(port, "GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    }
}
