package io.quorate.server.peer;

import static io.quorate.server.config.PeerKeys.TlsPeers.ACCEPT;
import static io.quorate.server.config.PeerKeys.TlsPeers.OFF;
import static io.quorate.server.config.PeerKeys.TlsPeers.REQUIRE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.PeerKeys.TlsPeers;
import io.quorate.server.config.Sources;
import io.quorate.server.net.Transport;
import io.quorate.server.tls.ClientTls;
import io.quorate.server.tls.Credentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Mutual TLS between nodes: each mix of modes, and each way in which a certificate can be wrong.
@Tag("slow")
@Timeout(60)
class PeerTlsTest {
    private static final Subject NODE = Subject.node("node", "127.0.0.1");
    private static final Endpoint OWN = new Endpoint("127.0.0.1", 1);

    private final Authority authority = Authority.create("test");
    private final List<PeerNode> open = new ArrayList<>();
    private final PeerLogLines log = new PeerLogLines();
    private Path folder = Path.of("");

    @BeforeEach
    void writeAuthority(@TempDir Path temporary) throws IOException {
        folder = temporary;
        authority.own().write(folder, "ca");
    }

    @AfterEach
    void close() {
        open.forEach(PeerNode::close);
        log.close();
    }

    private PeerTls tls(int node, TlsPeers mode, Issued issued) throws IOException {
        issued.write(folder, "n" + node);
        return new PeerTls(mode, Credentials.of(settings(node)));
    }

    private Configuration settings(int node) {
        var settings = Sources.set(Configuration.defaults(), "tls-cert-file=" + folder.resolve("n" + node + ".crt"));
        settings = Sources.set(settings, "tls-key-file=" + folder.resolve("n" + node + ".key"));
        return Sources.set(settings, "tls-ca-cert-file=" + folder.resolve("ca.crt"));
    }

    private PeerNode open(PeerNode.Setup setup) throws IOException {
        PeerNode node = setup.open();
        open.add(node);
        return node;
    }

    private PeerNode open(int node, TlsPeers mode, Issued issued) throws IOException {
        return open(PeerNode.node(node).tls(tls(node, mode, issued)));
    }

    private PeerNode open(int node, TlsPeers mode) throws IOException {
        return open(node, mode, authority.issue(NODE));
    }

    private Issued faulty(String fault) {
        Instant now = Instant.now();
        Duration day = Duration.ofDays(1);
        return switch (fault) {
            case "expired" -> authority.issue(NODE, now.minus(day.multipliedBy(2)), now.minus(day));
            case "not yet valid" -> authority.issue(NODE, now.plus(day), now.plus(day.multipliedBy(2)));
            case "wrong host" -> authority.issue(Subject.node("node", "10.1.2.3", "elsewhere"));
            case "foreign authority" -> Authority.create("other").issue(NODE);
            case "not a node" -> authority.issue(new Subject("app", Subject.Purpose.CLIENT, NODE.hosts()));
            default -> throw new IllegalArgumentException(fault);
        };
    }

    /// The one line of an event, when it has been logged.
    private String line(PeerNode node, String event) {
        node.await(() -> !log.of(event).isEmpty());
        assertThat(log.of(event)).hasSize(1);
        return log.of(event).getFirst();
    }

    private void assertConnected(PeerNode one, PeerNode other, String tls) {
        one.knows(other).awaitLinks(other);
        other.awaitLinks(one);
        one.send(other, "there");
        other.send(one, "back");
        other.awaitReceived(List.of("n1:there")::equals);
        one.awaitReceived(List.of("n2:back")::equals);
        assertThat(log.of("peer.connected")).isNotEmpty().allMatch(line -> line.endsWith("tls=" + tls));
    }

    @ParameterizedTest
    @CsvSource({
        "OFF, OFF, no",
        "OFF, ACCEPT, no",
        "ACCEPT, OFF, no",
        "ACCEPT, ACCEPT, yes",
        "ACCEPT, REQUIRE, yes",
        "REQUIRE, ACCEPT, yes",
        "REQUIRE, REQUIRE, yes"
    })
    void neighbouringModesWorkTogether(TlsPeers first, TlsPeers second, String tls) throws IOException {
        assertConnected(open(1, first), open(2, second), tls);
    }

    @Test
    void plainTextIsRefusedWhereTlsIsRequired() throws IOException {
        PeerNode plain = open(1, OFF).seeds(open(2, REQUIRE).endpoint());
        assertThat(List.of(line(plain, "peer.refused"), line(plain, "peer.refused-by")))
                .allMatch(line -> line.contains("plain text: n1 connects without TLS"));
    }

