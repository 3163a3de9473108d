package io.quorate.server.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.RunningNode;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Connections to a TLS port that never finish their handshake.
@Tag("slow")
@Timeout(120)
class TlsStrangersTest {
    private static final String TOO_MANY =
            "-ERR max number of clients reached for this address: see limits.address-connections";

    @TempDir
    Path folder;

    private final List<Socket> sockets = new ArrayList<>();
    private Issuer authority;
    private SSLContext trusted;

    @BeforeEach
    void makeCertificates() throws IOException {
        authority = new Issuer(folder, "ours");
        trusted = authority.client(authority.issue("app"));
    }

    @AfterEach
    void hangUp() throws IOException {
        for (Socket socket : sockets) socket.close();
    }

    private RunningNode start(String... more) throws Exception {
        List<String> all = new ArrayList<>(authority.settings(authority.issue("node")));
        all.add("tls-port=0");
        all.addAll(List.of(more));
        return RunningNode.start(folder.resolve("data"), all.toArray(String[]::new));
    }

    /// @param from the last number of the own address, `127.0.0.<from>`
    private Socket connect(RunningNode node, int from) throws IOException {
        InetAddress own = InetAddress.getByName("127.0.0." + from);
        sockets.add(new Socket(InetAddress.getLoopbackAddress(), node.node().tlsPort(), own, 0));
        return sockets.getLast();
    }

    /// The first line that a new client reads after its `PING`. The client stays connected.
    private String ping(RunningNode node, int from) throws IOException {
        Socket plain = connect(node, from);
        Socket socket = trusted.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
        socket.getOutputStream().write("PING\r\n".getBytes(ISO_8859_1));
        var line = new StringBuilder();
        for (int next; (next = socket.getInputStream().read()) >= ' '; ) line.append((char) next);
        return line.toString();
    }

    private byte[] hello() throws IOException {
        SSLEngine client = trusted.createSSLEngine();
        client.setUseClientMode(true);
        var hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }

    @Test
    void anUnfinishedHandshakeCountsForItsAddressUntilItEnds() throws Exception {
        try (var node = start("limits.address-connections=2")) {
            assertThat(ping(node, 2)).isEqualTo("+PONG");
            Socket silent = connect(node, 2);
            assertThat(refusal(node, 2)).isEqualTo(TOO_MANY);
            assertThat(ping(node, 3)).isEqualTo("+PONG");

            silent.shutdownOutput();
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            assertThat(ping(node, 2)).isEqualTo("+PONG");
            assertThat(refusal(node, 2)).isEqualTo(TOO_MANY);
        }
    }

    /// The reply to a new client that says nothing behind its handshake.
    private String refusal(RunningNode node, int from) throws IOException {
        Socket plain = connect(node, from);
        Socket socket = trusted.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
        socket.setSoTimeout(30_000);
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1).strip();
    }

    @Test
    void aThousandStrangersOfOneAddressKeepNobodyOut() throws Exception {
        byte[] hello = hello();
        try (var node = start("limits.address-connections=10");
                var log = new TlsLog("tls.refused")) {
            for (int i = 0; i < 1_000; i++) {
                int[] lengths = {0, hello.length / 2, hello.length};
                connect(node, 2).getOutputStream().write(hello, 0, lengths[i % lengths.length]);
            }
            assertThat(ping(node, 3)).isEqualTo("+PONG");
            assertThat(log.next()).contains("crowded: the address has reached limits.address-connections");
        }
    }

    @Test
    void aFailedHandshakeIsAudited() throws Exception {
        Path file = folder.resolve("audit.log");
        int admin = FreePorts.next();
        try (var node = start("audit-log=" + file, "tls-admin-port=" + admin);
                var log = new TlsLog("tls.refused")) {
            SSLContext foreign = authority.client(new Issuer(folder, "theirs").issue("stranger"));
            assertThatThrownBy(() -> {
                        try (RespClient client = Issuer.connect(node.node().tlsPort(), foreign)) {
                            client.call("PING");
                        }
                    })
                    .isInstanceOf(IOException.class);
            log.next();
            RunningNode.talk(admin, "AUTH marked\r\n");
        }
        assertThat(Files.readAllLines(file))
                .allSatisfy(line -> assertThat(line)
                        .contains("\"event\":\"refused\",\"user\":null,\"address\":\"127.0.0.1:", "\"reason\":\"tls\"")
                        .doesNotContain("marked"))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("\"client\"", "\"tls-port\"", "foreign authority", "CN=stranger"),
                        line -> assertThat(line).contains("\"admin\"", "\"tls-admin-port\"", "plain text"));
    }
}
