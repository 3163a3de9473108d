package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Position;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.RowSnapshots;
import io.quorate.core.once.OnceToken;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The data of a single node becomes the data of a cluster, whatever happens meanwhile.
class AdoptionTest {
    private static final int KEYS = 60;
    private static final Partitioning PARTITIONING = new Partitioning(4);

    /// A single node after it was killed. Some of its rows are flushed to the store, others only in the log.
    private static Node alone() {
        Node node = Node.serving();
        node.tables.define(new Definition.Created(TableOptions.created("t", List.of())), _ -> {});
        node.rest();
        for (int i = 0; i < KEYS; i++) {
            node.given(i % 3 == 0 ? "SET k" + i + " v" + i + " PX 100000000" : "SET k" + i + " v" + i);
            if (i == KEYS / 2) node.checkpoint();
        }
        return node.afterKill();
    }

    /// The metadata after that node has founded a cluster.
    private static Metadata formed(Partitioning partitioning, Table... others) {
        var node = new NodeId(1);
        var founder = new Newcomer(new ProcessId(node, 1), new Description("n1", List.of("10.0.0.1"), "", 1));
        Table first = Preset.STRONG.table("default");
        return Founding.metadata(Founding.formed(7, partitioning, List.of(founder), first, node, List.of(others)));
    }

    private static Recovered log(Node node, HandStore store) {
        try {
            return Recovery.run(node.disk, store.applied(Shard.ONLY_PARTITION).lsn(), Rules.ALL);
        } catch (DamagedLogException damaged) {
            throw new AssertionError(damaged);
        }
    }