    @Test
    void aNodeThatRequiresTlsDoesNotGoOnInPlainText() throws IOException {
        PeerNode strict = open(1, REQUIRE).seeds(open(2, OFF).endpoint());
        assertThat(line(strict, "peer.refused")).contains("the peer speaks TLS, and this node has tls-peers=off");
        assertThat(line(strict, "peer.refused-by")).contains("plain text: the peer does not speak TLS");
        try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            strict.seeds(new Endpoint("127.0.0.1", port.getLocalPort()));
            answerTlsAsAnOlderRelease(port);
            answerTlsAsAnOlderRelease(port);
        }
    }

    @Test
    void anOlderReleaseIsDialledAgainInPlainText() throws IOException {
        try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PeerNode node = open(1, ACCEPT).seeds(new Endpoint("127.0.0.1", port.getLocalPort()));
            answerTlsAsAnOlderRelease(port);
            try (RawPeer older = RawPeer.accept(port).admit(2, port.getLocalPort())) {
                assertThat(older.other().name()).isEqualTo("n1");
                assertThat(line(node, "peer.connected")).endsWith("tls=no");
            }
        }
    }

    private static void answerTlsAsAnOlderRelease(ServerSocket port) throws IOException {
        try (Socket socket = port.accept()) {
            assertThat(socket.getInputStream().readNBytes(2)).containsExactly(22, 3);
            socket.getOutputStream().write("-ERR this port is for Quorate nodes\r\n".getBytes(US_ASCII));
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }
    }

    @ParameterizedTest
    @CsvSource({"expired", "not yet valid", "wrong host", "foreign authority", "not a node"})
    void aDiallingNodeWithAFaultyCertificateIsRefused(String fault) throws IOException {
        PeerNode good = open(1, REQUIRE);
        open(2, REQUIRE, faulty(fault)).seeds(good.endpoint());
        assertThat(line(good, "peer.refused")).contains("reason=tls", "why=\"" + fault + ":");
        assertThat(line(good, "peer.refused-by")).contains("reason=tls", "certificate");
        assertThat(good.introduced()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"expired", "not yet valid", "wrong host", "foreign authority"})
    void aDialledNodeWithAFaultyCertificateIsRefused(String fault) throws IOException {
        PeerNode good = open(1, REQUIRE).seeds(open(2, REQUIRE, faulty(fault)).endpoint());
        assertThat(line(good, "peer.refused")).contains("reason=tls", "why=\"" + fault + ":");
        assertThat(line(good, "peer.refused-by")).contains("reason=tls", "certificate");
        assertThat(good.introduced()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"expired", "not yet valid", "wrong host", "foreign authority", "not a node"})
    void aNodeSaysAtItsStartWhatIsWrongWithItsCertificate(String fault) throws IOException {
        String reason = fault.equals("not a node") ? "lacks serverAuth" : fault + ":";
        tls(1, REQUIRE, authority.issue(NODE)).rehearse(OWN);
        assertThat(log.of("peer.certificate")).isEmpty();
        tls(1, ACCEPT, faulty(fault)).rehearse(OWN);
        assertThat(log.of("peer.certificate")).singleElement().asString().contains(reason);
        assertThatThrownBy(() -> tls(1, REQUIRE, faulty(fault)).rehearse(OWN)).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"expired", "not yet valid", "wrong host", "foreign authority", "not a node"})
    void aCertificateThatOtherNodesWouldRefuseIsNotReloaded(String fault) throws IOException {
        PeerTls tls = tls(1, REQUIRE, authority.issue(NODE));
        tls.rehearse(OWN);
        faulty(fault).write(folder, "n1");
        assertThatThrownBy(() -> reload(tls))
                .hasMessageContaining(fault.equals("not a node") ? "lacks serverAuth" : fault + ":");
        assertThat(Rehearsal.objection(tls.credentials(), tls.credentials(), OWN))
                .isEmpty();
        authority.issue(NODE).write(folder, "n1");
        reload(tls);
        assertThat(log.of("peer.certificate")).isEmpty();
    }

    /// The files are self-signed for a hundred years, and have the same key.
    @ParameterizedTest
    @CsvSource({"server-only, lacks clientAuth", "no-signature, lacks digitalSignature"})
    void aCertificateForOtherUsesIsNotReloaded(String name, String reason) throws IOException {
        PeerTls tls = tls(1, ACCEPT, authority.issue(NODE));
        tls.rehearse(OWN);
        install(name + ".crt", "n1.crt");
        install(name + ".crt", "ca.crt");
        install("purposes.key", "n1.key");
        assertThatThrownBy(() -> reload(tls)).hasMessageContaining(reason);
    }

    @Test
    void aSuddenChangeOfTheAuthorityIsTakenWithAWarning() throws IOException {
        PeerTls tls = tls(1, REQUIRE, authority.issue(NODE));
        tls.rehearse(OWN);
        Authority next = Authority.create("next");
        next.own().write(folder, "ca");
        next.issue(NODE).write(folder, "n1");
        reload(tls);
        assertThat(log.of("peer.certificate")).singleElement().asString().contains("foreign authority");
    }

    private void install(String resource, String file) throws IOException {
        try (var content = Objects.requireNonNull(PeerTlsTest.class.getResourceAsStream(resource))) {
            Files.copy(content, folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void reload(PeerTls ofFirst) {
        ofFirst.credentials().prepare(settings(1), List.of("tls-cert-file")).run();
    }

    @Test
    void aNodeThatReconnectsSaysNothingInPlainTextBeforeTheHello() throws IOException {
        PeerNode node = open(PeerNode.node(1).empty().tls(tls(1, ACCEPT, authority.issue(NODE))));
        try (RawPeer early = RawPeer.dial(node)) {
            node.awaitSockets(1);
            node.state(new Introduction.State.Settled(PeerNode.CLUSTER));
            assertThat(early.readAll()).isEmpty();
        }
    }

    @Test
    void aPeerWithoutACertificateIsRefused() throws IOException {
        PeerNode node = open(1, REQUIRE);
        var context = ClientTls.context(folder.resolve("ca.crt"), null, null, "");
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", node.port())) {
            socket.setEnabledProtocols(new String[] {"TLSv1.3"}); // whose client finishes before it is refused
            socket.startHandshake();
            assertThat(line(node, "peer.refused")).contains("no client certificate");
        }
    }

    @Test
    void aFaultyCertificateCostsNoConnectionWhileTlsIsOnlyAccepted() throws IOException {
        assertConnected(open(1, ACCEPT), open(2, ACCEPT, faulty("wrong host")), "no");
        assertThat(log.of("peer.refused")).isNotEmpty().allMatch(line -> line.contains("wrong host"));
    }

    @Test
    void aReloadedCertificateServesTheNextConnection() throws IOException {
        PeerTls renewed = tls(2, REQUIRE, faulty("expired"));
        PeerNode other = open(PeerNode.node(2).tls(renewed));
        PeerNode one = open(1, REQUIRE).knows(other);
        one.awaitProblem("expired");
        authority.issue(NODE).write(folder, "n2");
        renewed.credentials().reload();
        assertConnected(one, other, "yes");
    }

    @Test
    void longFramesAndTheLastWordsArrive() throws IOException {
        PeerNode one = open(1, REQUIRE);
        PeerNode other = open(2, REQUIRE);
        one.knows(other).awaitLinks(other);
        var frame = new byte[5_000_000];
        Arrays.fill(frame, (byte) 7);
        one.send(other, frame);
        other.awaitReceived(List.of("n1:5000000 bytes")::equals);
        one.removed(other.id());
        other.await(other::isRemoved);
    }

    @Test
    void heartbeatsOnTheirOwnConnectionCheckTheNameThatWasDialled() throws IOException {
        Issued named = authority.issue(Subject.node("node", "localhost"));
        int port = FreePorts.next();
        var address = new Endpoint("localhost", port);
        PeerNode other = open(PeerNode.node(2).port(port).advertised(address).tls(tls(2, REQUIRE, named)));
        PeerNode one = open(1, REQUIRE).knows(other).awaitLinks(other);
        Transport transport = Transport.best();
        EventLoopGroup group = transport.newGroup("beats");
        try {
            EventLoop loop = group.next();
            var beats = new BeatConnections(loop, transport, one.network(), thrown -> {
                throw new AssertionError(thrown);
            });
            loop.execute(() -> beats.send(other.id(), "beat".getBytes(US_ASCII), true));
            other.awaitReceived(List.of("n1:beat")::equals);
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DB.example.com, true",
        "db.example.com., true",
        "n1.cluster.example.com, true",
        "0:0::1, true",
        "cluster.example.com, false",
        "a.n1.cluster.example.com, false",
        "node, false", // the common name
        "127.0.0.1, false"
    })
    void aCertificateNamesTheHostOfItsNode(String host, boolean isNamed) {
        Issued issued = authority.issue(Subject.node("node", "db.example.com", "*.cluster.example.com", "::1"));
        assertThat(NodeCertificate.objection(issued.certificate(), host).isEmpty())
                .isEqualTo(isNamed);
    }
}
