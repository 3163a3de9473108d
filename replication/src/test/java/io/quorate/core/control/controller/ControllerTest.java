package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.newcomer;
import static io.quorate.core.control.metadata.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT) // the longest class of the module, which would end alone
class ControllerTest {
    /// Short compared to the time after which a suspected node has failed.
    private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

    private static final int TEN_MINUTES_TENTHS = 10 * 60 * 10;

    /// Trouble of a flapping node between two appearances.
    enum Flap {
        CUT_OFF,
        RESTART,
        DEAF
    }

    @Test
    void theFirstLeadersAreThoseThatTheRingNamesFirst() {
        var world = ControllerWorld.of(5, 64);
        world.run(Duration.ofSeconds(1));
        Map<NodeId, Integer> led = leaders(world);
        assertThat(led.values()).allSatisfy(count -> assertThat(count).isBetween(12, 13));
    }

    @Test
    void aFailedLeaderIsReplacedAndNothingElseMoves() {
        var world = ControllerWorld.of(5, 64);
        world.run(Duration.ofSeconds(1));
        int ofTheFailed = leaders(world).getOrDefault(node(2), 0);
        world.crash(2);
        world.run(Duration.ofSeconds(1));
        assertThat(world.leaderChanges()).hasSize(ofTheFailed);
        assertThat(leaders(world)).doesNotContainKey(node(2));
        assertThat(leaders(world).values())
                .allSatisfy(count -> assertThat(count).isLessThanOrEqualTo(21));
    }

