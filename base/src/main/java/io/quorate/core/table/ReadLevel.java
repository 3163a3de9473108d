package io.quorate.core.table;

/// The writes that a read of a log table is guaranteed to see.
///
/// The names of the values are part of the encoding.
public enum ReadLevel {
    /// Every write that completed before the read began.
    LINEARIZABLE,

    /// Every write that its session has seen or made.
    CAUSAL,

    /// Some past state, with the writes of its own connection while no leader fails; replicas converge.
    EVENTUAL
}
