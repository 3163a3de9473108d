package io.quorate.sim.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.Change;
import io.quorate.core.control.Member;
import io.quorate.core.control.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.ReplicaLog;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.fault.WireMessage;
import org.junit.jupiter.api.Test;

/// Stories of clusters with the real control plane. All times are simulated.
class ControlPlaneStoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int PARTITIONS = 4;

    private final QuietCluster cluster = new QuietCluster(11, 4, PARTITIONS, TrustedSoon.CONFIG);

    @Test
    void aClusterFormsAndEveryPartitionIsLed() {
        awaitAllWriting();
        for (int i = 0; i < PARTITIONS; i++) {
            assertThat(cluster.state(i).established().size()).isEqualTo(3);
            assertThat(cluster.state(i).contender()).isEmpty();
        }
    }

    @Test
    void aNodeThatLostItsFolderIsReplacedByANewOneEverywhere() {
        awaitAllWriting();
        SimNode<ControlledProcess> lost =
                cluster.node(cluster.leader(0).orElseThrow().node());
        lost.loseFolder();
        SimNode<ControlledProcess> added = cluster.add();
        cluster.change(
                new Change.Replaced(lost.id(), added.id()),
                metadata -> metadata.members()
                        .find(added.id())
                        .filter(member -> member.is(Member.State.MEMBER))
                        .isPresent());
        boolean isReplaced = cluster.runUntil(
                () -> !cluster.metadata().members().isPresent(lost.id()) && isIn(added.id()), 120 * SECOND);
        assertThat(isReplaced).isTrue();
        cluster.run(SECOND); // until all nodes know it
        for (SimNode<ControlledProcess> node : cluster.nodes()) {
            if (node.isUp()) assertThat(node.running().node().voters()).doesNotContain(lost.id());
        }
        awaitAllWriting();
    }

    @Test
    void aLateProposalToAddANodeDoesNotCancelItsRemoval() {
        awaitAllWriting();
        SimNode<ControlledProcess> added = cluster.add();
        cluster.run(2 * SECOND);
        Runnable release = cluster.network()
                .hold(message ->
                        message.from().equals(added.id()) && message.protocol() == WireMessage.Protocol.CONTROL);
        added.running().propose(new Change.Admitted(added.id()));
        cluster.change(new Change.Admitted(added.id()), _ -> is(added.id(), Member.State.MEMBER));
        assertThat(cluster.runUntil(() -> cluster.metadata().isInvolved(added.id()), 60 * SECOND))
                .isTrue();
        cluster.nodes().getFirst().running().propose(new Change.Leaving(added.id()));
        assertThat(cluster.runUntil(() -> is(added.id(), Member.State.LEAVING), SECOND))
                .isTrue();

        release.run();

        assertThat(cluster.runUntil(() -> is(added.id(), Member.State.REMOVED), 30 * SECOND))
                .isTrue();
    }

    private boolean is(NodeId node, Member.State state) {
        return cluster.metadata()
                .members()
                .find(node)
                .filter(member -> member.is(state))
                .isPresent();
    }

    @Test
    void aNodeThatLeavesHandsOverAndNoPartitionStandsStill() {
        awaitAllWriting();
        cluster.run(10 * SECOND);
        NodeId leaving = cluster.leader(0).orElseThrow().node();
        cluster.forgetGaps();
        cluster.change(
                new Change.Leaving(leaving),
                metadata -> metadata.members()
                        .find(leaving)
                        .filter(member -> !member.is(Member.State.MEMBER))
                        .isPresent());
        boolean hasLeft = cluster.runUntil(() -> !cluster.metadata().members().isPresent(leaving), 180 * SECOND);
        assertThat(hasLeft).isTrue();
        assertThat(cluster.longestGapNanos()).isLessThan(SECOND / 2);
    }

    @Test
    void whatAKilledProcessHadWrittenCountsAsSyncedOnceItsSuccessorHasSyncedIt() {
        awaitAllWriting();
        NodeId killed = cluster.leader(0).orElseThrow().node();
        cluster.node(killed).kill();
        cluster.start(cluster.node(killed));
        cluster.run(2 * SECOND);
        ReplicaLog log =
                cluster.node(killed).running().find(0).orElseThrow().replica().log();
        long end = log.end().offset();
        cluster.run(SECOND / 200); // a new write may be in the middle of its sync
        assertThat(log.synced()).isPositive().isGreaterThanOrEqualTo(end);
    }

    @Test
    void aPartitionWhoseLeaderHearsNoFollowerGoesOnByWayOfTheFourthNode() {
        awaitAllWriting();
        PartitionState before = cluster.state(0);
        NodeId leader = before.leader().orElseThrow().node();
        cluster.forgetGaps();
        for (NodeId follower : before.current().nodes()) {
            if (!follower.equals(leader)) cluster.cutLink(leader, follower);
        }
        cluster.run(30 * SECOND);
        awaitAllWriting();
        assertThat(cluster.longestGapNanos()).isLessThan(2 * SECOND);
    }

    @Test
    void aNodeThatTheControllerDoesNotHearLearnsAllThatIsDecided() {
        awaitAllWriting();
        SimNode<ControlledProcess> controller = controller();
        for (SimNode<ControlledProcess> other : cluster.nodes()) {
            if (other == controller) continue;
            cluster.cutLink(controller.id(), other.id());
            cluster.run(2 * SECOND);
            long decided = cluster.metadata().index();
            assertThat(cluster.runUntil(() -> index(other) >= decided, SECOND)).isTrue();
            cluster.heal();
            cluster.run(SECOND);
        }
    }

    private SimNode<ControlledProcess> controller() {
        return cluster.nodes().stream()
                .filter(QuietCluster::isController)
                .findFirst()
                .orElseThrow();
    }

    private static long index(SimNode<ControlledProcess> node) {
        return node.running().node().metadata().index();
    }

    private boolean isIn(NodeId node) {
        for (int i = 0; i < PARTITIONS; i++) if (cluster.state(i).established().contains(node)) return true;
        return false;
    }

    private void awaitAllWriting() {
        assertThat(cluster.awaitAllWriting(60 * SECOND)).isTrue();
    }
}
