package io.quorate.core.table;

/// When a write to a log table is acknowledged. With [#LEADER] a failover may lose acknowledged writes.
///
/// The names of the values are part of the encoding.
public enum Ack {
    /// When a majority of the replicas has it.
    MAJORITY,

    /// When the leader has it: asynchronous replication.
    LEADER,

    /// When every replica has it: one dead replica delays writes, never reads.
    ALL;

    /// The setting that requires more replicas.
    Ack stricter(Ack other) {
        return this == ALL || other == ALL ? ALL : this == MAJORITY || other == MAJORITY ? MAJORITY : LEADER;
    }
}
