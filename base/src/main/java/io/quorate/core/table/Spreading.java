package io.quorate.core.table;

/// The reason why a placement by hash is whole or spread, which decides when its partitions split. A placement only
/// passes to later values, so it never flaps. The names are part of the encoding.
public enum Spreading {
    /// The placement has begun in one partition, and no split has paid yet.
    WHOLE,
    /// The cluster has more nodes than the placement has replicas.
    FOR_NODES,
    /// A partition was too large to be copied in good time.
    BY_SIZE,
    /// A leader's thread was busy while others were idle. Every thread gets partitions.
    BY_LOAD,
    /// The placement has begun with `initial-partitions`, or in an older release, and splits early.
    FROM_BIRTH;

    /// The weight from which a partition splits: 24 s at the usual `move-rate`, and some minutes under load.
    public static final long LARGE_WEIGHT = 768L << 20;

    /// The weight from which it splits for nodes that would otherwise have none of its placement's keys.
    public static final long SHARED_WEIGHT = 128L << 20;

    /// The copy of a key takes as long as that of so many more bytes.
    public static final int KEY_WEIGHT = 200;
}
