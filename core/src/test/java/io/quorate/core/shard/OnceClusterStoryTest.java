package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.log.Position;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `ONCE` through other nodes and leaders. The keys `a` and `b` lie in different partitions.
class OnceClusterStoryTest {
    private ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    /// The partitions of [ShardCluster#MAP], with one table.
    private record OneTable(Table table) implements SlotMap {
        @Override
        public Table tableOf(byte[] key) {
            return table;
        }

        @Override
        public int partitionOf(Table its, int slot) {
            return ShardCluster.partitionOf(slot);
        }

        @Override
        public boolean isOfDefault(int partition) {
            return true;
        }

        @Override
        public List<Layout.Area> partitions() {
            return ShardCluster.MAP.partitions();
        }

        @Override
        public List<Table> tablesOf(int partition) {
            return List.of(table);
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

    private List<String> ask(long node, String... lines) {
        ClusterNode.Session session = cluster.node(node).connectPlain().say(lines);
        cluster.rest();
        return session.heard();
    }

    @Test
    void anyNodeAndTheNextLeaderRepeatTheFirstReply() {
        String[] requests = {"ONCE t INCR b", "WATCH b", "MULTI", "INCR b", "ONCE u EXEC", "GET b"};
        List<String> first = ask(2, requests);
        assertThat(first).containsExactly("1", "OK", "OK", "QUEUED", "[2]", "2");
        assertThat(ask(1, requests)).isEqualTo(first);
        cluster.isolate(1);
        cluster.lead(2, 3);
        assertThat(ask(2, requests)).isEqualTo(first);
        assertThat(ask(3, requests)).isEqualTo(first);
    }

    @Test
    void aWriteThatAFailoverCutsOffIsCarriedOutByTheNextLeader() {
        cluster.isolate(1);
        assertThat(ask(1, "ONCE t INCR b")).isEmpty();
        assertThat(ask(1, "ONCE t INCR b")).isEmpty();
        cluster.lead(2, 2);
        assertThat(ask(3, "INCRBY b 10", "ONCE t INCR b")).containsExactly("10", "11");
        cluster.heal();
        cluster.rest().lead(3, 1);
        assertThat(ask(1, "ONCE t INCR b", "GET b")).containsExactly("11", "11");
    }

    @Test
    void attemptsThatWaitAtSeveralNodesAllGetTheOneItem() {
        List<List<String>> waiters =
                List.of(ask(2, "ONCE t BLPOP b 0"), ask(3, "ONCE t BLPOP b 0"), ask(1, "ONCE t BLPOP b 0"));
        ask(1, "RPUSH b item");
        assertThat(waiters).containsOnly(List.of("[b, item]"));
    }

    @Test
    void aSnapshotHasTheLocksAndTheTokens() {
        cluster.isolate(3);
        String lock = ask(1, "ONCE t INCR b", "LOCK b 600000").getLast();
        cluster.node(1).truncate();
        cluster.node(2).truncate();
        cluster.rest().heal();
        assertThat(cluster.rest().node(3).replica(1).log().base()).isNotEqualTo(Position.START);
        cluster.lead(2, 3);
        assertThat(ask(3, "ONCE t INCR b", "GET b", "LOCK b 1", "UNLOCK b " + lock))
                .containsExactly("1", "1", "nil", "1");
    }

    @Test
    void aRepeatWaitsForAllReplicasIfItsTableDoes() {
        var map = new OneTable(TableOptions.created("all", List.of("ack=all")));
        cluster = new ShardCluster(Rules.ALL, _ -> map).lead(1, 1);
        cluster.isolate(3);
        assertThat(ask(1, "ONCE t INCR b")).isEmpty();
        List<String> again = ask(1, "ONCE t INCR b");
        assertThat(again).isEmpty();
        cluster.heal();
        cluster.rest();
        assertThat(again).containsExactly("1");
    }

    @Test
    void severalPartitionsRefuseIt() {
        assertThat(ask(2, "ONCE t MSET a 1 b 1").getFirst()).startsWith("CROSSSLOT");
        assertThat(ask(2, "MULTI", "INCR a", "INCR b", "ONCE t EXEC").getLast()).startsWith("CROSSSLOT");
        assertThat(ask(2, "MGET a b")).containsExactly("[nil, nil]");
    }

    @Test
    void aTableWithoutLeadersRefusesIt() {
        cluster = new ShardCluster(Rules.ALL, _ -> new MixedTables()).lead(1, 1).seat();
        assertThat(ask(1, "ONCE t INCR crdt:n", "GET crdt:n"))
                .containsExactly("ERR ONCE cannot cover this request: table 'crdt' has no leaders", "nil");
    }
}
