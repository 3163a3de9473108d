package io.quorate.core.log;

/// The data that a leader sends to a replica. A replica whose disk is full keeps its last room for deletions.
public enum Supply {
    ALL,
    /// Entries, of which the leader keeps a bounded amount, but no snapshot.
    ENTRIES,
    NOTHING
}
