package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.QuorateCluster;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The client as a user with few rights, on nodes with TLS ports beside their plain ones.
@Tag("slow")
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecureClusterTest {
    private static final String PASSWORD = "s\u00e9same-\u20ac";

    private final Authority authority = Authority.create("test");
    private Path folder;
    private Path trusted;
    private Issued.Written own;
    private QuorateCluster cluster;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        trusted = authority.own().write(folder, "ca").certificate();
        own = authority.issue(Subject.client("shop")).write(folder, "shop");
        Issued.Written node = authority.issue(Subject.node("node", "127.0.0.1")).write(folder, "node");
        Files.writeString(folder.resolve("password"), PASSWORD + "\r\n");
        Path users = Files.writeString(
                folder.resolve("users.acl"),
                "user default off\nuser shop on >" + PASSWORD + " ~shop:* +@read +@write +eval\n");
        cluster = QuorateCluster.start(
                3,
                folder.resolve("nodes"),
                _ -> List.of(
                        "tls-port=0",
                        "tls-direct-port=-1",
                        "tls-cert-file=" + node.certificate(),
                        "tls-key-file=" + node.key(),
                        "tls-ca-cert-file=" + trusted,
                        "aclfile=" + users));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void aBulkReadGoesToTheTlsPortsOfTheCopies() {
        ClientSettings settings = secure(tlsAddress(0));
        try (var client = QuorateClient.connect(settings)) {
            Nodes.write(
                    client,
                    IntStream.range(0, 50)
                            .mapToObj(i -> Request.of("SET", "shop:row:" + i, i))
                            .toList());
            List<Row> rows = new ArrayList<>();
            for (Split split : client.plan(Selection.keys("shop:row:*"), 1).splits()) {
                assertThat(Plans.addresses(split, settings))
                        .containsExactlyInAnyOrder(tlsAddress(0), tlsAddress(1), tlsAddress(2));
                assertThat(Plans.addresses(split, ClientSettings.of(plainAddress(0))))
                        .containsExactlyInAnyOrder(plainAddress(0), plainAddress(1), plainAddress(2));
                try (SplitReader reader = client.open(split, ReadOptions.ALL)) {
                    reader.forEachRemaining(rows::add);
                }
            }
            assertThat(rows).hasSize(50);
            assertThatThrownBy(() -> client.plan(Selection.keys("*"), 1)).hasMessageStartingWith("NOPERM");
        }
    }

    @Test
    void aClientWithTlsUsesNoPlainPortOfACopyAndAPlainClientNoTlsPort() {
        var copies =
                List.of(new Split.Copy("127.0.0.1:1", "a", null), new Split.Copy("127.0.0.1:2", "b", "127.0.0.1:2"));
        var split = new Split(Selection.keys("*"), 0, 0, 1, "token", 0, copies, null);
        ClientSettings proxy = ClientSettings.of("127.0.0.1:3");

        assertThat(Plans.addresses(split, proxy.withTls(true))).containsExactly("127.0.0.1:2", "127.0.0.1:3");
        assertThat(Plans.addresses(split, proxy)).containsExactly("127.0.0.1:1", "127.0.0.1:3");
    }

    @Test
    void writesThatTheUserMayNotDoAreNotApplied() {
        try (var client = QuorateClient.connect(secure(tlsAddress(1)))) {
            assertThat(List.of(client.write("SET", "other", 1), client.write("EVAL", "return 1", 1, "other")))
                    .containsOnly(new Outcome.NotApplied("NOPERM No permissions to access a key", false));
        }
    }

    @Test
    void aUserWhoMayNotAskForCommandsStillGetsTokensAndASession() {
        List<String> sent = new CopyOnWriteArrayList<>();
        try (var proxy = new Proxy(cluster.port(0), requests -> {
                    sent.add(requests);
                    return Proxy.PASS;
                });
                var client =
                        QuorateClient.connect(ClientSettings.of(proxy.address()).withLogin("shop", PASSWORD))) {
            Nodes.applied(() -> client.write("INCR", "shop:count"));

            assertThat(String.join("", sent)).containsPattern("(?s)ONCE\r\n\\$\\d+\r\n\\S+\r\n\\$4\r\nINCR.*SESSION");
        }
    }

    @Test
    void aFailedHandshakeOrLoginNamesItsCauseAndIsNotTransient() throws IOException {
        Path foreign =
                Authority.create("foreign").own().write(folder, "foreign").certificate();
        ClientSettings good = secure(tlsAddress(0));

        assertRefused(good.withAuthority(foreign), "is not signed by an authority that this client trusts");
        assertRefused(secure("localhost:" + cluster.tlsPort(0)), "the node's certificate is not accepted", "localhost");
        assertRefused(secure(plainAddress(0)), "does not speak TLS");
        assertRefused(good.withLogin("shop", "marked"), "WRONGPASS");
    }

    private static void assertRefused(ClientSettings settings, String... words) {
        assertThatThrownBy(() -> QuorateClient.connect(settings))
                .hasMessageContainingAll(words)
                .hasMessageNotContaining("marked")
                .isInstanceOfSatisfying(
                        QuorateException.class,
                        failed -> assertThat(failed.isTransient()).isFalse());
    }

    @Test
    void aClientWithoutACertificateIsRefused() {
        ClientSettings bare =
                ClientSettings.of(tlsAddress(0)).withAuthority(trusted).withLogin("shop", PASSWORD);

        assertThatThrownBy(() -> QuorateClient.connect(bare)).hasMessageContaining("certificate");
    }

    private ClientSettings secure(String address) {
        return ClientSettings.of(address)
                .withAuthority(trusted)
                .withCertificate(own.certificate(), own.key())
                .withPasswordFile("shop", folder.resolve("password"));
    }

    private String tlsAddress(int node) {
        return "127.0.0.1:" + cluster.tlsPort(node);
    }

    private String plainAddress(int node) {
        return "127.0.0.1:" + cluster.port(node);
    }
}
