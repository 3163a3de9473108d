package io.quorate.core.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/// The properties of a node or cluster that limit what its tables can guarantee.
///
/// @param isCluster true if there can be further replicas
/// @param memberCount number of members, at least 1
/// @param zoneCount number of zones of the members, at least 1
/// @param hasTransactions true if a request may have keys of several partitions
/// @param regions the sizes of the members' regions, by name; the empty name stands for members without one
/// @param pipelineOrder the order of a connection's requests
public record TableSetting(
        boolean isCluster,
        int memberCount,
        int zoneCount,
        boolean hasTransactions,
        SortedMap<String, Size> regions,
        PipelineOrder pipelineOrder) {
    /// A single node.
    public static final TableSetting SINGLE_NODE = new TableSetting(false, 1, 1);

    /// The numbers of members and of zones in a region.
    public record Size(int memberCount, int zoneCount) {
        /// The most replicas of a partition that fit.
        int room(Zones zones) {
            return zones == Zones.SPREAD ? zoneCount : memberCount;
        }
    }

    public TableSetting {
        if (memberCount < 1 || zoneCount < 1) {
            throw new IllegalArgumentException(memberCount + " members in " + zoneCount + " zones");
        }
    }

    /// A setting with the order of a new cluster.
    public TableSetting(
            boolean isCluster,
            int memberCount,
            int zoneCount,
            boolean hasTransactions,
            SortedMap<String, Size> regions) {
        this(isCluster, memberCount, zoneCount, hasTransactions, regions, PipelineOrder.CONNECTION);
    }

    /// A setting without regions.
    public TableSetting(boolean isCluster, int memberCount, int zoneCount, boolean hasTransactions) {
        this(isCluster, memberCount, zoneCount, hasTransactions, Collections.emptySortedMap());
    }

    /// The setting of a new cluster, or of a single node.
    public TableSetting(boolean isCluster, int memberCount, int zoneCount) {
        this(isCluster, memberCount, zoneCount, isCluster);
    }

    /// The same setting with another order.
    public TableSetting with(PipelineOrder order) {
        return new TableSetting(isCluster, memberCount, zoneCount, hasTransactions, regions, order);
    }

    /// Number of replicas that each partition of a placement class has.
    public int replicaCount(PlacementClass placement) {
        Regions wanted = placement.regions();
        Size home = wanted.survive() == Regions.Survive.ZONE ? regions.get(wanted.leader()) : null;
        int count = Math.min(
                placement.n(), (home != null ? home : new Size(memberCount, zoneCount)).room(placement.zones()));
        if (wanted.survive() != Regions.Survive.REGION || regions.size() < Regions.VOTERS_MIN) return count;
        while (!survivesRegion(count, placement.zones())) count--;
        return count;
    }

    /// True if so many voters can be placed with a majority outside each region.
    public boolean survivesRegion(int count, Zones zones) {
        return regions.values().stream()
                        .mapToInt(size -> Math.min(size.room(zones), (count - 1) / 2))
                        .sum()
                >= count;
    }

    /// Checks that the regions can give a placement class what it asks for.
    ///
    /// @throws IllegalArgumentException with the reason and a way out
    public void check(PlacementClass placement) {
        Regions wanted = placement.regions();
        List<String> known =
                regions.keySet().stream().filter(name -> !name.isEmpty()).toList();
        String present = known.isEmpty()
                ? "no member has a region: start the nodes of a cluster with --region"
                : "the members are in " + String.join(", ", known);
        List<String> named = new ArrayList<>(wanted.followers());
        if (!wanted.leader().isEmpty()) named.addFirst(wanted.leader());
        for (String region : named) {
            if (!known.contains(region))
                throw new IllegalArgumentException("there is no region '" + region + "' (" + present + ")");
        }
        if (wanted.survive() == Regions.Survive.REGION && regions.size() < Regions.VOTERS_MIN) {
            throw new IllegalArgumentException("survive=region needs members in three regions (" + present + ")");
        }
        if (wanted.survive() == Regions.Survive.ZONE && replicaCount(placement) < Regions.VOTERS_MIN) {
            throw new IllegalArgumentException("survive=zone needs three "
                    + (placement.zones() == Zones.SPREAD ? "zones" : "members") + " in " + wanted.leader()
                    + ", which has " + replicaCount(placement) + ": add nodes there, or leave survive out");
        }
    }
}
