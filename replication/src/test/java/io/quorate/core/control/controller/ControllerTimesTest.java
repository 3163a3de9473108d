package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Exact times of the controller's decisions on one partition of three nodes. It decides in each nanosecond.
class ControllerTimesTest {
    private static final int FAIL = 10;
    private static final int TAKE_OVER = 100;
    private static final int STEADY = 1_500;

    /// A fifteenth of the time after which a node that failed repeatedly is steady.
    private static final int CALM = 100;

    private static final ControllerConfig CONFIG = new ControllerConfig(FAIL, TAKE_OVER, STEADY, 8, 4);
    private static final PartitionId PARTITION = new PartitionId(1, 0);

    private final Controller controller = new Controller(CONFIG, Rules.ALL, 0);
    private final SortedSet<NodeId> suspected = new TreeSet<>();
    private Metadata metadata = Samples.cluster(3, 1);
    private Optional<NodeId> ready = Optional.empty();
    private boolean serves = true;
    private boolean getsReady = true;
    private long now;

    /// The node that should lead the partition, then the next ones.
    private final List<NodeId> preference =
            new Ring(metadata.members().takingPart(), metadata.partitioning()).preferenceList(0);

    private PartitionState state() {
        return metadata.placements().find(PARTITION).orElseThrow();
    }

    private NodeId leader() {
        return state().leader().orElseThrow().node();
    }

    private SortedMap<PartitionId, PartitionReport> reports() {
        SortedMap<PartitionId, PartitionReport> reports = new TreeMap<>();
        metadata.placements().forEach((partition, state) -> {
            if (state.leader()
                    .filter(leader -> !suspected.contains(leader.node()))
                    .isEmpty()) return;
            SortedSet<NodeId> caughtUp = new TreeSet<>(state.current().nodes());
            state.learner().ifPresent(node -> caughtUp.add(node));
            caughtUp.removeAll(suspected);
            reports.put(
                    partition,
                    new PartitionReport(
                            state.epoch(), serves, caughtUp, partition.equals(PARTITION) ? ready : Optional.empty()));
        });
        return reports;
    }

    /// Makes the decisions of this nanosecond, and carries them out.
    private List<Change> decide() {
        Decisions decisions = controller.decide(now++, metadata, new Observations(suspected, reports()));
        for (Change change : decisions.changes()) metadata = apply(metadata, change);
        ready = decisions.handOvers().stream()
                .filter(wish -> getsReady && wish.partition().equals(PARTITION))
                .map(Decisions.HandOver::successor)
                .findFirst();
        return decisions.changes();
    }

    private void decideUntil(long time) {
        while (now < time) decide();
    }

    /// The time at which the next epoch is given.
    private long nextEpoch() {
        long epoch = state().epoch();
        for (int step = 0; step < 100_000; step++) {
            decide();
            if (state().epoch() > epoch) return now - 1;
        }
        return fail("no epoch was given");
    }

    @Test
    void aLeaderThatIsSuspectedWithoutABreakIsReplaced() {
        assertThat(nextEpoch()).isZero();
        assertThat(leader()).isEqualTo(preference.getFirst());
        decideUntil(500);
        suspected.add(leader());
        decideUntil(500 + FAIL);
        suspected.clear();
        decideUntil(600);
        assertThat(state().epoch()).isEqualTo(1);
        suspected.add(leader());
        assertThat(nextEpoch()).isEqualTo(600 + FAIL);
        assertThat(leader()).isEqualTo(preference.get(1));
    }

    @Test
    void leadersThatDoNotServeHaveTwiceTheTimeAfterEachOther() {
        serves = false;
        List<Long> times = new ArrayList<>();
        long before = nextEpoch();
        for (int failed = 0; failed < 7; failed++) {
            long next = nextEpoch();
            times.add(next - before - 1); // the epoch is seen one nanosecond after it was given
            before = next;
        }
        assertThat(times).containsExactly(100L, 200L, 400L, 800L, 1_600L, 3_200L, 3_200L);
    }

    @Test
    void anEpochThatServedOnceEndsTheDoubling() {
        serves = false;
        nextEpoch();
        nextEpoch();
        nextEpoch();
        serves = true;
        decide();
        serves = false;
        long lastServed = now - 1;
        long next = nextEpoch();
        assertThat(next - lastServed)
                .as("the epoch keeps the time that it was given")
                .isEqualTo(400);
        assertThat(nextEpoch() - next - 1).isEqualTo(100);
    }

    @Test
    void aLeaderHasServedWhileDecisionsWereLeftOut() {
        nextEpoch();
        decide();
        now += TAKE_OVER / 2;
        controller.skip(now);
        long lastServed = now++;
        serves = false;
        assertThat(nextEpoch() - lastServed).isEqualTo(TAKE_OVER);
    }

    @Test
    void timeWithoutALivingMajorityIsNotCounted() {
        nextEpoch();
        serves = false;
        decideUntil(50);
        suspected.addAll(preference.subList(1, 3));
        decideUntil(1_000);
        suspected.clear();
        // From 50 + FAIL to 999 there was no majority.
        assertThat(nextEpoch()).isEqualTo(1 + TAKE_OVER + 1_000 - 50 - FAIL);
    }

