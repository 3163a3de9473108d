package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests in a cluster whose nodes are all upgraded, but which is still at the first level.
class FirstUsesTest {
    private final MixedTables tables = new MixedTables();
    private final ShardCluster cluster = new ShardCluster(Rules.ALL, _ -> tables).lead(1, 1);

    @BeforeEach
    void write() {
        tables.level = FeatureLevel.FIRST;
        assertThat(answer("SET text a")).isEqualTo("OK");
        assertThat(answer("HSET hash f v")).isEqualTo("1");
    }

    private String answer(String line) {
        ClusterNode.Session session = cluster.node(1).connectPlain().say(line);
        cluster.rest();
        return session.lastHeard();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ONCE token INCR text",
                "FENCED {text}lock 1 SET text b",
                "LOCK lock never",
                "UNLOCK lock 1",
                "RENEW lock 1 1000",
                "XADD text * a b",
                "XGROUP CREATE s g nonsense MKSTREAM",
                "MOVE text 99",
                "AT causal GET hash",
                "AT causal GET text"
            })
    void aRequestThatWritesNothingAsksForNoLevel(String line) {
        assertThat(answer(line)).doesNotStartWith("TRYAGAIN");
        assertThat(tables.askedLevel).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "ONCE token INCR n, 3",
        "LOCK lock 1000, 3",
        "XADD s 1-1 a b, 1",
        "HEXPIRE hash 100 FIELDS 1 f, 1",
        "SELECT 1, 1"
    })
    void theRequestThatRaisesTheClusterIsCarriedOut(String line, int level) {
        ClusterNode.Session session = cluster.node(1).connectPlain().say(line).say("EXISTS none");
        cluster.rest(Duration.ofMillis(200));
        assertThat(session.heard()).isEmpty();
        assertThat(tables.askedLevel).isEqualTo(level);
        tables.level = level;
        cluster.rest();
        assertThat(session.heard()).hasSize(2).endsWith("0").noneMatch(reply -> reply.matches("(TRYAGAIN|ERR).*"));
    }

    @ParameterizedTest
    @CsvSource({"ONCE token INCR n, 0", "XADD n * a b, 0", "ONCE token INCR n, 3", "XADD n * a b, 3"})
    void nothingIsWrittenWhileANodeIsOlderOrMissing(String line, int knownLevel) {
        tables.knownLevel = knownLevel;
        assertThat(answer(line)).startsWith("TRYAGAIN the cluster has no");
        assertThat(answer("EXISTS n")).isEqualTo("0");
    }

    @Test
    void aCausalReadNeedsOnlyThatAllNodesKnowIt() {
        assertThat(answer("AT causal GET text")).isEqualTo("a");
        tables.knownLevel = FeatureLevel.FIRST;
        assertThat(answer("AT causal GET text")).startsWith("TRYAGAIN the cluster has no causal reads");
    }

    @Test
    void aRequestWaitsAlthoughAnotherFeatureWasWaitedForJustNow() {
        assertThat(answer("XADD s * a b")).startsWith("TRYAGAIN");
        ClusterNode.Session session = cluster.node(1).connectPlain().say("ONCE token INCR n");
        tables.level = FeatureLevel.KEPT_ROWS;
        cluster.rest();
        assertThat(session.heard()).containsExactly("1");
    }
}
