package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Commands about all keys in transactions. Node 2 leads the partition of `b`, and node 3 that of `a`.
class WholeHoldStoryTest {
    private static final int OF_B = 1;
    private static final int OF_A = 2;

    /// More rounds of messages than a transaction takes.
    private static final int ROUNDS = 14;

    /// The tables of another map, with transactions, and as a node knows them that may be behind.
    private record Known(SlotMap all, List<Layout.Area> partitions) implements SlotMap {
        Known(SlotMap all) {
            this(all, all.partitions());
        }

        @Override
        public Table tableOf(byte[] key) {
            return all.tableOf(key);
        }

        @Override
        public int partitionOf(Table table, int slot) {
            return all.partitionOf(table, slot);
        }

        @Override
        public boolean isOfDefault(int partition) {
            return all.isOfDefault(partition);
        }

        @Override
        public List<Table> tablesOf(int partition) {
            return all.tablesOf(partition);
        }

        @Override
        public boolean hasTransactions() {
            return true;
        }

        @Override
        public long version() {
            return 0;
        }

        @Override
        public List<TableEntry> underWay(int partition) {
            return List.of();
        }
    }

    private ShardCluster cluster = led(Rules.ALL, SpanningMap.with());

    /// @param first the map of node 1
    private static ShardCluster led(Rules rules, SlotMap first) {
        return new ShardCluster(rules, id -> id == 1 ? first : SpanningMap.with())
                .lead(OF_B, 1, 2)
                .lead(OF_A, 1, 3);
    }

    private List<String> ask(long node, String... lines) {
        ClusterNode.Session session = cluster.node(node).connectPlain().say(lines);
        cluster.rest(Duration.ofMillis(200));
        return session.heard();
    }

    private ClusterNode.Session begin(long node, String... lines) {
        return cluster.node(node).connectPlain().say("MULTI").say(lines).say("EXEC");
    }

    private String exec(String... lines) {
        ClusterNode.Session session = begin(1, lines);
        cluster.rest(Duration.ofMillis(200));
        return session.lastHeard();
    }

    private void pass(int rounds) {
        for (int i = 0; i < rounds; i++) {
            for (long id = 1; id <= 3; id++) cluster.work(id);
            cluster.deliver();
        }
    }

