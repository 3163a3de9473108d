package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Health;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.fault.Ailments;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Stories of nodes that die, limp or have damaged files. Nobody types a repair, and all times are simulated.
class RepairStoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long REPAIR_SECONDS = 20;
    private static final int KEYS = 24;

    /// The story that each rule is needed for.
    private static Consumer<Rules> storyOf(Rule rule) {
        return switch (rule) {
            case MANY_SILENT_HOLD_REPAIR -> RepairStoryTest::manySilentNodesRaiseAnAlarmAndNothingMoves;
            case MAINTENANCE_HOLDS_REPAIR -> RepairStoryTest::maintenanceMovesLeadsButNoReplicas;
            case FEWEST_COPIES_FIRST -> RepairStoryTest::theFewestCopiesAreRepairedFirst;
            case ABSENT_REPLICA_HANDS_OVER, TOMBSTONES_WAIT_FOR_ABSENT ->
                RepairStoryTest::aSpareStandsInAndTheDeadNodeReturns;
            case UNFIT_NODE_HANDS_OVER -> RepairStoryTest::aNodeThatLimpsLosesItsLeadsForThatTime;
            case RELAPSE_DELAYS_LEADS -> RepairStoryTest::aNodeThatIsSlowAgainWaitsLonger;
            case NEEDED_FOLDER_IS_KEPT -> RepairStoryTest::aDamagedNodeIsRebuiltOnceItIsNotNeeded;
            case LOST_NODE_LOOKS_BY_NAME -> RepairStoryTest::allNodesReturnUnderNewAddresses;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.REPAIR);
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("slow")
    void aStoryHoldsWithItsRule(Rule rule) {
        storyOf(rule).accept(Rules.ALL);
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("seeds")
    void aStoryFailsWithoutItsRule(Rule rule) {
        assertThatThrownBy(() -> storyOf(rule).accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    private static void aSpareStandsInAndTheDeadNodeReturns(Rules rules) {
        var story = story(3, rules);
        story.ask("TABLE CREATE lax replication=quorum r=1 w=1 durability=fsync conflict=lww");
        for (int i = 0; i < KEYS; i++) story.ask("AT all SET lax:old" + i + " v");
        NodeId spare = story.cluster.join();
        story.await(() -> story.now().members().isPresent(spare));

        SimNode<NodeProcess> dead = story.node(3);
        story.run
                .fleet()
                .network()
                .hold(message ->
                        message.from().equals(dead.id()) && dead.incarnation().start() == 1);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(dead, "SET lax:lone" + i + " v")).isEqualTo(Reply.OK);
        dead.kill();

        story.await(() -> !story.now().isInvolved(dead.id()));
        assertThat(story.condition(3)).isEqualTo(Condition.REPLACED);
        story.now()
                .placements()
                .forEach((_, state) ->
                        assertThat(state.current().nodes()).hasSize(3).contains(spare));
        assertThat(story.alarms()).singleElement().asString().contains("only replica of leaderless writes");

        for (int i = 0; i < KEYS; i++) story.ask("AT all DEL lax:old" + i);
        assertThat(Replies.toString(story.askAt(story.node(1), "TABLE DROP lax")))
                .contains("FORCE");
        story.pass(3 * QuorumConfig.DEFAULT.forgetTime().toSeconds());
        story.run.start(dead);
        story.awaitRest();
        for (int i = 0; i < KEYS; i++) {
            assertThat(story.ask("AT all GET lax:old" + i)).isEqualTo(Reply.NULL);
            assertThat(story.ask("AT all GET lax:lone" + i)).isInstanceOf(Reply.Bulk.class);
        }
        assertThat(story.leads(3)).isPositive();
        assertThat(story.alarms()).isEmpty();
    }

    @Test
    void withoutASpareTheDeadNodeKeepsItsPlaceUntilOneStarts() {
        var story = story(3, Rules.ALL);
        story.node(3).kill();
        story.pass(3 * REPAIR_SECONDS);
        story.now()
                .placements()
                .forEach((_, state) -> assertThat(state.current().size()).isEqualTo(3));
        assertThat(story.alarms()).singleElement().asString().contains("n3 is dead", "start a new one");

        NodeId spare = story.cluster.join();
        story.await(() -> !story.now().isInvolved(new NodeId(3)));
        assertThat(story.alarms()).isEmpty();
        story.request(new Rearrangement.Replace("n3", spare.toString()));
        story.await(() -> !story.now().members().isPresent(new NodeId(3)));
    }

    @Test
    void aPartitionWithoutItsMajorityRaisesAnAlarmWhileTheOthersAreRepaired() {
        var story = story(5, Rules.ALL);
        story.ask("TABLE CREATE one n=1");
        story.ask("TABLE CREATE apart n=3 zones=spread");
        story.node(3).kill(); // alone in its zone
        story.pass(5 * REPAIR_SECONDS);
        assertThat(story.replicaSets("default")).allMatch(set -> set.size() == 3 && !set.contains(new NodeId(3)));
        assertThat(story.replicaSets("apart")).allMatch(set -> set.size() == 3 && set.contains(new NodeId(3)));
        assertThat(story.alarms().getFirst()).contains("too few replicas of table one", "--force");
    }

    @Test
    void aNodeIsNotRemovedWhileOnlyADeadOneCouldTakeItsReplicas() {
        var story = story(4, Rules.ALL);
        story.node(4).kill();
        story.await(() -> !story.now().isInvolved(new NodeId(4)));
        assertThat(new Rearrangement.Remove("n3").judge(story.now(), story.run.fleet()::isUp))
                .asString()
                .contains("start or remove n4 first");
    }

    @Test
    void theOnlyCopyOfALeaderlessPartitionIsNotReplacedByAnEmptyOne() {
        var story = story(3, Rules.ALL);
        story.ask("TABLE CREATE lone replication=quorum n=1 r=1 w=1");
        story.node(3).kill();
        NodeId successor = story.cluster.join();
        story.run.fleet().process(successor).orElseThrow().node().health().succeed(new NodeId(3));
        story.pass(150);
        assertThat(story.now().isInvolved(new NodeId(3))).isTrue();
        assertThat(story.alarms().getFirst()).contains("too few replicas of table lone are left without n3-damaged-");
    }

    @Test
    void aFullDiskHoldsUpOnlyItsOwnReplicas() {
        var story = story(3, Rules.ALL);
        for (int n = 1; n <= 2; n++) story.ask("TABLE CREATE t" + n + " n=" + n);
        story.ask("TABLE CREATE apart n=3 zones=spread");
        for (String table : List.of("", "t1:", "t2:", "apart:"))
            for (int i = 0; i < 60; i++) story.ask("SET " + table + i + " v");
        NodeId full = story.cluster.join();
        NodeId empty = story.cluster.join();
        story.run.fleet().process(full).orElseThrow().runtime().loads().follow(() -> 0, () -> 0);
        story.pass(20);
        story.request(new Rearrangement.Add(full.toString()));
        story.pass(5);
        story.request(new Rearrangement.Add(empty.toString()));
        story.await(() -> story.replicaSets("apart").stream().anyMatch(set -> set.contains(empty)));
        assertThat(story.now().isInvolved(full)).isFalse();
    }

    @Test
    void repairCanBeSwitchedOffAndOnAgain() {
        var story = story(4, Rules.ALL);
        story.request(new Rearrangement.RepairAfter(0));
        story.node(3).kill();
        story.pass(Health.USUAL_REPAIR_AFTER.toSeconds() / 4);
        assertThat(story.alarms()).singleElement().asString().contains("repair-after is off");
        assertThat(story.condition(3)).isEqualTo(Condition.FIT);
        story.request(new Rearrangement.RepairAfter(1_000));
        story.await(() -> !story.now().isInvolved(new NodeId(3)));
    }

    private static void allNodesReturnUnderNewAddresses(Rules rules) {
        var story = story(5, rules);
        new NewAddresses(story.run).check();
        assertThat(story.run.isClean()).isTrue();
    }

    private static void manySilentNodesRaiseAnAlarmAndNothingMoves(Rules rules) {
        var story = story(5, rules);
        List<ReplicaSet> before = story.replicaSets("default");
        story.node(2).kill();
        story.node(5).kill();
        story.pass(3 * REPAIR_SECONDS);
        assertThat(story.replicaSets("default")).isEqualTo(before);
        assertThat(story.alarms()).anyMatch(alarm -> alarm.startsWith("n2, n5 are silent at once"));
    }

    private static void maintenanceMovesLeadsButNoReplicas(Rules rules) {
        var story = story(4, rules);
        List<ReplicaSet> before = story.replicaSets("default");
        story.request(new Rearrangement.Maintain("n3", true));
        story.await(() -> story.leads(3) == 0);
        story.node(3).kill();
        story.pass(3 * REPAIR_SECONDS);
        assertThat(story.replicaSets("default")).isEqualTo(before);
        assertThat(story.alarms()).isEmpty();

        story.run.start(story.node(3));
        story.pass(REPAIR_SECONDS);
        assertThat(story.leads(3)).isZero();
        story.request(new Rearrangement.Maintain("n3", false));
        story.await(() -> story.leads(3) > 0);
    }

    private static void theFewestCopiesAreRepairedFirst(Rules rules) {
        var story = story(5, rules);
        story.ask("TABLE CREATE few n=3 zones=spread");
        story.ask("TABLE ALTER default n=4");
        story.awaitRest();

        story.node(2).kill();
        story.await(() -> story.now().placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .anyMatch(PartitionState::isChanging));
        assertThat(story.partitions("few"))
                .filteredOn(state -> state.involves(new NodeId(2)))
                .isNotEmpty()
                .allMatch(PartitionState::isChanging);
    }

    private static void aNodeThatLimpsLosesItsLeadsForThatTime(Rules rules) {
        var story = story(3, rules);
        story.ask("SET warm up");
        SimNode<NodeProcess> node = story.node(3);
        List<LongConsumer> ailments = List.of(
                until -> Ailments.stutter(story.run, node, until),
                until -> {
                    story.run.fleet().network().distance(node.id(), 40_000_000);
                    story.run.after(
                            until - story.run.nowNanos(),
                            () -> story.run.fleet().network().distance(node.id(), 0));
                },
                node.disk()::slowUntil);
        for (LongConsumer ailment : ailments) {
            story.await(() -> story.leads(3) > 0);
            long until = story.run.nowNanos() + 60 * SECOND;
            ailment.accept(until);
            story.writeUntil(until - 30 * SECOND);
            assertThat(story.condition(3)).isEqualTo(Condition.SLOW);
            assertThat(story.leads(3)).isZero();
            long index = story.now().index();
            story.writeUntil(until);
            assertThat(story.now().index()).as("changes while the node limps").isEqualTo(index);
            story.await(() -> story.condition(3) == Condition.FIT);
        }
    }

    private static void aNodeThatIsSlowAgainWaitsLonger(Rules rules) {
        var story = story(3, rules);
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            story.run.fleet().network().distance(new NodeId(3), 40_000_000);
            story.await(() -> story.condition(3) == Condition.SLOW);
            story.pass(5);
            story.run.fleet().network().distance(new NodeId(3), 0);
            long began = story.run.nowNanos();
            story.await(() -> story.condition(3) == Condition.FIT);
            waits.add(story.run.nowNanos() - began);
        }
        assertThat(waits.getLast()).isGreaterThan(4 * waits.getFirst());
    }

    private static void aDamagedNodeIsRebuiltOnceItIsNotNeeded(Rules rules) {
        var story = story(3, rules);
        story.ask("TABLE CREATE one n=1");
        story.ask("SET key value");
        Health health = story.node(3).running().node().health();
        health.damaged();
        story.pass(REPAIR_SECONDS);
        assertThat(story.condition(3)).isEqualTo(Condition.FIT);
        assertThat(health.mayGiveUpFolder()).isFalse();

        story.ask("TABLE ALTER one n=3");
        story.await(health::mayGiveUpFolder);
        SimNode<NodeProcess> former = story.node(3);
        story.run.loseFolder(former);
        story.run.fleet().remove(former);
        NodeId successor = story.cluster.join();
        story.run.fleet().process(successor).orElseThrow().node().health().succeed(former.id());
        story.awaitRest();
        assertThat(story.now().members().present()).contains(successor).doesNotContain(former.id());
        assertThat(Replies.toString(story.ask("GET key"))).isEqualTo("value");
    }

    @Test
    @Tag("slow")
    void aNodeWithAnEmptyFolderIsRebuiltUnderItsNameOnceThatIsSafe() {
        var story = new Story(Rules.ALL, run -> Draws.founding(run.chance(), 3, 8), NodeConfig.DEFAULT);
        story.ask("SET key value");
        SimNode<NodeProcess> former = story.node(3);
        story.run.loseFolder(former);
        story.run.fleet().remove(former);
        story.node(2).running().life().pauseUntil(story.run.nowNanos() + 12 * SECOND);
        story.run.nameAfter(new NodeId(4), former.id());
        NodeId successor = story.cluster.join();
        story.pass(8);
        assertThat(story.now().members().present()).doesNotContain(successor);
        assertThat(story.node(1).running().node().health().alarms())
                .anyMatch(alarm -> alarm.startsWith("n3 has returned with an empty folder"));
        story.await(() -> story.now().members().takesPart(successor));
        story.awaitRest();
        assertThat(story.now().members().present()).doesNotContain(former.id());
        assertThat(story.now().members().nameOf(successor)).isEqualTo("n3");
        assertThat(story.replicaSets("default")).allMatch(set -> set.size() == 3 && set.contains(successor));
        assertThat(Replies.toString(story.ask("GET key"))).isEqualTo("value");
    }

    /// A cluster with the default settings, but for a short `repair-after`.
    private static Story story(int nodeCount, Rules rules) {
        var story = new Story(rules, run -> Draws.founding(run.chance(), nodeCount, 8), NodeConfig.DEFAULT);
        story.request(new Rearrangement.RepairAfter(REPAIR_SECONDS * 1_000));
        return story;
    }
}
