package io.quorate.core.shard.coordinator;

import io.quorate.core.txn.TxnMessage.Why;

/// The end of an attempt without a commit that is known.
///
/// @param partition the partition that has refused, or is silent
/// @param error for the client, if the transaction is given up
/// @param waitedNanos time for which the attempt has waited for that partition in vain
record Failure(Why why, int partition, String error, long waitedNanos) {
    Failure(Why why, int partition, String error) {
        this(why, partition, error, 0);
    }

    /// True if another attempt may succeed.
    boolean mayPass() {
        return why == Why.CONFLICT
                || why == Why.LATER
                || why == Why.BROKEN
                || why == Why.CROWDED
                || why == Why.RESERVED;
    }
}
