package io.quorate.server.peer;

import static io.quorate.server.peer.PeerNode.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.RunningNode;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued.Written;
import io.quorate.server.authority.Subject;
import io.quorate.server.config.FreePorts;
import io.quorate.server.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The lines that strangers at the peer port leave in a node's audit log.
@Timeout(60)
class PeerAuditTest {
    @Test
    void aWrongSecretAndAForeignCertificateAreAudited(@TempDir Path folder) throws Exception {
        var authority = Authority.create("ours");
        Path trusted = authority.own().write(folder, "ca").certificate();
        Written own = authority.issue(Subject.node("n1", "127.0.0.1")).write(folder, "own");
        Written foreign = Authority.create("theirs")
                .issue(Subject.node("n2", "127.0.0.1"))
                .write(folder, "foreign");
        Path file = folder.resolve("audit.log");
        int port = FreePorts.next();
        // The node waits for a second one, which never answers.
        try (var absent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = RunningNode.start(
                        folder.resolve("data"),
                        "name=n1",
                        "join=127.0.0.1:" + port + ",127.0.0.1:" + absent.getLocalPort(),
                        "peer-port=" + port,
                        "port=" + FreePorts.next(),
                        "direct-port=-1",
                        "audit-log=" + file,
                        "cluster-secret=marked",
                        "tls-peers=accept",
                        "tls-cert-file=" + own.certificate(),
                        "tls-key-file=" + own.key(),
                        "tls-ca-cert-file=" + trusted);
                var guesser = node(2).empty().password("marked too").open()) {
            guesser.seeds(new Endpoint("127.0.0.1", port));
            guesser.awaitProblem("different password");

            var tls = ClientTls.context(trusted, foreign.certificate(), foreign.key(), "");
            try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
                assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
            }
        }
        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.contains("\"event\":\"refused\""))
                .allMatch(line -> line.contains("\"address\":\"127.0.0.1:") && line.contains("\"via\":\"peer\""))
                .noneMatch(line -> line.contains("marked"))
                .anyMatch(line -> line.contains("\"reason\":\"secret\""))
                .anyMatch(line -> line.contains("\"reason\":\"tls\"") && line.contains("foreign authority"));
    }
}
