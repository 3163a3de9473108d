package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reception;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableCatalog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Complete nodes that form a cluster, fail, return, join and leave.
class NodeStoryTest {
    private static final int PARTITIONS = 4;
    private static final Duration A_WHILE = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(2);

    private final NodeCluster cluster = new NodeCluster(3, PARTITIONS);

    private static NodeId id(int number) {
        return new NodeId(number);
    }

    private static SortedSet<NodeId> ids(int... numbers) {
        var ids = new TreeSet<NodeId>();
        for (int number : numbers) ids.add(id(number));
        return ids;
    }

    private void runUntilServing() {
        cluster.runUntil(NodeCluster::isServing, A_WHILE);
    }

    /// The leader of `system`, as node `by` knows it.
    private int controller(int by) {
        return (int) cluster.node(by).controller().orElseThrow().value();
    }

    private SortedSet<NodeId> leaders(int by) {
        var leaders = new TreeSet<NodeId>();
        cluster.metadata(by)
                .placements()
                .forEach((_, state) -> leaders.add(state.leader().orElseThrow().node()));
        return leaders;
    }

    private static SortedSet<NodeId> replicas(Metadata metadata) {
        var replicas = new TreeSet<NodeId>();
        metadata.placements()
                .forEach((_, state) -> replicas.addAll(state.established().nodes()));
        return replicas;
    }

    private static boolean isChanging(Metadata metadata) {
        boolean[] isChanging = {false};
        metadata.placements().forEach((_, state) -> isChanging[0] |= state.isChanging());
        return isChanging[0];
    }

    /// The ends of a node's logs, without that of `system`. Partitions that the node never had are left out.
    private List<Long> ends(int number) {
        List<Long> ends = new ArrayList<>();
        cluster.node(number).replicas().forEachReplica((hosted, code) -> {
            if (code != PartitionId.SYSTEM.code())
                ends.add(hosted.replica().log().end().offset());
        });
        return ends;
    }

    @Test
    void foundersElectAControllerWhichGivesEachPartitionALeader() {
        assertThat(cluster.runUntil(NodeCluster::isServing, A_WHILE)).isLessThan(Duration.ofSeconds(5));
        for (int node = 1; node <= 3; node++) {
            assertThat(cluster.node(node).voters()).containsExactlyElementsOf(ids(1, 2, 3));
            assertThat(controller(node)).isEqualTo(controller(1));
            assertThat(cluster.node(node).membership().verdicts()).hasSize(2).allMatch(verdict -> verdict.isAlive());
        }
        assertThat(leaders(1)).hasSizeGreaterThan(1);
        assertThat(cluster.node(1).replicas().ignored()).doesNotContainKey(Reception.NO_VOTE);
        long index = cluster.metadata(1).index();
        cluster.run(LONG);
        assertThat(cluster.metadata(1).index()).as("nothing happens").isEqualTo(index);
    }

    @Test
    void entriesReachAllReplicas() {
        runUntilServing();
        cluster.write();
        cluster.run(Duration.ofMillis(20));
        assertThat(ends(1)).hasSize(PARTITIONS).allMatch(end -> end == 2); // the epoch's opening entry, and this one
        assertThat(ends(2)).isEqualTo(ends(1));
        assertThat(ends(3)).isEqualTo(ends(1));
    }

    @Test
    void theLeadershipsOfAFailedNodeGoToTheOthers() {
        runUntilServing();
        int controller = controller(1);
        int failing = controller % 3 + 1;
        cluster.crash(failing);
        runUntilServing();
        assertThat(leaders(controller)).doesNotContain(id(failing)).isNotEmpty();
        assertThat(controller(controller)).isEqualTo(controller);
        assertThat(replicas(cluster.metadata(controller))).contains(id(failing));
    }