    @Test
    void aReturningNodeLeadsAgainOnceItIsCalmAndLaterAfterEachRelapse() {
        nextEpoch();
        decideUntil(2_000);
        List<Long> times = new ArrayList<>();
        for (int failure = 0; failure < 6; failure++) {
            suspected.add(preference.getFirst());
            nextEpoch();
            assertThat(leader()).isEqualTo(preference.get(1));
            decideUntil(now + 20);
            suspected.clear();
            long lastTrouble = now - 1;
            // The leader is asked to prepare its successor, and says one nanosecond later that it has.
            times.add(nextEpoch() - 1 - lastTrouble);
            assertThat(leader()).isEqualTo(preference.getFirst());
            decideUntil(now + 2 * CALM);
        }
        // After 1,500 ns without trouble, the earlier failures no longer count.
        assertThat(times).containsExactly(100L, 200L, 400L, 800L, 1_500L, 100L);
    }

    @Test
    void aRestartedLeaderIsReplacedAtOnceAndLeadsAgainOnceCalm() {
        nextEpoch();
        decideUntil(2_000);
        NodeId first = leader();
        Newcomer again = new Newcomer(
                new ProcessId(first, 2),
                metadata.members().find(first).orElseThrow().description());
        metadata = apply(metadata, new Change.Started(again));
        assertThat(nextEpoch()).isEqualTo(2_000);
        assertThat(leader()).isEqualTo(preference.get(1));
        assertThat(nextEpoch()).isEqualTo(2_000 + CALM + 1);
        assertThat(state().leader()).contains(new ProcessId(first, 2));
    }

    @Test
    void aNewControllerMovesNoLeaderBeforeItHasWatchedTheNodes() {
        NodeId second = preference.get(1);
        metadata = apply(metadata, new Change.EpochGiven(PARTITION, 1, new ProcessId(second, 1), state().current()));
        assertThat(nextEpoch()).isEqualTo(CALM + 1);
        assertThat(leader()).isEqualTo(preference.getFirst());
    }

    @Test
    void aLeaderHasTwoSecondsToPrepareForAnotherReplicaSet() {
        nextEpoch();
        getsReady = false;
        NodeId last = preference.get(2);
        metadata = apply(metadata, new Change.Joined(Samples.newcomer(4)));
        metadata = apply(metadata, new Change.Replaced(last, node(4)));
        decideUntil(now + 10);
        assertThat(state().learner()).contains(node(4));
        long asked = now;
        now = asked + Duration.ofSeconds(2).toNanos() - 11;
        decide();
        assertThat(state().epoch()).isEqualTo(1);
        decideUntil(now + 10);
        assertThat(state().epoch()).isEqualTo(2);
        assertThat(state().current().contains(node(4))).isTrue();
        assertThat(leader()).isEqualTo(preference.getFirst());
    }

    @Test
    void partitionsThatNoTableNeedsAreDroppedAfterTheSteadyTime() {
        nextEpoch();
        PlacementClass placement = beginTable();
        decideUntil(10);
        assertThat(metadata.placements().areLed(placement)).isTrue();
        metadata = apply(metadata, new Change.TableClosed("t", entry("t").version(), 0));
        metadata =
                apply(metadata, new Change.TableDropped("t", false, entry("t").version(), 0));
        decideUntil(11);
        metadata = apply(metadata, new Change.TableClosed("t", entry("t").version(), 0));
        decideUntil(11 + STEADY);
        assertThat(metadata.placements().of(placement)).isPresent();
        decide();
        assertThat(metadata.placements().of(placement)).isEmpty();
    }

    @Test
    void partitionsThatWereMadeForARefusedTableAreDroppedAtOnce() {
        nextEpoch();
        PlacementClass placement = beginTable();
        decideUntil(10);
        assertThat(metadata.placements().of(placement)).isPresent();
        metadata = apply(metadata, new Change.TableOccupied("t", entry("t").version()));
        decide();
        assertThat(metadata.placements().of(placement)).isEmpty();
    }

    @Test
    void aTableGetsNoPartitionsWhileSeveralMayFindKeys() {
        metadata = Samples.cluster(3, 4);
        PlacementClass placement = beginTable();
        for (int number = 0; number < 3; number++) {
            decide();
            assertThat(metadata.placements().of(placement)).isEmpty();
            metadata = apply(metadata, new Change.TableClosed("t", entry("t").version(), number));
        }
        decide();
        assertThat(metadata.placements().of(placement)).isPresent();
    }

    private PlacementClass beginTable() {
        Table one = TableOptions.altered(Preset.STRONG.table("t"), List.of("n=1"));
        metadata = apply(metadata, new Change.TableCreated(one, metadata.index(), 0));
        return one.placement();
    }

    private TableEntry entry(String table) {
        return metadata.tables().find(table).orElseThrow();
    }
}
