package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.Sources;
import io.quorate.storage.Restore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with a wrong clock, in a cluster of real nodes with real sockets.
@Tag("slow")
class ClockGuardTest {
    private static final int NODES = 3;
    private static final String ALARM = "the clock of this node is ";
    private static final String AHEAD = "send NODE REWIND to this node";
    private static final long DAY_MILLIS = 86_400_000;
    private static final int KEYS = 24;
    private static final Pattern OFFSET = Pattern.compile("from (n\\d) to (n\\d) offset-us (-?\\d+) error-us (\\d+)");

    @TempDir
    private Path folder;

    private final List<Node> nodes = new ArrayList<>();
    private final List<Configuration> configurations = new ArrayList<>();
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
            configurations.add(configuration);
        }
        startAll();
    }

    private void startAll() throws StartException {
        nodes.clear();
        for (Configuration configuration : configurations) nodes.add(Node.start(configuration));
        for (Node node : nodes) await().until(() -> node.whyNotReady().isEmpty());
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::stop);
        nodes.forEach(Node::awaitEnd);
    }

    private String ask(int node, String request) throws IOException {
        return RunningNode.talk(ports.get(node - 1).getFirst(), request + "\r\nQUIT\r\n");
    }

    private void setClock(int node, long aheadMillis) throws Exception {
        AdminAnswers.setFaults(ports.get(node - 1).get(3), "clock " + aheadMillis);
    }

    /// The alarms of a node once there is one about its clock, or none.
    private String alarms(int node, boolean isClockWrong) throws IOException {
        return await().until(() -> ask(node, "INFO quorate"), info -> info.contains(ALARM) == isClockWrong);
    }

    private String page(int node, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + ports.get(node - 1).get(3) + path);
        try (var client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    /// Checks that `CLOCKS` on a node has all pairs, each with the true offset within its bound.
    private void assertMeasured(int asked, long aheadMillisOfN1) throws IOException {
        List<MatchResult> offsets = List.of();
        String words = "";
        while (offsets.size() < NODES * (NODES - 1)) { // on a busy machine a node may be silent for a while
            words = ask(asked, "CLOCKS").replaceAll("[*$]\\d+\r\n|:", "").replace("\r\n", " ");
            offsets = OFFSET.matcher(words).results().toList();
        }
        for (MatchResult offset : offsets) {
            int sign = (offset.group(2).equals("n1") ? 1 : 0) - (offset.group(1).equals("n1") ? 1 : 0);
            assertThat(Long.parseLong(offset.group(3)))
                    .as(words)
                    .isCloseTo(sign * aheadMillisOfN1 * 1_000, within(Long.parseLong(offset.group(4))));
        }
        assertThat(words).contains(aheadMillisOfN1 == 0 ? "probably-wrong silent" : "probably-wrong n1 silent");
    }

    /// Checks that a node whose clock is right names n1 wherever an operator looks.
    private void assertAlarmAboutN1(int node) throws Exception {
        String alarm = "the clock of n1 is ";
        for (String info = ""; !info.contains(alarm); ) info = ask(node, "INFO quorate");
        for (String view = ""; !view.contains(alarm); ) view = page(node, "/cluster");
        String offset = "quorate_clock_offset_seconds{node=\"n1\"}";
        for (String metrics = ""; !metrics.contains(offset) || metrics.contains("quorate_alarms 0"); ) {
            metrics = page(node, "/metrics");
        }
    }

    @Test
    void aNodeWithAWrongClockHasOthersWriteUntilItIsRight() throws Exception {
        String create = "TABLE CREATE device replication=quorum r=2 w=2 conflict=lww";
        assertThat(ask(1, create)).startsWith("+OK");
        for (String error = "-"; error.startsWith("-"); ) error = ask(1, "SET device:1 first");
        for (long aheadMillis : new long[] {600_000, -600_000}) {
            setClock(1, aheadMillis);
            assertMeasured(aheadMillis > 0 ? 1 : 3, aheadMillis);
            assertAlarmAboutN1(2);
            assertThat(alarms(1, true)).containsPattern(ALARM + (aheadMillis > 0 ? "\\d+ ms ahead" : "\\d+ ms behind"));
            assertThat(ask(1, "WITHRECEIPT SET device:1 detour"))
                    .contains("+OK", "answered-by")
                    .doesNotContain("answered-by\r\n$2\r\nn1\r\n");
            assertThat(ask(2, "SET device:1 newer")).startsWith("+OK");
            assertThat(ask(1, "GET device:1")).startsWith("$5\r\nnewer\r\n");
            setClock(1, 0);
            assertMeasured(2, 0);
            await().until(() -> !ask(2, "INFO quorate").contains("the clock of"));
            alarms(1, false);
            assertThat(ask(1, "WITHRECEIPT SET device:1 own")).contains("+OK", "answered-by\r\n$2\r\nn1\r\n");
            assertThat(ask(2, "GET device:1")).startsWith("$3\r\nown\r\n");
        }
    }

    /// A node's port for clients, as [#ask] uses it.
    private interface Asked {
        String ask(String request) throws IOException;
    }

    /// Repeats a request until its reply is no error.
    private static String surely(Asked node, String request) throws IOException {
        return await().until(() -> node.ask(request), reply -> !reply.startsWith("-"));
    }

    private static void awaitInfo(Asked node, String text, boolean isThere) throws IOException {
        await().until(() -> node.ask("INFO quorate").contains(text) == isThere);
    }

    private Asked node(int number) {
        return request -> ask(number, request);
    }

    /// Checks for keys of many partitions that deadlines count by the true time.
    private static void assertDeadlinesHold(Asked node, String table) throws IOException {
        long inAnHour = System.currentTimeMillis() + 3_600_000;
        for (int i = 0; i < KEYS; i++) {
            surely(node, "SET " + table + "stays" + i + " v PXAT " + inAnHour);
            assertThat(surely(node, "GET " + table + "stays" + i)).startsWith("$1");
            surely(node, "SET " + table + "goes" + i + " v PX 1");
        }
        for (int i = 0; i < KEYS; i++) {
            String expiring = "GET " + table + "goes" + i;
            await().until(() -> surely(node, expiring).startsWith("$-1"));
        }
    }

    private static long number(String reply) {
        return Long.parseLong(reply.lines()
                .filter(line -> line.startsWith(":"))
                .findFirst()
                .orElseThrow()
                .substring(1));
    }

    @Test
    void aClockThatIsADayAheadForAWhileMovesNoDeadline() throws Exception {
        for (int node = 1; node <= NODES; node++) assertMeasured(node, 0);
        setClock(3, DAY_MILLIS);
        alarms(3, true);
        assertDeadlinesHold(node(3), "");
        setClock(3, 0);
        alarms(3, false);
        assertDeadlinesHold(node(1), "");
        assertThat(ask(3, "NODE REWIND")).startsWith("-ERR nothing was done");
    }

    /// Plays "The way back" of docs/operate/clocks.md, in a cluster and on a single node.
    @Test
    void aTimeThatAllClocksHavePushedAheadIsRewound() throws Exception {
        assertThat(ask(1, "TABLE CREATE device replication=quorum r=2 w=2 conflict=lww"))
                .startsWith("+OK");
        for (int node = 1; node <= NODES; node++) setClock(node, DAY_MILLIS);
        long inHalfADay = System.currentTimeMillis() + DAY_MILLIS / 2;
        await().until(() -> number(surely(node(1), "WATERMARK default")) >= inHalfADay);
        surely(node(1), "SET device:1 ahead");
        long token = number(surely(node(1), "LOCK first 1"));
        for (int node = 1; node <= NODES; node++) setClock(node, 0);
        for (int node = 1; node <= NODES; node++) awaitInfo(node(node), AHEAD, true);
        assertThat(ask(1, "TABLE ALTER device replication=log")).contains("nothing was done", "NODE REWIND");
        assertThat(ask(1, "TABLE ALTER default partition=one")).contains("nothing was done", "NODE REWIND");
        Path ahead = folder.resolve("ahead");
        surely(node(1), "BACKUP " + ahead);

        surely(node(2), "NODE REWIND");

        for (int node = 1; node <= NODES; node++) awaitInfo(node(node), AHEAD, false);
        assertThat(number(surely(node(1), "WATERMARK default"))).isLessThan(inHalfADay);
        stop();
        startAll();
        assertDeadlinesHold(node(3), "");
        assertDeadlinesHold(node(3), "device:");
        surely(node(2), "SET device:1 later");
        assertThat(surely(node(3), "GET device:1")).startsWith("$5\r\nlater");
        assertThat(number(surely(node(1), "LOCK second 1"))).isGreaterThan(token);
        assertThat(ask(1, "INFO quorate")).doesNotContain(AHEAD);

        assertRewoundAlone(ahead);
    }

    private void assertRewoundAlone(Path backup) throws Exception {
        Path data = folder.resolve("alone");
        Restore.run(backup, data);
        try (var alone = RunningNode.start(data)) {
            Asked node = request -> alone.talk(request + "\r\nQUIT\r\n");
            awaitInfo(node, AHEAD, true);
            assertThat(node.ask("NODE REWIND")).contains("follows the clock again");
            awaitInfo(node, AHEAD, false);
        }
        Path rewound = folder.resolve("rewound");
        try (var alone = RunningNode.start(data)) {
            Asked node = request -> alone.talk(request + "\r\nQUIT\r\n");
            assertDeadlinesHold(node, "");
            surely(node, "BACKUP " + rewound);
        }
        Restore.run(rewound, folder.resolve("again"));
    }
}