    @Test
    void aFailedControllerIsReplacedByAnotherNodeThatKnowsAllItsDecisions() {
        runUntilServing();
        int former = controller(1);
        int other = former % 3 + 1;
        Metadata before = cluster.metadata(other);
        cluster.crash(former);
        runUntilServing();
        assertThat(controller(other)).isNotEqualTo(former);
        assertThat(cluster.metadata(other).index()).isGreaterThan(before.index());
        assertThat(cluster.metadata(other).clusterId()).isEqualTo(before.clusterId());
        assertThat(leaders(other)).doesNotContain(id(former));
    }

    /// All nodes tick at the same moments, as on one machine: the two others often ask for votes together.
    @Test
    void aKilledControllerIsReplacedInOneVote() {
        runUntilServing();
        for (int kill = 0; kill < 20; kill++) {
            int former = controller(1);
            cluster.kill(former);
            cluster.run(Duration.ofMillis(150));
            assertThat(cluster.isServing()).as("after kill %d", kill).isTrue();
            cluster.restart(former);
            cluster.run(Duration.ofSeconds(2));
        }
    }

    @Test
    void aRestartedNodeIntroducesItsNewProcessAndKeepsItsCopies() {
        runUntilServing();
        cluster.write();
        cluster.run(Duration.ofSeconds(2));
        int restarted = controller(1) % 3 + 1;
        List<Long> ends = ends(restarted);
        cluster.restart(restarted);
        assertThat(ends(restarted)).isEqualTo(ends);
        runUntilServing();
        assertThat(cluster.metadata(1).members().isRunning(new ProcessId(id(restarted), 2)))
                .isTrue();
        int other = restarted % 3 + 1;
        assertThat(cluster.node(other).hasEnded(new ProcessId(id(restarted), 1)))
                .isTrue();
        assertThat(cluster.node(other).hasEnded(new ProcessId(id(restarted), 2)))
                .isFalse();
    }

