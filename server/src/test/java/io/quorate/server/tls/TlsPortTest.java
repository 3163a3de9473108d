package io.quorate.server.tls;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.AdminAnswers;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import io.quorate.server.authority.Issued.Written;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node's port with TLS, as its clients and its operator see it.
@Tag("slow")
@Timeout(120)
class TlsPortTest {
    @TempDir
    Path folder;

    private Issuer authority;
    private Written own;
    private SSLContext trusted;

    @BeforeEach
    void makeCertificates() throws IOException {
        authority = new Issuer(folder, "ours");
        own = authority.issue("node");
        trusted = authority.client(authority.issue("app"));
    }

    private RunningNode start(String... more) throws StartException {
        List<String> all = new ArrayList<>(authority.settings(own));
        all.add("tls-port=0");
        all.addAll(List.of(more));
        return RunningNode.start(folder.resolve("data"), all.toArray(String[]::new));
    }

    private static RespClient connect(RunningNode node, SSLContext tls) throws IOException {
        return Issuer.connect(node.node().tlsPort(), tls);
    }

    private static String ping(RunningNode node, SSLContext tls) throws IOException {
        try (var client = connect(node, tls)) {
            return client.text("PING");
        }
    }

    private SSLSocket socket(RunningNode node, String protocol) throws IOException {
        var socket = (SSLSocket) trusted.getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), node.node().tlsPort());
        socket.setEnabledProtocols(new String[] {protocol});
        return socket;
    }

    private String shownName(RunningNode node) throws IOException {
        try (var socket = socket(node, "TLSv1.3")) {
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    private static String talk(Socket socket, String requests) throws IOException {
        try (socket) {
            socket.getOutputStream().write(requests.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Test
    void bothVersionsAreServedUntilOneIsSwitchedOff() throws Exception {
        try (var node = start("port=-1");
                var log = new TlsLog("tls.refused");
                var operator = connect(node, trusted)) {
            assertThat(node.port()).isEqualTo(-1);
            assertThat(talk(socket(node, "TLSv1.2"), "SET k v\r\nQUIT\r\n")).isEqualTo("+OK\r\n+OK\r\n");
            assertThat(talk(socket(node, "TLSv1.3"), "GET k\r\nQUIT\r\n")).isEqualTo("$1\r\nv\r\n+OK\r\n");
            assertThat(operator.text("INFO", "server"))
                    .contains("tcp_port:0\r\ntls_port:" + node.node().tlsPort());

            assertThatThrownBy(() -> operator.call("CONFIG", "SET", "tls-protocols", "TLSv1.1 TLSv1.2"))
                    .hasMessageContaining("older versions are not safe");
            operator.call("CONFIG", "SET", "tls-protocols", "tlsv1.3");
            assertThatThrownBy(() -> talk(socket(node, "TLSv1.2"), "QUIT\r\n"))
                    .hasMessageContaining("protocol_version");
            assertThat(log.next()).contains("why=\"no common version");
        }
    }

    @Test
    void eachFailedHandshakeIsOneLineWithItsCause() throws Exception {
        var foreign = new Issuer(folder, "theirs");
        try (var node = start();
                var log = new TlsLog("tls.refused")) {
            assertRefused(
                    node, authority.client(authority.issue("old", -9, -1)), log, "expired: the certificate 'CN=old");
            assertRefused(
                    node,
                    authority.client(authority.issue("new", 1, 9)),
                    log,
                    "not yet valid: the certificate 'CN=new");
            assertRefused(
                    node,
                    authority.client(foreign.issue("stranger")),
                    log,
                    "foreign authority: the certificate 'CN=stranger");
            assertRefused(node, authority.anonymous(), log, "no client certificate");

            assertThatThrownBy(() -> ping(node, foreign.anonymous())).hasMessageContaining("foreign authority");
            assertThat(log.next()).containsPattern("why=\"(certificate refused by the peer|closed)");
            var elsewhere = new InetSocketAddress(
                    InetAddress.getByAddress(
                            "elsewhere", InetAddress.getLoopbackAddress().getAddress()),
                    node.node().tlsPort());
            assertThatThrownBy(() -> new RespClient(elsewhere, 60_000, trusted).close())
                    .hasMessageContaining("wrong host");
            assertThat(log.next()).containsPattern("why=\"(certificate refused by the peer|closed)");

            assertThat(RunningNode.talk(node.node().tlsPort(), "AUTH marked\r\n"))
                    .startsWith("-ERR this port speaks TLS only");
            assertThat(log.next()).contains("port=tls-port", "why=\"plain text").doesNotContain("marked");
            assertThatThrownBy(() -> Issuer.connect(node.port(), trusted).close())
                    .isInstanceOf(SSLException.class);
            assertThat(log.next()).contains("port=port", "why=\"TLS on a plain port");

            try (var client = connect(node, trusted)) {
                assertThat(client.text("INFO")).contains("tls_failed_handshakes:8\r\n");
            }
            assertThat(log.rest()).isEmpty();
        }
    }

    private static void assertRefused(RunningNode node, SSLContext client, TlsLog log, String why) throws Exception {
        assertThatThrownBy(() -> ping(node, client)).hasMessageContaining("Received fatal alert");
        assertThat(log.next()).contains("port=tls-port address=127.0.0.1:", "why=\"" + why);
    }

    @Test
    void anOptionalCertificateMayBeMissingButNotBad() throws Exception {
        SSLContext expired = authority.client(authority.issue("old", -9, -1));
        try (var node = start("tls-auth-clients=optional");
                var operator = connect(node, authority.anonymous())) {
            assertThatThrownBy(() -> ping(node, expired)).isInstanceOf(IOException.class);
            operator.call("CONFIG", "SET", "tls-auth-clients", "no");
            assertThat(ping(node, expired)).isEqualTo("PONG");
        }
    }

    @Test
    void filesAreReadAgainAndBadOnesChangeNothing() throws Exception {
        Written second = authority.issue("second");
        Written expired = authority.issue("old", -9, -1);
        try (var node = start();
                var log = new TlsLog("tls.reload-failed");
                var operator = connect(node, trusted)) {
            assertThatThrownBy(() -> operator.call(
                            "CONFIG",
                            "SET",
                            "tls-cert-file",
                            second.certificate().toString()))
                    .hasMessageContaining("the key does not match the certificate 'CN=second");
            assertThatThrownBy(() -> use(operator, expired)).hasMessageContaining("expired");
            assertThatThrownBy(() -> operator.call("CONFIG", "SET", "tls-cert-file", ""))
                    .hasMessageContaining("needs a certificate");
            assertThat(operator.call("CONFIG", "GET", "tls-cert-file"))
                    .isEqualTo(List.of("tls-cert-file", own.certificate().toString()));
            assertThat(shownName(node)).contains("CN=node");

            use(operator, second);
            assertThat(shownName(node)).contains("CN=second");

            overwrite(second, authority.issue("third"));
            operator.call("CONFIG", "SET", "tls-key-file", second.key().toString());
            assertThat(shownName(node)).contains("CN=third");

            Files.writeString(second.certificate(), "");
            node.node().credentials().reload();
            assertThat(log.next()).contains("is empty");
            assertThat(shownName(node)).contains("CN=third");

            overwrite(second, own);
            node.node().credentials().reload();
            assertThat(shownName(node)).contains("CN=node");
            assertThat(operator.text("PING")).isEqualTo("PONG");
        }
    }

    private static void use(RespClient operator, Written next) throws IOException {
        operator.call(
                "CONFIG",
                "SET",
                "tls-cert-file",
                next.certificate().toString(),
                "tls-key-file",
                next.key().toString());
    }

    private static void overwrite(Written files, Written with) throws IOException {
        Files.copy(with.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(with.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void twoAuthoritiesAreValidUntilTheFormerIsRemoved() throws Exception {
        var next = new Issuer(folder, "next");
        SSLContext ofNext = authority.client(next.issue("later"));
        Path both = Files.writeString(
                folder.resolve("both"), Files.readString(authority.file()) + Files.readString(next.file()));
        try (var node = start();
                var operator = connect(node, trusted)) {
            operator.call("CONFIG", "SET", "tls-ca-cert-file", both.toString());
            assertThat(List.of(ping(node, trusted), ping(node, ofNext))).containsOnly("PONG");

            operator.call("CONFIG", "SET", "tls-ca-cert-file", next.file().toString());
            // This client has a session that it would like to resume.
            assertThatThrownBy(() -> ping(node, trusted)).isInstanceOf(IOException.class);
            assertThat(List.of(ping(node, ofNext), operator.text("PING"))).containsOnly("PONG");
        }
    }

    @Test
    void aCertificateRaisesAnAlarmInItsLastThirtyDays() throws Exception {
        own = authority.issue("ending", -99, 29);
        int adminPort = FreePorts.next();
        try (var log = new TlsLog("tls.expiring");
                var node = start("admin-port=" + adminPort);
                var operator = connect(node, trusted)) {
            assertThat(log.next()).contains("the TLS certificate 'CN=ending", "in 28 days");
            assertThat(operator.text("INFO")).contains("alarms:1\r\nalarm0:the TLS certificate 'CN=ending");
            assertThat(AdminAnswers.of(adminPort, "GET /metrics HTTP/1.1\r\n\r\n"))
                    .contains("quorate_alarms 1", "quorate_tls_certificate_expiry_time_seconds ");
            use(operator, authority.issue("lasting", -99, 31));
            assertThat(operator.text("INFO")).contains("alarms:0\r\n");
            use(operator, authority.issue("fresh", 0, 6));
            assertThat(operator.text("INFO")).contains("alarms:0\r\n");
            use(operator, authority.issue("late", -5, 1));
            assertThat(operator.text("INFO")).contains("alarms:1\r\n", "in less than a day");
        }
    }

    @Test
    void anAuthorityThatHasExpiredIsNotTrustedAndRaisesAnAlarm() throws Exception {
        var over = new Issuer(folder, "over", -1);
        try (var node = start("tls-ca-cert-file=" + over.file());
                var log = new TlsLog("tls.refused")) {
            assertRefused(node, authority.client(over.issue("late")), log, "expired: the authority 'CN=over'");
            assertThat(node.node().credentials().alarms())
                    .singleElement()
                    .asString()
                    .contains("TLS authority 'CN=over'");
        }
    }

    @Test
    void aNodeWithAnExpiredCertificateSaysSoWhenAClientRefusesIt() throws Exception {
        own = authority.issue("over", -9, -1);
        try (var node = start();
                var log = new TlsLog("tls.refused")) {
            assertThatThrownBy(() -> ping(node, trusted)).hasMessageContaining("expired: the certificate 'CN=over");
            assertThat(log.next()).contains("expired: this node's certificate 'CN=over");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"io-threads=1", "io-threads=3"})
    void largeValuesAndRepliesByWayOfTheFileArriveWhole(String threads) throws Exception {
        String large = "0123456789abcdef".repeat(1 << 16);
        int count = 16;
        try (var node = start(threads, "limits.output-pause-bytes=256kb", "limits.unanswered-requests=1");
                var client = connect(node, trusted)) {
            client.call("SET", "large", large);
            // More than the sockets hold. The last requests wait unread, so the node takes the client for stuck.
            client.send(Collections.nCopies(count, new String[] {"GET", "large"}));
            await().until(() -> Files.exists(folder.resolve("data/overflow")));
            for (int i = 0; i < count; i++)
                assertThat(large.equals(client.receive())).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"io-threads=1", "io-threads=3"})
    void aLargeRequestRightBehindTheHandshakeIsAnswered(String threads) throws Exception {
        try (var node = start(threads)) {
            String request = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$500000\r\n" + "v".repeat(500_000) + "\r\nQUIT\r\n";
            assertThat(talk(socket(node, "TLSv1.3"), request)).isEqualTo("+OK\r\n+OK\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"io-threads=1", "io-threads=3"})
    void aClientThatClosesItsSendingSideGetsItsReplies(String threads) throws Exception {
        try (var node = start(threads)) {
            for (boolean saysSo : new boolean[] {true, false}) {
                try (var plain = new Socket(
                                InetAddress.getLoopbackAddress(), node.node().tlsPort());
                        var socket =
                                trusted.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true)) {
                    socket.getOutputStream().write("PING\r\n".getBytes(ISO_8859_1));
                    assertThat(socket.getInputStream().readNBytes(7))
                            .asString(ISO_8859_1)
                            .isEqualTo("+PONG\r\n");
                    socket.getOutputStream().write("SET k v\r\nGET k\r\n".getBytes(ISO_8859_1));
                    (saysSo ? socket : plain).shutdownOutput();
                    assertThat(socket.getInputStream().readAllBytes())
                            .asString(ISO_8859_1)
                            .isEqualTo("+OK\r\n$1\r\nv\r\n");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"io-threads=1", "io-threads=3"})
    void oneClientTooManyIsToldSoOverTls(String threads) throws Exception {
        try (var node = start(threads, "maxclients=1");
                var first = connect(node, trusted)) {
            first.call("PING");
            assertThat(talk(socket(node, "TLSv1.3"), "")).isEqualTo("-ERR max number of clients reached\r\n");
        }
    }

    @Test
    void aNodeDoesNotStartWithoutTheFilesThatItNeeds() {
        assertThatThrownBy(() -> start("tls-cert-file="))
                .hasMessageStartingWith("tls-cert-file: not set (tls-port needs");
        assertThatThrownBy(() -> start("tls-ca-cert-file=")).hasMessageContaining("or set tls-auth-clients=no");
        assertThatThrownBy(() -> start("tls-key-file=" + folder.resolve("none")))
                .hasMessageEndingWith("none (no such file)");
        assertThatThrownBy(() -> start("tls-key-file=" + folder)).hasMessageEndingWith("(must be a regular file)");
    }

    @Test
    void thePortZeroOfARedisConfigurationIsPointedOut() throws Exception {
        try (var log = new TlsLog("port.plain");
                var node = start("port=0")) {
            assertThat(log.next()).contains("port=" + node.port(), "port=-1 switches the plain port off");
        }
    }
}
