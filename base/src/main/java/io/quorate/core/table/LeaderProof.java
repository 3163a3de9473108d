package io.quorate.core.table;

/// How a leader makes sure that it still leads before it answers a read: the option `reads`.
///
/// The names of the values are part of the encoding.
public enum LeaderProof {
    /// The leader asks a majority, after the read has arrived: relies on no clock.
    CONFIRMED,

    /// The leader has a lease, which followers wait out: faster, but relies on monotonic clocks.
    LEASE
}