    private static void carryOut(HandStore store, List<OrderedStore.Outcome> outcomes) {
        while (store.step()) {}
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());
    }

    private static HandStore settled(Node node) {
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        Adoption.settle(node.store, log(node, node.store).records(), outcomes::add);
        carryOut(node.store, outcomes);
        return node.store.afterCrash();
    }

    private static void assertAllThere(HandStore store, long logged) {
        long keyCount = 0;
        long expiringCount = 0;
        for (int number = 0; number < PARTITIONING.count(); number++) {
            OrderedStore.Applied mark = store.applied(new PartitionId(1, number).code());
            assertThat(RowSnapshots.coverage(mark).last()).isEqualTo(new Position(1, 1));
            keyCount += mark.keyCount();
            expiringCount += mark.expiringCount();
        }
        assertThat(keyCount).isEqualTo(KEYS);
        assertThat(expiringCount).isEqualTo(KEYS / 3);
        for (int i = 0; i < KEYS; i++) {
            Key key = Key.of(("k" + i).getBytes(StandardCharsets.UTF_8));
            int partition = new PartitionId(1, PARTITIONING.partitionOf(key.slot())).code();
            assertThat(new String(store.get(partition, key.head()), StandardCharsets.ISO_8859_1))
                    .endsWith("v" + i);
        }
        assertThat(Recycling.notedLsn(store)).isEqualTo(logged);
        assertThat(store.applied(Shard.ONLY_PARTITION)).isEqualTo(OrderedStore.Applied.NOTHING);
    }

    @Test
    void itsTablesAreTold() {
        HandStore store = settled(alone());
        List<Table> tables = new ArrayList<>();
        Adoption.tables(store, told -> tables.addAll(told.orElseThrow()));
        while (store.step()) {}
        assertThat(tables).extracting(Table::name).containsExactly("t");
    }

    @Test
    void tablesOfOtherPlacementClassesGetPartitionsOfTheirOwn() {
        Node alone = Node.serving();
        Table five = TableOptions.created("five", List.of("n=5"));
        alone.tables.define(new Definition.Created(five), _ -> {});
        alone.rest();
        for (String key : List.of("five:{a}", "{a}")) {
            for (int i = 0; i < 200; i++) alone.given("HSET " + key + " f" + i + " " + key);
            alone.given("PEXPIRE " + key + " 100000000");
        }
        HandStore store = settled(alone.afterKill());
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        Adoption.divide(store, formed(PARTITIONING, five), outcomes::add);
        carryOut(store, outcomes);
        int number = PARTITIONING.partitionOf(Key.of(new byte[] {'a'}).slot());
        OrderedStore.Applied ofDefault = store.applied(new PartitionId(1, number).code());
        OrderedStore.Applied ofFive = store.applied(new PartitionId(2, number).code());
        assertThat(List.of(ofDefault.keyCount(), ofDefault.expiringCount())).containsExactly(1L, 1L);
        assertThat(List.of(ofFive.keyCount(), ofFive.expiringCount())).containsExactly(1L, 1L);
        assertThat(elementsIn(store, new PartitionId(1, number))).hasSize(200).containsOnly("{a}");
        assertThat(elementsIn(store, new PartitionId(2, number))).hasSize(200).containsOnly("five:{a}");
    }

    @Test
    void theElementsOfARenamedCollectionComeToThePartitionOfItsKey() {
        Node alone = Node.serving();
        for (int i = 0; i < 200; i++) alone.given("HSET a f" + i + " renamed");
        alone.given("RENAME a b");
        HandStore store = settled(alone.afterKill());
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        Adoption.divide(store, formed(PARTITIONING), outcomes::add);
        carryOut(store, outcomes);
        int former = PARTITIONING.partitionOf(Key.of(new byte[] {'a'}).slot());
        int number = PARTITIONING.partitionOf(Key.of(new byte[] {'b'}).slot());
        assertThat(elementsIn(store, new PartitionId(1, number))).hasSize(200).containsOnly("renamed");
        assertThat(elementsIn(store, new PartitionId(1, former))).isEmpty();
    }

    @Test
    void theElementsOfAMovedCollectionComeToTheDatabaseOfItsKey() {
        Node alone = Node.serving();
        for (int i = 0; i < 200; i++) {
            alone.given("HSET a f" + i + " up", "SELECT 2", "HSET c f" + i + " down");
        }
        alone.given("MOVE a 3", "SELECT 3", "RENAME a b", "SELECT 2", "MOVE c 0");
        HandStore store = settled(alone.afterKill());

        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        Adoption.divide(store, formed(PARTITIONING), outcomes::add);
        carryOut(store, outcomes);

        for (Key key : List.of(Key.of(3, new byte[] {'b'}), Key.of(new byte[] {'c'}))) {
            var rows = store.rows(new PartitionId(1, PARTITIONING.partitionOf(key.slot())).code());
            RowKey buried = key.buried(Head.decode(Objects.requireNonNull(rows.get(key.head()))));
            assertThat(buried.database()).isEqualTo(key.database());
            assertThat(rows.subMap(Key.elementsOf(buried, false), Key.elementsOf(buried, true)))
                    .hasSize(200);
        }
        assertThat(IntStream.range(0, PARTITIONING.count())
                        .mapToObj(number -> store.rows(new PartitionId(1, number).code()))
                        .flatMap(rows -> rows.keySet().stream()))
                .filteredOn(row -> row.kind() == RowKey.ELEMENT_SPACE)
                .hasSize(400);
    }

    @Test
    void eachPartitionCountsTheKeysOfItsDatabases() {
        Node alone = Node.serving();
        for (int i = 0; i < KEYS; i++) alone.given("SET k" + i + " 0", "SELECT 3", "SET k" + i + " 3 EX 1000");
        alone.given("HSET h f 1", "HEXPIRE h 1000 FIELDS 1 f", "SELECT 3", "HSET h f 1");
        HandStore store = settled(alone.afterKill());
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        Adoption.divide(store, formed(PARTITIONING), outcomes::add);
        carryOut(store, outcomes);
        long sum = 0;
        long timedHashes = 0;
        for (int number = 0; number < PARTITIONING.count(); number++) {
            int partition = new PartitionId(1, number).code();
            byte[] row = store.get(partition, DatabaseCounts.ROW);
            DatabaseCounts counts = OrderedStore.isAbsent(row) ? DatabaseCounts.NONE : DatabaseCounts.decode(row);
            assertThat(store.applied(partition).keyCount()).isEqualTo(2 * counts.keyCount(3));
            assertThat(store.applied(partition).expiringCount()).isEqualTo(counts.expiringCount(3));
            sum += counts.keyCount(3);
            timedHashes += counts.timedHashCount(0);
        }
        assertThat(sum).isEqualTo(KEYS + 1);
        assertThat(timedHashes).isEqualTo(1);
    }

    private static List<String> elementsIn(HandStore store, PartitionId partition) {
        List<String> values = new ArrayList<>();
        store.fetch(
                partition.code(),
                new Scan(RowKey.startOf(RowKey.ELEMENT_SPACE), RowKey.startOf(RowKey.BURIED_SPACE), 1_000, Scan.ALL),
                fetched -> {
                    var page = ((OrderedStore.Fetched.Value<Page>) fetched).value();
                    for (Page.Row row : page.rows()) values.add(new String(row.value(), StandardCharsets.UTF_8));
                });
        while (store.step()) {}
        return values;
    }

    @Test
    void theOtherReplicasReceiveThem() {
        HandStore store = settled(alone());
        Adoption.divide(store, formed(new Partitioning(ShardCluster.PARTITIONS)), _ -> {});
        for (int number = 0; number < ShardCluster.PARTITIONS; number++) {
            while (store.step()) {}
            int code = new PartitionId(1, number).code();
            store.replace(1 + number, code, store.applied(code), _ -> {}); // its number in the test cluster
        }
        while (store.step()) {}
        var cluster = new ShardCluster(Rules.ALL);
        cluster.furnish(1, store);
        var self = cluster.node(1).self;
        var alone = new Assignment(1, self, List.of(self.node()), List.of());
        var learning = new Assignment(1, self, List.of(self.node()), List.of(new NodeId(2)));
        for (Assignment assignment : List.of(alone, learning)) {
            for (int partition = 1; partition <= ShardCluster.PARTITIONS; partition++) {
                cluster.node(1).assign(partition, assignment);
                cluster.node(2).assign(partition, assignment);
            }
            cluster.rest();
        }
        for (int i = 0; i < KEYS; i++) {
            assertThat(cluster.node(1).stored("k" + i)).isEqualTo("v" + i);
            assertThat(cluster.node(2).stored("k" + i)).isEqualTo("v" + i);
        }
    }

    @Test
    void locksAndTokensGoToThePartitionsOfTheirKeys() {
        Node alone = Node.serving();
        Node.Session before = alone.connect().say("ONCE t INCR a").say("ONCE u INCR b");
        before.say("LOCK a 600000").say("LOCK b 600000");
        HandStore store = settled(alone.rest().afterKill());
        Adoption.divide(store, formed(new Partitioning(ShardCluster.PARTITIONS)), _ -> {});
        for (int number = 0; number < ShardCluster.PARTITIONS; number++) {
            while (store.step()) {}
            int code = new PartitionId(1, number).code();
            assertThat(store.rows(code).keySet()).filteredOn(KeptRows::isLock).hasSize(1);
            for (String name : List.of("t", "u")) {
                byte[] token = KeySpan.bytes(name);
                byte[] ownKey = OnceToken.ownKey(token).orElseThrow();
                boolean belongs = Stream.of(ownKey, KeySpan.bytes(name.equals("t") ? "a" : "b"))
                        .map(key -> new Partitioning(ShardCluster.PARTITIONS).partitionOf(HashSlot.of(key)))
                        .toList()
                        .contains(number);
                assertThat(store.rows(code).containsKey(KeptRows.once(token))).isEqualTo(belongs);
            }
            store.replace(1 + number, code, store.applied(code), _ -> {}); // its number in the test cluster
        }
        while (store.step()) {}
        var cluster = new ShardCluster(Rules.ALL);
        cluster.furnish(1, store);
        ClusterNode first = cluster.node(1);
        for (int partition = 1; partition <= ShardCluster.PARTITIONS; partition++) {
            first.assign(partition, new Assignment(1, first.self, List.of(first.self.node()), List.of()));
        }
        cluster.rest();
        var client = first.connect().say("ONCE t INCR a", "ONCE u INCR b", "LOCK a 1");
        client.say("UNLOCK b " + before.lastHeard());
        cluster.rest();
        assertThat(client.heard()).containsExactly("1", "1", "nil", "1");
    }

    @Test
    void aCrashAtAnyMomentLosesNothing() {
        HandStore whole = settled(alone());
        long logged = whole.applied(Shard.ONLY_PARTITION).lsn();
        int moments = 0;
        for (boolean isOver = false; !isOver; moments++) {
            for (boolean isWritten : new boolean[] {false, true}) {
                HandStore store = whole.afterCrash();
                List<OrderedStore.Outcome> outcomes = new ArrayList<>();
                Adoption.divide(store, formed(PARTITIONING), outcomes::add);
                for (int step = 0; step < moments; step++) store.step();
                // The store may have written more than it was asked to make durable.
                if (isWritten) store.flush(_ -> {});
                if (isWritten) store.step();
                if (isWritten) store.step();
                isOver = !outcomes.isEmpty();
                HandStore later = store.afterCrash();
                if (Adoption.isDue(later)) {
                    List<OrderedStore.Outcome> again = new ArrayList<>();
                    Adoption.divide(later, formed(PARTITIONING), again::add);
                    carryOut(later, again);
                }
                assertAllThere(later.afterCrash(), logged);
            }
        }
        assertThat(moments).isGreaterThan(10);
    }
}
