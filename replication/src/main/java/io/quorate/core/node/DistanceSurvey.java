package io.quorate.core.node;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Membership;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Joins the members' regions with the round trips that the failure detector has measured.
record DistanceSurvey(NodeId self, Membership membership, Rules rules) {
    /// @param members those that the cluster has, or is being formed with
    Distances of(Metadata metadata, Collection<NodeId> members) {
        Function<NodeId, String> regionOf = node -> metadata.members()
                .find(node)
                .map(member -> member.description().region())
                .orElse("");
        // A node that the metadata do not name yet knows no regions.
        boolean isPlaced = metadata.members().find(self).isPresent();
        String own = regionOf.apply(self);
        SortedMap<NodeId, String> abroad = new TreeMap<>();
        SortedMap<NodeId, Long> roundTrips = new TreeMap<>();
        for (NodeId node : members) {
            String region = regionOf.apply(node);
            if (isPlaced && !region.equals(own)) abroad.put(node, region);
            long nanos = membership.distanceNanos(node);
            boolean isFar = abroad.containsKey(node) || nanos >= Membership.FAR_NANOS;
            if (isFar && rules.hold(Rule.TIMEOUTS_FOLLOW_DISTANCE)) roundTrips.put(node, Math.max(1, nanos));
        }
        return new Distances(own, abroad, roundTrips);
    }
}
