package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.TableEntry.Phase;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tables that are created, dropped and altered while clients use their keys.
class TableStoryTest {
    private final KnownTables tables = new KnownTables();
    private final ShardCluster cluster = new ShardCluster(Rules.ALL, tables::of).lead(1, 1);

    private ClusterNode.Session at(long node) {
        return cluster.node(node).connect();
    }

    private String answer(long node, String line) {
        ClusterNode.Session session = at(node).say(line);
        cluster.rest();
        return session.lastHeard();
    }

    /// The steps of pending table changes that a node's partitions have completed.
    private List<Change> done(long node) {
        List<Change> done = new ArrayList<>();
        for (int i = 1; i <= ShardCluster.PARTITIONS; i++)
            done.addAll(cluster.node(node).partition(i).done());
        return done;
    }

    private void define(Change change) {
        tables.decide(change).everyoneLearns();
    }

    /// Runs until all partitions have closed the table, and all nodes know of it.
    private void close() {
        cluster.rest();
        tables.decide(done(1)).everyoneLearns();
    }

    private void create() {
        define(tables.created(Preset.STRONG.table("t")));
        close();
    }

    @Test
    void aTableOpensWhenEveryPartitionHasClosedItsKeys() {
        define(tables.created(Preset.STRONG.table("t")));
        assertThat(answer(1, "SET t:k v")).isEqualTo("TRYAGAIN table t is being created: nothing was done, try again");
        List<Change> closed = done(1);
        assertThat(closed).hasSize(ShardCluster.PARTITIONS).allMatch(change -> change instanceof Change.TableClosed);
        tables.decide(closed.subList(0, 1)).everyoneLearns();
        assertThat(answer(1, "SET t:k v")).startsWith("TRYAGAIN table t is being created");
        tables.decide(done(1)).everyoneLearns();
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.OPEN);
        assertThat(answer(1, "SET t:k v")).isEqualTo("OK");
    }

    @Test
    void otherKeysAreServedAllTheWhile() {
        define(tables.created(Preset.STRONG.table("t")));
        assertThat(answer(1, "SET tt:k v")).isEqualTo("OK");
        assertThat(answer(1, "SET t v")).isEqualTo("OK");
        assertThat(answer(1, "GET u:t:k")).isEqualTo("nil");
    }

    @Test
    void aKeyOfDefaultKeepsTheTableFromOpening() {
        assertThat(answer(1, "SET t:k v")).isEqualTo("OK");
        create();
        assertThat(tables.has("t")).isFalse();
        assertThat(answer(1, "GET t:k")).isEqualTo("v");
    }

    @Test
    void aKeyPastItsDeadlineIsNone() {
        assertThat(answer(1, "SET t:k v PX 100")).isEqualTo("OK");
        create();
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.OPEN);
        assertThat(answer(1, "EXISTS t:k")).isEqualTo("0");
    }

    @Test
    void whatIsInFlightIsCommittedBeforeAPartitionCloses() {
        cluster.isolate(1);
        var writer = at(1).say("SET t:k v");
        cluster.work(1);
        define(tables.created(Preset.STRONG.table("t")));
        cluster.rest();
        assertThat(done(1)).isEmpty();
        cluster.heal();
        close();
        assertThat(writer.heard()).containsExactly("OK");
        assertThat(tables.has("t")).isFalse();
        assertThat(answer(1, "GET t:k")).isEqualTo("v");
    }

    @Test
    void aDeposedLeaderClosesNothing() {
        define(tables.created(Preset.STRONG.table("t")));
        cluster.isolate(1);
        cluster.rest();
        cluster.lead(2, 2);
        assertThat(answer(2, "SET t:k v")).startsWith("TRYAGAIN table t is being created");
        assertThat(done(2)).hasSize(ShardCluster.PARTITIONS);
        assertThat(done(1)).isEmpty();
        cluster.heal();
        cluster.rest();
        assertThat(done(1)).isEmpty();
    }

    @Test
    void aRestartedLeaderClosesAnewInItsNewEpoch() {
        define(tables.created(Preset.STRONG.table("t")));
        cluster.rest();
        cluster.powerCycle(1);
        cluster.rest();
        assertThat(done(1)).isEmpty();
        cluster.lead(2, 1);
        close();
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.OPEN);
    }

    @Test
    void aLeaderThatHasNotHeardServesTheKeysAndTheTableWaitsForIt() {
        tables.decide(tables.created(Preset.STRONG.table("t"))).learns(2);
        assertThat(answer(1, "SET t:k v")).isEqualTo("OK");
        assertThat(done(1)).isEmpty();
        assertThat(done(2)).isEmpty();
    }

    @Test
    void aRequestThatWasParkedIsRefusedWhenItsTableCloses() {
        answer(1, "SET t:k v");
        cluster.node(1).shard.checkpoint(_ -> {});
        cluster.settle();
        cluster.powerCycle(1);
        cluster.lead(2, 1);
        cluster.node(1).store.isWarm = false;
        var reader = at(1).say("GET t:k");
        assertThat(cluster.node(1).store.waiting()).containsExactly("fetch");
        assertThat(reader.heard()).isEmpty();
        define(tables.created(Preset.STRONG.table("t")));
        cluster.work(1);
        assertThat(reader.lastHeard()).startsWith("TRYAGAIN table t is being created");
    }

    @Test
    void aTransactionIsRefusedWhenATableOfItsKeysCloses() {
        var client = at(1).say("MULTI", "SET t:k v");
        define(tables.created(Preset.STRONG.table("t")));
        client.say("EXEC");
        cluster.rest();
        assertThat(client.lastHeard()).startsWith("TRYAGAIN table t is being created");
        assertThat(answer(1, "GET other")).isEqualTo("nil");
    }

    /// The client has seen only `QUEUED`, so the reply to `EXEC` must name the cause.
    @Test
    void aForwardedTransactionGetsTheErrorOfACommandThatTheLeaderRefuses() {
        tables.decide(tables.created(Preset.STRONG.table("t"))).learns(1);
        var client = cluster.node(2).connectPlain().say("MULTI", "SET {a}:k v", "SET t:{a} v", "EXEC", "GET {a}:k");
        cluster.rest();
        assertThat(client.heard())
                .containsExactly(
                        "OK",
                        "QUEUED",
                        "QUEUED",
                        "TRYAGAIN table t is being created: nothing was done, try again",
                        "nil");
    }

    @Test
    void aTableWithKeysIsNotDroppedUnasked() {
        create();
        answer(1, "SET t:k v");
        define(tables.dropped("t", false));
        assertThat(answer(1, "GET t:k")).startsWith("TRYAGAIN table t is being dropped");
        close();
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.OPEN);
        assertThat(answer(1, "GET t:k")).isEqualTo("v");
    }

    @Test
    void anEmptyTableIsDropped() {
        create();
        answer(1, "SET t:k v");
        answer(1, "DEL t:k");
        define(tables.dropped("t", false));
        close();
        assertThat(tables.has("t")).isFalse();
        assertThat(answer(1, "SET t:k v")).isEqualTo("OK");
    }

    @Test
    void aForcedDropDeletesTheTablesKeysAndNoOthers() {
        create();
        for (int i = 0; i < 100; i++) at(1).say("SET t:" + i + " v", "SET u:" + i + " v");
        cluster.rest();
        define(tables.dropped("t", true));
        close();
        assertThat(tables.has("t")).isFalse();
        for (int i = 0; i < 100; i++) {
            assertThat(answer(1, "EXISTS t:" + i)).isEqualTo("0");
            assertThat(answer(1, "GET u:" + i)).isEqualTo("v");
        }
    }

    @Test
    void aForcedDropIsDoneAnewByTheNextLeader() {
        create();
        answer(1, "SET t:k v");
        define(tables.dropped("t", true));
        cluster.isolate(1);
        cluster.rest();
        cluster.lead(2, 2);
        cluster.rest();
        tables.decide(done(2)).everyoneLearns();
        assertThat(tables.has("t")).isFalse();
        assertThat(answer(2, "GET t:k")).isEqualTo("nil");
    }

    /// The reports of the first leader end the drop, while the second one searches for the table's keys again.
    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void aSearchThatOutlastsAForcedDropDeletesNoNewKey(int pauseMillis) {
        create();
        define(tables.dropped("t", true));
        cluster.rest();
        List<Change> reports = done(1);
        var store = cluster.node(2).store;
        cluster.lead(2, 2);
        store.isWarm = false;
        store.holdBack("scan");
        cluster.rest();
        assertThat(store.waiting()).contains("scan");
        assertThat(done(2)).isEmpty();

        tables.decide(reports).everyoneLearns();
        store.isWarm = true;
        var writer = at(2).say("SET t:k new");
        cluster.settle().rest(Duration.ofMillis(pauseMillis));
        assertThat(writer.heard()).containsExactly("OK");
        store.letGo();
        cluster.settle();
        assertThat(answer(2, "GET t:k")).isEqualTo("new");
    }

    /// The task to delete the keys has the version of the drop that was given up, whose search has found a key.
    @Test
    void aLeaderDeletesTheKeysOfATableThatIsAbandonedDuringItsTask() {
        create();
        answer(1, "SET t:k v");
        define(tables.dropped("t", false));
        cluster.rest();
        define(new Change.TableAbandoned("t", tables.entry("t").version()));
        cluster.rest();
        assertThat(done(1)).hasSize(ShardCluster.PARTITIONS).allMatch(change -> change instanceof Change.TableClosed);
        close();
        assertThat(answer(1, "GET t:k")).isEqualTo("nil");
    }

    @Test
    void aNameMayBeUsedAgainAfterItsTableIsGone() {
        create();
        define(tables.dropped("t", false));
        close();
        create();
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.OPEN);
        assertThat(answer(1, "SET t:k v")).isEqualTo("OK");
    }

    @Test
    void newOptionsAreInForceAtOnceWhereTheyAreKnownAndDoneWhenEveryPartitionHasThem() {
        define(tables.created(Preset.FAST.table("t")));
        close();
        cluster.isolate(1);
        var before = at(1).say("SET t:k v");
        cluster.work(1);
        assertThat(before.heard()).containsExactly("OK");
        define(tables.altered(Preset.STRONG.table("t")));
        var after = at(1).say("SET t:k w");
        cluster.rest();
        assertThat(after.heard()).isEmpty();
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.ALTERING);
        cluster.heal();
        close();
        assertThat(after.heard()).containsExactly("OK");
        assertThat(tables.entry("t").phase()).isEqualTo(Phase.OPEN);
    }

    @Test
    void aWatchedKeyHasChangedWhenItsTableCame() {
        var client = at(1).say("WATCH t:k");
        cluster.rest();
        create();
        client.say("MULTI", "SET t:k v", "EXEC");
        cluster.rest();
        assertThat(client.lastHeard()).isEqualTo("nil");
    }

    @Test
    void keysOfTablesWithOtherReplicasDoNotGoTogether() {
        Table single = TableOptions.created("t", List.of("n=1"));
        define(tables.created(single));
        tables.place(single.placement());
        close();
        assertThat(answer(1, "MSET {a} v t:{a} v"))
                .isEqualTo("CROSSSLOT Keys in request lie in different partitions: table default has n=3 zones=any,"
                        + " table t has n=1 zones=any (tables share partitions if n and zones are the same)");
    }

    @Test
    void partitionsThatComeAndGoAreNews() {
        SlotMap map = tables.of(1);
        long before = map.version();
        tables.place(new PlacementClass(1, Zones.ANY));
        long with = map.version();
        define(new Change.PlacementDropped(2));
        assertThat(with).isGreaterThan(before);
        assertThat(map.version()).isGreaterThan(with);
    }

    @Test
    void aKeyBelongsToTheTableOfItsPrefixWhateverItsHashTag() {
        create();
        assertThat(HashSlot.of("t:{a}".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(HashSlot.of("{a}".getBytes(StandardCharsets.UTF_8)));
        var client = at(1).say("MULTI", "SET t:{a} v", "SET {a} w", "EXEC");
        cluster.rest();
        assertThat(client.lastHeard()).doesNotContain("error");
    }
}
