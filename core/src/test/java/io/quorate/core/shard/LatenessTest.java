package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.table.Definition;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// `LATENESS` on a single node, which reads two rows in a turn. The clock begins at 2023-11-14T22:13:20Z.
class LatenessTest {
    private static final String JSON = "{\"at\":\"2023-11-13\"}";

    /// No write waits for room, so each arrives when it is sent.
    private Node node =
            Node.serving(new ShardConfig(ShardConfig.Durability.FSYNC, 0, 1 << 20, 1 << 20, Duration.ofSeconds(1)));

    @BeforeEach
    void aTable() {
        node.tables.define(new Definition.Created(TableOptions.created("t", List.of())), _ -> {});
        node.rest();
    }

    private String answer(String line) {
        Node.Session session = node.connect().say(line);
        node.rest();
        return session.lastHeard();
    }

    private List<String> values(String name) {
        return Pattern.compile("(?<=" + name + "=)\\w+")
                .matcher(answer("LATENESS t at"))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /// Makes `t:large` a hash with a row for each field, and `t:long` a string in blocks.
    private void givenLargeValues() {
        node.given("HSET t:large at 2023-11-13 text " + "x".repeat(2_100));
        node.given("SET t:long " + JSON, "SETRANGE t:long 5000 x");
    }

    @Test
    void hashesObjectsAndEntriesAreAsLateAsTheirWrites() {
        long now = node.env.wallMillis();
        node.given(
                "HSET t:hash at " + (now - 10),
                "SET t:json {\"at\":" + (now - 20) + "}",
                "XADD t:stream * at " + (now - 30),
                "XADD t:stream * other 1",
                "SET t:text v",
                "SADD t:set at",
                "HSET t:bad at soon",
                "HSET other at 1",
                "HSET tt:1 at 1");
        assertThat(answer("LATENESS t at"))
                .matches("rows=7 p50-ms=20 p99-ms=30 max-ms=30 without-event-time=4 without-arrival=0 days=\\["
                        + "day=2023-11-14 rows=3 p50-ms=20 p99-ms=30 max-ms=30 last-arrival-ms=" + now
                        + " digest=[0-9a-f]{16}]");
    }

    @Test
    void withoutAFieldTheIdsOfEntriesAreTheEvents() {
        long now = node.env.wallMillis();
        Node.Session client = node.connect();
        for (int i = 7; i >= 1; i--) client.say("XADD t:a " + (now - i) + " f v");
        client.say("XADD t:b * f v").say("XTRIM t:a MAXLEN 5").say("HSET t:hash at 1");
        node.rest();
        assertThat(answer("LATENESS t")).startsWith("rows=7 p50-ms=2 p99-ms=5 max-ms=5 without-event-time=1 without-");
        assertThat(answer("XRANGE t:b - +")).isEqualTo("[[" + now + "-0, [f, v]]]");
    }

    @Test
    void aChangeOfADeadlineIsNoArrival() {
        node.given("HSET t:hash at 2023-11-13 f v", "SET t:json " + JSON);
        givenLargeValues();
        String before = answer("LATENESS t at");
        assertThat(before).startsWith("rows=4 ").contains("without-event-time=0 without-arrival=0");
        for (String key : List.of("t:hash", "t:json", "t:large", "t:long")) {
            node.given("EXPIRE " + key + " 1000", "PERSIST " + key, "GETEX " + key + " EX 1000");
            node.given("HEXPIRE " + key + " 1000 FIELDS 1 at", "HPERSIST " + key + " FIELDS 1 at");
        }
        assertThat(answer("LATENESS t at")).isEqualTo(before);
        assertThat(answer("GET t:json")).isEqualTo(JSON);
        assertThat(answer("STRLEN t:json")).isEqualTo(String.valueOf(JSON.length()));
    }

    @Test
    void whatExpiresChangesTheDigestButIsNoArrival() {
        node.given("HSET t:hash at 2023-11-13 f v", "HEXPIRE t:hash 100 FIELDS 1 f", "SET t:json " + JSON + " EX 200");
        List<String> arrival = values("last-arrival-ms");
        List<String> digest = values("digest");
        node.env.advance(Duration.ofSeconds(100));
        assertThat(values("digest")).isNotEqualTo(digest);
        assertThat(values("last-arrival-ms")).isEqualTo(arrival);
        node.env.advance(Duration.ofSeconds(100));
        assertThat(values("rows")).containsExactly("1", "1");
    }

    @Test
    void eachChangeShowsInTheDigestOfItsDayAlone() {
        node.given("HSET t:other at 2023-11-14", "HSET t:hash at 2023-11-13 f v", "XADD t:stream 1-1 at 2023-11-13");
        givenLargeValues();
        for (String change : List.of(
                "HSET t:hash f w",
                "HDEL t:hash f",
                "HSET t:large text " + "y".repeat(2_100),
                "SETRANGE t:long 5000 y",
                "SET t:json " + JSON,
                "RENAME t:json t:renamed",
                "XADD t:stream 1-2 at 2023-11-13",
                "XDEL t:stream 1-1",
                "DEL t:hash")) {
            List<String> before = values("digest");
            node.given(change);
            List<String> after = values("digest");
            assertThat(after).hasSize(2).endsWith(before.getLast());
            assertThat(after.getFirst()).as(change).isNotEqualTo(before.getFirst());
        }
    }

    @Test
    void anEntryThatWasWrittenOutsideTheTableHasNoArrival() {
        node.given("XADD stream 1-1 at 2023-11-13", "RENAME stream t:stream");
        assertThat(answer("LATENESS t at")).contains("without-arrival=1 days=[day=2023-11-13 rows=1 ");
    }

    @Test
    void arrivalsSurviveARestart() {
        node.given("HSET t:hash at 2023-11-13", "XADD t:stream * at 2023-11-13");
        String before = answer("LATENESS t at");
        node = node.afterPowerCut().start().rest();
        assertThat(answer("LATENESS t at")).isEqualTo(before);
    }

    @Test
    void aWalkRunsBesideAnotherCommandOfManyTurns() {
        for (int i = 0; i < 40; i++) node.given("SELECT 1", "SET k" + i + " v");
        node.given("MSET t:a 1 t:b 1 t:c 1");
        Node.Session lister = node.connect().say("SELECT 1").say("KEYS k7");
        Node.Session walker = node.connect().say("LATENESS t");
        walker.talker.onReply(_ -> assertThat(lister.heard()).containsExactly("OK"));
        node.rest();
        assertThat(lister.lastHeard()).isEqualTo("[k7]");
        assertThat(walker.lastHeard()).startsWith("rows=3 ");
    }

    @Test
    void whatCannotBeAnsweredIsRefusedWithTheReason() {
        assertThat(answer("LATENESS nothing")).startsWith("ERR there is no table 'nothing'");
        assertThat(answer("LATENESS t:x")).startsWith("ERR there is no table 't:x'");
        assertThat(answer("LATENESS default")).startsWith("ERR table 'default' keeps no times of arrival");
        assertThat(answer("LATENESS t FROM x")).startsWith("ERR wrong number of arguments");
    }
}
