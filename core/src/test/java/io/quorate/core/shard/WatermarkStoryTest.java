package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.control.TableEntry;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The watermark of a table that has moved, asked of a node that does not know of the move.
class WatermarkStoryTest {
    private static final SlotMap USUAL = ShardCluster.MAP;
    private static final String ISO_TIME = "\\d{4}-\\d\\d-\\d\\dT";

    /// @param knowsMove whether the table is known to have left the partitions of the cluster
    private record Moved(boolean knowsMove) implements SlotMap {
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
        ShardCluster cluster = new ShardCluster(rules, node -> new Moved(node == 1)).lead(1, 1);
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
}
