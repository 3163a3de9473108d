package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.log.Assignment;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Values that are built in pieces over two partitions. Node 2 leads that of `b` and `c`, and node 3 that of `a` and
/// `d`. A piece has 100 elements.
class SpanningBuildStoryTest {
    private static final int OF_B = 1;
    private static final int OF_A = 2;
    private static final int COUNT = 1_500;
    private static final int ROUNDS_MAX = 2_000;

    private ShardCluster cluster = led(Rules.ALL);

    private static ShardCluster led(Rules rules) {
        return new ShardCluster(rules, _ -> SpanningMap.with()).lead(OF_B, 1, 2).lead(OF_A, 1, 3);
    }

    /// Rules under which a piece has 10 elements, and sets of more than 1,000 are read in pieces.
    private static Rules withSmallPieces() {
        return limited(Rules.ALL, 100, 10);
    }

    private static Rules limited(Rules rules, int from, int to) {
        return rules.with(new Rules.Injector() {
            @Override
            public boolean strikes(Fault fault) {
                return false;
            }

            @Override
            public int limit(int usual, int least) {
                return usual == from ? to : usual;
            }
        });
    }

    /// Rules under which a `MULTI` or a script builds in pieces from 100 elements on.
    private static Rules prebuilding(Rules rules) {
        return limited(rules, 50, 1);
    }

