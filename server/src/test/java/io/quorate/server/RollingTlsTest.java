package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A running cluster changes from plain text and `requirepass` to TLS and a secret of its own, as the manual says.
@Tag("slow")
@Timeout(300)
class RollingTlsTest {
    private static final int NODES = 3;
    private static final String PASSWORD = "for-clients";

    private int written;

    @Test
    void anyTwoNodesServeDuringTheChange(@TempDir Path folder) throws IOException, StartException {
        var authority = Authority.create("test");
        Issued.Written files =
                authority.issue(Subject.node("node", "127.0.0.1")).write(folder, "node");
        List<String> always = List.of(
                "requirepass=" + PASSWORD,
                "partition=one",
                "tls-cert-file=" + files.certificate(),
                "tls-key-file=" + files.key(),
                "tls-ca-cert-file=" + authority.own().write(folder, "ca").certificate());
        List<List<String>> rounds = List.of(
                List.of("tls-peers=accept", "cluster-secret=for-nodes", "cluster-secret-former=" + PASSWORD),
                List.of("tls-peers=require", "cluster-secret=for-nodes"));
        List<List<String>> settings = new ArrayList<>(Collections.nCopies(NODES, always));
        try (var cluster = QuorateCluster.start(NODES, folder, settings::get)) {
            for (List<String> round : rounds) {
                List<String> next = new ArrayList<>(always);
                next.addAll(round);
                for (int node = 0; node < NODES; node++) {
                    // The two others are the only majority: one has changed last, and one changes next.
                    cluster.stop(node);
                    writeAndRead(cluster, (node + 1) % NODES, (node + 2) % NODES);
                    settings.set(node, next);
                    cluster.start(node);
                    writeAndRead(cluster, node, (node + 1) % NODES);
                }
            }
            assertThat(answer(cluster, 0, "DBSIZE")).isEqualTo(Integer.toString(written));
        }
    }

    private void writeAndRead(QuorateCluster cluster, int writer, int reader) throws IOException {
        String key = "key-" + written++;
        assertThat(answer(cluster, writer, "SET", key, "value")).isEqualTo("OK");
        assertThat(answer(cluster, reader, "GET", key)).isEqualTo("value");
    }

    /// The first reply that is no error: another node may have to take over first.
    private static String answer(QuorateCluster cluster, int node, String... request) throws IOException {
        try (var client = new RespClient(cluster.port(node))) {
            client.call("AUTH", PASSWORD);
            while (true) {
                Object reply = client.ask(request);
                if (!(reply instanceof RespClient.Refused)) return String.valueOf(reply);
                if (Thread.interrupted()) throw new AssertionError(reply);
            }
        }
    }
}
