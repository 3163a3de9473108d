package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.refusal;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tables whose definitions change partition by partition, in a cluster with two partitions that are led.
class TablesTest {
    private static final Table STRONG = Preset.STRONG.table("t");
    private static final PlacementClass THREE = STRONG.placement();

    private final Metadata cluster = led(Samples.cluster(3, 2), 1);

    private static Metadata led(Metadata metadata, int placement) {
        Metadata led = metadata;
        for (int number = 0; number < 2; number++) {
            led = apply(
                    led,
                    new Change.EpochGiven(new PartitionId(placement, number), 1, process(1), sets(led, placement)));
        }
        return led;
    }

    private static ReplicaSet sets(Metadata metadata, int placement) {
        return metadata.placements()
                .find(new PartitionId(placement, 0))
                .orElseThrow()
                .current();
    }

    private static TableEntry entry(Metadata metadata) {
        return metadata.tables().find("t").orElseThrow();
    }

    private static Metadata closed(Metadata metadata, int partition) {
        return apply(metadata, new Change.TableClosed("t", entry(metadata).version(), partition));
    }

    private Metadata opened() {
        return closed(closed(apply(cluster, new Change.TableCreated(STRONG, cluster.index(), 5)), 0), 1);
    }

    @Test
    void aTableOpensWithItsLastPartition() {
        Metadata opening = apply(cluster, new Change.TableCreated(STRONG, cluster.index(), 5));
        assertThat(entry(opening).open()).containsExactly(0, 1);
        assertThat(opening.tables().closing(entry(opening)).placement()).isEqualTo(THREE);
        Metadata half = closed(opening, 1);
        assertThat(entry(half).phase()).isEqualTo(TableEntry.Phase.OPENING);
        assertThat(refusal(half, new Change.TableClosed("t", entry(half).version(), 1)))
                .isEqualTo("partition 1 has nothing to close for table t");
        assertThat(entry(closed(half, 0))).isEqualTo(TableEntry.open(STRONG, opening.index(), 5));
    }

    @Test
    void aTableThatIsNotOpenYetIsDroppedAtOnce() {
        Metadata opening = apply(cluster, new Change.TableCreated(STRONG, cluster.index(), 5));
        Metadata dropped = apply(opening, new Change.TableDropped("t", false, opening.index(), 6));
        assertThat(dropped.tables().find("t")).isEmpty();
        assertThat(dropped.tables().lastGone()).isEqualTo(dropped.index());
    }

    @Test
    void aTableWhoseNameHasKeysDoesNotOpen() {
        Metadata opening = apply(cluster, new Change.TableCreated(STRONG, cluster.index(), 5));
        Metadata occupied = apply(opening, new Change.TableOccupied("t", opening.index()));
        assertThat(occupied.tables().find("t")).isEmpty();
        assertThat(occupied.tables().lastGone()).isEqualTo(occupied.index());
    }

    @Test
    void aForcedDropErasesKeysAndAnotherDoesNot() {
        Metadata open = opened();
        Metadata dropping =
                apply(open, new Change.TableDropped("t", false, entry(open).version(), 6));
        Metadata erasing =
                apply(open, new Change.TableDropped("t", true, entry(open).version(), 6));
        assertThat(entry(dropping).phase()).isEqualTo(TableEntry.Phase.DROPPING);
        assertThat(entry(erasing).phase()).isEqualTo(TableEntry.Phase.ERASING);
        assertThat(refusal(erasing, new Change.TableOccupied("t", entry(erasing).version())))
                .contains("it may have keys");
        assertThat(closed(closed(erasing, 0), 1).tables().find("t")).isEmpty();
    }

    @Test
    void requestsAreRefusedWhileATableIsNotOpenExceptForNewOptions() {
        assertThat(TableEntry.Phase.values())
                .filteredOn(phase -> !phase.isClosing())
                .containsExactly(TableEntry.Phase.OPEN, TableEntry.Phase.ALTERING, TableEntry.Phase.RELOCATING);
    }

    @Test
    void newOptionsWithoutAnotherPlacementAreAdoptedWhereTheTableLies() {
        Metadata open = opened();
        Table relaxed = TableOptions.altered(STRONG, List.of("ack=all"));
        Metadata altering =
                apply(open, new Change.TableAltered(relaxed, entry(open).version(), 7));
        assertThat(entry(altering).phase()).isEqualTo(TableEntry.Phase.ALTERING);
        assertThat(entry(altering).wish()).isEqualTo(7);
        assertThat(altering.tables().closing(entry(altering)).placement()).isEqualTo(THREE);
        assertThat(entry(closed(closed(altering, 0), 1)).table()).isEqualTo(relaxed);
        assertThat(refusal(
                        altering, new Change.TableOccupied("t", entry(altering).version())))
                .contains("it may have keys");
    }

