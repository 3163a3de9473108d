package io.quorate.core.txn;

/// The bounds of a transaction over several partitions. All its data pass through the coordinator's memory.
public final class TxnLimits {
    /// Most different keys.
    public static final int KEYS_MAX = 20_000;
    /// Most bytes that are read, and most that are written.
    public static final long BYTES_MAX = 32L << 20;
    /// Longest time that a request is tried, or waits for held keys. Several failovers take less.
    public static final long PATIENCE_NANOS = 5_000_000_000L;

    /// The beginning of refusals. Clients know by its first words that nothing was done.
    public static final String APART = "CROSSSLOT Keys in request lie in several partitions, and ";

    private TxnLimits() {}

    /// The refusal of a request that exceeds a bound.
    ///
    /// @param bound as in "may read at most 5 bytes"
    public static String refusal(String bound) {
        return APART + "such a request " + bound
                + ": nothing was done (give the keys one {hash tag}, or split the request)";
    }

    /// The refusal of a request with too many keys.
    public static String tooManyKeys() {
        return refusal("may have at most " + KEYS_MAX + " keys");
    }

    /// The refusal of a key without a leader.
    public static String leaderless(String table) {
        return "CROSSSLOT Keys in request don't hash to the same slot, and table " + table + " has no leaders"
                + " (give the keys one {hash tag} and one table, or use tables with replication=log)";
    }
}
