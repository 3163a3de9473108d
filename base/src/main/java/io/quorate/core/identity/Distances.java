package io.quorate.core.identity;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The places of the other nodes, as seen from one node at one moment.
///
/// @param region this node's
/// @param abroad the region of each node that is in another one
/// @param roundTrips nanoseconds to the nodes that are abroad or far; others count as next door
public record Distances(String region, SortedMap<NodeId, String> abroad, SortedMap<NodeId, Long> roundTrips) {
    /// All nodes are next door.
    public static final Distances NONE = new Distances("", Collections.emptySortedMap(), Collections.emptySortedMap());

    /// Round trips that differ by less are equal, so that noise changes no choice.
    private static final long GRAIN_NANOS = 25_000_000;

    public boolean hasRegions() {
        return !abroad.isEmpty();
    }

    public String regionOf(NodeId node) {
        return abroad.getOrDefault(node, region);
    }

    /// True for a node of this region.
    public boolean isLocal(NodeId node) {
        return !abroad.containsKey(node);
    }

    /// The round trip to a node; 0 if it is next door.
    public long nanosTo(NodeId node) {
        return roundTrips.getOrDefault(node, 0L);
    }

    /// The longest round trip.
    public long farthestNanos() {
        return roundTrips.isEmpty() ? 0 : Collections.max(roundTrips.values());
    }

    /// Orders nodes by the distance of their regions: 0 for this one.
    public long rank(NodeId node) {
        return isLocal(node) ? 0 : 1 + nanosTo(node) / GRAIN_NANOS;
    }

    /// Some nodes by their [#rank], and otherwise in the given order.
    public List<NodeId> nearestFirst(List<NodeId> nodes) {
        return hasRegions()
                ? nodes.stream().sorted(Comparator.comparingLong(this::rank)).toList()
                : nodes;
    }

    /// Number of the nodes that are in this region.
    public int localCount(Collection<NodeId> nodes) {
        int count = 0;
        for (NodeId node : nodes) if (isLocal(node)) count++;
        return count;
    }

    /// The fewest of some replicas that are a majority of those in their region.
    public int smallestLocalQuorum(List<NodeId> replicas) {
        Map<String, Integer> counts = new TreeMap<>();
        for (NodeId node : replicas) counts.merge(regionOf(node), 1, Integer::sum);
        return counts.isEmpty() ? 1 : Collections.min(counts.values()) / 2 + 1;
    }
}