    @Test
    void aClusterSurvivesAPowerFailureOfAllNodes() {
        runUntilServing();
        cluster.write();
        cluster.run(Duration.ofSeconds(2));
        Metadata before = cluster.metadata(1);
        List<Long> ends = ends(1);
        for (int node = 1; node <= 3; node++) cluster.restart(node);
        runUntilServing();
        assertThat(cluster.metadata(1).clusterId()).isEqualTo(before.clusterId());
        assertThat(cluster.metadata(1).index()).isGreaterThan(before.index());
        for (int node = 1; node <= 3; node++) {
            List<Long> now = ends(node);
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(now.get(partition)).isGreaterThan(ends.get(partition));
            }
        }
    }

    @Test
    void deadSparesDoNotCountInTheMajorityOfClocks() {
        runUntilServing();
        for (int spare = 4; spare <= 6; spare++) cluster.join(spare);
        cluster.run(A_WHILE);
        for (int spare = 4; spare <= 6; spare++) cluster.crash(spare);
        cluster.run(LONG);
        var clock = new SteadyClock(() -> 0, () -> 0, Duration.ofMillis(500), Rules.ALL);
        clock.look(cluster.node(1).membership().peerClocks());
        assertThat(clock.isSettled()).isTrue();

        cluster.restart(4);
        cluster.run(A_WHILE);
        assertThat(cluster.node(1).membership().peerClocks().heard()).hasSize(2);
        cluster.node(1).members().ask(new Rearrangement.Add("n4"), _ -> {});
        cluster.run(A_WHILE);
        assertThat(cluster.node(1).membership().peerClocks().heard()).hasSize(3);
    }

    @Test
    void aNodeThatJoinsGetsCopiesOnceItIsAddedAndNoneBefore() {
        runUntilServing();
        cluster.join(4);
        cluster.run(A_WHILE);
        assertThat(cluster.metadata(4)).isEqualTo(cluster.metadata(1));
        assertThat(cluster.metadata(1).members().find(id(4)).orElseThrow().state())
                .isEqualTo(Member.State.SPARE);
        assertThat(replicas(cluster.metadata(1))).doesNotContain(id(4));

        cluster.write();
        List<MemberRequests.Outcome> outcomes = new ArrayList<>();
        cluster.node(4).members().ask(new Rearrangement.Add("n4"), outcomes::add);
        cluster.run(A_WHILE);
        assertThat(outcomes).singleElement().isInstanceOf(MemberRequests.Outcome.Begun.class);
        cluster.runUntil(now -> !isChanging(now.metadata(1)), LONG);
        cluster.run(Duration.ofSeconds(2));
        assertThat(replicas(cluster.metadata(1))).contains(id(4));
        assertCopiesAreWhereTheMetadataSay(4);
        assertThat(cluster.isServing()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 250, 500, 750})
    void aControllerThatHadNothingToDoActsOnAChangeAtOnce(int laterMillis) {
        runUntilServing();
        cluster.join(4);
        cluster.run(LONG.plusMillis(laterMillis));
        cluster.node(4).members().ask(new Rearrangement.Add("n4"), _ -> {});
        assertThat(cluster.runUntil(now -> now.metadata(1).isInvolved(id(4)), A_WHILE))
                .isLessThanOrEqualTo(Duration.ofMillis(300));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 250, 500, 750})
    void aControllerThatHadNothingToDoReplacesASilentLeaderWithinASecond(int laterMillis) {
        runUntilServing();
        cluster.run(LONG.plusMillis(laterMillis));
        int controller = controller(1);
        NodeId silent = leaders(1).stream()
                .filter(node -> !node.equals(id(controller)))
                .findFirst()
                .orElseThrow();
        cluster.crash((int) silent.value());
        assertThat(cluster.runUntil(NodeCluster::isServing, A_WHILE)).isLessThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aNewControllerMovesReplicasToo() {
        runUntilServing();
        cluster.join(4);
        cluster.run(A_WHILE);
        int former = controller(1);
        cluster.crash(former);
        cluster.run(A_WHILE);
        cluster.restart(former);
        cluster.run(A_WHILE);
        assertThat(controller(4)).isNotEqualTo(former);
        cluster.node(4).members().ask(new Rearrangement.Add("n4"), _ -> {});
        cluster.run(A_WHILE);
        cluster.runUntil(now -> !isChanging(now.metadata(1)), LONG);
        assertThat(replicas(cluster.metadata(1))).contains(id(4));
    }

    @Test
    void aLeaderThatIsReadyToHandOverDoesNotWaitForTheNextDecision() {
        runUntilServing();
        cluster.join(4);
        cluster.run(A_WHILE);
        cluster.handOverNanos().clear();
        cluster.node(4).members().ask(new Rearrangement.Add("n4"), _ -> {});
        cluster.run(A_WHILE);
        assertThat(cluster.handOverNanos())
                .isNotEmpty()
                .allSatisfy(nanos ->
                        assertThat(nanos).isLessThan(Duration.ofMillis(20).toNanos()));
    }

    /// Every node in a partition's set has its log, and no other node has any of it.
    private void assertCopiesAreWhereTheMetadataSay(int nodes) {
        cluster.metadata(1).placements().forEach((partition, state) -> {
            assertThat(state.established().size()).isEqualTo(3);
            for (int node = 1; node <= nodes; node++) {
                HostedReplica hosted = cluster.node(node).replicas().replica(partition.code());
                boolean hasLog = hosted != null && !hosted.replica().log().end().equals(Position.START);
                assertThat(hasLog).as("%s on n%d", partition, node).isEqualTo(state.involves(id(node)));
            }
        });
    }

    @Test
    void aNodeThatLeavesIsRemovedAfterItsCopiesMovedAndItsVoteEnded() {
        runUntilServing();
        cluster.join(4);
        cluster.run(A_WHILE);
        cluster.node(1).members().ask(new Rearrangement.Add("n4"), _ -> {});
        cluster.run(A_WHILE);
        int leaving = controller(1) % 3 + 1;
        cluster.node(4).members().ask(new Rearrangement.Remove("n" + leaving), _ -> {});
        int other = leaving % 3 + 1;
        cluster.runUntil(now -> !now.metadata(other).members().isPresent(id(leaving)), LONG);
        assertThat(replicas(cluster.metadata(other))).hasSize(3).doesNotContain(id(leaving));
        assertThat(cluster.node(other).voters()).hasSize(3).doesNotContain(id(leaving));
        cluster.run(Duration.ofSeconds(2));
        assertThat(cluster.node(other).membership().verdict(id(leaving))).isEmpty();
    }

    @Test
    void aTableIsCreatedAndDroppedOnAllNodes() {
        runUntilServing();
        List<TableCatalog.Outcome> outcomes = new ArrayList<>();
        cluster.node(2).tables().define(new Definition.Created(Preset.STRONG.table("t")), outcome -> {
            outcomes.add(outcome);
            // The client may ask any node next.
            for (int node = 1; node <= 3; node++) {
                assertThat(cluster.node(node).tables().tables())
                        .extracting(listed -> listed.table().name() + " " + listed.state())
                        .containsExactly("default OPEN", "t OPEN");
            }
        });
        cluster.run(Duration.ofSeconds(3));
        assertThat(outcomes).containsExactly(new TableCatalog.Outcome.Done());
        cluster.node(3).tables().define(new Definition.Dropped("t", false), outcomes::add);
        cluster.run(Duration.ofSeconds(3));
        assertThat(outcomes).hasSize(2).containsOnly(new TableCatalog.Outcome.Done());
        assertThat(cluster.metadata(1).tables().find("t")).isEmpty();
    }

    @Test
    void figuresOfATableComeFromAllNodesThatAreUp() {
        runUntilServing();
        List<String> unheard = new ArrayList<>();
        List<Long> writes = new ArrayList<>();
        cluster.node(1).tables().measure("default", measured -> {
            unheard.addAll(measured.unheard());
            writes.add(measured.figures().writes().count());
        });
        cluster.run(Duration.ofSeconds(1));
        assertThat(writes).containsExactly(3L * PARTITIONS);
        assertThat(unheard).isEmpty();
    }

    @Test
    void twoNodesWhoseLinkIsCutReachEachOtherThroughTheThird() {
        runUntilServing();
        assertThat(cluster.node(1).isInTouch(id(2))).isTrue();
        long index = cluster.metadata(1).index();
        cluster.cut(1, 2);
        cluster.run(A_WHILE);
        assertThat(cluster.node(1).isInTouch(id(2))).isFalse();
        assertThat(cluster.node(1).isInTouch(id(3))).isTrue();
        assertThat(cluster.metadata(1).index()).as("no leader was replaced").isEqualTo(index);
        cluster.write();
        cluster.run(Duration.ofSeconds(1));
        assertThat(ends(2)).isEqualTo(ends(1));
        cluster.heal();
        cluster.run(A_WHILE);
        assertThat(cluster.node(1).isInTouch(id(2))).isTrue();
    }

    @Test
    void aNodeThatIsCutOffKnowsThatItsMetadataMayBeOld() {
        runUntilServing();
        cluster.run(Duration.ofSeconds(3));
        long now = cluster.node(1).pulse().madeNanos();
        int far = controller(1) % 3 + 1;
        assertThat(cluster.node(far)
                        .hasMetadataUntil(now - Duration.ofSeconds(2).toNanos()))
                .isTrue();
        cluster.cut(far, far % 3 + 1);
        cluster.cut(far, (far + 1) % 3 + 1);
        cluster.run(A_WHILE);
        long later = cluster.node(far).pulse().madeNanos();
        assertThat(cluster.node(far)
                        .hasMetadataUntil(later - Duration.ofSeconds(2).toNanos()))
                .isFalse();
        cluster.heal();
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.node(far).hasMetadataUntil(later)).isTrue();
    }
}
