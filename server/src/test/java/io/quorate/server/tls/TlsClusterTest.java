package io.quorate.server.tls;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The ports that cluster clients are told while the nodes change to TLS.
@Tag("slow")
@Timeout(180)
class TlsClusterTest {
    private static final Pattern PORT = Pattern.compile("127\\.0\\.0\\.1(?:, |:)(\\d+)");

    @TempDir
    Path folder;

    @Test
    void eachClientIsSentToPortsOfItsOwnKind() throws Exception {
        var authority = new Issuer(folder, "ours");
        List<String> files = authority.settings(authority.issue("node"));
        SSLContext tls = authority.client(authority.issue("app"));
        List<List<String>> settings = List.of(new ArrayList<>(files), new ArrayList<>(files), new ArrayList<>(files));
        int first = addTls(settings.get(0));
        int second = addTls(settings.get(1));
        settings.get(1).addAll(List.of("port=-1", "direct-port=0"));
        try (var cluster = QuorateCluster.start(3, folder, settings::get);
                var secure = Issuer.connect(first, tls);
                var plain = new RespClient(cluster.directPort(0))) {
            // The first node has both kinds of ports, the second only those with TLS, the third none of these.
            awaitPorts(plain, "SLOTS", Set.of(cluster.directPort(0), cluster.directPort(2)));
            awaitPorts(secure, "SLOTS", Set.of(first, second));
            awaitPorts(secure, "NODES", Set.of(first, second, 0));
            assertThat(secure.text("CLUSTER", "NODES")).containsOnlyOnce("noaddr");
            assertThat(ports(awaitReply(secure, "MOVED"))).containsOnly(second);
            assertThat(ports(awaitReply(plain, "MOVED"))).containsOnly(cluster.directPort(2));
            assertThat(awaitReply(secure, "has no tls-direct-port")).contains("CLUSTERDOWN the leader of slot");
            assertThat(awaitReply(plain, "has no direct-port")).contains("CLUSTERDOWN the leader of slot");

            cluster.stop(2);
            int third = addTls(settings.get(2));
            cluster.start(2);

            awaitPorts(secure, "NODES", Set.of(first, second, third));
            assertThat(String.valueOf(secure.call("CLUSTER", "SHARDS")))
                    .contains(", port, " + cluster.directPort(2) + ", tls-port, " + third)
                    .containsPattern("id, \\w+, tls-port, " + second);
        }
    }

    @Test
    void aPlainDirectPortBesideTlsIsPointedOut() throws Exception {
        var authority = new Issuer(folder, "ours");
        List<String> settings = new ArrayList<>(authority.settings(authority.issue("node")));
        addTls(settings);
        settings.add("port=-1");
        try (var log = new TlsLog("port.plain");
                var cluster = QuorateCluster.start(1, folder, _ -> settings)) {
            assertThat(log.rest())
                    .singleElement()
                    .asString()
                    .contains("port=" + cluster.directPort(0), "direct-port=-1 switches it off");
        }
    }

    /// @return the node's direct port with TLS
    private static int addTls(List<String> settings) throws IOException {
        int port = FreePorts.next();
        settings.addAll(List.of("tls-port=" + FreePorts.next(), "tls-direct-port=" + port));
        return port;
    }

    private static Set<Integer> ports(String text) {
        var ports = new TreeSet<Integer>();
        PORT.matcher(text).results().forEach(found -> ports.add(Integer.valueOf(found.group(1))));
        return ports;
    }

    private static void awaitPorts(RespClient client, String subcommand, Set<Integer> expected) throws Exception {
        await().until(() ->
                ports(String.valueOf(client.call("CLUSTER", subcommand))).equals(expected));
    }

    /// Reads keys until a reply has some words.
    ///
    /// @return the replies so far
    private static String awaitReply(RespClient client, String words) throws Exception {
        var replies = new StringBuilder();
        var key = new AtomicInteger();
        await().until(
                        () -> replies.append(client.ask("GET", "k" + key.getAndIncrement()))
                                .append('\n')
                                .toString(),
                        all -> all.contains(words));
        return replies.toString();
    }
}
