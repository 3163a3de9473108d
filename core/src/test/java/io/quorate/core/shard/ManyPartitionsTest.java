package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Commands on keys of several partitions. Node 1 leads the first partition, node 2 the second.
class ManyPartitionsTest {
    /// Keys of four slots; the first two are in the first partition.
    private static final List<String> KEYS = List.of("b", "c", "a", "d");

    private final ShardCluster cluster =
            new ShardCluster(Rules.ALL).lead(1, 1, 1).lead(2, 1, 2);

    private ClusterNode.Session plainAt(long node) {
        return cluster.node(node).connectPlain();
    }

    private String answer(ClusterNode.Session client, String request) {
        client.say(request);
        cluster.settle();
        return client.lastHeard();
    }

    private void set(String... keys) {
        for (String key : keys)
            assertThat(answer(plainAt(3), "SET " + key + " v" + key)).isEqualTo("OK");
    }

    @Test
    void theKeysOfTheseStoriesAreWhereTheySay() {
        assertThat(KEYS.stream().map(ManyPartitionsTest::partitionOf)).containsExactly(1, 1, 2, 2);
    }

    private static int partitionOf(String key) {
        return ShardCluster.partitionOf(HashSlot.of(key.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void valuesComeInTheOrderOfTheKeysFromAnyNode() {
        set("a", "b", "c", "d");
        for (long node = 1; node <= 3; node++) {
            assertThat(answer(plainAt(node), "MGET a b none c d a")).isEqualTo("[va, vb, nil, vc, vd, va]");
            assertThat(answer(plainAt(node), "EXISTS a b none c a")).isEqualTo("4");
        }
    }

    @Test
    void keysOfSeveralSlotsAreDeletedAndCounted() {
        set("a", "b", "c", "d");
        assertThat(answer(plainAt(3), "DEL a b c none")).isEqualTo("3");
        assertThat(answer(plainAt(1), "MGET a b c d")).isEqualTo("[nil, nil, nil, vd]");
    }

    @Test
    void whatIsAskedNextSeesIt() {
        var client =
                plainAt(1).say("SET a 1", "SET b 1", "DEL a b", "SET a 2", "MGET a b", "GET a", "DBSIZE", "SET b 3");
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "OK", "2", "OK", "[2, nil]", "2", "1", "OK");
    }

    @Test
    void whatPromisesOneMomentNeedsOneSlot() {
        String crossSlot = "CROSSSLOT Keys in request don't hash to the same slot";
        String withWayOut = crossSlot + " (give the keys one {hash tag})";
        assertThat(answer(plainAt(1), "MSET a 1 b 2")).isEqualTo(withWayOut);
        assertThat(answer(plainAt(1), "MSETNX b 1 c 2")).isEqualTo(withWayOut);
        assertThat(answer(cluster.node(1).connect(), "MGET b c")).isEqualTo(crossSlot);
        assertThat(answer(cluster.node(1).connect(), "DEL b c")).isEqualTo(crossSlot);
        var client = plainAt(1).say("MULTI", "DEL b c", "EXEC");
        cluster.settle();
        assertThat(client.heard().get(1)).isEqualTo(withWayOut);
    }

    @Test
    void aLevelIsThatOfEachPart() {
        set("a", "b", "c", "d");
        assertThat(answer(plainAt(3), "AT linearizable MGET a b none")).isEqualTo("[va, vb, nil]");
        assertThat(answer(plainAt(3), "AT linearizable DEL a b none")).isEqualTo("2");
        assertThat(answer(plainAt(3), "AT linearizable EXISTS a fast:b d"))
                .startsWith("ERR table 'fast' has ack=leader: linearizable could not be kept");
        var client = plainAt(1).say("CONSISTENCY linearizable", "MGET b c d", "DEL c d");
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "[nil, vc, vd]", "2");
    }

    @Test
    void copiesAnswerForKeysOfSeveralPartitionsWhereNobodyElseIsHeard() {
        set("a", "b", "c", "d");
        cluster.rest();
        cluster.node(3).mark(cluster.node(1));
        cluster.isolate(3);
        var client = plainAt(3).say("AT eventual MGET a b none c d", "CONSISTENCY eventual", "EXISTS a b none");
        cluster.settle();
        assertThat(client.heard()).containsExactly("[va, vb, nil, vc, vd]", "OK", "2");
    }

    @Test
    void whoHasNoCopyAsksWhoLeads() {
        set("a", "b");
        cluster.powerCycle(3);
        cluster.lead(1, 2, 1);
        cluster.lead(2, 2, 2);
        assertThat(answer(plainAt(3), "AT eventual MGET a b")).isEqualTo("[va, vb]");
    }

    @Test
    void aLaterWriteDoesNotOvertakeAReadThatFindsNoCopy() {
        set("a", "b");
        cluster.powerCycle(3);
        cluster.lead(1, 2, 1);
        cluster.lead(2, 2, 2);
        var client = plainAt(3).say("AT eventual MGET a b", "SET a later", "SET b later");
        cluster.settle();
        assertThat(client.heard()).containsExactly("[va, vb]", "OK", "OK");
    }

    @Test
    void sortLooksUpKeysOfItsSlotOnly() {
        String denied =
                " option of SORT denied in Cluster mode when keys formed by the pattern may be in different slots.";
        answer(plainAt(1), "RPUSH {u}l x y");
        answer(plainAt(1), "SET {u}wx 2");
        answer(plainAt(1), "SET {u}wy 1");
        assertThat(answer(plainAt(2), "SORT {u}l BY {u}w* GET # GET {u}w*")).isEqualTo("[y, 1, x, 2]");
        assertThat(answer(plainAt(2), "SORT {u}l BY w*")).isEqualTo("ERR BY" + denied);
        assertThat(answer(plainAt(2), "SORT {u}l BY nosort GET *{u}")).isEqualTo("ERR GET" + denied);
        assertThat(answer(plainAt(2), "SORT {u}l ALPHA STORE a"))
                .startsWith("CROSSSLOT Keys in request don't hash to the same slot");
    }

    @Test
    void aDeletionThatGotHalfWayNamesWhatIsNotDone() {
        set("a", "b", "c", "d");
        cluster.isolate(2);
        var client = plainAt(1).say("DEL a b c d");
        cluster.rest(Duration.ofSeconds(10));
        assertThat(client.lastHeard())
                .startsWith("UNCERTAIN DEL was partly applied: possibly applied for 'a', 'd'; applied for all others"
                        + " (UNCERTAIN");
    }

    @Test
    void aDeletionOfWhichNothingIsHeardIsUncertain() {
        cluster.isolate(3);
        var client = plainAt(3).say("DEL a b");
        cluster.rest(Duration.ofSeconds(30));
        assertThat(client.lastHeard())
                .startsWith("UNCERTAIN DEL may be partly applied: possibly applied for 'b', 'a'" + " (");
    }

    @Test
    void aDeletionThatNobodyCarriesOutIsARefusal() {
        cluster.isolate(1);
        cluster.isolate(2);
        cluster.hand(2, 3);
        var client = plainAt(3).say("DEL a b");
        cluster.rest(Duration.ofSeconds(5));
        assertThat(client.lastHeard()).startsWith("TRYAGAIN").endsWith("nothing was done");
    }

    @Test
    void allKeysAreThoseOfTheClusterOrOfThisNodesLeaders() {
        set("a", "b", "c", "d");
        assertThat(answer(plainAt(3), "DBSIZE")).isEqualTo("4");
        assertThat(answer(cluster.node(1).connect(), "DBSIZE")).isEqualTo("2");
        assertThat(answer(cluster.node(3).connect(), "DBSIZE")).isEqualTo("0");
        assertThat(elements(answer(plainAt(3), "KEYS *"))).containsExactlyInAnyOrder("a", "b", "c", "d");
        assertThat(elements(answer(plainAt(3), "KEYS [ab]"))).containsExactlyInAnyOrder("a", "b");
        assertThat(elements(answer(cluster.node(1).connect(), "KEYS *"))).containsExactlyInAnyOrder("b", "c");
        assertThat(answer(cluster.node(3).connect(), "RANDOMKEY")).isEqualTo("nil");
        assertThat(answer(cluster.node(1).connect(), "FLUSHALL")).isEqualTo("OK");
        assertThat(elements(answer(plainAt(3), "KEYS *"))).containsExactlyInAnyOrder("a", "d");
        assertThat(answer(plainAt(3), "FLUSHDB")).isEqualTo("OK");
        assertThat(answer(plainAt(1), "DBSIZE")).isEqualTo("0");
    }

    @Test
    void aFlushThatGotHalfWayNamesTheSlots() {
        set("a", "b");
        cluster.isolate(2);
        var client = plainAt(1).say("FLUSHALL");
        cluster.rest(Duration.ofSeconds(10));
        assertThat(client.lastHeard())
                .startsWith("UNCERTAIN FLUSHALL was partly applied: possibly applied for slots 8192 to 16383; applied"
                        + " for");
    }

    private static List<String> elements(String array) {
        String inside = array.substring(1, array.length() - 1);
        return inside.isEmpty() ? List.of() : Arrays.asList(inside.split(", "));
    }

    /// Scans all keys. Each call goes to another node, and `between` runs after each call.
    private List<String> scanned(String options, Runnable between) {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        long node = 1;
        do {
            String reply = answer(plainAt(node), "SCAN " + cursor + options);
            cursor = reply.substring(1, reply.indexOf(','));
            found.addAll(elements(reply.substring(reply.indexOf(", ") + 2, reply.length() - 1)));
            node = node % 3 + 1;
            between.run();
        } while (!cursor.equals("0"));
        return found;
    }

    @Test
    void aScanFindsEachKeyOnceWhoeverLeadsMeanwhile() {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 100; i++) keys.add("k" + i);
        set(keys.toArray(String[]::new));
        long[] epoch = {1};
        List<String> found = scanned(" COUNT 7", () -> {
            epoch[0]++;
            cluster.lead(1, epoch[0], 1 + epoch[0] % 3).lead(2, epoch[0], 1 + (epoch[0] + 1) % 3);
        });
        assertThat(found).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(scanned(" MATCH k1? TYPE string", () -> {})).hasSize(10);
        assertThat(scanned(" TYPE list", () -> {})).isEmpty();
    }

