package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.log.Position;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.replicated.LeaderStats;
import io.quorate.core.shard.replicated.Standstill;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.standalone.WriteSamples;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableFigures;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Measurements that a shard makes for each table, and the rule by which a leader counts as cut off.
class FiguresTest {
    private static final Demand SYNCED = new Demand(Ack.MAJORITY, true, true);
    private static final Demand WRITTEN = new Demand(Ack.MAJORITY, false, false);
    private static final Duration WAIT = Duration.ofMillis(3);

    private final HandEnv env = new HandEnv(Duration.ofDays(1).toNanos());
    private final Node node = Node.serving();

    /// A slot map whose tables the test changes.
    private static final class Tables implements SlotMap {
        private List<Table> tables = List.of(Preset.STRONG.table("a"), Preset.STRONG.table("b"));
        private long version = 1;

        @Override
        public Table tableOf(byte[] key) {
            return tables.getFirst();
        }

        @Override
        public int partitionOf(Table table, int slot) {
            return 0;
        }

        @Override
        public boolean isOfDefault(int partition) {
            return true;
        }

        @Override
        public List<Layout.Area> partitions() {
            return List.of();
        }

        @Override
        public List<Table> tablesOf(int partition) {
            return tables;
        }

        @Override
        public long version() {
            return version;
        }

        @Override
        public List<TableEntry> underWay(int partition) {
            return List.of();
        }
    }

    private Target target(Demand demand, String tables) {
        Partition partition =
                node.shard.provider().partitions().all().iterator().next();
        return new Target(partition, 0, demand, true, false, 0, tables);
    }

    // ---- A leader ----

    private final Tables tables = new Tables();
    private final LeaderStats figures = new LeaderStats(env, tables, 0);

    private TableFigures of(String table) {
        var sum = new TableFigures();
        figures.add(table, sum);
        return sum;
    }

    private void answer(Demand demand, String table, boolean hasWritten) {
        env.advance(WAIT);
        figures.answered(target(demand, table), hasWritten, WAIT.toNanos());
    }

    @Test
    void writesAndLinearizableReadsAreMeasuredByTable() {
        answer(SYNCED, "a", true);
        answer(SYNCED, "a", false);
        answer(SYNCED, "a", false);
        answer(WRITTEN, "a", false);
        answer(SYNCED, "a,b", true);
        answer(SYNCED, "", true);
        assertThat(of("a").writes().count()).isEqualTo(1);
        assertThat(of("a").reads().count()).isEqualTo(2);
        assertThat(of("b").writes().count()).isZero();
    }

    @Test
    void theFiguresOfADroppedTableAreForgotten() {
        answer(SYNCED, "a", true);
        answer(SYNCED, "b", true);
        tables.tables = List.of(Preset.STRONG.table("b"));
        assertThat(of("a").writes().count()).as("the map has not changed yet").isEqualTo(1);
        tables.version++;
        assertThat(of("a").writes().count()).isZero();
        assertThat(of("b").writes().count()).isEqualTo(1);
    }

    @Test
    void aTakeoverLastsFromTheDecisionUntilRequestsAreServed() {
        assertThat(of("a").takeoverNanos()).isEmpty();
        figures.assigned(4);
        env.advance(WAIT);
        figures.assigned(4);
        figures.assigned(3);
        figures.serving(3);
        assertThat(of("a").takeoverNanos()).as("of an earlier reign").isEmpty();
        env.advance(WAIT);
        figures.serving(4);
        env.advance(WAIT);
        assertThat(of("a").takeoverNanos()).hasValue(2 * WAIT.toNanos());
    }

    // ---- A single node ----

    @Test
    void oneWriteAtATimeIsWatchedUntilTheLogHasIt() {
        var samples = new WriteSamples();
        samples.carriedOut(target(SYNCED, "a,b"), 1, () -> 0);
        samples.progressed(9, 9, 10);
        samples.carriedOut(target(SYNCED, "a"), 5, () -> 20);
        samples.carriedOut(target(SYNCED, "b"), 5, () -> 20);
        samples.progressed(4, 5, 30);
        assertThat(samples.of("a").writes().count())
                .as("it is written and not synced")
                .isZero();
        samples.progressed(5, 5, 40);
        samples.progressed(6, 6, 50);
        assertThat(samples.of("a").writes().count()).isEqualTo(1);
        samples.carriedOut(target(WRITTEN, "b"), 7, () -> 60);
        samples.progressed(5, 7, 70);
        assertThat(samples.of("b").writes().count()).isEqualTo(1);
        samples.keep(Set.of("b"));
        assertThat(samples.of("a").writes().count()).isZero();
        assertThat(samples.of("b").writes().count()).isEqualTo(1);
    }

    // ---- A leader that may be cut off ----

    @Test
    void aLeaderIsCutOffWhenEntriesWaitAndNoneIsCommittedForAQuarterOfASecond() {
        ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        var log = cluster.node(1).replica(1).log();
        var standstill = new Standstill();
        standstill.look(log, 0);
        standstill.look(log, 1_000_000_000);
        assertThat(standstill.isCutOff(1_250_000_000)).as("nothing waits").isFalse();
        cluster.isolate(1);
        cluster.node(1).connect().say("SET k v");
        assertThat(log.end()).isNotEqualTo(Position.START);
        assertThat(log.committed()).isLessThan(log.end().offset());
        assertThat(standstill.isCutOff(9_000_000_000L))
                .as("a partition at rest is not looked at")
                .isFalse();
        standstill.look(log, 9_000_000_000L);
        assertThat(standstill.isCutOff(9_250_000_000L)).isFalse();
        assertThat(standstill.isCutOff(9_250_000_001L)).isTrue();
        assertThat(standstill.isAtRest())
                .as("it must be checked again once the entry is committed")
                .isFalse();
    }
}
