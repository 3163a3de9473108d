package io.quorate.sim.cluster.story;

import static io.quorate.sim.cluster.story.Story.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.ReplicaLog;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Stories of clusters with the real control plane. All times are simulated.
class ControlPlaneStoryTest {
    private static final int PARTITIONS = 4;

    private final Story story = Story.of(11, 4, PARTITIONS, TrustedSoon.CONFIG);
    private final Writers writers = new Writers(story);

    @Test
    void aClusterFormsAndEveryPartitionIsLed() {
        writers.awaitAll();
        for (int i = 0; i < PARTITIONS; i++) {
            assertThat(story.partition(i).established().size()).isEqualTo(3);
            assertThat(story.partition(i).contender()).isEmpty();
        }
    }

    @Test
    void aNodeThatLostItsFolderIsReplacedByANewOneEverywhere() {
        writers.awaitAll();
        SimNode<NodeProcess> lost = story.node(story.leader(0).node());
        story.run.loseFolder(lost);
        SimNode<NodeProcess> added = story.join();
        story.change(new Change.Replaced(lost.id(), added.id()), () -> story.is(added.id(), Member.State.MEMBER));
        boolean isReplaced =
                story.run.await(() -> !story.now().members().isPresent(lost.id()) && isIn(added.id()), 120 * SECOND);
        assertThat(isReplaced).isTrue();
        story.passNanos(SECOND); // until all nodes know it
        for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
            if (node.isUp()) assertThat(node.running().node().voters()).doesNotContain(lost.id());
        }
        writers.awaitAll();
    }

    @Test
    void aLateProposalToAddANodeDoesNotCancelItsRemoval() {
        writers.awaitAll();
        SimNode<NodeProcess> added = story.join();
        story.passNanos(2 * SECOND);
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message ->
                        message.from().equals(added.id()) && message.protocol() == WireMessage.Protocol.CONTROL);
        added.running().propose(new Change.Admitted(added.id()));
        story.change(new Change.Admitted(added.id()), () -> story.is(added.id(), Member.State.MEMBER));
        assertThat(story.run.await(() -> story.now().isInvolved(added.id()), 60 * SECOND))
                .isTrue();
        story.run.fleet().nodes().getFirst().running().propose(new Change.Leaving(added.id()));
        assertThat(story.run.await(() -> story.is(added.id(), Member.State.LEAVING), SECOND, SECOND / 10_000))
                .isTrue();

        release.run();

        assertThat(story.run.await(() -> story.is(added.id(), Member.State.REMOVED), 30 * SECOND))
                .isTrue();
    }

    @Test
    void aNodeThatLeavesHandsOverAndNoPartitionStandsStill() {
        writers.awaitAll();
        story.passNanos(10 * SECOND);
        NodeId leaving = story.leader(0).node();
        writers.forget();
        story.change(new Change.Leaving(leaving), () -> !story.is(leaving, Member.State.MEMBER));
        boolean hasLeft = story.run.await(() -> !story.now().members().isPresent(leaving), 180 * SECOND);
        assertThat(hasLeft).isTrue();
        assertThat(writers.longestGapNanos()).isLessThan(SECOND / 2);
    }

    @Test
    void whatAKilledProcessHadWrittenCountsAsSyncedOnceItsSuccessorHasSyncedIt() {
        writers.awaitAll();
        NodeId killed = story.leader(0).node();
        story.node(killed).kill();
        story.run.start(story.node(killed));
        story.passNanos(2 * SECOND);
        ReplicaLog log = Objects.requireNonNull(story.node(killed)
                        .running()
                        .node()
                        .replicas()
                        .replica(OneTable.id(0).code()))
                .replica()
                .log();
        long end = log.end().offset();
        story.passNanos(SECOND / 200); // a new write may be in the middle of its sync
        assertThat(log.synced()).isPositive().isGreaterThanOrEqualTo(end);
    }

    @Test
    void aPartitionWhoseLeaderHearsNoFollowerGoesOnByWayOfTheFourthNode() {
        writers.awaitAll();
        PartitionState before = story.partition(0);
        NodeId leader = before.leader().orElseThrow().node();
        writers.forget();
        for (NodeId follower : before.current().nodes()) {
            if (!follower.equals(leader)) story.run.fleet().cutLink(leader, follower);
        }
        story.passNanos(30 * SECOND);
        writers.awaitAll();
        assertThat(writers.longestGapNanos()).isLessThan(2 * SECOND);
    }

    @Test
    void aNodeThatTheControllerDoesNotHearLearnsAllThatIsDecided() {
        writers.awaitAll();
        SimNode<NodeProcess> controller = story.controller();
        for (SimNode<NodeProcess> other : story.run.fleet().nodes()) {
            if (other == controller) continue;
            story.run.fleet().cutLink(controller.id(), other.id());
            story.passNanos(2 * SECOND);
            long decided = story.now().index();
            assertThat(story.run.await(() -> index(other) >= decided, SECOND)).isTrue();
            story.run.fleet().network().healCuts();
            story.passNanos(SECOND);
        }
    }

    private static long index(SimNode<NodeProcess> node) {
        return node.running().node().metadata().index();
    }

    private boolean isIn(NodeId node) {
        for (int i = 0; i < PARTITIONS; i++)
            if (story.partition(i).established().contains(node)) return true;
        return false;
    }
}