    private static String many(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(" "));
    }

    private void startWithASet(Rules rules) {
        cluster = led(rules);
        ask(1, "SADD b " + many(COUNT, i -> "m" + i), "SADD a old");
    }

    private List<String> ask(long node, String... lines) {
        ClusterNode.Session session = say(node, lines);
        for (int i = 0; i < 100 && session.heard().size() < lines.length; i++) cluster.rest(Duration.ofMillis(50));
        return session.heard();
    }

    private ClusterNode.Session say(long node, String... lines) {
        return cluster.node(node).connectPlain().say(lines);
    }

    private void pass(int rounds) {
        for (int i = 0; i < rounds; i++) {
            cluster.deliver();
            for (long id = 1; id <= 3; id++) cluster.work(id);
        }
    }

    /// Passes on rounds of messages, in little time.
    ///
    /// @return false if the condition never holds
    private boolean passUntil(BooleanSupplier isReached) {
        for (int i = 0; i < ROUNDS_MAX && !isReached.getAsBoolean(); i++) {
            for (long id = 1; id <= 3; id++) cluster.node(id).env.advance(Duration.ofMillis(1));
            pass(1);
        }
        return isReached.getAsBoolean();
    }

    private long endOfA() {
        return cluster.node(3).replica(OF_A).log().end().offset();
    }

    /// Begins a request that builds `a`, and lets it append two pieces.
    private ClusterNode.Session begin(String... lines) {
        long before = endOfA();
        ClusterNode.Session session = say(1, lines);
        assertThat(passUntil(() -> endOfA() >= before + 2)).isTrue();
        assertThat(session.heard()).hasSizeLessThan(lines.length);
        return session;
    }

    /// The number of members that a set really has.
    private int memberCount(long node, String key) {
        String members = ask(node, "SORT_RO " + key + " ALPHA").getFirst();
        return members.equals("[]") ? 0 : members.split(",", -1).length;
    }

    /// The rows of elements and of buried generations in both partitions, once the sweeps are done.
    private int rowCount(long node) {
        cluster.rest(Duration.ofSeconds(8));
        OrderedStore store = cluster.node(node).store;
        var scan = new Scan(
                RowKey.startOf(RowKey.ELEMENT_SPACE), RowKey.startOf(RowKey.BURIED_SPACE + 1), 100_000, Scan.KEYS);
        return IntStream.of(OF_A, OF_B)
                .map(partition -> Objects.requireNonNull(store.look(partition, scan))
                        .rows()
                        .size())
                .sum();
    }

    /// Runs a command with keys of both partitions and with keys of one, and compares the replies and the values.
    private void assertAsInOnePartition(String filling, String line, String reading) {
        List<List<String>> both = new ArrayList<>();
        for (String tag : List.of("", "{a}")) {
            cluster = led(line.startsWith("MULTI") ? prebuilding(Rules.ALL) : Rules.ALL);
            String all = String.join(";", filling, "SET @a old EX 100", line, reading, "EXISTS @b", "EXPIRETIME @a");
            both.add(ask(1, all.replace("@", tag).split(";", -1)));
        }
        assertThat(both.getFirst()).as(line).noneMatch(reply -> reply.matches("[A-Z]{3,} .*"));
        assertThat(both.getFirst()).as(line).isEqualTo(both.getLast());
    }

    @Test
    void everyTypeIsRenamedAndCopied() {
        String[][] types = {
            {"SADD @b " + many(COUNT, i -> "m" + i), "SORT @a ALPHA"},
            {"ZADD @b " + many(COUNT, i -> i % 7 + " m" + i), "ZRANGE @a 0 -1 WITHSCORES;ZRANK @a m700"},
            {"RPUSH @b " + many(COUNT, i -> "m" + i), "LRANGE @a 0 -1"},
            {
                "HSET @b " + many(COUNT, i -> "f" + i + " " + i) + ";HEXPIREAT @b 9000000000 FIELDS 2 f1 f900",
                "HLEN @a;HGET @a f1400;HEXPIRETIME @a FIELDS 3 f1 f2 f900"
            },
            {
                many(COUNT, i -> "XADD @b " + (i + 1) + "-0 f v;").replace("; ", ";")
                        + "XGROUP CREATE @b g 0;XTRIM @b MAXLEN 900",
                "XRANGE @a - +;XINFO GROUPS @a"
            },
            {"SETRANGE @b 900000 end;SETRANGE @b 0 " + "x".repeat(200_000), "STRLEN @a;BITCOUNT @a"}
        };
        for (String[] type : types) {
            assertAsInOnePartition(type[0] + ";EXPIREAT @b 8000000000", "RENAME @b @a", type[1]);
            assertAsInOnePartition(type[0], "COPY @b @a REPLACE", type[1]);
            assertAsInOnePartition(type[0], "MULTI;RENAME @b @d;RENAME @d @c;RENAME @c @a;EXEC", type[1]);
        }
    }

    @Test
    void everyCommandThatStoresHasTheResultOfOnePartition() {
        String sets = "SADD @b " + many(COUNT, i -> "m" + i) + ";SADD @d " + many(COUNT, i -> "m" + 2 * i);
        for (String name : List.of("SUNIONSTORE", "SINTERSTORE", "SDIFFSTORE"))
            assertAsInOnePartition(sets, name + " @a @b @d", "SORT @a ALPHA");
        assertAsInOnePartition(sets, "SDIFFSTORE @a @b @b", "EXISTS @a");
        assertAsInOnePartition(sets, "SUNIONSTORE @d @d @b @c;DEL @a", "SORT @d ALPHA");
        assertAsInOnePartition(sets, "SORT @b ALPHA DESC STORE @a", "LRANGE @a 0 -1");
        String sorted = sets + ";ZADD @c " + many(COUNT, i -> i % 9 + " m" + 3 * i);
        for (String line : List.of(
                "ZUNIONSTORE @a 3 @b @c @d WEIGHTS 1 2 3",
                "ZINTERSTORE @a 2 @c @d AGGREGATE MAX",
                "ZDIFFSTORE @a 2 @c @d",
                "ZRANGESTORE @a @c 10 -10 REV"))
            assertAsInOnePartition(sorted, line, "ZRANGE @a 0 -1 WITHSCORES;ZRANK @a m1203");
        assertAsInOnePartition(
                "GEOADD @b " + many(COUNT, i -> i / 1000.0 + " 0 m" + i),
                "GEOSEARCHSTORE @a @b FROMLONLAT 0 0 BYRADIUS 150 km STOREDIST",
                "ZRANGE @a 0 -1 WITHSCORES");
    }

    @Test
    void largeSetsAreCountedAndListedInPieces() {
        startWithASet(withSmallPieces());
        ask(1, "SADD d " + many(COUNT, i -> "m" + 2 * i), "SUNIONSTORE {b}d d");
        for (String line : List.of(
                "SINTERCARD 2 b @d",
                "SINTERCARD 2 b @d LIMIT 3",
                "ZINTERCARD 2 b @d LIMIT 700",
                "SUNION b @d",
                "SDIFF b @d",
                "ZINTER 2 b @d WEIGHTS 1 2 WITHSCORES"))
            assertThat(ask(1, line.replace("@", ""))).as(line).isEqualTo(ask(1, line.replace("@", "{b}")));

        List<ClusterNode.Session> counters = List.of(say(1, "SINTERCARD 2 b d"), say(3, "SINTERCARD 2 d b"));
        pass(40);
        ClusterNode.Session writer = say(2, "SREM b m0");
        pass(10);
        assertThat(writer.heard()).isEmpty();
        cluster.rest();
        assertThat(counters.stream().map(ClusterNode.Session::lastHeard)).containsExactlyInAnyOrder("750", "749");
    }

    @Test
    void aBuildSharesNoTransactionWithItsPipeline() {
        startWithASet(Rules.ALL);
        long before = endOfA();

        assertThat(ask(1, "INCR c", "INCR d", "INCR c", "INCR d", "RENAME b a", "SCARD a", "INCR c", "INCR d"))
                .containsExactly("1", "1", "2", "2", "OK", "" + COUNT, "3", "3");
        assertThat(endOfA()).as("a record for each piece").isGreaterThan(before + 10);
    }

    @Test
    void readersGoOnAndWritersWait() {
        startWithASet(Rules.ALL);
        ClusterNode.Session renamer = begin("RENAME b a");
        ClusterNode.Session reader = say(2, "SORT_RO a ALPHA", "SCARD b", "SINTERCARD 2 a b", "SET d free");
        List<ClusterNode.Session> writers = List.of(say(1, "SADD b late"), say(3, "SMOVE a c m7"));
        assertThat(passUntil(() -> reader.heard().size() == 4)).isTrue();

        assertThat(reader.heard()).containsExactly("[old]", "" + COUNT, "0", "OK");
        assertThat(renamer.heard()).isEmpty();
        assertThat(writers).allMatch(writer -> writer.heard().isEmpty());
        cluster.rest();
        assertThat(renamer.heard()).containsExactly("OK");
        assertThat(writers).allMatch(writer -> writer.lastHeard().equals("1"));
        assertThat(ask(1, "SORT_RO b ALPHA", "SORT_RO c ALPHA")).containsExactly("[late]", "[m7]");
        assertThat(rowCount(1)).isEqualTo(COUNT - 1);
    }

    @Test
    void writersWaitLongerThanForAHoldOrForAnAnswer() {
        startWithASet(withSmallPieces());
        cluster.node(1).hearsAll = true;
        ClusterNode.Session renamer = begin("RENAME b a");
        List<ClusterNode.Session> writers = List.of(say(2, "SMOVE a c m7"), say(1, "SADD b late"));
        Duration spent = Duration.ZERO;
        for (Duration step = Duration.ofMillis(150); renamer.heard().isEmpty(); spent = spent.plus(step)) {
            for (long id = 1; id <= 3; id++) cluster.node(id).env.advance(step);
            pass(1);
        }
        cluster.rest();

        assertThat(spent).isGreaterThan(RouteConfig.DEFAULT.answerWithin().plusSeconds(5));
        assertThat(renamer.heard()).containsExactly("OK");
        assertThat(writers.stream().flatMap(writer -> writer.heard().stream())).containsExactly("1", "1");
    }

    @Test
    void aWatchAndAWaiterSeeOnlyTheEnd() {
        ask(1, "RPUSH b " + many(COUNT, i -> "m" + i));
        ClusterNode.Session waiter = say(2, "BLPOP a 0");
        ClusterNode.Session watcher = say(2, "WATCH a");
        cluster.rest();
        begin("ONCE t RENAME b a");
        ClusterNode.Session early = say(2, "WATCH a", "MULTI", "EXISTS a", "EXEC");
        assertThat(passUntil(() -> early.heard().size() == 4)).isTrue();
        assertThat(early.lastHeard()).isEqualTo("[0]");
        cluster.rest();

        assertThat(waiter.heard()).containsExactly("[a, m0]");
        watcher.say("MULTI", "SET d 1", "EXEC", "EXISTS d");
        cluster.rest();
        assertThat(watcher.lastHeard()).isEqualTo("0");
        assertThat(ask(3, "ONCE t RENAME b a", "LLEN a")).containsExactly("OK", "" + (COUNT - 1));
    }

    private boolean endsBesideASteadyWriter(Rules rules) {
        startWithASet(rules);
        ClusterNode.Session copier = begin("COPY b a REPLACE");
        int[] round = {0};
        return passUntil(() -> {
            if (round[0]++ % 20 == 0) say(2, "SADD b new" + round[0]);
            return copier.heard().contains("1");
        });
    }

    @Test
    void aBuildEndsBesideASteadyWriter() {
        assertThat(endsBesideASteadyWriter(Rules.ALL)).isTrue();
        assertThat(endsBesideASteadyWriter(Rules.without(Rule.WRITER_AWAITS_BUILD)))
                .isFalse();
    }

    /// The rows that remain of a copy and its source, if one node deletes the keys of its partition meanwhile.
    private int rowCountAfterAFlush(Rules rules, long node, String reply) {
        startWithASet(rules);
        ClusterNode.Session copier = begin("COPY b a REPLACE");
        cluster.node(node).connect().say("FLUSHALL");
        cluster.rest();
        assertThat(copier.heard()).containsExactly(reply);
        return rowCount(1);
    }

    @Test
    void aFlushOnEitherSideRestartsTheBuild() {
        assertThat(rowCountAfterAFlush(Rules.ALL, 2, "0")).isZero();
        assertThat(rowCountAfterAFlush(Rules.ALL, 3, "1")).isEqualTo(2 * COUNT);
        assertThat(memberCount(1, "a")).isEqualTo(COUNT);
        assertThat(rowCountAfterAFlush(Rules.without(Rule.CHANGE_RESTARTS_BUILD), 3, "1"))
                .isGreaterThan(2 * COUNT);
    }

    /// The replies to a copy whose destination is flushed so many times, each time during a new build.
    private List<String> copyBesideFlushes(int count) {
        startWithASet(Rules.ALL);
        ClusterNode.Session copier = begin("COPY b a REPLACE");
        for (int i = 0; i < count; i++) {
            long before = endOfA();
            // A partition without keys is not flushed.
            ClusterNode.Session flusher = cluster.node(3).connect();
            flusher.say("SET {a}beside v");
            flusher.say("FLUSHALL");
            assertThat(passUntil(() -> flusher.heard().size() == 2)).isTrue();
            assertThat(passUntil(() -> endOfA() >= before + 5 || !copier.heard().isEmpty()))
                    .isTrue();
        }
        cluster.rest();
        return copier.heard();
    }

    @Test
    void aBuildRestartsEightTimesAtMost() {
        assertThat(copyBesideFlushes(8)).containsExactly("1");

        assertThat(copyBesideFlushes(9)).singleElement().asString().startsWith("TRYAGAIN keys of this request kept");
        assertThat(ask(2, "EXISTS a", "SREM b m1", "TRANSACTIONS")).containsExactly("0", "1", "[]");
        assertThat(rowCount(1)).isEqualTo(COUNT - 1);
    }

    @Test
    void aClientThatLeavesLeavesNoRowAndNoReservation() {
        startWithASet(Rules.ALL);
        ClusterNode.Session renamer = begin("RENAME b a");
        ClusterNode.Session writer = say(2, "SREM b m1");
        renamer.leave();
        cluster.settle();

        assertThat(writer.heard()).containsExactly("1");
        assertThat(ask(1, "SORT_RO a ALPHA", "TRANSACTIONS")).containsExactly("[old]", "[]");
        assertThat(rowCount(1)).isEqualTo(COUNT - 1);
    }

    @Test
    void aCoordinatorThatDiesLeavesNoRowAndNoReservation() {
        startWithASet(Rules.ALL);
        begin("RENAME b a");
        cluster.isolate(1);
        cluster.rest(Duration.ofMillis(500));
        assertThat(ask(2, "TRANSACTIONS").getFirst()).contains("building", "[a]", "[b]");

        assertThat(ask(2, "SREM b m1", "SORT_RO a ALPHA")).containsExactly("1", "[old]");
        assertThat(rowCount(2)).isEqualTo(COUNT - 1);
    }

    @Test
    void aFailoverOnEitherSideRestartsTheBuild() {
        for (int partition : List.of(OF_A, OF_B)) {
            startWithASet(Rules.ALL);
            ClusterNode.Session renamer = begin("RENAME b a");
            cluster.loseFrames();
            cluster.lead(partition, 2, 1).rest();

            assertThat(renamer.heard()).containsExactly("OK");
            assertThat(memberCount(1, "a")).isEqualTo(COUNT);
            assertThat(rowCount(1)).isEqualTo(COUNT);
        }
    }

    @Test
    void aCutIsTakenBesideABuild() {
        startWithASet(Rules.ALL);
        ClusterNode.Session renamer = begin("RENAME b a");
        for (long id = 1; id <= 3; id++) cluster.node(id).env.advance(Duration.ofMillis(300));
        List<Long> cuts = new ArrayList<>();
        cluster.node(2).shard.transactions().cuts().take(() -> List.of(OF_B, OF_A), taken -> cuts.add(taken.cut()));

        assertThat(passUntil(() -> !cuts.isEmpty())).isTrue();
        assertThat(cuts).doesNotContain(0L);
        assertThat(renamer.heard()).isEmpty();
        cluster.rest();
        assertThat(renamer.heard()).containsExactly("OK");
    }

    @Test
    void aCommandInPiecesWithinThePartitionWaitsForTheBuild() {
        startWithASet(Rules.ALL);
        ClusterNode.Session copier = begin("COPY b a REPLACE");
        ClusterNode.Session renamer = say(2, "RENAME b c");
        cluster.rest();

        assertThat(copier.heard()).containsExactly("1");
        assertThat(renamer.heard()).containsExactly("OK");
        assertThat(List.of(memberCount(1, "a"), memberCount(1, "c"))).containsOnly(COUNT);
    }

    /// The numbers of members in both sets, if the destination gets another leader in the last rounds of a `RENAME`,
    /// while the source's leader is out of reach.
    private Set<Integer> membersAfterALateFailover(Rules rules) {
        Set<Integer> outcomes = new TreeSet<>();
        for (int rounds = 0; rounds <= 8; rounds++) {
            startWithASet(rules);
            begin("RENAME b a");
            passUntil(() -> cluster.node(2).shard.transactions().waits().intentCount()
                            + cluster.node(3).shard.transactions().waits().intentCount()
                    > 0);
            pass(rounds);
            cluster.isolate(2);
            var second = new Assignment(2, cluster.node(1).self, cluster.replicas(), List.of());
            for (long id : List.of(1L, 3L)) cluster.node(id).assign(OF_A, second);
            cluster.rest(Duration.ofSeconds(3)).heal();
            cluster.node(2).assign(OF_A, second);
            cluster.rest();
            outcomes.add(memberCount(1, "a") + memberCount(1, "b"));
        }
        return outcomes;
    }

    @Test
    void theSweepSparesThePiecesOfAnIntent() {
        assertThat(membersAfterALateFailover(Rules.ALL)).isSubsetOf(COUNT, COUNT + 1);
        assertThat(membersAfterALateFailover(Rules.without(Rule.INTENT_HOLDS_PIECES)))
                .anyMatch(count -> count < COUNT);
    }

    @Test
    void aTransactionBuildsFromItsOwnWritesAndReadsWhatItHasBuilt() {
        String sorted = "ZADD @b " + many(COUNT, i -> i % 9 + " m" + i);
        String reading = "ZRANGE @a 0 -1 WITHSCORES;ZRANK @a m1203;ZRANGE @d 0 -1";
        for (String lines : List.of(
                "ZREM @b m3;ZADD @c 4 m5 1 x;ZUNIONSTORE @d 2 @b @c;ZINCRBY @d 9 m1;ZRANK @d m1;RENAME @d @a",
                "COPY @b @d;ZREM @d m1;RENAME @d @a;COPY @b @d;ZREM @d m2",
                "DEL @b;" + sorted + ";RENAME @b @a;ZPOPMAX @a",
                "ZDIFFSTORE @a 2 @b @b;ZRANGESTORE @d @b 0 3;ZINTERCARD 2 @b @d"))
            assertAsInOnePartition(sorted, "MULTI;" + lines + ";EXEC", reading);
    }

    @Test
    void aTransactionInstallsSeveralValuesAtOnceWhileReadersGoOn() {
        startWithASet(prebuilding(Rules.ALL));
        ClusterNode.Session session =
                begin("WATCH a", "MULTI", "EXPIRE b 100", "RENAME b a", "COPY a c", "PTTL c", "EXEC");
        while (session.heard().size() < 7) {
            ClusterNode.Session reader = say(2, "EXISTS b c");
            for (long id = 1; id <= 3; id++) cluster.node(id).env.advance(Duration.ofMillis(100));
            assertThat(passUntil(() -> !reader.heard().isEmpty())).isTrue();
            assertThat(reader.heard()).containsExactly("1");
        }

        assertThat(session.lastHeard()).isEqualTo("[1, OK, 1, 100000]");
        assertThat(endOfA()).as("a record for each piece").isGreaterThan(15);
        assertThat(rowCount(1)).isEqualTo(2 * COUNT);
    }

    @Test
    void aFailoverRestartsTheBuildOfATransactionAndBreaksNoWatch() {
        startWithASet(prebuilding(Rules.ALL));
        ClusterNode.Session session = begin("MULTI", "INCR c", "COPY a d", "RENAME b a", "EXEC");
        cluster.loseFrames();
        cluster.lead(OF_A, 2, 1).rest();

        assertThat(session.lastHeard()).isEqualTo("[1, 1, OK]");
        assertThat(rowCount(1)).isEqualTo(COUNT);
    }

    /// Copies a stream whose last entry has another id in each run.
    private boolean copyEqualsItsSource(Rules rules) {
        cluster = led(prebuilding(rules));
        ask(1, IntStream.range(1, COUNT).mapToObj(i -> "XADD b " + i + " f v").toArray(String[]::new));
        ClusterNode.Session session = begin("MULTI", "XADD b * f v", "COPY b a", "EXEC");
        assertThat(passUntil(() -> session.heard().size() == 4)).isTrue();
        return ask(1, "XRANGE a - +").equals(ask(1, "XRANGE b - +"));
    }

    @Test
    void aRunWithOtherInputsBuildsItsOwnValue() {
        assertThat(copyEqualsItsSource(Rules.ALL)).isTrue();
        assertThat(copyEqualsItsSource(Rules.without(Rule.PREBUILT_FROM_SAME_INPUTS)))
                .isFalse();
    }

    @Test
    void aTransactionWithinOnePartitionBuildsInPiecesToo() {
        ask(1, "RPUSH d " + many(16_000, i -> "m" + i));
        ClusterNode.Session session = begin("WATCH d", "MULTI", "COPY d a", "RPOP a", "LLEN a", "EXEC");
        cluster.rest();

        assertThat(session.lastHeard()).isEqualTo("[1, m15999, 15999]");
    }
}
