package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sessions under cuts and a failover, in a cluster of real nodes with real sockets.
@Tag("slow")
class SessionClusterTest {
    private static final int NODES = 3;
    private static final String QUIT = "+OK\r\n";
    private static final Pattern ANSWERED_BY = Pattern.compile("answered-by\r\n\\$2\r\nn(\\d)");

    @TempDir
    private Path folder;

    private final List<Node> nodes = new ArrayList<>();
    /// For each node its plain, direct, peer and admin port.
    private final List<List<Integer>> ports = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        List<Integer> free = new ArrayList<>();
        for (int i = 0; i < 4 * NODES; i++) free.add(FreePorts.next());
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            ports.add(free.subList(4 * i, 4 * i + 4));
            peers.add("127.0.0.1:" + ports.get(i).get(2));
        }
        for (int i = 0; i < NODES; i++) {
            Configuration configuration = Configuration.defaults();
            for (String assignment : List.of(
                    "name=n" + (i + 1),
                    "zone=z" + (i + 1),
                    "partition=hash",
                    "gather=manual",
                    "join=" + String.join(",", peers),
                    "port=" + ports.get(i).get(0),
                    "direct-port=" + ports.get(i).get(1),
                    "peer-port=" + ports.get(i).get(2),
                    "admin-port=" + ports.get(i).get(3),
                    "peer-faults=yes",
                    "rows.cache-bytes=16mb",
                    "rows.backlog-bytes=16mb",
                    "store.block-cache-bytes=8mb",
                    "store.write-buffer-bytes=4mb",
                    "commitlog.segment-bytes=4mb",
                    "commitlog.flush-bytes=16mb",
                    "data=" + folder.resolve("n" + (i + 1)))) {
                configuration = Sources.set(configuration, assignment);
            }
            nodes.add(Node.start(configuration));
        }
        for (Node node : nodes) await().until(() -> node.whyNotReady().isEmpty());
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::stop);
        nodes.forEach(Node::awaitEnd);
    }

    /// The replies to some requests on a new connection.
    private String ask(int node, String... requests) throws IOException {
        String replies =
                RunningNode.talk(ports.get(node - 1).getFirst(), String.join("\r\n", requests) + "\r\nQUIT\r\n");
        return replies.substring(0, replies.length() - QUIT.length());
    }

    /// Repeats requests until their replies are as awaited.
    private String until(Predicate<String> isAwaited, int node, String... requests) throws IOException {
        return await().until(() -> ask(node, requests), isAwaited);
    }

    /// The replies of a node that knows a leader.
    private String served(int node, String... requests) throws IOException {
        return until(
                replies -> !replies.matches("(?s)(.*\n)?-(TRYAGAIN|CLUSTERDOWN|UNCERTAIN|NOQUORUM).*"), node, requests);
    }

    /// @return the token that the last of the requests answers
    private String token(int node, String... requests) throws IOException {
        return served(node, requests).lines().toList().getLast();
    }

    private static int answeredBy(String receipt) {
        Matcher name = ANSWERED_BY.matcher(receipt);
        return name.find() ? Integer.parseInt(name.group(1)) : 0;
    }

    private static int next(int node) {
        return node % NODES + 1;
    }

    private void cutOff(int node) throws Exception {
        int one = next(node);
        int other = next(one);
        setFaults(node, "cut-to n" + one + "\ncut-from n" + one + "\ncut-to n" + other + "\ncut-from n" + other);
    }

    private void setFaults(int node, String lines) throws Exception {
        AdminAnswers.setFaults(ports.get(node - 1).get(3), lines);
    }

    @Test
    void aSessionFindsItsWritesOnAnyNodeOrIsToldThatTheyAreLost() throws Exception {
        assertThat(ask(1, "TABLE CREATE safe AS causal", "TABLE CREATE fast AS causal ack=leader"))
                .isEqualTo("+OK\r\n+OK\r\n");
        eachNodeShowsWhatWasJustWritten();
        aFollowerThatIsCutOffAnswersOnlyOlderSessions();
        aFailoverThatCutsAWriteOffIsAnError();
    }

    private void eachNodeShowsWhatWasJustWritten() throws IOException {
        for (int i = 0; i < 30; i++) {
            int node = 1 + i % NODES;
            assertThat(served(node, "SET safe:a own" + i, "GET safe:a")).endsWith("\r\nown" + i + "\r\n");
            String first = token(node, "SET safe:a cause" + i, "SESSION");
            String second = token(next(node), "AFTER " + first + " SET safe:b effect" + i, "SESSION");
            assertThat(served(next(next(node)), "AFTER " + second + " MGET safe:a safe:b"))
                    .contains("cause" + i + "\r\n", "effect" + i + "\r\n");
        }
    }

    private void aFollowerThatIsCutOffAnswersOnlyOlderSessions() throws Exception {
        int leader = answeredBy(served(1, "WITHRECEIPT SET safe:a old"));
        int follower = next(leader);
        String older = token(leader, "AT linearizable GET safe:a", "SESSION");
        until(receipt -> answeredBy(receipt) == follower, follower, "WITHRECEIPT AFTER " + older + " GET safe:a");
        cutOff(follower);
        String newer = token(leader, "SET safe:a new", "SESSION");
        assertThat(ask(follower, "AFTER " + older + " GET safe:a")).isEqualTo("$3\r\nold\r\n");
        assertThat(ask(follower, "AFTER " + newer + " GET safe:a")).startsWith("-TRYAGAIN ");
        setFaults(follower, "");
        assertThat(served(follower, "AFTER " + newer + " GET safe:a")).isEqualTo("$3\r\nnew\r\n");
    }

    private void aFailoverThatCutsAWriteOffIsAnError() throws Exception {
        int leader;
        String written;
        // Leaders move back to the node that was cut off, so the one that is cut off now may have handed over.
        do {
            for (int node = 1; node <= NODES; node++) setFaults(node, "");
            leader = answeredBy(served(1, "SET fast:{k} old", "WITHRECEIPT SET safe:{k} old"));
            cutOff(leader);
            written = ask(leader, "SET fast:{k} lost", "SESSION");
        } while (!written.startsWith("+OK"));
        String lost = written.lines().toList().getLast();
        String newer = token(next(leader), "SET safe:{k} new", "SESSION");
        assertThat(ask(leader, "AFTER " + newer + " GET safe:{k}")).startsWith("-TRYAGAIN ");
        assertThat(served(next(leader), "AFTER " + lost + " GET fast:{k}")).startsWith("-SESSIONLOST ");
        setFaults(leader, "");
        for (int node = 1; node <= NODES; node++) {
            assertThat(served(node, "AFTER " + newer + " GET safe:{k}")).isEqualTo("$3\r\nnew\r\n");
            assertThat(served(node, "AFTER " + newer + "." + lost + " GET fast:{k}"))
                    .startsWith("-SESSIONLOST ");
            assertThat(served(node, "AFTER " + newer + " GET fast:{k}")).isEqualTo("$3\r\nold\r\n");
        }
    }
}