    @Test
    void aPlacementIsInUseWhileATableMovesAwayFromIt() {
        Metadata open = opened();
        Table one = TableOptions.altered(STRONG, List.of("n=1"));
        Metadata moving = apply(open, new Change.TableAltered(one, entry(open).version(), 7));
        assertThat(entry(moving).former()).contains(STRONG);
        assertThat(moving.tables().use(THREE)).isTrue();
        assertThat(moving.tables().use(one.placement())).isTrue();
        assertThat(moving.tables().use(new PlacementClass(2, Zones.ANY))).isFalse();
        assertThat(moving.tables().placements()).containsExactly(one.placement(), THREE);
    }

    @Test
    void thereAreAtMostFourThousandTables() {
        SortedMap<String, TableEntry> many = new TreeMap<>(cluster.tables().byName());
        while (many.size() < Tables.COUNT_MAX - 1) {
            Table table = Preset.STRONG.table("x" + many.size());
            many.put(table.name(), TableEntry.open(table, 1, 0));
        }
        var almost = new Metadata(
                cluster.index(),
                cluster.clusterId(),
                cluster.partitioning(),
                cluster.members(),
                new Tables(0, many),
                cluster.placements(),
                cluster.leaderless(),
                cluster.level(),
                cluster.users(),
                cluster.libraries(),
                cluster.shards());
        Metadata full = apply(almost, new Change.TableCreated(STRONG, almost.index(), 0));
        assertThat(refusal(full, new Change.TableCreated(Preset.STRONG.table("u"), full.index(), 0)))
                .isEqualTo("there are 4096 tables, which is as many as there can be");
    }

    @Test
    void aPlacementIsAddedWithASetForEachPartition() {
        var two = new PlacementClass(2, Zones.ANY);
        ReplicaSet set = replicas(1, 2);
        assertThat(refusal(cluster, new Change.PlacementAdded(THREE, List.of(set, set))))
                .startsWith("there is a placement of ");
        assertThat(refusal(cluster, new Change.PlacementAdded(two, List.of(set))))
                .isEqualTo("1 replica sets for 2 partitions");
        assertThat(refusal(cluster, new Change.PlacementAdded(two, List.of(set, replicas(1, 2, 3)))))
                .endsWith("is larger than n=2");
        assertThat(refusal(cluster, new Change.PlacementAdded(two, List.of(set, replicas(1, 9)))))
                .isEqualTo("no node n9 belongs to this cluster");
        Metadata added = apply(cluster, new Change.PlacementAdded(two, List.of(set, set)));
        assertThat(added.placements().find(new PartitionId(2, 1)).orElseThrow().generation())
                .isEqualTo(added.index());
    }

    @Test
    void aPartitionHasEndedOnceItsPlacementWasDropped() {
        var two = new PlacementClass(2, Zones.ANY);
        Metadata added = apply(cluster, new Change.PlacementAdded(two, List.of(replicas(1, 2), replicas(1, 2))));
        assertThat(added.placements().hasEnded(new PartitionId(2, 0))).isFalse();
        Placements dropped = apply(added, new Change.PlacementDropped(2)).placements();
        assertThat(dropped.hasEnded(new PartitionId(2, 0))).isTrue();
        assertThat(dropped.hasEnded(new PartitionId(3, 0))).as("not there yet").isFalse();
        assertThat(dropped.hasEnded(new PartitionId(1, 0))).isFalse();
        assertThat(dropped.hasEnded(PartitionId.SYSTEM)).isFalse();
        assertThat(dropped.find(new PartitionId(1, 1))).isPresent();
        assertThat(dropped.find(new PartitionId(1, 2))).isEmpty();
        assertThat(refusal(added, new Change.LearnerDropped(new PartitionId(1, 2))))
                .isEqualTo("there is no partition 1/2");
        assertThat(refusal(added, new Change.PlacementDropped(3))).isEqualTo("there is no placement 3");
    }

    @Test
    void aTableEntryIsOpenExactlyWhenNoPartitionHasToClose() {
        var one = new TreeSet<>(List.of(0));
        assertThatIllegalArgumentException().isThrownBy(() -> new TableEntry(STRONG, 1, 0, TableEntry.Phase.OPEN, one));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TableEntry(STRONG, 1, 0, TableEntry.Phase.MOVING, one));
    }
}
