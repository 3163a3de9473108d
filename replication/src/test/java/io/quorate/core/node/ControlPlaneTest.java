package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Reign;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ControlPlaneTest {
    @Test
    void aLeaderThatSkipsMetadataDoubtsItsLearner() {
        assertThat(isAnEmptyLearnerCaughtUp(Rules.ALL)).isFalse();
        assertThat(isAnEmptyLearnerCaughtUp(Rules.without(Rule.SKIPPED_METADATA_DOUBTS_LEARNER)))
                .isTrue();
    }

    /// A learner is given up, drops its copy, and is added again. The leader learns both changes at once.
    private static boolean isAnEmptyLearnerCaughtUp(Rules rules) {
        var leader = new HandNode(HandNode.process(1), HandNode.cluster(1, Preset.STRONG));
        var learner = new HandNode(HandNode.process(2), leader.metadata());
        NodeId added = learner.self.node();
        PartitionId partition = HandNode.partition(leader.metadata());
        ReplicaSet voters =
                leader.metadata().placements().find(partition).orElseThrow().current();
        leader.change(new Change.Joined(HandNode.newcomer(2)));
        leader.change(new Change.Admitted(added));
        leader.change(new Change.EpochGiven(partition, 1, leader.self, voters));
        leader.change(new Change.LearnerAdded(partition, added));
        var setup = new NodeSetup(HandNode.newcomer(1), Optional.empty(), List.of(added), NodeConfig.DEFAULT);
        var control = new ControlPlane(
                setup,
                leader,
                rules,
                leader.replicas,
                () -> Briefing.NONE,
                LocalShards.NONE,
                leader::say,
                new SplittableRandom(1));
        Metadata before = leader.metadata();
        control.carryOut(Metadata.EMPTY, before);
        learner.replicas.assign(partition.code(), new Assignment(1, leader.self, voters.nodes(), List.of(added)));
        HandNode.settle(leader, learner);
        Reign reign = Objects.requireNonNull(leader.replica(partition).reign());
        assertThat(reign.isCaughtUp(added)).isTrue();

        leader.change(new Change.LearnerDropped(partition));
        learner.replica(partition).dismiss(1);
        learner.replica(partition).retire(1);
        HandNode.settle(leader, learner);
        assertThat(learner.replica(partition).isEmpty()).isTrue();
        leader.change(new Change.LearnerAdded(partition, added));
        control.carryOut(before, leader.metadata());
        return reign.isCaughtUp(added);
    }
}
