package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Configurations with which a node of a cluster does not start.
@Tag("slow")
class ClusterStartTest {
    @TempDir
    private Path folder;

    private Node start(String... assignments) throws IOException, StartException {
        List<String> all = new ArrayList<>(List.of(
                "data=" + folder,
                "port=0",
                "admin-port=-1",
                "peer-port=" + FreePorts.next(),
                "direct-port=" + FreePorts.next()));
        all.addAll(List.of(assignments));
        Configuration configuration = Configuration.defaults();
        for (String assignment : all) configuration = Sources.set(configuration, assignment);
        return Node.start(configuration);
    }

    @Test
    void aNodeOfAClusterNeedsAName() {
        assertThatThrownBy(() -> start("join=127.0.0.1:1"))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("name: not set");
    }

    @Test
    void theDurabilityOfATableIsNotForANodeToSay() {
        assertThatThrownBy(() -> start("join=127.0.0.1:1", "name=n1", "durability=buffered"))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("durability: buffered (must be fsync in a cluster");
    }

    @Test
    void aNodeThatStandsAloneHasNobodyToBeCutOffFrom() {
        assertThatThrownBy(() -> start("peer-faults=yes"))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("peer-faults: yes (must be no for a single node");
    }

    @Test
    void aNameThatIsNoneIsRefused() {
        assertThatThrownBy(() -> start("join=127.0.0.1:1", "name=n 1"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("node name 'n 1'");
    }

    @Test
    void aPeerPortThatIsTakenIsNamed() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> start("join=127.0.0.1:1", "name=n1", "peer-port=" + taken.getLocalPort()))
                    .isInstanceOf(StartException.class)
                    .hasMessageStartingWith("peer-port: " + taken.getLocalPort() + " cannot be opened: ");
        }
    }

    @Test
    void aNodeThatIsNotOnItsOwnListWaitsForAClusterThere() throws Exception {
        Node node = start("join=127.0.0.2:1,127.0.0.3:1", "name=n1");
        await().until(() -> node.whyNotReady().orElseThrow().contains("is not on its own list"));
        node.stop();
        assertThat(node.awaitEnd()).isZero();
    }

    @Test
    void aNodeWithDataThatWaitsForOthersInVainGoesOnAlone() throws Exception {
        Node alone = start();
        RunningNode.talk(alone.port(), "SET k v\r\nQUIT\r\n");
        alone.stop();
        assertThat(alone.awaitEnd()).isZero();
        int own = FreePorts.next();
        Node waiting = start("join=127.0.0.1:" + own + ",127.0.0.1:" + FreePorts.next(), "peer-port=" + own, "name=n1");
        await().until(() -> waiting.whyNotReady().orElseThrow().contains("waits for"));
        waiting.stop();
        assertThat(waiting.awaitEnd()).isZero();
        Node again = start();
        assertThat(RunningNode.talk(again.port(), "GET k\r\nSET k w\r\nGET k\r\nQUIT\r\n"))
                .isEqualTo("$1\r\nv\r\n+OK\r\n$1\r\nw\r\n+OK\r\n");
        again.stop();
        assertThat(again.awaitEnd()).isZero();
    }

    @Test
    void aNodeThatWaitsForOthersSaysForWhomAndStopsWhenToldTo() throws Exception {
        int own = FreePorts.next();
        int other = FreePorts.next();
        Node node = start("join=127.0.0.1:" + own + ",127.0.0.1:" + other, "peer-port=" + own, "name=n1");
        String waits = "waits for [127.0.0.1:" + other + "]";
        await().until(() -> node.whyNotReady().orElseThrow().contains(waits));
        node.stop();
        assertThat(node.awaitEnd()).isZero();
    }

    @Test
    void aFounderThatWaitsForOthersHoldsItsOwnUsersToTheirRights() throws Exception {
        int own = FreePorts.next();
        Node node = start(
                "join=127.0.0.1:" + own + ",127.0.0.1:" + FreePorts.next(),
                "peer-port=" + own,
                "name=n1",
                "user=default off",
                "user=probe on >p +ping",
                "user=admin on >a +@all");
        assertThat(RunningNode.talk(node.port(), "PING\r\nAUTH probe p\r\nPING\r\nSHUTDOWN\r\nQUIT\r\n"))
                .startsWith("-NOAUTH Authentication required.\r\n+OK\r\n-LOADING ")
                .endsWith("-NOPERM User probe has no permissions to run the 'shutdown' command\r\n+OK\r\n");
        RunningNode.talk(node.port(), "AUTH admin a\r\nSHUTDOWN\r\n");
        assertThat(node.awaitEnd()).isZero();
    }

    @Test
    void aNodeThatWaitsForOthersAnswersWhatNeedsNoData() throws Exception {
        int own = FreePorts.next();
        Node node = start(
                "join=127.0.0.1:" + own + ",127.0.0.1:" + FreePorts.next(),
                "peer-port=" + own,
                "name=n1",
                "requirepass=00123");
        assertThat(RunningNode.talk(node.port(), "PING\r\nAUTH 123\r\nAUTH 00123\r\nPING\r\nSET k v\r\nQUIT\r\n"))
                .startsWith("-NOAUTH Authentication required.\r\n-WRONGPASS ")
                .containsPattern("\r\n\\+OK\r\n-LOADING .*\r\n-LOADING ")
                .contains("waits for [127.0.0.1:")
                .endsWith("\r\n+OK\r\n");
        assertThat(RunningNode.talk(node.port(), "AUTH other x\r\n".repeat(50) + "PING\r\n".repeat(300)))
                .contains("\r\n-TRYAGAIN too many failed logins")
                .endsWith("disconnected.\r\n");
        assertThat(RunningNode.talk(
                        node.port(), "HELLO 3 AUTH default 00123 SETNAME a\r\nCLIENT ID\r\nINFO\r\nSHUTDOWN\r\n"))
                .startsWith("%8\r\n")
                .contains("\r\nloading:1\r\n");
        assertThat(node.awaitEnd()).isZero();
    }

    @Test
    void aLoginFromBeforeTheUsersOfTheClusterGivesNoRightsOnceTheNodeServes(@TempDir Path second) throws Exception {
        int own = FreePorts.next();
        int other = FreePorts.next();
        String join = "join=127.0.0.1:" + own + ",127.0.0.1:" + other;
        List<Node> nodes = new ArrayList<>(List.of(start(join, "peer-port=" + own, "name=n1")));
        try (var client =
                new Socket(InetAddress.getLoopbackAddress(), nodes.getFirst().port())) {
            client.getOutputStream().write("AUTH default any\r\n*1\r\n".getBytes(US_ASCII));
            assertThat(client.getInputStream().readNBytes(5)).asString(US_ASCII).isEqualTo("+OK\r\n");
            nodes.add(start(join, "peer-port=" + other, "name=n2", "user=default on >p +@all", "data=" + second));
            for (Node node : nodes) node.awaitServing();
            client.getOutputStream().write("$8\r\nSHUTDOWN\r\n".getBytes(US_ASCII));
            assertThat(client.getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .startsWith("-LOADING ");
        } finally {
            nodes.forEach(Node::stop);
            nodes.forEach(Node::awaitEnd);
        }
    }

    @Test
    void anEarlyConnectionGoesOnWithItsLoginOnceTheNodeServes(@TempDir Path second) throws Exception {
        int own = FreePorts.next();
        int other = FreePorts.next();
        String join = "join=127.0.0.1:" + own + ",127.0.0.1:" + other;
        List<Node> nodes = new ArrayList<>(List.of(start(join, "peer-port=" + own, "name=n1", "requirepass=p")));
        try (var client = new RespClient(nodes.getFirst().port());
                var selecting = new RespClient(nodes.getFirst().port());
                var stranger = new RespClient(nodes.getFirst().port())) {
            selecting.call("AUTH", "p");
            assertThat(selecting.ask("SELECT", "3")).asString().contains("LOADING");
            client.call("AUTH", "p");
            client.call("CLIENT", "SETNAME", "early");
            assertThat(client.ask("PING")).asString().contains("LOADING");
            assertThat(stranger.ask("PING")).asString().contains("NOAUTH");
            nodes.add(start(join, "peer-port=" + other, "name=n2", "requirepass=p", "data=" + second));
            for (Node node : nodes) node.awaitServing();
            assertThat(client.ask("PING")).isEqualTo("PONG");
            assertThat(client.ask("CLIENT", "GETNAME")).isEqualTo("early");
            assertThatThrownBy(() -> selecting.ask("SET", "k", "v")).isInstanceOf(IOException.class);
            assertThat(stranger.ask("PING")).asString().contains("NOAUTH");
        } finally {
            nodes.forEach(Node::stop);
            nodes.forEach(Node::awaitEnd);
        }
    }
}