    @Test
    void aSmallClusterIsScannedInOneCall() {
        set("a", "b", "c", "d");
        assertThat(answer(plainAt(3), "SCAN 0 COUNT 100")).startsWith("[0, ");
        assertThat(answer(plainAt(3), "SCAN 0 COUNT")).isEqualTo("ERR syntax error");
        assertThat(answer(plainAt(3), "SCAN x")).isEqualTo("ERR invalid cursor");
    }

    @Test
    void everyKeyIsAboutAsLikelyToBeTheRandomOne() {
        // Three keys in the first partition, and one in the second.
        set("b", "c", "f", "a");
        var counts = new TreeMap<String, Integer>();
        for (int i = 0; i < 400; i++) counts.merge(answer(plainAt(1 + i % 3), "RANDOMKEY"), 1, Integer::sum);
        assertThat(counts.keySet()).isEqualTo(new TreeSet<>(List.of("a", "b", "c", "f")));
        assertThat(counts.values()).allMatch(count -> 60 < count && count < 150);
    }

    @Test
    void aListingThatTakesTooMuchMemoryIsRefusedAndTheNextOneHasItsTurn() {
        String tail = "x".repeat(10_000);
        for (int i = 0; i < 110; i++) answer(plainAt(1), "SET k" + i + tail + " v");
        set("b");
        var first = plainAt(1).say("KEYS *");
        var gone = plainAt(1).say("KEYS *");
        var second = plainAt(1).say("KEYS b");
        cluster.node(1).shard.disconnect(gone.connection);
        cluster.settle();
        assertThat(first.lastHeard())
                .isEqualTo("ERR the keys that match take more than 1048576 bytes of memory: use SCAN");
        assertThat(second.heard().getFirst()).isEqualTo("[b]");
    }
}
