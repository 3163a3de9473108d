package io.quorate.core.control.metadata;

/// The health of a member, as the cluster has decided it. Only a fit node leads, while a partition has a fit replica.
///
/// The names of the values are part of the encoding.
public enum Condition {
    FIT,

    /// The node answers much later than the others: its processor, disk or link is slow.
    SLOW,

    /// An operator works on the node. It keeps its replicas, however long it is silent.
    MAINTENANCE,

    /// The node has found damaged files, and may give up its folder: every partition can do without it.
    DAMAGED,

    /// The node has been silent for `repair-after`. It keeps only the replicas that no other member can take.
    DEAD,

    /// As [#DEAD], and a spare has taken the node's seats.
    REPLACED;

    public boolean isDead() {
        return this == DEAD || this == REPLACED;
    }
}
