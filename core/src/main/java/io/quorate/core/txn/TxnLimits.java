package io.quorate.core.txn;

import io.quorate.core.store.RowKey;

/// The bounds of a transaction over several partitions. Its bytes are bounded as those of one command.
public final class TxnLimits {
    /// Memory that a row takes in a transaction beside its key and value: its lock, and the entries that find it.
    public static final int ROW_BYTES = 160;

    /// Longest time that a request is tried, or waits for held keys. Several failovers take less.
    public static final long PATIENCE_NANOS = 5_000_000_000L;

    /// The beginning of refusals. Clients know by its first words that nothing was done.
    public static final String APART = "CROSSSLOT Keys in request lie in several partitions, and ";

    private TxnLimits() {}

    /// The bytes that a row counts as beside its value.
    public static long weightOf(RowKey row) {
        return ROW_BYTES + (long) row.bytes().length;
    }

    /// The refusal of a request that exceeds a bound.
    ///
    /// @param bound as in "may read at most 5 bytes"
    public static String refusal(String bound) {
        return APART + "such a request " + bound
                + ": nothing was done (give the keys one {hash tag}, or split the request)";
    }

    /// The refusal of a key without a leader.
    public static String leaderless(String table) {
        return "CROSSSLOT Keys in request don't hash to the same slot, and table " + table + " has no leaders"
                + " (give the keys one {hash tag} and one table, or use tables with replication=log)";
    }
}
