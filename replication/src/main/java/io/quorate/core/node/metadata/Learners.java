package io.quorate.core.node.metadata;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The learner of each partition, and the metadata that made it one.
///
/// A node may become a learner a second time within an epoch. Its first copy is dropped in between, so a leader's
/// report on that copy says nothing about the second.
final class Learners {
    /// @param since index of the metadata in which the node became the partition's learner, or of later metadata
    private record Learner(NodeId node, long since) {}

    private SortedMap<PartitionId, Learner> learners = new TreeMap<>();

    /// Learns of newer metadata. If changes between the two are unknown, each learner may have been replaced by itself.
    void changed(Metadata before, Metadata after) {
        boolean isNext = after.index() == before.index() + 1;
        if (isNext && before.placements().equals(after.placements())) return;
        SortedMap<PartitionId, Learner> now = new TreeMap<>();
        after.placements()
                .forEach((partition, state) -> state.learner().ifPresent(node -> {
                    Learner known = learners.get(partition);
                    boolean isSame = isNext && known != null && known.node().equals(node);
                    now.put(partition, isSame ? known : new Learner(node, after.index()));
                }));
        learners = now;
    }

    /// The learner that a leader cannot know yet; empty if it knows the partition's learner, or there is none.
    ///
    /// @param metadataIndex index of the metadata that the leader knows
    Optional<NodeId> unknownTo(PartitionId partition, long metadataIndex) {
        return Optional.ofNullable(learners.get(partition))
                .filter(learner -> learner.since() > metadataIndex)
                .map(Learner::node);
    }
}
