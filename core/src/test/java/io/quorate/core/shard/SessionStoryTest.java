package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.SessionMark;
import io.quorate.core.shard.session.SessionToken;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients that read what their sessions have written and seen. Keys `a` and `b` lie in different partitions.
class SessionStoryTest {
    /// A key outside the partition of `fast:k`.
    private static final String KEY_APART = "a";

    private ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    private ClusterNode.Session at(long node) {
        return cluster.node(node).connectPlain();
    }

    /// The last reply to some requests, once all is at rest.
    private String ask(ClusterNode.Session client, String... lines) {
        int count = client.heard().size() + lines.length;
        client.say(lines);
        cluster.settle();
        for (int i = 0; i < 300 && client.heard().size() < count; i++) cluster.rest(Duration.ofMillis(50));
        assertThat(client.heard()).hasSize(count);
        return client.lastHeard();
    }

    private void given(String... lines) {
        ask(at(1), lines);
        cluster.rest();
        for (long id = 1; id <= 3; id++) cluster.node(id).mark(cluster.node(1));
    }

    /// Has a client write while node 2 hears nothing.
    ///
    /// @return its token
    private String behindTheBackOfTwo(String... lines) {
        cluster.isolate(2);
        var writer = at(1);
        ask(writer, lines);
        return ask(writer, "SESSION");
    }

    /// Has node 1 acknowledge a write alone, and lose it in a failover.
    private ClusterNode.Session writerWhoseWriteIsCutOff() {
        given("SET fast:k old");
        cluster.isolate(1);
        var writer = at(1);
        assertThat(ask(writer, "SET fast:k lost")).isEqualTo("OK");
        cluster.lead(2, 2);
        cluster.heal();
        cluster.hand(2, 2).rest();
        return writer;
    }

    // ---- Copies ----

    @Test
    void aFollowerThatHasTheSessionAnswersAlone() {
        String token = ask(at(1), "SET a 1", "SET b 2", "SESSION");
        given("SET c 3");
        cluster.isolate(2);
        var reader = at(2).say("AFTER " + token + " GET a", "RECEIPT");
        assertThat(reader.heard().getFirst()).isEqualTo("1");
        assertThat(reader.lastHeard()).contains("level=causal", "answered-by=n2");
        assertThat(ask(reader, "AT causal MGET a b")).isEqualTo("[1, 2]");
    }

    @Test
    void aKeyThatASessionHasSeenExpiredDoesNotComeBack() {
        given("SET a old PX 60000");
        cluster.node(2).env.jumpWall(Duration.ofMinutes(2));
        var reader = at(2);
        String first = ask(reader, "AT causal GET a");
        String token = ask(reader, "SESSION");
        assertThat(ask(at(3), "AFTER " + token + " GET a")).isEqualTo(first);
    }

    @Test
    void aFollowerThatIsBehindNeverShowsTheOldValue() {
        given("SET a old", "SET b old");
        String token = behindTheBackOfTwo("SET a new", "SET b new");
        assertThat(ask(at(2), "AT eventual GET a")).isEqualTo("old");
        assertThat(ask(at(2), "AFTER " + token + " GET a")).startsWith("TRYAGAIN ");
        assertThat(ask(at(2), "AFTER " + token + " AT eventual MGET a b")).startsWith("TRYAGAIN ");
        assertThat(ask(at(2), "SESSION " + token, "CONSISTENCY causal", "GET b"))
                .startsWith("TRYAGAIN ");
    }

    @Test
    void aFollowerThatIsBehindAsksTheLeaderAlsoOnTheDirectPort() {
        given("SET a old");
        String token = behindTheBackOfTwo("SET a new");
        cluster.heal();
        var reader = cluster.node(2).connect().say("AFTER " + token + " GET a", "RECEIPT");
        assertThat(reader.heard()).isEmpty();
        cluster.node(2).env.advance(Duration.ofNanos(CausalRequests.CATCH_UP_NANOS));
        cluster.settle();
        assertThat(reader.heard().getFirst()).isEqualTo("new");
        assertThat(reader.lastHeard()).contains("level=causal", "answered-by=n1");
    }

