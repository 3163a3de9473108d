package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.identity.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The numbers of copies, zones and regions of some nodes.
///
/// @param survivesRegion whether a majority of them is left without any one region
public record Redundancy(int copies, int zones, int regions, boolean survivesRegion) {

    /// True if one region has a majority of some nodes, and so could acknowledge writes that no other region has.
    public static boolean hasMajorityInRegion(Collection<NodeId> nodes, Members members) {
        Map<String, Integer> counts = new TreeMap<>();
        for (NodeId node : nodes)
            members.find(node).ifPresent(its -> counts.merge(its.description().region(), 1, Integer::sum));
        return counts.values().stream().anyMatch(count -> 2 * count > nodes.size());
    }

    /// Removed nodes count for nothing.
    public static Redundancy of(Collection<NodeId> nodes, Members members) {
        Set<String> zones = new TreeSet<>();
        Map<String, Integer> regions = new TreeMap<>();
        int copies = 0;
        int mostInRegion = 0;
        for (NodeId node : nodes) {
            if (!members.isPresent(node)) continue;
            Description its = members.find(node).orElseThrow().description();
            copies++;
            zones.add(its.domain());
            mostInRegion = Math.max(mostInRegion, regions.merge(its.region(), 1, Integer::sum));
        }
        return new Redundancy(copies, zones.size(), regions.size(), 2 * mostInRegion < copies);
    }

    /// The lesser of each figure.
    public Redundancy min(Redundancy other) {
        return new Redundancy(
                Math.min(copies, other.copies),
                Math.min(zones, other.zones),
                Math.min(regions, other.regions),
                survivesRegion && other.survivesRegion);
    }

    /// The numbers alone, for a part of a replica set, whose own majority means nothing.
    public Redundancy numbers() {
        return new Redundancy(copies, zones, regions, false);
    }

    /// The sum of all differences by which this is below another.
    public int shortfall(Redundancy asked) {
        return Math.max(0, asked.copies - copies)
                + Math.max(0, asked.zones - zones)
                + Math.max(0, asked.regions - regions)
                + (asked.survivesRegion && !survivesRegion ? 1 : 0);
    }

    public boolean covers(Redundancy asked) {
        return shortfall(asked) == 0;
    }
}
