package io.quorate.core.commitlog;

/// Room in the log for a record.
public enum Room {
    /// The record can be appended in this turn.
    READY,
    /// Not yet: a segment is being prepared, or a batch is full. [CommitLog.Listener#roomChanged()] tells when to
    /// try again.
    COMING,
    /// The disk is full or has failed. [CommitLog#poll()] asks it for space again.
    FULL
}