    @Test
    void aPipelineReadsItsOwnWritesAndNoLaterOnes() {
        given("SET a 0", "SET b 0");
        var client = at(2);
        ask(client, "CONSISTENCY causal", "SET a 1", "GET a", "DEL a b", "MGET a b", "SET b 3", "GET b");
        assertThat(client.heard()).containsExactly("OK", "OK", "1", "2", "[nil, nil]", "OK", "3");
    }

    @Test
    void aTokenHasWhatWasReadAndTheTokensThatWereUsed() {
        given("SET a old", "SET b old");
        String first = behindTheBackOfTwo("SET a new");
        String ofReader = ask(at(1), "AT eventual MGET a b", "SESSION");
        String ofWriter = ask(at(3), "AFTER " + first + " SET b new", "SESSION");
        assertThat(ask(at(2), "AFTER " + ofReader + " GET a")).startsWith("TRYAGAIN ");
        assertThat(ask(at(2), "AFTER " + ofWriter + " GET a")).startsWith("TRYAGAIN ");
    }

    @Test
    void tokensAreJoinedByDotsOrMergedBySession() {
        String one = ask(at(1), "SET a 1", "SESSION");
        String other = ask(at(1), "SET b 1", "SESSION");
        String both = ask(at(2), "SESSION " + one + " " + other);
        assertThat(both).matches("[A-Za-z0-9_-]+").isNotIn(one, other);
        assertThat(ask(at(3), "SESSION " + other + "." + one)).isEqualTo(both);
        assertThat(ask(at(3), "SESSION " + both, "SESSION RESET")).isEqualTo(ask(at(1), "SESSION"));
    }

    @Test
    void aDeposedLeaderDoesNotAnswerASessionOfItsSuccessor() {
        given("SET a old");
        cluster.isolate(1);
        cluster.lead(1, 2, 2).lead(2, 2, 2);
        String token = ask(at(2), "SET a new", "SESSION");
        assertThat(ask(at(1), "AFTER " + token + " GET a")).startsWith("TRYAGAIN ");
    }

    // ---- Writes that a failover has cut off ----

    @Test
    void aTokenThatWasCutOffIsAnErrorOnEveryNodeAtOnce() {
        String token = ask(writerWhoseWriteIsCutOff(), "SESSION");
        for (long id = 1; id <= 3; id++) {
            var client = at(id).say("AFTER " + token + " GET fast:k", "AFTER " + token + " SET fast:k next");
            cluster.settle();
            assertThat(client.heard()).hasSize(2).allMatch(reply -> reply.startsWith("SESSIONLOST "));
            assertThat(ask(client, "MULTI", "SET fast:k next", "AFTER " + token + " EXEC"))
                    .startsWith("SESSIONLOST ");
            assertThat(ask(client, "AT causal GET fast:k")).isEqualTo("old");
        }
    }

