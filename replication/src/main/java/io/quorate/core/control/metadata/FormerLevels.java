package io.quorate.core.control.metadata;

/// The feature levels of old releases at which stored metadata have changed their encoding, or [Metadata#apply] its
/// rules. Old snapshots are read, and old logs replayed, by them. No cluster serves at these levels.
public final class FormerLevels {
    /// Libraries of functions, and changes that [end an outage][Change#endsOutage].
    static final int LIBRARIES = 4;

    static final int TRANSACTIONS = 6;

    /// Spans of keys move between partitions.
    public static final int MOVES = 7;

    /// Members have a condition.
    static final int REPAIR = 8;

    static final int SHARDS = 9;

    /// Tables have `max-bytes` and `evict`.
    static final int CAPACITY = 10;

    /// The order of pipelines is a setting.
    static final int ONE_REDIS = 12;

    /// Gathered keys, and placements that begin whole.
    public static final int GATHERING = 13;

    private FormerLevels() {}
}
