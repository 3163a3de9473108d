package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.refusal;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.control.placement.Rearrangement.Answer;
import io.quorate.core.control.placement.StandIns;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Five nodes, with one partition for each table.
class OutageTest {
    private static final PartitionId PARTITION = new PartitionId(2, 0);

    private static Newcomer newcomer(int number) {
        return new Newcomer(
                process(number), Samples.newcomer(number).description().at(FeatureLevel.CURRENT));
    }

    private static Table table(String name, String... options) {
        return TableOptions.altered(Preset.STRONG.table(name), List.of(options));
    }

    /// All tables lie on the same nodes.
    private static Metadata cluster(ReplicaSet replicas, Table... tables) {
        List<Newcomer> founders =
                IntStream.rangeClosed(1, 5).mapToObj(OutageTest::newcomer).toList();
        Metadata metadata = apply(
                Metadata.EMPTY,
                new Change.Formed(
                        7, 1, founders, table("default", "n=5"), List.of(), List.of(replicas(1, 2, 3, 4, 5))));
        for (Table table : tables) {
            metadata = apply(metadata, new Change.TableCreated(table, metadata.index(), 1));
            long version = metadata.index();
            if (table.quorum().isPresent()) {
                metadata = apply(metadata, new Change.LeaderlessPlaced(table.name(), List.of(replicas)));
            } else if (metadata.placementOf(table).isEmpty()) {
                metadata = apply(metadata, new Change.PlacementAdded(table.placement(), List.of(replicas)));
                metadata = apply(metadata, new Change.EpochGiven(PARTITION, 1, process(5), replicas));
            }
            metadata = apply(metadata, new Change.TableClosed(table.name(), version, 0));
        }
        return metadata;
    }

    private static Predicate<NodeId> without(int... silent) {
        return node -> !replicas(silent).contains(node);
    }

    private static String words(Metadata metadata, Rearrangement wish, int... silent) {
        return switch (wish.judge(metadata, without(silent))) {
            case Answer.Make make -> make.words();
            case Answer.Begun begun -> "begun: " + begun.words();
            case Answer.Refused refused -> "refused: " + refused.reason();
        };
    }

    private static Rearrangement giveUp(String name) {
        return new Rearrangement.GiveUp(name, Optional.empty());
    }

    @Test
    void aRefusalNamesTheTablesTheStepAndItsPrice() {
        Metadata metadata =
                cluster(replicas(1, 5), table("a", "n=2"), table("b", "n=2", "ack=leader", "read=eventual"));
        assertThat(words(metadata, new Rearrangement.Remove("n5"), 5))
                .startsWith("refused: too few replicas of tables a, b are left, because n5 does not answer")
                .contains("`quorate node remove n5 --force`", "TABLE DROP name FORCE")
                .contains("table a: 1 of 1 partitions are rebuilt from surviving replicas that have every")
                .contains("table b: 1 of 1 partitions may lose acknowledged writes");
        Metadata leaving = apply(metadata, new Change.Leaving(node(5)));
        assertThat(words(leaving, new Rearrangement.Remove("n5"), 5)).startsWith("refused: too few replicas");
    }

    @Test
    void theOnlyCopyOfATableWithoutLeadersIsGivenUpOnlyByForce() {
        Metadata metadata = cluster(replicas(5), table("q", "replication=quorum", "n=1", "r=1", "w=1"));
        assertThat(words(metadata, new Rearrangement.Remove("n5"), 5))
                .startsWith("refused: too few replicas of table q");
        assertThat(words(metadata, giveUp("n5"), 5)).contains("table q: 1 of 1 partitions have no replica left");
    }

    @Test
    void aLeaderlessTableThatGetsLeadersDoesNotWaitForARemovedNode() {
        assertReplicaIsDroppedAfter(new Change.Removed(node(5)));
    }

    @Test
    void aLeaderlessTableThatGetsLeadersDoesNotWaitForASilentNodeThatLeaves() {
        assertReplicaIsDroppedAfter(new Change.Leaving(node(5)));
    }

