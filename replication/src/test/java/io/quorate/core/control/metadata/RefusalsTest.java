package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.newcomer;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.refusal;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Changes that the metadata refuses, with the reasons.
class RefusalsTest {
    private static final PartitionId PARTITION = new PartitionId(1, 0);

    private final Metadata cluster = Samples.cluster(3, 1);

    private final Metadata led = apply(cluster, epoch(1, process(1), 1, 2, 3));

    private static Change.EpochGiven epoch(long epoch, ProcessId leader, int... replicas) {
        return new Change.EpochGiven(PARTITION, epoch, leader, replicas(replicas));
    }

    @Test
    void nothingIsAllowedBeforeTheClusterIsFormed() {
        assertThat(refusal(Metadata.EMPTY, new Change.Admitted(node(1)))).isEqualTo("the cluster is not formed yet");
    }

    @Test
    void anEpochIsHandedOutOnce() {
        assertThat(refusal(led, epoch(1, process(2), 1, 2, 3))).isEqualTo("epoch 1 is not the one after epoch 1");
        assertThat(refusal(led, epoch(3, process(2), 1, 2, 3))).isEqualTo("epoch 3 is not the one after epoch 1");
    }

    @Test
    void aRestartedProcessNeedsANewEpoch() {
        var again = new ProcessId(node(1), 2);
        Metadata restarted = apply(led, new Change.Started(newcomer(again, "")));
        assertThat(refusal(restarted, epoch(2, process(1), 1, 2, 3)))
                .isEqualTo("process n1#1 is not the one that runs on its node");
        assertThat(apply(restarted, epoch(2, again, 1, 2, 3))
                        .placements()
                        .find(PARTITION)
                        .orElseThrow()
                        .leader())
                .contains(again);
    }

    @Test
    void aReplicaIsAddedOnlyAfterItWasALearner() {
        Metadata four = apply(apply(cluster, new Change.Joined(newcomer(4))), new Change.Admitted(node(4)));
        assertThat(refusal(four, epoch(1, process(1), 1, 2, 3, 4))).contains("was no learner");
        Metadata learning = apply(four, new Change.LearnerAdded(PARTITION, node(4)));
        PartitionState tried = apply(learning, epoch(1, process(1), 1, 2, 3, 4))
                .placements()
                .find(PARTITION)
                .orElseThrow();
        assertThat(tried.contender()).contains(replicas(1, 2, 3, 4));
        assertThat(tried.learner()).isEmpty();
    }

    @Test
    void aSetThatIsGivenUpMakesRoomForAnotherOnceTheOldOneIsEstablishedAgain() {
        Metadata tried = apply(cluster, epoch(1, process(1), 1, 2));
        Metadata givenUp = apply(tried, epoch(2, process(1), 1, 2, 3));
        assertThat(refusal(givenUp, epoch(3, process(1), 1, 3))).contains("is established or given up");
        Metadata back = apply(givenUp, new Change.Established(PARTITION, 2));
        Metadata other = apply(back, epoch(3, process(1), 1, 3));
        assertThat(other.placements().find(PARTITION).orElseThrow().contender()).contains(replicas(1, 3));
    }

    @Test
    void aNodeThatLostItsFolderTakesTheSeatOfItsFormerSelfAndNotItsIdentity() {
        Newcomer replacement = new Newcomer(process(9), newcomer(3).description());
        assertThat(refusal(cluster, new Change.Joined(replacement)))
                .contains("remove that node first if its folder is lost");
        Metadata removed = apply(cluster, new Change.Removed(node(3)));
        assertThat(refusal(removed, new Change.Joined(newcomer(3)))).contains("joins as a new node");
        assertThat(refusal(removed, new Change.Started(newcomer(new ProcessId(node(3), 2), ""))))
                .contains("joins as a new node");
        Metadata replaced = apply(apply(removed, new Change.Joined(replacement)), new Change.Admitted(node(9)));
        assertThat(replaced.members().find(node(9)).orElseThrow().seats())
                .isEqualTo(cluster.members().find(node(3)).orElseThrow().seats());
    }

    @Test
    void theLastMemberStays() {
        Metadata alone = Samples.cluster(1, 1);
        assertThat(refusal(alone, new Change.Leaving(node(1)))).contains("the last member");
        assertThat(refusal(alone, new Change.Removed(node(1)))).contains("the last member");
    }

    private static Table table(int n) {
        Table strong = Preset.STRONG.table("t");
        return new Table(
                "t",
                strong.ack(),
                strong.read(),
                strong.reads(),
                strong.durability(),
                new PlacementClass(n, Zones.ANY));
    }

    /// A cluster in which table t has two replicas, in partitions of its own.
    private Metadata withTwo() {
        Metadata opening = apply(led, new Change.TableCreated(table(2), led.index(), 0));
        Metadata placed = apply(opening, new Change.PlacementAdded(table(2).placement(), List.of(replicas(1, 2))));
        var itsOwn = new PartitionId(2, 0);
        return open(apply(placed, new Change.EpochGiven(itsOwn, 1, process(1), replicas(1, 2))));
    }

