package io.quorate.core.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Reign;
import io.quorate.core.node.HandNode;
import io.quorate.core.table.Preset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// A leader's reports on a partition that node 2 follows.
class ReporterTest {
    private static final ProcessId ONE = HandNode.process(1);
    private static final ProcessId TWO = HandNode.process(2);
    private static final NodeId THREE = new NodeId(3);

    private final Metadata metadata = HandNode.cluster(2, Preset.STRONG);
    private final PartitionId partition = HandNode.partition(metadata);
    private final HandNode leader = new HandNode(ONE, metadata);
    private final HandNode follower = new HandNode(TWO, metadata);
    private final Reporter reporter = new Reporter(NodeConfig.DEFAULT);

    private void lead(long epoch, NodeId... learners) {
        var assignment = new Assignment(epoch, ONE, List.of(ONE.node(), TWO.node()), List.of(learners));
        for (HandNode node : List.of(leader, follower)) node.replicas.assign(partition.code(), assignment);
        HandNode.settle(leader, follower);
    }

    private Reporter.Reports reports() {
        return reporter.reports(leader.monotonicNanos(), 7, Map.of(partition, leader.hosted(partition)));
    }

    private PartitionReport report() {
        return Objects.requireNonNull(reports().byPartition().get(partition));
    }

    private void append() {
        Reign reign = Objects.requireNonNull(leader.replica(partition).reign());
        reign.append(new byte[] {1}, false, true);
        leader.replicas.touch(partition.code());
    }

    @Test
    void aLeaderReportsTheFollowersThatHaveEverythingCommitted() {
        assertThat(reports().byPartition()).as("it does not lead").isEmpty();
        lead(1);
        assertThat(report().epoch()).isEqualTo(1);
        assertThat(report().isServing()).isTrue();
        assertThat(report().caughtUp()).containsExactly(TWO.node());
        assertThat(reports().hasLearner()).isFalse();
        lead(2, THREE);
        assertThat(report().caughtUp()).as("the learner has nothing yet").doesNotContain(THREE);
        assertThat(reports().hasLearner()).isTrue();
        assertThat(reports().metadataIndex()).isEqualTo(7);
    }

    @Test
    void aVoterThatIsJustBehindTheMajorityCountsAsCaughtUp() {
        var slower = new HandNode(HandNode.process(3), metadata);
        var assignment = new Assignment(1, ONE, List.of(ONE.node(), TWO.node(), THREE), List.of());
        for (HandNode node : List.of(leader, follower, slower)) node.replicas.assign(partition.code(), assignment);
        HandNode.settle(leader, follower, slower);
        append();
        HandNode.settle(leader, follower);
        assertThat(Objects.requireNonNull(leader.replica(partition).reign()).isCaughtUp(THREE))
                .isFalse();
        assertThat(report().caughtUp()).contains(THREE);
    }

    @Test
    void aLeaderWhoseEntriesWaitForThreeSecondsDoesNotServe() {
        lead(1);
        leader.advance(Duration.ofSeconds(10));
        assertThat(report().isServing()).as("nothing waits").isTrue();
        append();
        leader.advance(Duration.ofSeconds(3).minusNanos(1));
        assertThat(report().isServing()).isTrue();
        leader.advance(Duration.ofNanos(1));
        assertThat(report().isServing()).isFalse();
        HandNode.settle(leader, follower);
        assertThat(report().isServing()).as("the follower has answered").isTrue();
        append();
        assertThat(report().isServing()).as("a new entry has its own time").isTrue();
    }
}
