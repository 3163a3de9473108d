package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.membership.PeerClocks;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Stamps with `commit-wait=7ms`. Node 2 leads the partition of `b`, and node 3 that of `a`.
class CommitWaitStoryTest {
    private static final Pattern STAMP = Pattern.compile("stamp=(\\d+)");
    private static final List<String> WRITES = List.of("INCR a", "INCR b", "MSET a 1 b 1");

    private ShardCluster cluster = led(Rules.ALL);

    private static ShardCluster led(Rules rules) {
        return new ShardCluster(rules, _ -> SpanningMap.with("commit-wait=7ms"))
                .lead(1, 1, 2)
                .lead(2, 1, 3);
    }

    private void passAMillisecond() {
        for (long id = 1; id <= 3; id++) cluster.node(id).env.advance(Duration.ofMillis(1));
        cluster.settle();
    }

    /// Returns the reply as soon as it has come.
    private String ask(long node, String line) {
        ClusterNode.Session session = cluster.node(node).connectPlain().say(line);
        cluster.settle();
        for (int i = 0; i < 100 && session.heard().isEmpty(); i++) passAMillisecond();
        return session.lastHeard();
    }

    private static long stampIn(String reply) {
        Matcher found = STAMP.matcher(reply);
        assertThat(found.find()).as(reply).isTrue();
        return Long.parseLong(found.group(1));
    }

    private void setClocks(long seed) {
        var random = new SplittableRandom(seed);
        for (long id = 1; id <= 3; id++) cluster.node(id).env.jumpWall(Duration.ofMillis(7L * random.nextInt(-1, 2)));
        cluster.rest(Duration.ofMillis(50));
    }

    /// True if writes that follow each other through any nodes have growing stamps, with any clocks within the bound.
    private boolean areInOrder(Rules rules) {
        for (long seed = 1; seed <= 20; seed++) {
            cluster = led(rules);
            setClocks(seed);
            var random = new SplittableRandom(seed);
            long last = 0;
            for (int i = 0; i < 20; i++) {
                long stamp =
                        stampIn(ask(random.nextInt(1, 4), "WITHRECEIPT " + WRITES.get(random.nextInt(WRITES.size()))));
                if (stamp <= last) return false;
                last = stamp;
            }
        }
        return true;
    }

    @Test
    void aLaterWriteHasTheHigherStamp() {
        assertThat(areInOrder(Rules.ALL)).isTrue();
        assertThat(areInOrder(Rules.without(Rule.REPLY_AWAITS_STAMP))).isFalse();
    }

    @Test
    void aWriteThatFollowsAReadHasAHigherStampThanWhatWasRead() {
        for (String write : List.of("SET b new", "MSET a new b new")) {
            for (String read : List.of("GET b", "AT eventual GET b", "GET a")) {
                if (read.endsWith("a") && !write.startsWith("MSET")) continue;
                cluster = led(Rules.ALL);
                cluster.node(2).env.jumpWall(Duration.ofMillis(7));
                cluster.node(3).env.jumpWall(Duration.ofMillis(-7));
                ClusterNode.Session writer = cluster.node(2).connectPlain().say("WITHRECEIPT " + write);
                for (int i = 0; i < 1_000 && !ask(3, read).equals("new"); i++) passAMillisecond();
                long effect = stampIn(ask(3, "WITHRECEIPT SET a effect"));
                assertThat(effect).as("%s, %s", write, read).isGreaterThan(stampIn(writer.lastHeard()));
            }
        }
    }

    @Test
    void aFailedStoreDoesNotShortenTheWait() {
        ClusterNode leader = cluster.node(2);
        ClusterNode.Session writer = leader.connectPlain().say("SET b 1");
        cluster.settle();
        leader.store.failWhen(_ -> true);
        leader.shard.checkpoint(_ -> {});
        cluster.settle();
        assertThat(leader.connectPlain().say("SET b 2").lastHeard()).contains("has stopped");
        assertThat(writer.heard()).isEmpty();

        for (int i = 0; i < 15; i++) passAMillisecond();
        assertThat(writer.heard()).containsExactly("OK");
    }

