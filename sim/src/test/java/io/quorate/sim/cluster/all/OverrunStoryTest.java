package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The entries in a node's memory stay bounded while its store flushes more slowly than clients write.
class OverrunStoryTest {
    private static final long MILLI = 1_000_000;
    private static final int ROUND_BYTES = 100_000;
    private static final int WINDOW_BYTES = 20_000;
    private static final String VALUE = "v".repeat(5_000);

    private final Story story = Story.of(1, 3, 1, config());

    private static NodeConfig config() {
        NodeConfig usual = NodeConfig.DEFAULT;
        return new NodeConfig(
                usual.membership(),
                usual.controller(),
                usual.election(),
                usual.controlInterval(),
                usual.stuckAfter(),
                usual.leaseTerms(),
                new LogLimits(WINDOW_BYTES, WINDOW_BYTES, WINDOW_BYTES, ROUND_BYTES / 2),
                ROUND_BYTES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesWaitForASlowFlush(boolean isAtLeader) {
        story.awaitRest();
        story.run.fleet().network().deliverWithin(MILLI / 2);
        SimNode<NodeProcess> leader = story.node(story.leader(0).node());
        for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
            node.disk().answerWithin(MILLI / 2);
            node.machine().store().answerWithin(MILLI / 2);
            if (node.equals(leader) == isAtLeader) node.machine().store().flushAfter(1_000 * MILLI);
        }
        for (int i = 0; i < 300; i++) {
            assertThat(story.askAt(leader, "SET k " + VALUE)).isEqualTo(Reply.OK);
            for (SimNode<NodeProcess> node : story.run.fleet().nodes())
                assertThat(keptBytes(node)).isLessThan(4 * ROUND_BYTES);
        }
    }

    @Test
    void aRecordThatWaitsForItsSegmentStartsOnlyOneRound() {
        story.awaitRest();
        SimNode<NodeProcess> leader = story.node(story.leader(0).node());
        for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
            node.disk().answerWithin(100 * MILLI);
            node.machine().store().answerWithin(MILLI / 10);
        }
        assertThat(story.askAt(leader, "SET k " + "v".repeat(3 * ROUND_BYTES))).isEqualTo(Reply.OK);
        for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
            // Each round records a checkpoint.
            assertThat(node.running().node().replicas().appendedLsn()).isLessThan(100);
        }
    }

    private long keptBytes(SimNode<NodeProcess> node) {
        int partition = new PartitionId(story.placement("default").id(), 0).code();
        ReplicaLog log = Objects.requireNonNull(node.running().node().replicas().replica(partition))
                .replica()
                .log();
        return log.bytesBetween(log.base().offset(), log.end().offset(), Long.MAX_VALUE);
    }
}
