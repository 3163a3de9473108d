package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.backup.Gaps;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Backups of the whole cluster, made by node 2. It asks node 3 for rows first, then node 1.
class BackupStoryTest {
    private ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);
    private final HandStore backup = new HandStore();
    private final List<OrderedStore.Outcome> outcomes = new ArrayList<>();

    private ClusterNode.Session at(long node) {
        return cluster.node(node).connectPlain();
    }

    private void given(String... lines) {
        at(1).say(lines);
        cluster.rest();
    }

    private void begin() {
        cluster.node(2)
                .backup
                .make(
                        (rows, then) -> backup.apply(new TreeMap<>(Collections.singletonMap(0, rows)), then),
                        new Gaps(false),
                        outcomes::add);
        cluster.settle();
    }

    /// Tells all replicas the ends of their leader's logs.
    private void mark(long leader) {
        for (long id = 1; id <= 3; id++) cluster.node(id).mark(cluster.node(leader));
        cluster.rest();
    }

    /// Runs the backup until it ends: writes the rows that have arrived, and delivers the next ones.
    private void write() {
        for (int i = 0; i < 1_000 && outcomes.isEmpty(); i++) {
            while (backup.step()) {}
            cluster.rest(Duration.ofMillis(50));
        }
    }

    private Node restored() {
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());
        return Node.restored(backup, DataCommands.TYPES);
    }

    private static String ask(Node node, String request) {
        Node.Session session = node.connect().say(request);
        node.rest();
        return session.lastHeard();
    }

    @Test
    void aSingleNodeGoesOnWithAllPartitions() {
        var many = new StringBuilder("HSET h");
        for (int i = 0; i < 200; i++) many.append(" f").append(i).append(" v").append(i);
        given(
                "SET a va",
                "SET b vb",
                "SET c vc PX 100000000",
                "SET fast:1 x",
                many.toString(),
                "SADD s 1 2 3",
                "SET gone x");
        given("DEL gone", "MULTI", "SET {t}1 x", "INCR {t}2", "EXEC");
        begin();
        mark(1);
        write();
        Node node = restored();
        assertThat(ask(node, "MGET a b c fast:1 gone {t}1 {t}2")).isEqualTo("[va, vb, vc, x, nil, x, 1]");
        assertThat(ask(node, "HGET h f177")).isEqualTo("v177");
        assertThat(ask(node, "HLEN h")).isEqualTo("200");
        assertThat(ask(node, "DBSIZE")).isEqualTo("8");
        assertThat(node.shard.rows().expiringCount()).isEqualTo(1);
        assertThat(node.tables.tables())
                .extracting(listed -> listed.table().name())
                .containsExactly("default", "fast");
        assertThat(ask(node, "SET a new")).isEqualTo("OK");
    }

    @Test
    void aRenamedCollectionIsInIt() {
        cluster = new ShardCluster(Rules.ALL, _ -> SpanningMap.with()).lead(1, 1);
        var many = new StringBuilder("HSET b");
        for (int i = 0; i < 200; i++) many.append(" f").append(i).append(" v").append(i);
        ClusterNode.Session client = at(1).say(many.toString(), "RENAME b f"); // both in the first partition
        cluster.rest();
        assertThat(client.heard()).containsExactly("200", "OK");
        begin();
        mark(1);
        write();
        Node node = restored();
        assertThat(ask(node, "HGET f f177")).isEqualTo("v177");
        assertThat(ask(node, "HKEYS f").split(",")).hasSize(200);
    }

    @Test
    void locksAndTokensAreInIt() {
        var client = at(1).say("ONCE t INCR a", "ONCE u INCRBY b 2", "LOCK l 600000");
        cluster.rest();
        begin();
        mark(1);
        write();
        Node node = restored();
        assertThat(ask(node, "ONCE t INCR a")).isEqualTo("1");
        assertThat(ask(node, "ONCE u INCRBY b 2")).isEqualTo("2");
        assertThat(ask(node, "MGET a b")).isEqualTo("[1, 2]");
        assertThat(ask(node, "LOCK l 1")).isEqualTo("nil");
        assertThat(ask(node, "UNLOCK l " + client.lastHeard())).isEqualTo("1");
    }

    @Test
    void noTokenIsInItWithoutItsWrite() {
        given("SET b 0");
        begin();
        mark(1);
        // Node 3 keeps a view without the tokens open. Node 1 shows a newer one, and some tokens are copied from it.
        cluster.isolate(3);
        var writes = new String[40];
        for (int i = 0; i < writes.length; i++) writes[i] = "ONCE t" + i + " INCR b";
        given(writes);
        cluster.rest(Duration.ofSeconds(5));
        cluster.node(1).mark(cluster.node(1));
        cluster.rest();
        for (int i = 0; i < 2; i++) {
            backup.step();
            cluster.rest(Duration.ofMillis(50));
        }
        assertThat(backup.rows(0).keySet()).anyMatch(KeptRows::isOnce);
        cluster.heal();
        cluster.isolate(1);
        cluster.rest(Duration.ofSeconds(13));
        while (backup.step()) cluster.settle();
        cluster.heal();
        for (int i = 0; i < 10; i++) mark(1);
        write();
        Node node = restored();
        node.given(writes);
        assertThat(ask(node, "GET b")).isEqualTo("40");
    }

    @Test
    void fieldsKeepTheirDeadlines() {
        var fields = new StringBuilder();
        for (int i = 0; i < 200; i++) fields.append(" f").append(i);
        String values = fields.toString().replace(" ", " 1 ").substring(3) + " 1";
        given("HSET large never 1 " + values, "HPEXPIRE large 200000 FIELDS 200" + fields);
        given("HSET small f0 1 f1 1", "HPEXPIREAT small 4102444800000 FIELDS 1 f0");
        begin();
        mark(1);
        write();
        Node node = restored();
        assertThat(ask(node, "HPEXPIRETIME small FIELDS 2 f0 f1")).isEqualTo("[4102444800000, -1]");
        assertThat(ask(node, "HLEN large")).isEqualTo("201");
        assertThat(node.shard.rows().ledOthers().timedHashCount(0)).isEqualTo(2);
        node.env.advance(Duration.ofSeconds(201));
        node.rest();
        assertThat(ask(node, "HGETALL large")).isEqualTo("never=1");
        assertThat(node.shard.rows().ledOthers().timedHashCount(0)).isEqualTo(1);
    }

    @Test
    void tablesKeepTheirOptionsForTheNextCluster() {
        begin();
        mark(1);
        write();
        Node node = restored();
        Table fast = node.tables.tables().getLast().table();
        assertThat(fast).isEqualTo(Preset.FAST.table("fast"));
        Table synced = TableOptions.altered(fast, List.of("durability=fsync"));
        node.tables.define(new Definition.Altered(synced), _ -> {});
        node.rest().checkpoint();
        node.rest();
        List<Table> told = new ArrayList<>();
        HandStore later = node.store.afterCrash();
        Adoption.tables(later, tables -> told.addAll(tables.orElseThrow()));
        while (later.step()) {}
        assertThat(told).containsExactly(Preset.STRONG.table("default"), synced);
    }

    @Test
    void aCopyThatIsBehindIsNotShown() {
        given("SET a old");
        cluster.isolate(3);
        given("SET a new", "SET b new");
        begin();
        cluster.heal();
        // Node 3 knows what it has, but not whether that is everything.
        cluster.settle();
        write();
        assertThat(outcomes).isEmpty();
        mark(1);
        write();
        assertThat(ask(restored(), "MGET a b")).isEqualTo("[new, new]");
    }

    @Test
    void whatNoMajorityHasIsNotInIt() {
        given("SET a old");
        cluster.isolate(1);
        at(1).say("SET a never");
        cluster.lead(2, 3);
        begin();
        mark(3);
        write();
        assertThat(ask(restored(), "GET a")).isEqualTo("old");
    }

    @Test
    void aNodeThatDiesIsReplacedByAnotherCopyAndNothingOfItsViewStays() {
        var old = new String[20];
        for (int i = 0; i < old.length; i++) old[i] = "SET {b}" + i + " old PX 100000000";
        given(old);
        begin();
        mark(1);
        // The backup has written some rows, and more are on the way.
        backup.step();
        cluster.rest(Duration.ofMillis(50));
        backup.step();
        cluster.isolate(3);
        given("FLUSHALL", "SET {b}7 new");
        for (int i = 0; i < 10; i++) mark(1);
        write();
        Node node = restored();
        assertThat(ask(node, "KEYS *")).isEqualTo("[{b}7]");
        assertThat(ask(node, "GET {b}7")).isEqualTo("new");
        assertThat(node.shard.rows().expiringCount()).isZero();
    }

    @Test
    void whatIsLostOnTheWayIsAskedForAgain() {
        given("SET a va", "SET b vb", "SET c vc");
        begin();
        cluster.loseFrames();
        mark(1);
        for (int i = 0; i < 10; i++) {
            cluster.work(2);
            cluster.loseFrames();
            while (backup.step()) {}
            cluster.rest(Duration.ofMillis(1_100));
        }
        write();
        assertThat(ask(restored(), "MGET a b c")).isEqualTo("[va, vb, vc]");
    }

    @Test
    void whoCannotWriteItIsTold() {
        given("SET a va");
        begin();
        mark(1);
        backup.isFull = true;
        write();
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.NoSpace("no space left on device"));
    }

    @Test
    void itIsGivenUpWhenNobodyShowsAPartition() {
        begin();
        cluster.rest(Duration.ofSeconds(59));
        assertThat(outcomes).isEmpty();
        cluster.rest(Duration.ofSeconds(3));
        assertThat(outcomes).hasSize(1);
        assertThat(((OrderedStore.Outcome.Failed) outcomes.getFirst()).message())
                .startsWith("no replica of slots 0 to 8191 could be read for 60 s (asked last: n");
    }
}
