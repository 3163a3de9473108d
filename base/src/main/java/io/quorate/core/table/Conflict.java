package io.quorate.core.table;

/// The outcome of writes to one key that did not know of each other, in a table without leaders.
///
/// The names of the values are part of the encoding.
public enum Conflict {
    /// The last write wins, by hybrid logical clock.
    LWW,
    /// All values are kept until a client resolves them.
    SIBLINGS,
    /// Values merge by data type: counters, sets, hashes, sorted sets.
    CRDT
}
