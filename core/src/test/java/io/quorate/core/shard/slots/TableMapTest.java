package io.quorate.core.shard.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The table and the partition of a key while the metadata changes.
class TableMapTest {
    private static final int PARTITIONS = 2;

    private Metadata metadata = Metadata.EMPTY;
    private final TableMap map = new TableMap(() -> metadata);

    private static Newcomer newcomer(long id) {
        var description = new Description("n" + id, List.of("n" + id + ":7000"), "", 1);
        return new Newcomer(new ProcessId(new NodeId(id), 1), description);
    }

    private void make(Change change) {
        metadata = switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata after) -> after;
            case Metadata.Outcome.Refused(String reason) -> throw new AssertionError(reason);
        };
    }

    /// Forms a cluster of three nodes, in which the first leads both partitions.
    private void form() {
        List<Newcomer> founders =
                LongStream.rangeClosed(1, 3).mapToObj(TableMapTest::newcomer).toList();
        make(Founding.formed(7, new Partitioning(PARTITIONS), founders, Preset.STRONG.table("default")));
        lead(1);
    }

    private void lead(int placement) {
        for (int number = 0; number < PARTITIONS; number++) {
            var partition = new PartitionId(placement, number);
            ReplicaSet replicas =
                    metadata.placements().find(partition).orElseThrow().current();
            make(new Change.EpochGiven(
                    partition, 1, new ProcessId(replicas.nodes().getFirst(), 1), replicas));
        }
    }

    @Test
    void onlyNamedTablesKeepArrivals() {
        byte[] key = "t:1".getBytes(StandardCharsets.UTF_8);
        form();
        create(Preset.STRONG.table("t"));
        assertThat(map.keepsArrivals(key)).isTrue();
        assertThat(map.keepsArrivals("other:1".getBytes(StandardCharsets.UTF_8)))
                .isFalse();
    }

    @Test
    void noTimeIsPromisedWhileATableLeavesNorByAProcessThatMayHaveForgottenThat() {
        form();
        for (long id = 1; id <= 3; id++) {
            Description newer = newcomer(id).description().at(FeatureLevel.CURRENT);
            make(new Change.Started(new Newcomer(new ProcessId(new NodeId(id), 2), newer)));
        }
        make(new Change.Raised(FeatureLevel.CURRENT));
        Table loose = Preset.AVAILABLE.table("loose");
        create(loose);
        var all = new ReplicaSet(List.of(new NodeId(1), new NodeId(2), new NodeId(3)));
        make(new Change.LeaderlessPlaced("loose", Collections.nCopies(PARTITIONS, all)));
        for (int number = 0; number < PARTITIONS; number++) close("loose", number);
        int partition = map.partitionOf(loose, 0);
        var running = new ProcessId(new NodeId(1), 2);
        assertThat(map.whyNoTime(partition, running)).isEmpty();
        assertThat(map.whyNoTime(partition, new ProcessId(new NodeId(1), 3)).orElseThrow())
                .contains("has not caught up");

        make(new Change.TableDropped("loose", false, version("loose"), 2));
        assertThat(map.whyNoTime(partition, running)).contains("the table is being altered or dropped");
        for (int number = 0; number < PARTITIONS; number++) close("loose", number);
        assertThat(map.whyNoTime(partition, running)).as("after it has left").isPresent();
    }

    private void create(Table table) {
        make(new Change.TableCreated(table, metadata.index(), 1));
    }

    private void close(String name, int partition) {
        make(new Change.TableClosed(name, version(name), partition));
    }

    private long version(String name) {
        return metadata.tables().find(name).orElseThrow().version();
    }

    private String tableOf(String key) {
        return map.tableOf(key.getBytes(StandardCharsets.UTF_8)).name();
    }

    private void assertRefused(String key, String reply) {
        assertThatThrownBy(() -> tableOf(key)).isInstanceOf(Refusal.class).hasMessage(reply);
    }

    @Test
    void aNodeThatKnowsNoMetadataSaysSo() {
        assertRefused("k", "CLUSTERDOWN this node does not know the cluster's tables yet: nothing was done");
        assertThat(map.isOfDefault(new PartitionId(1, 0).code())).isFalse();
        assertThat(map.partitions()).isEmpty();
        form();
        assertThat(tableOf("k")).isEqualTo("default");
    }

    @Test
    void theKeysOfATableAreRefusedWhileItComesAndGoes() {
        form();
        create(Preset.STRONG.table("clicks"));
        assertRefused("clicks:1", "TRYAGAIN table clicks is being created: nothing was done, try again");
        assertThat(tableOf("clicks")).isEqualTo("default");
        close("clicks", 0);
        assertRefused("clicks:1", "TRYAGAIN table clicks is being created: nothing was done, try again");
        close("clicks", 1);
        assertThat(tableOf("clicks:1")).isEqualTo("clicks");
        assertThat(tableOf("other:1")).isEqualTo("default");

        make(new Change.TableAltered(Preset.FAST.table("clicks"), version("clicks"), 2));
        assertThat(map.tableOf("clicks:1".getBytes(StandardCharsets.UTF_8))).isEqualTo(Preset.FAST.table("clicks"));
        for (int partition = 0; partition < PARTITIONS; partition++) close("clicks", partition);

        make(new Change.TableDropped("clicks", false, version("clicks"), 3));
        assertRefused("clicks:1", "TRYAGAIN table clicks is being dropped: nothing was done, try again");
        for (int partition = 0; partition < PARTITIONS; partition++) close("clicks", partition);
        assertThat(tableOf("clicks:1")).isEqualTo("default");
    }

    /// A listing by the earlier map would leave out the keys of the table.
    @Test
    void mapsFromBeforeAndAfterTheOpeningOfATableDiffer() {
        form();
        for (long id = 1; id <= 3; id++) {
            Description newer = newcomer(id).description().at(FeatureLevel.CURRENT);
            make(new Change.Started(new Newcomer(new ProcessId(new NodeId(id), 2), newer)));
        }
        make(new Change.Raised(FeatureLevel.CURRENT));
        create(Preset.STRONG.table("clicks"));
        SlotMap opening = map.fixed();
        for (int partition = 0; partition < PARTITIONS; partition++) close("clicks", partition);
        assertThat(map.tablesStage()).isGreaterThan(opening.tablesStage());
        assertThat(map.layoutDigest()).isNotEqualTo(opening.layoutDigest());
    }

    @Test
    void aPartitionIsToldWhatItHasToClose() {
        form();
        int first = new PartitionId(1, 0).code();
        int second = new PartitionId(1, 1).code();
        assertThat(map.underWay(first)).isEmpty();
        create(Preset.STRONG.table("clicks"));
        assertThat(map.underWay(first)).hasSize(1);
        close("clicks", 0);
        assertThat(map.underWay(first)).isEmpty();
        assertThat(map.underWay(second))
                .singleElement()
                .satisfies(entry -> assertThat(entry.table().name()).isEqualTo("clicks"));
        assertThat(map.underWay(new PartitionId(2, 1).code()))
                .as("of another placement")
                .isEmpty();
    }

    @Test
    void aPlacementHasPartitionsOfItsOwn() {
        form();
        long before = map.version();
        make(new Change.Joined(newcomer(4)));
        assertThat(map.version()).as("no table has changed").isEqualTo(before);
        var single = new PlacementClass(1, Zones.ANY);
        make(new Change.PlacementAdded(single, Collections.nCopies(PARTITIONS, ReplicaSet.of(List.of(new NodeId(1))))));
        assertThat(map.version()).isGreaterThan(before);
        int added = metadata.placements().lastId();
        int slot = metadata.partitioning().firstSlot(1);
        Table strong = Preset.STRONG.table("default");
        assertThat(map.partitionOf(strong, slot)).isEqualTo(new PartitionId(1, 1).code());
        assertThat(map.partitionOf(strong, slot - 1)).isEqualTo(new PartitionId(1, 0).code());
        assertThat(map.isOfDefault(new PartitionId(1, 1).code())).isTrue();
        assertThat(map.isOfDefault(new PartitionId(added, 1).code())).isFalse();
        assertThat(map.partitions()).hasSize(2 * PARTITIONS);
        assertThat(map.tablesOf(new PartitionId(1, 0).code())).containsExactly(strong);
        assertThat(map.tablesOf(new PartitionId(added, 0).code())).isEmpty();
    }

    @Test
    void onePartitionHasAllKeysOfATable() {
        form();
        for (long id = 1; id <= 3; id++) {
            Description upgraded = newcomer(id).description().at(FeatureLevel.CURRENT);
            make(new Change.Started(new Newcomer(new ProcessId(new NodeId(id), 2), upgraded)));
        }
        make(new Change.Raised(FeatureLevel.CURRENT));
        Table jobs = TableOptions.created("jobs", List.of("partition=one"));
        make(new Change.PlacementAdded(jobs.placement(), List.of(ReplicaSet.of(List.of(new NodeId(2))))));
        create(jobs);
        close("jobs", 0);
        make(new Change.EpochGiven(
                only(jobs), 1, new ProcessId(new NodeId(2), 2), ReplicaSet.of(List.of(new NodeId(2)))));
        close("jobs", 1);
        assertThat(map.partitions())
                .hasSize(PARTITIONS + 1)
                .contains(new Layout.Area(only(jobs).code(), 0, 16_384));
        assertThat(map.partitionOf(jobs, 0)).isEqualTo(only(jobs).code());
        assertThat(map.partitionOf(jobs, 16_383)).isEqualTo(only(jobs).code());
        assertThat(map.isOfDefault(only(jobs).code())).isFalse();

        // SORT may form keys of table `default` from the last two.
        assertThat(elsewhere("jobs:weight_*", jobs)).isEmpty();
        assertThat(elsewhere("weight_*", jobs)).contains("default");
        assertThat(elsewhere("*", jobs)).contains("default");

        // Only its one partition closes it.
        make(new Change.TableDropped("jobs", false, version("jobs"), 3));
        assertThat(map.underWay(only(jobs).code())).hasSize(1);
        assertThat(map.underWay(new PartitionId(1, 0).code())).isEmpty();
        close("jobs", 0);
        assertThat(tableOf("jobs:1")).isEqualTo("default");
    }

    private PartitionId only(Table table) {
        return new PartitionId(
                metadata.placements().of(table.placement()).orElseThrow().id(), 0);
    }

    private Optional<String> elsewhere(String pattern, Table table) {
        return map.elsewhere(
                        pattern.getBytes(StandardCharsets.UTF_8), only(table).code())
                .map(Table::name);
    }

    @Test
    void aNodeIsNamedAsPeopleCallIt() {
        form();
        assertThat(map.nameOf(new NodeId(2))).isEqualTo("n2");
        assertThat(map.nameOf(new NodeId(9))).isEqualTo(new NodeId(9).toString());
    }
}
