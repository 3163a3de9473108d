package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The attempts of single writes, each with a fate that the test chooses.
@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
class RetriesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Nodes nodes;
    private final List<AutoCloseable> opened = new ArrayList<>();

    /// The sends that the proxy has seen.
    private final List<String> sends = new CopyOnWriteArrayList<>();

    RetriesTest(Nodes nodes) {
        this.nodes = nodes;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) each.close();
    }

    @Test
    void aWriteIsRepeatedPastRefusalsUntilItsFirstReplyComes() {
        QuorateClient client =
                client("past", TIMEOUT, Proxy.CUT, error("TRYAGAIN later"), error("UNCERTAIN who knows"));

        assertThat(Nodes.applied(() -> client.write("INCR", "past")).number()).isEqualTo(1);
        assertThat(nodes.client.read("GET", "past").number()).isEqualTo(1);
    }

    @Test
    void aSilentConnectionLeavesTimeForAnotherAttempt() {
        QuorateClient client = client("silent", Duration.ofSeconds(15), Proxy.MUTE);

        assertThat(Nodes.applied(() -> client.write("INCR", "silent")).number()).isEqualTo(1);
        assertThat(nodes.client.read("GET", "silent").number()).isEqualTo(1);
    }

    @Test
    void noRefusalMakesAnUncertainWriteNotApplied() {
        for (String refusal : List.of(
                "NOQUORUM nothing was written",
                "TRYAGAIN the cluster has no locks and no ONCE until all its nodes run this version",
                "ERR ONCE cannot cover this request: table 'default' has once=off",
                "WRONGTYPE Operation against a key holding the wrong kind of value")) {
            // The sends of one write are equal, and those of two writes differ in their tokens.
            Set<String> seen = ConcurrentHashMap.newKeySet();
            var refusalCount = new AtomicInteger();
            QuorateClient client = client(Duration.ofSeconds(1), sent -> {
                if (!sent.contains("INCR")) return Proxy.PASS;
                if (seen.add(sent)) return error("UNCERTAIN who knows");
                refusalCount.incrementAndGet();
                return error(refusal);
            });

            // The short time-out may end before the first send, or before the second.
            var deadline = Deadline.after(Nodes.PATIENCE);
            while (refusalCount.get() == 0) {
                int seenCount = seen.size();
                Outcome outcome = client.write("INCR", "doubt");
                if (refusalCount.get() == 0 && deadline.isOver()) fail("no retry was sent; last outcome: " + outcome);
                if (Write.blamesNode(outcome) && seen.size() == seenCount) continue;
                assertThat(outcome).isInstanceOf(Outcome.Uncertain.class);
            }
            assertThat(seen).allMatch(sent -> sent.contains("ONCE"));
        }
    }

    @Test
    void aFirstRefusalIsReturnedAtOnce() {
        QuorateClient client = client("first", TIMEOUT, error("TRYAGAIN later"));

        assertThat(client.write("INCR", "first")).isEqualTo(new Outcome.NotApplied("TRYAGAIN later", true));
    }

    @Test
    void aWriteIsNotRepeatedWhenItsTableMayHaveForgottenTheToken() {
        nodes.client.tables().create("brief", "once=1ms").orThrow();
        QuorateClient client = client("brief:n", TIMEOUT, error("UNCERTAIN who knows"));

        assertThat(client.write("INCR", "brief:n").toString()).contains("Uncertain", "its token for only 1 ms");
        assertThat(sendsOf("brief:n")).hasSize(1);
    }

    @Test
    void aWriteIsNotAppliedAgainAfterItsPrefixHasChangedPartitions() {
        var sendCount = new AtomicInteger();
        QuorateClient client = client(TIMEOUT, sent -> {
            if (!sent.contains("handed:n")) return Proxy.PASS;
            int count = sendCount.incrementAndGet();
            if (count == 2) {
                Nodes.applied(() -> nodes.client.write("DEL", "handed:n"));
                nodes.client.tables().create("handed", "partition=range").orThrow();
            }
            return count == 1 ? Proxy.CUT : Proxy.PASS;
        });

        assertThat(client.write("INCR", "handed:n").toString()).contains("Uncertain", "NEWMARK");
        assertThat(nodes.client.read("GET", "handed:n").isNil()).isTrue();
    }

    @Test
    void aRefusedMarkIsRenewedAndANewClientKnowsThePresentOne() {
        QuorateClient earlier = client(TIMEOUT, _ -> Proxy.PASS);
        Nodes.applied(() -> earlier.write("INCR", "renewal"));
        nodes.client.tables().create("renewed").orThrow();
        QuorateClient other = client(TIMEOUT, _ -> Proxy.PASS);
        Nodes.applied(() -> other.write("INCR", "renewal"));
        nodes.client.tables().alter("renewed", "once=2h").orThrow();

        assertThat(Nodes.applied(() -> earlier.write("INCR", "renewed:n")).number())
                .isEqualTo(1);
        Nodes.applied(() -> other.transaction(List.of(Request.of("INCR", "renewed:n"))));
        QuorateClient later = client("renewed:n", TIMEOUT, Proxy.CUT);
        assertThat(Nodes.applied(() -> later.write("INCR", "renewed:n")).number())
                .isEqualTo(3);
    }

    @Test
    void aBlockingCommandThatFindsNothingOnARetryStaysUncertain() {
        QuorateClient client = client("BLPOP", TIMEOUT, error("UNCERTAIN who knows"));

        assertThat(client.write("BLPOP", "no-list", "0.01")).isInstanceOf(Outcome.Uncertain.class);
    }

    @Test
    void writesThatOnceCannotCoverAreAppliedAndSoonCostOneSend() {
        nodes.client.tables().create("loose", "replication=quorum").orThrow();
        nodes.client.tables().create("untokened", "once=off").orThrow();
        QuorateClient client = client(TIMEOUT, _ -> Proxy.PASS);
        List<Supplier<Outcome>> writes = List.of(
                () -> client.write("SET", "loose:marked", 1),
                () -> client.write("EVAL", "return redis.call('INCR', KEYS[1])", 1, "untokened:marked"),
                () -> client.write("GET", "marked"),
                () -> client.write("PUBLISH", "marked", "hello"),
                () -> client.write("EVAL", "return 'marked'", 0),
                () -> client.write("DEL", "marked-a", "marked-b", "loose:marked"),
                () -> client.transaction(List.of(Request.of("GET", "marked"))));

        for (Supplier<Outcome> write : writes) {
            Nodes.applied(write);
            sends.clear();
            for (int i = 0; i < 5; i++) Nodes.applied(write);
            // The client's memory may end once meanwhile.
            assertThat(sendsOf("ONCE")).hasSizeLessThanOrEqualTo(1);
        }
        assertThat(nodes.client.read("GET", "untokened:marked").number()).isEqualTo(6);

        sends.clear();
        Nodes.applied(() -> client.write("DEL", "marked-a"));
        Nodes.applied(() -> client.write("EVAL", "return redis.call('INCR', KEYS[1])", 1, "marked"));
        assertThat(sendsOf("marked")).isNotEmpty().allMatch(sent -> sent.contains("ONCE"));
    }

    @Test
    void aClusterInAnUpgradeGetsWritesWithoutTokens() {
        Proxy.Fate refusal =
                error("TRYAGAIN the cluster has no locks and no ONCE until all its nodes run this version");
        QuorateClient client = client(TIMEOUT, sent -> sent.contains("ONCE") ? refusal : Proxy.PASS);

        assertThat(Nodes.applied(() -> client.write("INCR", "upgrade")).number())
                .isEqualTo(1);
        assertThat(Nodes.applied(() -> client.write("DECR", "upgrade")).number())
                .isZero();
    }

    @Test
    void aCausalScriptThatAnUpgradeRefusesIsNotApplied() {
        String refusal = "TRYAGAIN the cluster has no causal reads until all its nodes run this version";

        assertThat(Outcomes.of(Request.of("EVAL", "return 1", 1, "k").at(Level.CAUSAL), Reply.failure(refusal)))
                .isEqualTo(new Outcome.NotApplied(refusal, true));
    }

    @Test
    void aServerThatLacksOnceNeverGetsIt() {
        var unknown = new Proxy.Fate.Answer("*3\r\n$-1\r\n$-1\r\n$-1\r\n");
        QuorateClient client = client(TIMEOUT, sent -> sent.contains("COMMAND") ? unknown : Proxy.PASS);
        List<Request> parts = List.of(Request.of("INCR", "older"));

        Nodes.applied(() -> client.transaction(parts));
        assertThat(client.transaction(new Lock("{older}lock", 1), parts)).isInstanceOf(Outcome.NotApplied.class);
        assertThat(sends).noneMatch(sent -> sent.contains("ONCE") || sent.contains("FENCED"));
    }

    @Test
    void aWriteWithItsOwnTokenIsLeftAlone() {
        QuorateClient client = client("mine", TIMEOUT, error("UNCERTAIN who knows"));
        Request request = Request.of("ONCE", "order-17", "INCR", "mine");

        assertThat(client.write(request)).isInstanceOf(Outcome.Uncertain.class);
        assertThat(Nodes.applied(() -> client.write(request)).number()).isEqualTo(1);
        assertThat(Nodes.applied(() -> client.write(request)).number()).isEqualTo(1);
    }

    @Test
    void aHarmlessWriteIsRepeatedPastRefusalsAndDoubts() {
        QuorateClient client =
                client("harmless", TIMEOUT, error("TRYAGAIN later"), error("CLUSTERDOWN no leader"), Proxy.CUT);
        Request request = Request.of("ONCE", "own-token", "SET", "harmless", 7);

        assertThat(client.repeat(() -> client.write(request))).isInstanceOf(Outcome.Applied.class);
        assertThat(nodes.client.read("GET", "harmless").number()).isEqualTo(7);
    }

    @Test
    void repetitionEndsAtALastingRefusalAndKeepsItsDoubt() {
        var lasting = new Outcome.NotApplied("WRONGTYPE", false);
        var passing = new Outcome.NotApplied("TRYAGAIN", true);

        assertThat(nodes.client.repeat(List.of(passing, lasting).iterator()::next))
                .isEqualTo(lasting);
        assertThat(nodes.client.repeat(
                        List.of(new Outcome.Uncertain("cut"), passing, lasting).iterator()::next))
                .isEqualTo(new Outcome.Uncertain("cut; on a retry: WRONGTYPE"));
    }

    @Test
    void repetitionEndsAtAnInterrupt() {
        var passing = new Outcome.NotApplied("TRYAGAIN", true);

        Thread.currentThread().interrupt();
        Outcome outcome = nodes.client.repeat(() -> passing);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(outcome).isEqualTo(passing);
    }

    @Test
    void aMissingTableIsCreatedPastCollisionsAndALostReply() {
        QuorateClient client = client(
                "CREATE",
                TIMEOUT,
                error("ERR another table is being defined: try again"),
                error("ERR another table was dropped since this request: send it again"),
                error("TRYAGAIN later"),
                Proxy.CUT);

        assertThat(client.tables().createIfMissing("missing")).isInstanceOf(Outcome.Applied.class);
        assertThat(client.tables().createIfMissing("missing")).isInstanceOf(Outcome.Applied.class);
        assertThat(client.tables().list()).contains("missing");
        assertThat(client.tables().createIfMissing("odd", "n=many")).isInstanceOf(Outcome.NotApplied.class);
    }

    @Test
    void newConnectionsDoNotBeginAtAnAddressThatHasJustFailed() {
        var lost = new Proxy(nodes.cluster.port(0), sent -> {
            sends.add(sent);
            return error("LOADING Quorate is loading");
        });
        opened.add(lost);
        try (var client = QuorateClient.connect(lost.address() + "," + nodes.address(0))) {
            sends.clear();
            for (int i = 0; i < 5; i++) Nodes.write(client, List.of(Request.of("SET", "spared", i)));
        }

        // The client's memory may end meanwhile.
        assertThat(sendsOf("PING")).hasSizeLessThan(5);
    }

    private List<String> sendsOf(String text) {
        return sends.stream().filter(sent -> sent.contains(text)).toList();
    }

    private static Proxy.Fate error(String error) {
        return new Proxy.Fate.Answer("-" + error + "\r\n");
    }

    /// A client whose first sends with a text have these fates.
    private QuorateClient client(String text, Duration timeout, Proxy.Fate... first) {
        Queue<Proxy.Fate> fates = new ConcurrentLinkedQueue<>(List.of(first));
        return client(timeout, sent -> sent.contains(text) && !fates.isEmpty() ? fates.remove() : Proxy.PASS);
    }

    private QuorateClient client(Duration timeout, Function<String, Proxy.Fate> fates) {
        var proxy = new Proxy(nodes.cluster.port(0), sent -> {
            sends.add(sent);
            return fates.apply(sent);
        });
        opened.add(proxy);
        // Without a session each send is one request, so one error answers it.
        var client = Nodes.connect(
                ClientSettings.of(proxy.address()).withTimeout(timeout).withSession(false));
        opened.add(client);
        return client;
    }
}