    private static void assertReplicaIsDroppedAfter(Change ofNode5) {
        Metadata metadata = cluster(replicas(1, 2, 3, 4, 5), table("q", "replication=quorum", "n=5"));
        long version = metadata.tables().find("q").orElseThrow().version();
        metadata = apply(metadata, new Change.TableAltered(table("q", "n=5"), version, 2));
        metadata = apply(metadata, ofNode5);
        var ring = new Ring(metadata.members().takingPart(), metadata.partitioning());
        var choice = new LeaderChoice(metadata, new Trust(new ControllerConfig(0, 1, 100, 1, 1), 0));

        assertThat(new LeaderlessCare(metadata, ring, choice)
                        .next(new StandIns(metadata.members(), ring, choice::isLiving), 1))
                .containsExactly(new Change.SeatsChanged(
                        new PartitionId(PartitionId.LEADERLESS_MIN, 0), 1, replicas(1, 2, 3, 4)));
    }

    @Test
    void aNodeThatAnswersIsNotGivenUp() {
        assertThat(words(cluster(replicas(1, 5), table("a", "n=2")), giveUp("n1"), 5))
                .isEqualTo("refused: n1 answers, and --force is for a node that is lost: leave it out");
    }

    @Test
    void aPartitionIsRebuiltOnlyWhenItsMajorityIsRemoved() {
        Metadata metadata = apply(cluster(replicas(1, 4, 5), table("a", "n=3")), new Change.Removed(node(4)));
        var rebuilt = new Change.Rebuilt(PARTITION, 1, process(1));
        assertThat(refusal(metadata, rebuilt)).isEqualTo("the partition can still have a majority");
        assertThat(words(metadata, giveUp("n5"), 4, 5)).contains("table a: 1 of 1 partitions may lose acknowledged");
        metadata = apply(metadata, new Change.Removed(node(5)));
        assertThat(refusal(metadata, new Change.Rebuilt(PARTITION, 1, process(2))))
                .contains("has no replica");
        metadata = apply(metadata, rebuilt);
        assertThat(metadata.level()).isEqualTo(FeatureLevel.CURRENT);
        PartitionState state = metadata.placements().find(PARTITION).orElseThrow();
        assertThat(state.current()).isEqualTo(replicas(1));
        assertThat(state.epoch()).isEqualTo(Lineage.after(1));
    }

    @Test
    void partitionsThatNoTableUsesBlockNothing() {
        Metadata metadata = cluster(replicas(1, 5), table("a", "n=2"));
        metadata = apply(metadata, new Change.TableDropped("a", true, version(metadata, "a"), 2));
        metadata = apply(metadata, new Change.TableClosed("a", metadata.index(), 0));
        assertThat(words(metadata, new Rearrangement.Remove("n5"), 5)).startsWith("n5 leaves");
    }

    @Test
    void anAbandonedTableLeavesItsKeysToSharedPartitionsAndTakesItsOwnAlong() {
        Metadata metadata = abandon(cluster(replicas(1, 5), table("a", "n=2"), table("b", "n=2")), "a");
        List<TableEntry> remains =
                metadata.placements().find(PARTITION).orElseThrow().remains();
        assertThat(remains).extracting(entry -> entry.table().name()).containsExactly("a");
        Metadata erased =
                apply(metadata, new Change.TableClosed("a", remains.getFirst().version(), 0));
        assertThat(erased.placements().find(PARTITION).orElseThrow().remains()).isEmpty();
        assertThat(abandon(metadata, "b").placements().hasEnded(PARTITION)).isTrue();
    }

    /// Abandons a table whose drop without force is stuck.
    private static Metadata abandon(Metadata open, String name) {
        Metadata stuck = apply(open, new Change.TableDropped(name, false, version(open, name), 2));
        assertThat(new Outage(stuck, without(5))
                        .blocks(stuck.tables().find(name).orElseThrow()))
                .isTrue();
        return apply(stuck, new Change.TableAbandoned(name, stuck.index()));
    }

    private static long version(Metadata metadata, String table) {
        return metadata.tables().find(table).orElseThrow().version();
    }
}
