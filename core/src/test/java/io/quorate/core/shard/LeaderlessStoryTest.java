package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.merge.Dotted;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.LeaderlessFigures.Event;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Requests on tables without leaders.
class LeaderlessStoryTest {
    private static final int REQUESTS = 400;
    private static final int KEYS = 5;

    private final ShardCluster cluster =
            new ShardCluster(Rules.ALL, _ -> new MixedTables()).lead(1, 1).seat();

    /// Requests for different keys are under way together, but each sees what the earlier ones of its connection did.
    @Test
    void pipelinedRequestsSeeEachOther() {
        var random = new Random(7);
        for (String table : List.of("lww", "crdt", "siblings")) {
            ClusterNode.Session session = cluster.node(2).connectPlain();
            Map<String, String> values = new TreeMap<>();
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < REQUESTS; i++) {
                String key = table + ":" + random.nextInt(KEYS);
                if (random.nextBoolean()) {
                    session.say("SET " + key + " v" + i);
                    values.put(key, "v" + i);
                    expected.add("OK");
                } else {
                    session.say("GET " + key);
                    expected.add(values.getOrDefault(key, "nil"));
                }
            }
            cluster.rest();
            assertThat(session.heard()).containsExactlyElementsOf(expected);
        }
    }

    @Test
    void whatNeedsALeaderIsRefusedInWords() {
        ClusterNode.Session session = cluster.node(1).connectPlain();
        session.say("MULTI");
        session.say("SET lww:1 v");
        session.say("EXEC");
        session.say("AT linearizable GET lww:1");
        session.say("AT quorum GET k");
        cluster.rest();
        assertThat(session.heard().get(1)).startsWith("ERR table 'lww' has no leaders, and a transaction needs one");
        assertThat(session.heard().get(2)).startsWith("EXECABORT");
        assertThat(session.heard().get(3)).startsWith("ERR table 'lww' has no leaders: use one, quorum or all");
        assertThat(session.heard().get(4)).startsWith("ERR table 'default' has leaders");
    }

    @Test
    void writesThatWouldLeaveTooManySiblingsAreRefusedAndCounted() {
        ClusterNode.Session session = cluster.node(1).connectPlain();
        session.say("SIBLINGS siblings:1");
        cluster.rest();
        Matcher context = Pattern.compile("[A-Za-z0-9_-]{6,}").matcher(session.lastHeard());
        assertThat(context.find()).isTrue();
        for (int i = 0; i < Dotted.SIBLINGS_MAX; i++) session.say("RESOLVE siblings:1 " + context.group() + " v" + i);
        cluster.rest();
        assertThat(session.lastHeard()).isEqualTo("OK");
        assertThat(refused()).isZero();
        session.say("RESOLVE siblings:1 " + context.group() + " more");
        cluster.rest();
        assertThat(session.lastHeard()).startsWith("ERR more than 100 concurrent values");
        assertThat(refused()).isEqualTo(1);
    }

    /// A replica syncs before it forgets. It must not wait for the sync of other partitions' records.
    @Test
    void removalsAreForgottenWhileAnotherPartitionIsWrittenAllTheTime() {
        ClusterNode busy = cluster.node(2);
        busy.connectPlain().say("SET lww:1 v", "DEL lww:1");
        cluster.rest(QuorumConfig.DEFAULT.forgetTime().minusSeconds(5));
        assertThat(storedCells(busy, "lww:1")).isEqualTo(1);
        for (int i = 0; i < 200; i++) {
            for (long id = 1; id <= 3; id++) cluster.node(id).env.advance(Duration.ofMillis(50));
            busy.connectPlain().say("AT one INCR crdt:" + i);
            cluster.deliver();
            for (long id = 1; id <= 3; id++) cluster.work(id);
        }
        cluster.rest();
        assertThat(storedCells(busy, "lww:1")).isZero();
    }

    /// Number of cells in the store of a key's partition.
    private static long storedCells(ClusterNode node, String key) {
        var tables = new MixedTables();
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        int partition = tables.partitionOf(tables.tableOf(bytes), HashSlot.of(bytes));
        return node.store.rows(partition).keySet().stream()
                .filter(row -> row.space() == CellRow.SPACE)
                .count();
    }

    private long refused() {
        return cluster.node(1).figures("siblings").leaderless().orElseThrow().total(Event.SIBLING_REFUSED);
    }
}
