package io.quorate.core.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/// The properties of a node or cluster that limit what its tables can guarantee.
///
/// @param isCluster true if there can be further replicas
/// @param memberCount number of members, at least 1
/// @param zoneCount number of zones of the members, at least 1
/// @param regions the sizes of the members' regions, by name; the empty name stands for members without one
/// @param pipelineOrder the order of a connection's requests
public record TableSetting(
        boolean isCluster,
        int memberCount,
        int zoneCount,
        SortedMap<String, Size> regions,
        PipelineOrder pipelineOrder) {
    /// A single node.
    public static final TableSetting SINGLE_NODE = new TableSetting(false, 1, 1);

    /// The members of a region.
    ///
    /// @param zoneSizes the number of members in each of its zones
    public record Size(List<Integer> zoneSizes) {
        /// A region whose zones are as equal as possible.
        public Size(int memberCount, int zoneCount) {
            this(IntStream.range(0, zoneCount)
                    .mapToObj(zone -> Math.ceilDiv(memberCount - zone, zoneCount))
                    .toList());
        }

        public int memberCount() {
            int count = 0;
            for (int size : zoneSizes) count += size;
            return count;
        }

        public int zoneCount() {
            return zoneSizes.size();
        }

        /// The most replicas of a partition that fit.
        int room(Zones zones) {
            return zones == Zones.SPREAD ? zoneCount() : memberCount();
        }
    }

    public TableSetting {
        if (memberCount < 1 || zoneCount < 1) {
            throw new IllegalArgumentException(memberCount + " members in " + zoneCount + " zones");
        }
    }

    /// A setting with the order of a new cluster.
    public TableSetting(boolean isCluster, int memberCount, int zoneCount, SortedMap<String, Size> regions) {
        this(isCluster, memberCount, zoneCount, regions, PipelineOrder.CONNECTION);
    }

    /// A setting without regions.
    public TableSetting(boolean isCluster, int memberCount, int zoneCount) {
        this(isCluster, memberCount, zoneCount, Collections.emptySortedMap());
    }

    /// The same setting with another order.
    public TableSetting with(PipelineOrder order) {
        return new TableSetting(isCluster, memberCount, zoneCount, regions, order);
    }

    /// Number of copies that a placement class asks for and the members can hold.
    public int copyCount(PlacementClass placement) {
        return Math.min(placement.n(), memberCount);
    }

    /// Number of voters that each partition of a placement class has.
    ///
    /// That is [#copyCount] for every class that passes [#check]. The members may have changed since, and then
    /// replicas share a zone rather than go missing. Only a vote that would break `survive`, or cost the survival
    /// of a zone, is held back, and at least three remain. A table with leaders keeps the other copies as read
    /// replicas.
    public int replicaCount(PlacementClass placement) {
        int count = copyCount(placement);
        if (count <= Regions.VOTERS_MIN) return count;
        Regions wanted = placement.regions();
        if (wanted.survive() == Regions.Survive.REGION && regions.size() >= Regions.VOTERS_MIN) {
            while (!survivesRegion(count, Zones.ANY)) count--;
            return count;
        }
        Size home = wanted.survive() == Regions.Survive.ZONE ? regions.get(wanted.leader()) : null;
        if (home != null) count = Math.clamp(home.memberCount(), Regions.VOTERS_MIN, count);
        if (placement.zones() == Zones.ANY) return count;
        List<Integer> zoneSizes = home != null ? home.zoneSizes() : zoneSizes();
        if (zoneSizes.size() < Regions.VOTERS_MIN) return count;
        while (!survivesOne(count, zoneSizes)) count--;
        return count;
    }

    private List<Integer> zoneSizes() {
        return regions.isEmpty()
                ? new Size(memberCount, zoneCount).zoneSizes()
                : regions.values().stream()
                        .flatMap(size -> size.zoneSizes().stream())
                        .toList();
    }

    /// True if so many voters can be placed with a majority outside each region.
    public boolean survivesRegion(int count, Zones zones) {
        return survivesOne(
                count, regions.values().stream().map(size -> size.room(zones)).toList());
    }

    /// @param rooms the number of voters that fit into each failure domain
    private static boolean survivesOne(int count, List<Integer> rooms) {
        return rooms.stream().mapToInt(room -> Math.min(room, (count - 1) / 2)).sum() >= count;
    }

    /// Checks that the zones and regions can give a placement class what it asks for.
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
        int count = copyCount(placement);
        String asked = "n=" + placement.n();
        if (wanted.survive() == Regions.Survive.ZONE) {
            int room = Objects.requireNonNull(regions.get(wanted.leader())).room(placement.zones());
            String places = (placement.zones() == Zones.SPREAD ? " zones in " : " members in ") + wanted.leader()
                    + ", which has " + room + ": add nodes there, ";
            if (room < Regions.VOTERS_MIN)
                throw new IllegalArgumentException("survive=zone needs three" + places + "or use survive=any");
            if (room < count) {
                throw new IllegalArgumentException(
                        asked + " survive=zone needs " + count + places + "or use n=" + room + " or survive=any");
            }
        }
        if (placement.zones() == Zones.SPREAD && zoneCount < count) {
            throw new IllegalArgumentException(asked + " zones=spread needs a zone for each of " + count
                    + " replicas, but the " + memberCount + " members are in " + zoneCount
                    + (zoneCount == 1 ? " zone" : " zones")
                    + ": use zones=any, which spreads replicas as far as possible, or start the nodes with different"
                    + " values of --zone");
        }
        if (wanted.survive() == Regions.Survive.REGION && !survivesRegion(count, placement.zones())) {
            int most = count;
            while (!survivesRegion(most, placement.zones())) most--;
            throw new IllegalArgumentException(asked + " survive=region would give one region half of " + count
                    + " voters or more: use n=" + most + ", or add nodes to the smaller regions and choose an odd n");
        }
    }

    /// The reason why [#check] refuses a placement class; empty if it does not.
    public Optional<String> shortage(PlacementClass placement) {
        try {
            check(placement);
            return Optional.empty();
        } catch (IllegalArgumentException refusal) {
            return Optional.ofNullable(refusal.getMessage());
        }
    }
}
