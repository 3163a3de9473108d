package io.quorate.core.clocks;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;

/// The measurements that the nodes have of each other's clocks. No node knows the true time, so a clock counts as wrong
/// if it differs from those of a majority.
///
/// @param nodes all nodes of the cluster
/// @param spares nodes whose clocks do not count in a majority
/// @param answers the measurements of each node that has answered, by the measured node
public record ClockTable(
        SortedSet<NodeId> nodes, SortedSet<NodeId> spares, SortedMap<NodeId, SortedMap<NodeId, ClockReading>> answers) {
    /// True if a node has not answered.
    public boolean isSilent(NodeId node) {
        return !answers.containsKey(node);
    }

    /// The measurement that one node has made of another; empty if there is none.
    public Optional<ClockReading> reading(NodeId from, NodeId to) {
        return Optional.ofNullable(answers.get(from)).map(readings -> readings.get(to));
    }

    /// How far a node's clock is ahead of a majority, in microseconds, negative if it is behind; empty unless a
    /// majority of all nodes differs from it in one direction.
    ///
    /// @param allowedMicros how far two clocks may differ
    public OptionalLong wrongByMicros(NodeId node, long allowedMicros) {
        List<Long> leads = new ArrayList<>();
        List<NodeId> voters = nodes.stream()
                .filter(other -> other.equals(node) || !spares.contains(other))
                .toList();
        for (NodeId other : voters) leadMicros(node, other, allowedMicros).ifPresent(leads::add);
        return Membership.agreedSkewMicros(leads, voters.size());
    }

    /// How far a node's clock is ahead of another's, in microseconds, negative if it is behind; empty unless one of the
    /// two has measured a difference of more than `allowedMicros`.
    public Optional<Long> leadMicros(NodeId node, NodeId other, long allowedMicros) {
        return reading(other, node)
                .filter(reading -> reading.exceeds(allowedMicros))
                .map(ClockReading::offsetMicros)
                .or(() -> reading(node, other)
                        .filter(reading -> reading.exceeds(allowedMicros))
                        .map(reading -> -reading.offsetMicros()));
    }
}