    @Test
    void aLaterWriteDoesNotHideTheLossAndTheConnectionIsToldOnce() {
        var writer = writerWhoseWriteIsCutOff();
        assertThat(ask(writer, "SET fast:k{fast:k} 1", "SET fast:k{fast:k} 2")).isEqualTo("OK");
        assertThat(ask(writer, "AT causal GET fast:k")).startsWith("SESSIONLOST ");
        assertThat(ask(writer, "AT causal GET fast:k")).isEqualTo("old");
        assertThat(ask(at(3), "AFTER " + ask(writer, "SESSION") + " GET fast:k{fast:k}"))
                .isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET fast:k", "MGET fast:k a"})
    void aLostWriteThatIsShownBehindTheErrorStaysInTheSession(String read) {
        given("SET fast:k old");
        cluster.isolate(1);
        var client = at(1);
        ask(client, "SET fast:k lost");
        cluster.lead(2, 2);
        String ofSuccessor = ask(at(2), "SET fast:k new", "SESSION");
        client.say("AFTER " + ofSuccessor + " GET fast:k", "AT eventual " + read, "SESSION");
        cluster.settle();
        cluster.heal();
        cluster.hand(2, 2).rest(Duration.ofSeconds(1));
        assertThat(client.heard()).hasSize(4);
        assertThat(client.heard().get(1)).startsWith("SESSIONLOST ");
        assertThat(client.heard().get(2)).contains("lost");

        assertThat(ask(at(3), "AFTER " + client.lastHeard() + " GET fast:k")).startsWith("SESSIONLOST ");
        assertThat(ask(client, "AT causal GET fast:k")).startsWith("SESSIONLOST ");
        assertThat(ask(client, "AT causal GET fast:k")).isEqualTo("new");
    }

    @Test
    void aLostTokenThatIsAddedBehindTheErrorStaysInTheSession() {
        String after = "AFTER " + ask(writerWhoseWriteIsCutOff(), "SESSION");
        var client = at(2);
        ask(client, "AT linearizable GET " + KEY_APART, after + " GET fast:k", after + " GET " + KEY_APART);
        assertThat(client.heard().get(1)).startsWith("SESSIONLOST ");
        assertThat(client.heard().get(2)).isEqualTo("nil");
        assertThat(ask(client, "AT causal GET fast:k")).startsWith("SESSIONLOST ");
        assertThat(ask(client, "AT causal GET fast:k")).isEqualTo("old");
    }

    @Test
    void withoutTheRuleAnErrorHidesTheLossFromLaterRequests() {
        cluster = new ShardCluster(Rules.without(Rule.LOSS_SPARES_LATER_REQUESTS)).lead(1, 1);
        assertThatThrownBy(this::aLostTokenThatIsAddedBehindTheErrorStaysInTheSession)
                .hasMessageContainingAll("\"old\"", "to start with", "SESSIONLOST");
    }

    @Test
    void theLastOfSeveralErrorsInLineEndsTheLoss() {
        String read = "AFTER " + ask(writerWhoseWriteIsCutOff(), "SESSION") + " GET fast:k";
        var client = at(2);
        String token = ask(client, "AT linearizable GET " + KEY_APART, read, read, read, "SESSION");
        assertThat(client.heard().subList(1, 4)).allMatch(reply -> reply.startsWith("SESSIONLOST "));
        assertThat(ask(at(2), "AFTER " + token + " GET fast:k")).isEqualTo("old");
    }

    @Test
    void aTokenBetweenTwoErrorsInLineIsSound() {
        String read = "AFTER " + ask(writerWhoseWriteIsCutOff(), "SESSION") + " GET fast:k";
        var client = at(2);
        ask(client, "AT linearizable GET " + KEY_APART, read, "SESSION", read, "SESSION");
        assertThat(ask(at(2), "AFTER " + client.heard().get(2) + " GET fast:k")).isEqualTo("old");
        assertThat(ask(at(2), "AFTER " + client.heard().get(4) + " GET fast:k")).isEqualTo("old");
    }

    @Test
    void anErrorInLineEndsTheLossOfAnOlderToken() {
        given("SET fast:k old");
        cluster.isolate(1);
        var writer = at(1);
        String older = ask(writer, "SET fast:k lost", "SESSION");
        String newer = ask(writer, "SET fast:k lost-too", "SESSION");
        cluster.lead(2, 2);
        ask(at(2), "SET fast:k new");
        cluster.heal();
        cluster.hand(2, 2).rest(Duration.ofSeconds(1));
        var client = at(2);
        String token = ask(
                client,
                "AT linearizable GET " + KEY_APART,
                "AFTER " + newer + " GET fast:k",
                "AFTER " + older + " GET fast:k",
                "SESSION");
        assertThat(client.heard().subList(1, 3)).allMatch(reply -> reply.startsWith("SESSIONLOST "));
        assertThat(ask(at(2), "AFTER " + token + " GET fast:k")).isEqualTo("new");
    }

    @Test
    void resetForgetsTheTokensOfEarlierCommandsInLine() {
        String after = "AFTER " + ask(writerWhoseWriteIsCutOff(), "SESSION");
        var client = at(2).say("AT linearizable GET " + KEY_APART, after + " GET fast:k", after + " GET " + KEY_APART);
        cluster.node(2).shard.reset(client.connection);
        cluster.settle();
        assertThat(client.heard()).hasSize(3).element(1).asString().startsWith("SESSIONLOST ");
        assertThat(ask(client, "AT causal GET fast:k")).isEqualTo("old");
    }

    @Test
    void aSessionOutlivesAnyNumberOfFailoversThatCutNothing() {
        var writer = at(3);
        for (int epoch = 2; epoch < 4 + SessionMark.POINTS_MAX; epoch++) {
            ask(writer, "SET fast:k " + epoch);
            cluster.lead(epoch, 1 + epoch % 2).rest(Duration.ofMillis(100));
        }
        assertThat(ask(writer, "AT causal GET fast:k")).isEqualTo("7");
    }

    // ---- Refusals ----

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AFTER nonsense GET a              | ERR invalid session token
        AFTER TOKENx GET a                | ERR invalid session token
        AFTER TOKEN. GET a                | ERR invalid session token
        SESSION TOKEN AAAA                | ERR invalid session token
        AFTER TOKEN                       | ERR wrong number of arguments for 'after' command
        AFTER TOKEN AFTER TOKEN GET a     | ERR AFTER is given twice
        AFTER TOKEN DBSIZE                | ERR 'dbsize' names no key, so AFTER has no meaning for it
        """)
    void aMistakeIsRefusedInWords(String line, String reply) {
        String token = ask(at(1), "SET a 1", "SESSION");
        assertThat(ask(at(2), line.replace("TOKEN", token))).startsWith(reply);
    }

    @Test
    void aHugeTokenIsRefusedUnread() {
        assertThat(ask(at(1), "AFTER " + "A".repeat(SessionToken.BYTES_MAX + 1) + " GET a"))
                .startsWith("ERR invalid session token: it has 1048577 bytes");
    }

    @Test
    void aTransactionTakesItsTokenBeforeExec() {
        String token = ask(at(1), "SET a 1", "SESSION");
        assertThat(ask(at(2), "MULTI", "AFTER " + token + " GET a")).startsWith("ERR AFTER inside MULTI");
        assertThat(ask(at(2), "MULTI", "GET a", "AFTER " + token + " EXEC")).isEqualTo("[1]");
    }

    @Test
    void aTableWithoutLeadersRefusesSessions() {
        var mixed =
                new ShardCluster(Rules.ALL, _ -> new MixedTables()).lead(1, 1).seat();
        var client = mixed.node(1).connectPlain();
        String token = client.say("SESSION").lastHeard();
        client.say("AT causal GET lww:k", "AFTER " + token + " SET lww:k v", "AFTER " + token + " MGET a lww:k");
        client.say("CONSISTENCY causal", "GET lww:k");
        assertThat(client.heard())
                .filteredOn(reply -> reply.startsWith("ERR table 'lww' has no leaders, and causal reads"))
                .hasSize(4);
    }

    // ---- A single node ----

    private static String ask(Node node, String line) {
        Node.Session client = node.connect().say(line).say("SESSION");
        node.rest();
        return String.join(" ", client.heard());
    }

    @Test
    void aSingleNodeHonoursItsOwnTokensAndNoOthers() {
        Node node = Node.serving();
        String token = ask(node, "SET a 1").substring("OK ".length());
        assertThat(ask(node, "AFTER " + token + " GET a")).isEqualTo("1 " + token);
        assertThat(ask(node, "AT causal GET a")).startsWith("1 ");
        assertThat(ask(Node.serving(), "AFTER " + token + " GET a")).startsWith("SESSIONLOST the token names writes");
        assertThat(ask(at(1), "AFTER " + token + " GET a")).startsWith("SESSIONLOST the token was made by another");
        String ofCluster = ask(at(1), "SET a 1", "SESSION");
        assertThat(ask(node, "SESSION " + ofCluster)).startsWith("SESSIONLOST the token was made by another");
    }
}