    private static List<String> words(String reply) {
        return Stream.of(reply.split("[\\[\\], ]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    @Test
    void theCommandsSeeTheWritesBeforeThem() {
        ask(1, "MSET a 1 b 1");
        assertThat(exec("DBSIZE", "SET c 1", "DEL b", "DBSIZE", "KEYS *", "SCAN 0 MATCH c", "DEL c", "RANDOMKEY"))
                .isEqualTo("[2, OK, 1, 2, [c, a], [0, [c]], 1, a]");
        assertThat(exec("SET b 2", "FLUSHDB", "DBSIZE", "RANDOMKEY", "GET a", "SET a 3", "KEYS *"))
                .isEqualTo("[OK, OK, 0, nil, nil, OK, [a]]");
        assertThat(ask(2, "DBSIZE", "MGET a b")).containsExactly("1", "[3, nil]");
    }

    @Test
    void aFlushKeepsOtherDatabasesLocksAndTokens() {
        ask(1, "MSET a 1 b 1", "ONCE t INCR b", "LOCK a 60000", "SELECT 1", "MSET a 5 b 5", "EXPIRE a 100");
        String locks = ask(1, "LOCKS").getFirst().replaceAll("\\d", "");
        assertThat(exec("FLUSHDB", "SELECT 1", "DBSIZE", "SWAPDB 0 1", "DBSIZE"))
                .isEqualTo("[OK, OK, 2, OK, 0]");
        assertThat(ask(2, "MGET a b", "SWAPDB 0 1", "DBSIZE")).containsExactly("[5, 5]", "OK", "0");
        assertThat(exec("FLUSHALL", "SELECT 1", "SET b 6")).isEqualTo("[OK, OK, OK]");
        assertThat(ask(3, "ONCE t INCR b", "DBSIZE", "SELECT 1", "DBSIZE", "MGET a b"))
                .containsExactly("2", "0", "OK", "1", "[nil, 6]");
        assertThat(ask(1, "LOCKS").getFirst().replaceAll("\\d", ""))
                .isEqualTo(locks)
                .contains("=a ");
    }

    @Test
    void aFlushBreaksWatchesAndExpiredKeysAreDeleted() {
        ask(1, "SET a 1", "SET b 1 PX 100");
        ClusterNode.Session watcher = cluster.node(2).connectPlain().say("WATCH a");
        cluster.rest(Duration.ofMillis(200));
        assertThat(exec("KEYS *", "DBSIZE")).isEqualTo("[[a], 1]");
        exec("FLUSHDB");
        watcher.say("MULTI", "DBSIZE", "EXEC");
        cluster.rest();
        assertThat(watcher.lastHeard()).isEqualTo("nil");
    }

    @Test
    void cursorsMeanTheSameInsideAndOutside() {
        List<String> keys = IntStream.range(0, 60).mapToObj(i -> "k" + i).toList();
        ask(1, "MSET " + keys.stream().map(key -> key + " v x" + key + " v").collect(Collectors.joining(" ")));
        List<String> found = new ArrayList<>();
        String cursor = "0";
        for (int call = 0; call == 0 || !cursor.equals("0"); call++) {
            String scan = "SCAN " + cursor + " MATCH k* COUNT 7";
            List<String> page = words(call % 2 == 0 ? exec(scan) : ask(2, scan).getFirst());
            cursor = page.getFirst();
            found.addAll(page.subList(1, page.size()));
        }
        assertThat(found).containsExactlyInAnyOrderElementsOf(keys);
    }

    /// The replies of a transaction while another client adds a key at any step.
    private Set<String> repliesBesideAWriter(Rules rules) {
        Set<String> replies = new TreeSet<>();
        for (int rounds = 0; rounds <= ROUNDS / 2; rounds++) {
            cluster = led(rules, SpanningMap.with());
            ask(1, "SET a 1");
            ClusterNode.Session reader = begin(1, "DBSIZE", "KEYS *");
            pass(rounds);
            assertThat(ask(3, "SET {a}2 1")).containsExactly("OK");
            replies.add(words(reader.lastHeard()).stream().sorted().toList().toString());
        }
        return replies;
    }

    @Test
    void noKeyAppearsUnderATransaction() {
        assertThat(repliesBesideAWriter(Rules.ALL)).containsExactly("[1, a]", "[2, a, {a}2]");
        assertThat(repliesBesideAWriter(Rules.without(Rule.ALL_KEYS_ARE_HELD))).contains("[1, a, {a}2]");
    }

    private String countByAnOldMap(Rules rules) {
        SlotMap all = SpanningMap.with();
        cluster = led(rules, new Known(all, all.partitions().subList(0, 1)));
        ask(2, "MSET a 1 b 1");
        ClusterNode.Session session = begin(1, "DBSIZE");
        cluster.rest(Duration.ofSeconds(6));
        return session.lastHeard();
    }

    @Test
    void aNodeThatMissesAPartitionCountsNothing() {
        assertThat(countByAnOldMap(Rules.ALL)).startsWith("TRYAGAIN keys are moving");
        assertThat(countByAnOldMap(Rules.without(Rule.WHOLE_HOLDS_SHARE_LAYOUT)))
                .isEqualTo("[1]");
    }

    @Test
    void aNewLeaderInheritsTheHoldOfAFlush() {
        Set<String> outcomes = new TreeSet<>();
        for (int rounds = 0; rounds <= ROUNDS; rounds++) {
            cluster = led(Rules.ALL, SpanningMap.with());
            ask(1, "MSET a old b old");
            begin(2, "FLUSHDB");
            pass(rounds);
            cluster.loseFrames();
            cluster.isolate(2);
            cluster.lead(OF_A, 2, 1);
            List<String> added = ask(1, "SET {a}2 new");
            cluster.lead(OF_B, 2, 3).rest();
            assertThat(added).containsExactly("OK");
            outcomes.add(ask(3, "MGET a b {a}2", "DBSIZE", "TRANSACTIONS").toString());
        }
        assertThat(outcomes).containsExactly("[[nil, nil, new], 1, []]", "[[old, old, new], 3, []]");
    }

    @Test
    void transactionsAboutAllKeysAndOthersAllEnd() {
        List<ClusterNode.Session> sessions = new ArrayList<>();
        for (long node = 1; node <= 3; node++) {
            sessions.add(begin(node, "INCR a", "DBSIZE", "INCR b"));
            sessions.add(begin(node, "INCR b", "INCR a"));
            sessions.add(begin(node, "KEYS *"));
        }
        cluster.rest(Duration.ofMillis(200));
        assertThat(sessions).allMatch(session -> session.lastHeard().startsWith("["));
        assertThat(ask(1, "MGET a b")).containsExactly("[6, 6]");
    }

    @Test
    void theKeysOfLeaderlessTablesAreListedAndFlushedToo() {
        cluster = new ShardCluster(Rules.ALL, _ -> new Known(new MixedTables()))
                .lead(1, 2)
                .seat();
        ask(1, "SET a 1", "SET lww:k 1", "SADD crdt:k x");
        assertThat(words(exec("SET b 1", "DBSIZE", "KEYS *")))
                .containsExactlyInAnyOrder("OK", "4", "a", "b", "lww:k", "crdt:k");
        assertThat(exec("SCAN 0 TYPE set")).isEqualTo("[[0, [crdt:k]]]");
        assertThat(exec("FLUSHDB", "SET a 2", "DBSIZE", "KEYS *")).isEqualTo("[OK, OK, 1, [a]]");
        assertThat(ask(3, "KEYS *")).containsExactly("[a]");
    }

    @Test
    void refusalsNameAWayOut() {
        assertThat(ask(1, "MULTI", "FLUSHDB", "ONCE t EXEC").getLast()).contains("it names no key");
    }

    @Test
    void aLoopOfScansReadsAheadAndGetsTheSameKeys() {
        ask(1, "MSET" + IntStream.range(0, 600).mapToObj(i -> " k" + i + " v").collect(Collectors.joining()));
        for (String options : List.of("", " MATCH k*1 COUNT 1")) {
            List<String> lines = new ArrayList<>();
            List<String> pages = new ArrayList<>();
            String cursor = "0";
            do {
                lines.add("SCAN " + cursor + options);
                List<String> page = words(exec(lines.getLast()));
                pages.addAll(page.subList(1, page.size()));
                cursor = page.getFirst();
            } while (!cursor.equals("0"));

            ClusterNode.Session session = begin(1, lines.toArray(String[]::new));
            pass(lines.size());
            assertThat(words(session.lastHeard()))
                    .filteredOn(word -> word.startsWith("k"))
                    .isEqualTo(pages);
        }
    }
}
