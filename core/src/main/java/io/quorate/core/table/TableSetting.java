package io.quorate.core.table;

/// The properties of a node or cluster that limit what its tables can guarantee.
///
/// @param isCluster true if there can be further replicas
/// @param memberCount number of members, at least 1
/// @param zoneCount number of zones of the members, at least 1
/// @param hasTransactions true if a request may have keys of several partitions
public record TableSetting(boolean isCluster, int memberCount, int zoneCount, boolean hasTransactions) {
    /// A single node.
    public static final TableSetting SINGLE_NODE = new TableSetting(false, 1, 1);

    public TableSetting {
        if (memberCount < 1 || zoneCount < 1) {
            throw new IllegalArgumentException(memberCount + " members in " + zoneCount + " zones");
        }
    }

    /// The setting of a new cluster, or of a single node.
    public TableSetting(boolean isCluster, int memberCount, int zoneCount) {
        this(isCluster, memberCount, zoneCount, isCluster);
    }

    /// Number of replicas that each partition of a placement class has.
    public int replicaCount(PlacementClass placement) {
        int bound = placement.zones() == Zones.SPREAD ? zoneCount : memberCount;
        return Math.min(placement.n(), bound);
    }
}
