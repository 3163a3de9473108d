package io.quorate.core.table;

/// How the keys of a table are divided among partitions: the option `partition`.
///
/// The names of the values are part of the encoding.
public enum Division {
    /// By their hash slots, among all partitions of a placement, so that all nodes share the work.
    HASH,

    /// Not at all: one partition has all keys. So one leader orders all writes, and a transaction may use any keys.
    ONE,

    /// By their order, among partitions of the table's own, so that `RANGE` can read them in that order.
    RANGE
}