    @Test
    void aSuspicionThatPassesAtOnceHasNoEffect() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofSeconds(1));
        for (int i = 0; i < 100; i++) {
            world.crash(1);
            world.run(Duration.ofMillis(150), STEP_NANOS);
            world.heal(1);
            world.run(Duration.ofMillis(200), STEP_NANOS);
        }
        assertThat(world.leaderChanges()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Flap.class)
    @Tag("fast")
    @Tag("seeds")
    void oneNodeThatFlapsCausesAtMostOneLeaderChangeForEachPartitionInTenMinutes(Flap flap) {
        for (long seed = 1; seed <= Soak.count(1, 8); seed++) {
            Random random = new Random(seed);
            var world = ControllerWorld.of(3 + random.nextInt(3), 16);
            world.run(random.nextBoolean() ? Duration.ofSeconds(1) : Duration.ofMinutes(12));
            world.forgetLeaderChanges();
            for (int left = TEN_MINUTES_TENTHS; left > 0; ) {
                if (flap == Flap.DEAF) world.deafen(1);
                else world.crash(1);
                int away = Math.min(left, 2 + random.nextInt(300));
                world.run(Duration.ofMillis(100L * away));
                if (flap == Flap.RESTART) world.restart(1);
                else world.heal(1);
                int back = Math.min(left - away, 2 + random.nextInt(300));
                world.run(Duration.ofMillis(100L * back));
                left -= away + back;
            }
            assertThat(world.verdict()).as("seed %d", seed).isEmpty();
            assertThat(world.leaderChanges().values())
                    .as("seed %d", seed)
                    .isNotEmpty()
                    .allMatch(count -> count <= 1);
        }
    }

    @Test
    @Tag("slow")
    void aNodeThatStaysSteadyGetsItsLeadershipsBackAFewAtATime() {
        var world = ControllerWorld.of(3, 64);
        world.run(Duration.ofMinutes(11));
        Map<NodeId, Integer> before = leaders(world);
        world.crash(1);
        world.run(Duration.ofSeconds(5));
        world.heal(1);
        world.run(Duration.ofSeconds(35));
        assertThat(leaders(world)).doesNotContainKey(node(1));
        world.run(Duration.ofSeconds(25));
        assertThat(leaders(world)).isEqualTo(before);
    }

    /// The controller stops together with its node, and the next one remembers nothing.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("fast")
    @Tag("seeds")
    void aMinuteAfterARollingRestartEveryNodeLeadsItsShare(int controller) {
        var world = ControllerWorld.of(3, 64);
        world.run(Duration.ofSeconds(1));
        Map<NodeId, Integer> before = leaders(world);
        for (int number = 1; number <= 3; number++) {
            world.crash(number);
            if (number == controller) world.replaceController();
            world.run(Duration.ofSeconds(3));
            world.restart(number);
            world.run(Duration.ofSeconds(5));
        }
        world.run(Duration.ofSeconds(55));
        assertThat(leaders(world)).isEqualTo(before);
        world.forgetLeaderChanges();
        world.run(Duration.ofMinutes(Soak.count(2, 30)));
        assertThat(world.leaderChanges()).isEmpty();
    }

    /// At first, the node stays up for long enough to be trusted again.
    @Test
    @Tag("slow")
    void aNodeThatFailsOnceAMinuteIsGivenLeadershipsLessAndLessOften() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofMinutes(12));
        world.forgetLeaderChanges();
        for (int i = 0; i < 60; i++) {
            world.crash(1);
            world.run(Duration.ofSeconds(5));
            world.restart(1);
            world.run(Duration.ofSeconds(55));
        }
        assertThat(world.leaderChanges().values()).allMatch(count -> count <= 3);
    }

    @Test
    void aLeaderThatHadNoMajorityIsNotToBlame() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofMinutes(1));
        world.crash(2);
        world.crash(3);
        world.run(Duration.ofMinutes(5));
        world.heal(2);
        world.heal(3);
        world.forgetLeaderChanges();
        world.run(Duration.ofSeconds(30));
        assertThat(world.leaderChanges()).isEmpty();
    }

    @Test
    void aClusterOfOneGrowsToThreeReplicasWhenNodesCome() {
        var world = ControllerWorld.of(1, 16);
        world.run(Duration.ofSeconds(1));
        join(world, 2);
        join(world, 3);
        world.run(Duration.ofMinutes(2));
        assertSettled(world);
        assertThat(world.metadata()
                        .placements()
                        .find(new PartitionId(1, 0))
                        .orElseThrow()
                        .established()
                        .size())
                .isEqualTo(3);
    }

    @Test
    void aNodeThatLeavesIsRemovedOnceItsReplicasAreElsewhere() {
        var world = ControllerWorld.of(4, 16);
        world.run(Duration.ofSeconds(1));
        world.make(new Change.Leaving(node(2)));
        world.run(Duration.ofMinutes(2));
        assertThat(world.metadata().members().isPresent(node(2))).isFalse();
        assertSettled(world);
    }

    @Test
    void aNodeThatWasLostIsReplacedByTheNewOneWithItsSeat() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofSeconds(1));
        world.crash(3);
        world.run(Duration.ofSeconds(5));
        world.make(new Change.Removed(node(3)));
        join(world, 4);
        world.run(Duration.ofMinutes(2));
        assertSettled(world);
        assertThat(world.metadata()
                        .placements()
                        .find(new PartitionId(1, 0))
                        .orElseThrow()
                        .established())
                .isEqualTo(Samples.replicas(1, 2, 4));
    }

    private static Table table(String... options) {
        return TableOptions.created("t", List.of(options));
    }

    private static List<Integer> replicaCounts(ControllerWorld world, Table table) {
        return world.metadata().placements().of(table.placement()).stream()
                .flatMap(placement -> placement.partitions().stream())
                .map(partition -> partition.established().size())
                .distinct()
                .toList();
    }

    @Test
    void aTableOfAnotherClassGetsPartitionsOfItsOwnWhichGoWhenNobodyHasNeededThemForLong() {
        var world = ControllerWorld.of(5, 16);
        world.run(Duration.ofSeconds(1));
        world.create(table("n=1"));
        world.run(Duration.ofSeconds(2));
        assertThat(world.metadata().tables().find("t").orElseThrow().phase()).isEqualTo(TableEntry.Phase.OPEN);
        assertThat(replicaCounts(world, table("n=1"))).containsExactly(1);
        world.drop("t");
        world.run(Duration.ofMinutes(9));
        assertThat(replicaCounts(world, table("n=1"))).containsExactly(1);
        world.run(Duration.ofMinutes(2));
        assertThat(world.metadata().placements().byId()).hasSize(1);
        assertSettled(world);
    }

    @Test
    @Tag("slow")
    void newPartitionsBeginWhereNodesLiveAndGrowWhenTheOthersReturn() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofSeconds(1));
        world.crash(3);
        world.run(Duration.ofSeconds(1));
        world.create(table("n=2"));
        world.run(Duration.ofSeconds(2));
        assertThat(world.metadata().tables().find("t").orElseThrow().phase()).isEqualTo(TableEntry.Phase.OPEN);
        world.heal(3);
        world.run(Duration.ofMinutes(25));
        assertSettled(world);
    }

    @Test
    void aTableAloneInItsPartitionsGetsMoreReplicasWhereItIs() {
        var world = ControllerWorld.of(5, 16);
        world.run(Duration.ofSeconds(1));
        world.create(table("n=1"));
        world.run(Duration.ofSeconds(2));
        world.alter(table("n=5"));
        world.run(Duration.ofMinutes(2));
        assertThat(replicaCounts(world, table("n=5"))).containsExactly(5);
        assertSettled(world);
    }

    @Test
    void aNodeThatJoinsIsGivenNothingUntilSomebodySaysSo() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofSeconds(1));
        world.make(new Change.Joined(newcomer(4)));
        world.run(Duration.ofMinutes(20));
        assertThat(world.setChangesSeen()).isZero();
        assertThat(world.metadata().isInvolved(node(4))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatIsReplacedGivesItsPlaceToTheOtherAndNothingElseMoves(boolean isAlive) {
        var world = ControllerWorld.of(5, 16);
        world.run(Duration.ofSeconds(1));
        Metadata before = world.metadata();
        if (!isAlive) world.crash(2);
        world.make(new Change.Joined(newcomer(6)));
        world.make(new Change.Replaced(node(2), node(6)));
        world.run(Duration.ofMinutes(2));
        assertSettled(world);
        assertThat(world.metadata().members().isPresent(node(2))).isFalse();
        before.placements().forEach((partition, state) -> {
            ReplicaSet old = state.established();
            ReplicaSet expected = old.contains(node(2)) ? old.without(node(2)).with(node(6)) : old;
            assertThat(world.metadata()
                            .placements()
                            .find(partition)
                            .orElseThrow()
                            .established())
                    .isEqualTo(expected);
        });
    }

    @Test
    void aLeaderIsAskedToGetReadyBeforeItsReplicaSetChanges() {
        var world = ControllerWorld.of(3, 16);
        world.run(Duration.ofSeconds(1));
        join(world, 4);
        world.run(Duration.ofMinutes(2));
        assertThat(world.setChangesSeen()).isPositive();
        assertThat(world.unpreparedChanges()).isZero();
    }

    @Test
    void aLeaderThatDoesNotGetReadyDoesNotKeepItsReplicaSet() {
        var world = ControllerWorld.of(3, 16).withoutPreparation();
        world.run(Duration.ofSeconds(1));
        join(world, 4);
        world.run(Duration.ofMinutes(2));
        assertSettled(world);
        assertThat(world.unpreparedChanges()).isEqualTo(world.setChangesSeen());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    @Tag("fast")
    @Tag("seeds")
    void afterAnyStormTheClusterServesEverywhereAndLiesWhereItShould(int nodes) {
        for (long seed = 1; seed <= Soak.count(1, 8); seed++) {
            var storm = new ControllerStorm(seed, nodes, Rules.ALL);
            assertThat(storm.run()).as("seed %d", seed).isEmpty();
            assertSettled(storm.world());
        }
    }

    @Test
    void aDroppedRuleIsCaught() {
        var storm = new ControllerStorm(1, 4, Rules.without(Rule.CAUGHT_UP_BEFORE_COUNTING));
        assertThat(storm.run()).hasValueSatisfying(broken -> assertThat(broken).contains("has not caught up"));
    }

    private static void join(ControllerWorld world, int number) {
        world.make(new Change.Joined(newcomer(number)));
        world.make(new Change.Admitted(node(number)));
    }

    private static void assertSettled(ControllerWorld world) {
        Metadata metadata = world.metadata();
        var ring = new Ring(metadata.members().takingPart(), metadata.partitioning());
        metadata.placements().forEach((partition, state) -> {
            assertThat(world.serves(state)).as("%s serves", partition).isTrue();
            assertThat(state.isChanging()).as("%s changes", partition).isFalse();
            assertThat(state.established())
                    .isEqualTo(ReplicaSet.of(ring.replicas(
                            partition.number(), placed(metadata, partition).of())));
        });
        assertThat(world.verdict()).isEmpty();
    }

    private static Placement placed(Metadata metadata, PartitionId partition) {
        return Objects.requireNonNull(metadata.placements().byId().get(partition.placement()));
    }

    private static Map<NodeId, Integer> leaders(ControllerWorld world) {
        Map<NodeId, Integer> led = new TreeMap<>();
        world.metadata()
                .placements()
                .forEach((_, state) -> led.merge(state.leader().orElseThrow().node(), 1, Integer::sum));
        return led;
    }
}
