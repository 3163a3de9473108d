package io.quorate.core.commitlog;

/// The room on a node's disk, from best to worst. A reserve at the end of the disk is kept for deletions.
///
/// The order of the values is part of the protocol between nodes.
public enum DiskState {
    ROOMY,
    /// The node uses its reserve. It hands its leads over, and still follows.
    FULL,
    /// Half of the reserve is used. The node takes no more data, but still deletions.
    SPENT,
    /// Nearly nothing is left. The node takes only entries that cannot be committed without it.
    EXHAUSTED;

    /// True from [#FULL] on.
    public boolean isFull() {
        return this != ROOMY;
    }

    /// True from [#SPENT] on.
    public boolean isSpent() {
        return compareTo(SPENT) >= 0;
    }
}
