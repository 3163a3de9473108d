package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.backup.Gaps;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.Definition;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Backups of clusters with tables without leaders, made by node 2, which asks node 3 first.
class LeaderlessBackupTest {
    private final ShardCluster cluster =
            new ShardCluster(Rules.ALL, _ -> new MixedTables()).lead(1, 1).seat();
    private final HandStore backup = new HandStore();
    private final List<OrderedStore.Outcome> outcomes = new ArrayList<>();

    private void given(long node, String... lines) {
        cluster.node(node).connectPlain().say(lines);
        cluster.rest();
    }

    private void make() {
        cluster.node(2)
                .backup
                .make(
                        (rows, then) -> backup.apply(new TreeMap<>(Collections.singletonMap(0, rows)), then),
                        new Gaps(false),
                        outcomes::add);
        for (int i = 0; i < 1_000 && outcomes.isEmpty(); i++) {
            for (long id = 1; id <= 3; id++) cluster.node(id).mark(cluster.node(1));
            while (backup.step()) {}
            cluster.rest(Duration.ofMillis(50));
        }
    }

    private HandStore made() {
        make();
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());
        backup.flush(_ -> {});
        while (backup.step()) {}
        return backup.afterCrash();
    }

    private Node alone() {
        return new Node(new HandDisk(), made(), new HandEnv(0), Node.CONFIG)
                .start()
                .rest();
    }

    private static String ask(Node node, String request) {
        Node.Session session = node.connect().say(request);
        node.rest();
        return session.lastHeard();
    }

    /// A cluster whose first node has the backup, and all copies.
    private ShardCluster restored() {
        HandStore rows = made();
        var node = new NodeId(1);
        var founder =
                new Newcomer(new ProcessId(node, 1), new Description("n1", List.of("10.0.0.1", "level=1"), "", 1));
        Metadata first = Founding.metadata(Founding.formed(
                7,
                new Partitioning(ShardCluster.PARTITIONS),
                List.of(founder),
                MixedTables.DEFAULT,
                node,
                MixedTables.LEADERLESS));
        List<OrderedStore.Outcome> divided = new ArrayList<>();
        Adoption.divide(rows, first, divided::add);
        while (rows.step()) {}
        assertThat(divided).containsExactly(new OrderedStore.Outcome.Done());
        var later = new ShardCluster(Rules.ALL, _ -> new MixedTables());
        later.furnish(1, rows.afterCrash());
        later.node(1).seat(1);
        return later.rest();
    }

    private static String ask(ShardCluster cluster, String request) {
        ClusterNode.Session session = cluster.node(1).connectPlain().say(request);
        cluster.rest();
        return session.lastHeard();
    }

    @Test
    void aClusterFromTheBackupHasTheSameValues() {
        given(1, "SET lww:a old", "SET lww:gone x", "SADD crdt:s 1 2 3", "INCRBY crdt:n 5");
        cluster.isolate(3);
        given(1, "SET lww:a new", "DEL lww:gone", "SREM crdt:s 2", "INCRBY crdt:n 2", "AT one SET siblings:k here");
        given(3, "AT one SET siblings:k there");
        cluster.heal();
        ShardCluster later = restored();
        assertThat(ask(later, "MGET lww:a lww:gone")).isEqualTo("[new, nil]");
        assertThat(ask(later, "SMISMEMBER crdt:s 1 2 3")).isEqualTo("[1, 0, 1]");
        assertThat(ask(later, "GET crdt:n")).isEqualTo("7");
        assertThat(ask(later, "GET siblings:k")).startsWith("CONFLICT 'siblings:k' has 2");
        assertThat(ask(later, "SET lww:a newest")).isEqualTo("OK");
        assertThat(ask(later, "GET lww:a")).isEqualTo("newest");
    }

    @Test
    void aPageHasAllRowsThatFollow() {
        var lines = new String[300];
        for (int i = 0; i < lines.length; i++) lines[i] = "SET lww:" + i + " v" + i;
        given(1, lines);
        ShardCluster later = restored();
        for (int i = 0; i < lines.length; i += 37)
            assertThat(ask(later, "GET lww:" + i)).isEqualTo("v" + i);
    }

    @Test
    void aSingleNodeGivesNoAnswerThatLeavesOutKeptKeys() {
        given(1, "SET lww:a v", "SET a v");
        Node node = alone();
        for (String request : List.of("DBSIZE", "KEYS *", "KEYS lw*", "SCAN 0", "RANDOMKEY", "FLUSHALL"))
            assertThat(ask(node, request)).as(request).contains("has no leaders", "--join");
        assertThat(ask(node, "KEYS a*")).isEqualTo("[a]");
    }

    @Test
    void aSingleNodeKeepsWhatItCannotServe() {
        given(1, "SET lww:a v", "SET a v");
        Node node = alone();
        assertThat(ask(node, "GET a")).isEqualTo("v");
        assertThat(ask(node, "GET lww:a")).startsWith("ERR table 'lww' has no leaders, and a single node cannot");
        List<TableCatalog.Outcome> told = new ArrayList<>();
        node.tables.define(new Definition.Dropped("lww", false), told::add);
        node.tables.define(new Definition.Altered(TableOptions.created("crdt", List.of())), told::add);
        node.rest();
        assertThat(told)
                .hasSize(2)
                .allSatisfy(outcome -> assertThat(outcome).isInstanceOf(TableCatalog.Outcome.Refused.class));
    }
}