    /// Has node 2 measure a clock that is so far ahead of its own, give or take a millisecond.
    private void measure(long aheadMillis) {
        measure(0, aheadMillis);
    }

    /// Has node 2 measure its own wall clock and another, each so far ahead of its time.
    private void measure(long ownMillis, long otherMillis) {
        List<PeerClocks.Span> clocks = List.of(clockAhead(ownMillis), clockAhead(otherMillis));
        cluster.node(2).shard.commitWait().measureWith(() -> clocks);
    }

    private PeerClocks.Span clockAhead(long millis) {
        HandEnv env = cluster.node(2).env;
        long micros = (env.wallMillis() + millis) * 1_000 - env.monotonicNanos() / 1_000;
        return new PeerClocks.Span(micros - 1_000, micros + 1_000);
    }

    /// A starting node takes its time from heartbeats, which may be late.
    @Test
    void rightClocksAreNotBlamedWhileTheTimeOfANodeIsBehindThem() {
        measure(630, 625);
        for (String write : List.of("SET b 1", "MSET a 1 b 1"))
            assertThat(ask(1, write))
                    .contains("TRYAGAIN", "nothing was written")
                    .doesNotContain("MISCONF");
        assertThat(ask(1, "EXISTS a b")).isEqualTo("0");

        measure(630, 600);
        assertThat(ask(1, "SET b 1")).contains("MISCONF");
        measure(0, -5);
        assertThat(ask(1, "SET b 1")).isEqualTo("OK");
    }

    @Test
    void writesAreRefusedWhileMeasurementsContradictTheBound() {
        for (long ahead : List.of(30L, -30L)) {
            measure(ahead);
            assertThat(ask(1, "SET b 1")).contains("MISCONF", "commit-wait=7ms", "nothing was written");
            assertThat(ask(1, "MSET a 1 b 1")).contains("MISCONF", "commit-wait=7ms");
            assertThat(ask(1, "EXISTS a b")).isEqualTo("0");
        }
        measure(14);
        assertThat(ask(1, "MSET a 1 b 1")).isEqualTo("OK");

        cluster = led(Rules.without(Rule.CONTRADICTED_BOUND_REFUSES));
        measure(30);
        assertThat(ask(1, "SET b 1")).isEqualTo("OK");
    }

    @Test
    void writesAreRefusedUntilTheClockHasCaughtUpWithItsPartition() {
        ask(1, "SET b 1");
        cluster.node(2).env.jumpWall(Duration.ofSeconds(-1));
        assertThat(ask(1, "SET b 2")).contains("MISCONF");
        assertThat(ask(1, "GET b")).isEqualTo("1");
        cluster.rest();
        assertThat(ask(1, "SET b 2")).isEqualTo("OK");
    }

    @Test
    void theOptionIsStoredAndChecked() {
        Table table = SpanningMap.with("commit-wait=500us").table();
        var sink = new ByteSink(64);
        table.encode(sink);
        assertThat(Table.decode(new ByteSource(sink.toByteArray()))).isEqualTo(table);
        assertThat(TableOptions.of(table)).contains("commit-wait=500us");
        assertThat(TableOptions.altered(table, List.of("commit-wait=off")))
                .isEqualTo(SpanningMap.with().table());
        for (String wrong : List.of("7", "0ms", "501ms", "1s", "-1ms", "")) {
            assertThatThrownBy(() -> SpanningMap.with("commit-wait=" + wrong)).hasMessageContaining("at most 500ms");
        }
        assertThatThrownBy(() -> TableOptions.created("t", List.of("replication=quorum", "commit-wait=7ms")))
                .hasMessageContaining("replication=log");
    }
}