    @Test
    void aTableOpensOnceItsPartitionsHaveLeaders() {
        Metadata opening = apply(led, new Change.TableCreated(table(2), led.index(), 0));
        var closed = new Change.TableClosed("t", opening.index(), 0);
        assertThat(refusal(opening, closed)).contains("are not led yet");
        Metadata placed = apply(opening, new Change.PlacementAdded(table(2).placement(), List.of(replicas(1, 2))));
        assertThat(refusal(placed, closed)).contains("are not led yet");
        assertThat(entry(withTwo()).phase()).isEqualTo(TableEntry.Phase.OPEN);
    }

    @Test
    void aPlacementStaysWhileATableNeedsIt() {
        assertThat(refusal(withTwo(), new Change.PlacementDropped(2))).contains("a table needs");
        Metadata moving = apply(
                withTwo(), new Change.TableAltered(table(3), entry(withTwo()).version(), 0));
        assertThat(refusal(moving, new Change.PlacementDropped(2))).contains("a table needs");
        assertThat(open(moving).apply(new Change.PlacementDropped(2), Rules.ALL))
                .isInstanceOf(Metadata.Outcome.Changed.class);
    }

    @Test
    void aTableThatHasItsPartitionsForItselfKeepsThemUnderAnotherClass() {
        Metadata altered = apply(
                withTwo(), new Change.TableAltered(table(1), entry(withTwo()).version(), 0));
        assertThat(entry(altered).phase()).isEqualTo(TableEntry.Phase.ALTERING);
        assertThat(altered.placements().of(table(1).placement()).orElseThrow().id())
                .isEqualTo(2);
        assertThat(altered.placements().of(table(2).placement())).isEmpty();
    }

    @Test
    void aTableThatIsToShareOthersPartitionsMovesThereIfItHasNoKeys() {
        Metadata moving = apply(
                withTwo(), new Change.TableAltered(table(3), entry(withTwo()).version(), 0));
        assertThat(entry(moving).phase()).isEqualTo(TableEntry.Phase.MOVING);
        assertThat(moving.tables().closing(entry(moving)).placement()).isEqualTo(table(2).placement());
        assertThat(entry(open(moving)).table()).isEqualTo(table(3));
        Metadata kept = apply(moving, new Change.TableOccupied("t", moving.index()));
        assertThat(entry(kept).table()).isEqualTo(table(2));
        assertThat(entry(kept).phase()).isEqualTo(TableEntry.Phase.OPEN);
    }

    @Test
    void tableDefaultKeepsItsClassWhileOthersShareIt() {
        Table wide = TableOptions.altered(Preset.STRONG.table("default"), List.of("n=5"));
        assertThat(apply(led, new Change.TableAltered(wide, 1, 0)).placements().of(wide.placement()))
                .isPresent();
        Metadata shared = apply(led, new Change.TableCreated(table(3), led.index(), 0));
        assertThat(refusal(shared, new Change.TableAltered(wide, 1, 0))).contains("cannot move to other partitions");
        assertThat(refusal(led, new Change.TableDropped("default", true, 1, 0)))
                .isEqualTo("table default cannot be dropped");
    }

    @Test
    void aWishThatArrivesLateIsNotAboutAnotherTableOfTheName() {
        var table = Preset.STRONG.table("t");
        Metadata first = open(apply(led, new Change.TableCreated(table, led.index(), 0)));
        long version = first.tables().find("t").orElseThrow().version();
        Metadata gone = open(apply(first, new Change.TableDropped("t", true, version, 0)));
        assertThat(gone.tables().find("t")).isEmpty();
        assertThat(refusal(gone, new Change.TableCreated(table, cluster.index(), 0)))
                .contains("send it again");
        Metadata again = open(apply(gone, new Change.TableCreated(table, gone.index(), 0)));
        assertThat(refusal(again, new Change.TableDropped("t", true, version, 0)))
                .contains("something else was begun");
        assertThat(refusal(again, new Change.TableAltered(table, version, 0))).contains("something else was begun");
    }

    @Test
    void whatIsUnderWayWithATableIsFinishedBeforeTheNextThingBegins() {
        var table = Preset.STRONG.table("t");
        Metadata opening = apply(led, new Change.TableCreated(table, led.index(), 0));
        assertThat(refusal(opening, new Change.TableAltered(table, opening.index(), 0)))
                .contains("wait until it is open");
        assertThat(refusal(opening, new Change.TableCreated(table, opening.index(), 0)))
                .contains("already");
        Metadata open = open(opening);
        Metadata dropping = apply(open, new Change.TableDropped("t", false, opening.index(), 0));
        assertThat(refusal(dropping, new Change.TableDropped("t", true, dropping.index(), 0)))
                .contains("wait until it is open");
        Metadata kept = apply(dropping, new Change.TableOccupied("t", dropping.index()));
        assertThat(kept.tables().find("t").orElseThrow().phase()).isEqualTo(TableEntry.Phase.OPEN);
        assertThat(refusal(kept, new Change.TableOccupied("t", kept.index()))).contains("it may have keys");
    }

    private static TableEntry entry(Metadata metadata) {
        return metadata.tables().find("t").orElseThrow();
    }

    /// Closes all partitions for the pending definition.
    private static Metadata open(Metadata metadata) {
        return apply(metadata, new Change.TableClosed("t", entry(metadata).version(), 0));
    }
}
