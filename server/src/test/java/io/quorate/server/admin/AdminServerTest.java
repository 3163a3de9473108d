package io.quorate.server.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.NoBugs;
import io.quorate.core.command.Refusal;
import io.quorate.server.AdminAnswers;
import io.quorate.server.RunningNode;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.config.FreePorts;
import io.quorate.server.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminServerTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String HEALTH = "GET /healthz HTTP/1.1\r\n\r\n";

    private static String talk(SSLContext tls, int port, String request) throws IOException {
        return AdminAnswers.inTime(() -> {
            try (Socket socket = tls.getSocketFactory().createSocket(LOOPBACK, port)) {
                socket.getOutputStream().write(request.getBytes(ISO_8859_1));
                return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
            }
        });
    }

    @Test
    void thePortWithTlsAsksForAUserButForItsOpenPath(@TempDir Path folder) throws Exception {
        var authority = Authority.create("test");
        Path trusted = authority.own().write(folder, "ca").certificate();
        Issued.Written own = authority.issue(Subject.node("n1", "127.0.0.1")).write(folder, "n1");
        int port = FreePorts.next();
        try (var _ = RunningNode.start(
                folder.resolve("data"),
                "requirepass=right",
                "tls-admin-port=" + port,
                "tls-auth-clients=no",
                "tls-cert-file=" + own.certificate(),
                "tls-key-file=" + own.key(),
                "admin-trusts-loopback=no",
                "admin-open-paths=/healthz")) {
            SSLContext tls = ClientTls.context(trusted, null, null, "");
            String login =
                    "Authorization: Basic " + Base64.getEncoder().encodeToString("default:right".getBytes(ISO_8859_1));

            assertThat(talk(tls, port, HEALTH)).startsWith("HTTP/1.1 200 ").endsWith("\r\n\r\nok\n");
            assertThat(talk(tls, port, "GET /metrics HTTP/1.1\r\n\r\n"))
                    .startsWith("HTTP/1.1 401 ")
                    .contains("WWW-Authenticate: Basic");
            assertThat(talk(tls, port, "GET /metrics HTTP/1.1\r\n" + login + "\r\n\r\n"))
                    .contains("quorate_keys");
            assertThat(RunningNode.talk(port, HEALTH)).contains("TLS only");
        }
    }

    @Test
    void silentSlowAndWrongClientsKeepNobodyOut(@TempDir Path folder) throws Exception {
        int port = FreePorts.next();
        List<Socket> idle = new ArrayList<>();
        try (var _ = RunningNode.start(folder, "admin-port=" + port)) {
            List<String> beginnings = List.of("", "GET /met", "POST /faults HTTP/1.1\r\nContent-Length: 100\r\n\r\nx");
            for (int i = 0; i < 2 * AdminServer.CONNECTIONS_MAX; i++) {
                idle.add(new Socket(LOOPBACK, port));
                idle.getLast().getOutputStream().write(beginnings.get(i % 3).getBytes(ISO_8859_1));
            }

            assertThat(AdminAnswers.of(port, HEALTH)).endsWith("\r\n\r\nok\n");
            assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
            assertThat(AdminAnswers.of(port, "HEAD /healthz HTTP/1.0\r\n\r\n"))
                    .startsWith("HTTP/1.1 200 ")
                    .endsWith("\r\n\r\n");
            assertThat(RunningNode.talk(port, "PING\r\n")).startsWith("HTTP/1.1 400 ");
            assertThat(RunningNode.talk(port, "GET /%zz HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400 ");
            assertThat(RunningNode.talk(port, "PUT /healthz HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 405 ");
        } finally {
            for (Socket socket : idle) socket.close();
        }
    }

    @Test
    void aBugIsNotTakenForLoadNorLoadForABug() throws Exception {
        RuntimeException bug = NoBugs.provoked();
        assertThatThrownBy(() -> AdminPages.inTime(CompletableFuture.failedFuture(bug)))
                .hasCause(bug);
        assertThat(AdminPages.inTime(CompletableFuture.failedFuture(new Refusal("TRYAGAIN"))))
                .isEmpty();
    }
}
