package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.node.host.Retirees;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Zones;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A partition has ended, and only one of its three nodes knows it.
class EndedPartitionTest {
    private static final PartitionId PARTITION = new PartitionId(2, 0);

    private final Metadata founded = HandNode.cluster(3, Preset.STRONG);
    private final HandNode leader = new HandNode(HandNode.process(1), founded);
    private final HandNode informed = new HandNode(HandNode.process(2), founded);
    private final HandNode behind = new HandNode(HandNode.process(3), founded);
    private final List<NodeId> voters = List.of(leader.self.node(), informed.self.node(), behind.self.node());

    /// Epochs that may have been assigned before the end, without the informed node having promised them.
    static List<Long> laterEpochs() {
        return List.of(2L, 3L, Lineage.after(1));
    }

    @ParameterizedTest
    @MethodSource("laterEpochs")
    void aDroppedCopyDoesNotHelpALeaderThatLacksCommittedEntries(long epoch) {
        leader.replicas.assign(PARTITION.code(), new Assignment(1, leader.self, voters, List.of()));
        HandNode.settle(leader, informed);
        assertThat(leader.replica(PARTITION).log().committed()).isEqualTo(1);

        new Retirees(informed, informed.replicas, _ -> true).dropEnded(afterTheEnd());
        HandNode.settle(informed);
        assertThat(informed.replica(PARTITION).isEmpty()).isTrue();

        // A rebuild has only the survivors in its set.
        List<NodeId> set = Lineage.endsBetween(1, epoch) ? voters.subList(1, 3) : voters;
        behind.replicas.assign(PARTITION.code(), new Assignment(epoch, behind.self, set, List.of()));
        HandNode.settle(informed, behind);
        assertThat(behind.replica(PARTITION).reign()).isNull();
        assertThat(behind.replica(PARTITION).isTakingOver()).isFalse();
    }

    private Placements afterTheEnd() {
        var added = new Change.PlacementAdded(new PlacementClass(3, Zones.SPREAD), List.of(ReplicaSet.of(voters)));
        return HandNode.apply(HandNode.apply(founded, added), new Change.PlacementDropped(PARTITION.placement()))
                .placements();
    }
}
