package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The time of a table that has moved: in its old partitions, and in its new ones.
class WatermarkStoryTest {
    private static final SlotMap USUAL = ShardCluster.MAP;
    /// Far ahead of the clocks of the cluster: the first moment of 2100.
    private static final long AHEAD_MILLIS = 4_102_444_800_000L;

    private static final String ISO_TIME = "\\d{4}-\\d\\d-\\d\\dT";

    /// @param knowsMove whether the table is known to have left the partitions of the cluster
    /// @param floorMillis the time that the table has brought along
    private record Moved(boolean knowsMove, long floorMillis) implements SlotMap {
        @Override
        public long floorMillisOf(int partition) {
            return floorMillis;
        }

        @Override
        public Optional<TableSite> siteOf(String table) {
            List<Layout.Area> areas = knowsMove ? List.of(new Layout.Area(9, 0, 1)) : partitions();
            return Optional.of(new TableSite(areas, Optional.empty(), 0));
        }

        @Override
        public Table tableOf(byte[] key) {
            return USUAL.tableOf(key);
        }

        @Override
        public int partitionOf(Table table, int slot) {
            return USUAL.partitionOf(table, slot);
        }

        @Override
        public boolean isOfDefault(int partition) {
            return USUAL.isOfDefault(partition);
        }

        @Override
        public List<Layout.Area> partitions() {
            return USUAL.partitions();
        }

        @Override
        public List<Table> tablesOf(int partition) {
            return USUAL.tablesOf(partition);
        }

        @Override
        public long version() {
            return USUAL.version();
        }

        @Override
        public List<TableEntry> underWay(int partition) {
            return USUAL.underWay(partition);
        }
    }

    /// Node 1 leads and knows of the move; node 2 is asked.
    private static String watermark(Rules rules) {
        ShardCluster cluster = new ShardCluster(rules, node -> new Moved(node == 1, 0)).lead(1, 1);
        ClusterNode.Session session = cluster.node(2).connectPlain().say("WATERMARK t");
        cluster.rest();
        return session.lastHeard();
    }

    @Test
    void partitionsThatATableHasLeftCloseNoTimeForIt() {
        assertThat(watermark(Rules.ALL)).contains("table t has moved").doesNotContainPattern(ISO_TIME);
    }

    @Test
    void withoutTheRuleTheyCloseATimeThatTheNewPartitionsDoNotKnow() {
        assertThat(watermark(Rules.without(Rule.WATERMARK_IS_OF_ITS_TABLE))).containsPattern(ISO_TIME);
    }

    /// The time of a write, shown by a deadline one second later, in partitions that got a table from faster clocks.
    private static String deadline(Rules rules) {
        ShardCluster cluster = new ShardCluster(rules, _ -> new Moved(false, AHEAD_MILLIS)).lead(1, 1);
        ClusterNode.Session session =
                cluster.node(1).connectPlain().say("SET k v PX 1000").say("PEXPIRETIME k");
        cluster.rest();
        return session.lastHeard();
    }

    @Test
    void theNewPartitionsGoOnFromTheTimeOfTheOldOnes() {
        assertThat(deadline(Rules.ALL)).endsWith(Long.toString(AHEAD_MILLIS + 1_000));
    }

    @Test
    void withoutTheRuleTheyStampAWriteBelowTheWatermark() {
        String reply = deadline(Rules.without(Rule.MOVED_TABLE_KEEPS_TIME));
        assertThat(Long.parseLong(reply.replaceAll("\\D", ""))).isBetween(1_000L, AHEAD_MILLIS);
    }
}
