package io.quorate.core.table;

import java.util.Comparator;

/// Decides where replicas lie. Log tables of one class share partitions and logs.
///
/// @param n wanted number of replicas, 1 to [#N_MAX]; there are never more than the cluster has members
/// @param zones whether they must lie in different zones
/// @param buckets number of runs of slots that are each divided by ranges; 1 for other divisions
/// @param table the name of a range table, which shares its partitions with no other; else empty
public record PlacementClass(int n, Zones zones, Division division, int buckets, String table, Regions regions)
        implements Comparable<PlacementClass> {
    /// The leader sends every write to every replica, so its network link limits n.
    public static final int N_MAX = 9;

    /// `RANGE` asks every bucket.
    public static final int BUCKETS_MAX = 64;

    /// The class of a table without placement options.
    public static final PlacementClass DEFAULT = new PlacementClass(3, Zones.ANY);

    private static final Comparator<PlacementClass> ORDER = Comparator.comparingInt(PlacementClass::n)
            .thenComparing(PlacementClass::zones)
            .thenComparing(PlacementClass::division)
            .thenComparingInt(PlacementClass::buckets)
            .thenComparing(PlacementClass::table)
            .thenComparing(PlacementClass::regions);

    public PlacementClass {
        if (n < 1 || n > N_MAX) throw new IllegalArgumentException("n: " + n + " (must be 1 to " + N_MAX + ")");
        if (buckets < 1 || buckets > BUCKETS_MAX) {
            throw new IllegalArgumentException("buckets=" + buckets + " (must be 1 to " + BUCKETS_MAX + ")");
        }
        if (division != Division.RANGE && buckets > 1) {
            throw new IllegalArgumentException(
                    "buckets=" + buckets + " needs partition=range: a hash table spreads its keys anyway");
        }
        if (regions.survive() != Regions.Survive.ANY && n < Regions.VOTERS_MIN) {
            throw new IllegalArgumentException("survive=" + TableOptions.word(regions.survive())
                    + " needs n=3 or more: " + n + " voters have no majority without one");
        }
        if (division != Division.RANGE) table = "";
    }

    /// A class without options about regions.
    public PlacementClass(int n, Zones zones, Division division, int buckets, String table) {
        this(n, zones, division, buckets, table, Regions.NONE);
    }

    /// A class that is not divided by ranges.
    public PlacementClass(int n, Zones zones, Division division) {
        this(n, zones, division, 1, "");
    }

    /// A class whose keys are divided by their slots.
    public PlacementClass(int n, Zones zones) {
        this(n, zones, Division.HASH);
    }

    /// True if one partition has all keys.
    public boolean isWhole() {
        return division == Division.ONE;
    }

    public boolean isRanged() {
        return division == Division.RANGE;
    }

    /// True if the partitions of this class can become those of another, by a change of their replicas.
    public boolean isDividedAs(PlacementClass other) {
        return division == other.division && buckets == other.buckets;
    }

    /// The same class with another division, and without buckets.
    public PlacementClass with(Division other) {
        return new PlacementClass(n, zones, other, 1, table, regions);
    }

    @Override
    public int compareTo(PlacementClass other) {
        return equals(other) ? 0 : ORDER.compare(this, other); // each request looks its class up
    }
}
