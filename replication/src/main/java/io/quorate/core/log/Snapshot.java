package io.quorate.core.log;

/// A consistent view of one replica's applied state, sent to another replica.
///
/// @param coverage the part of the log that the view contains
public record Snapshot(SnapshotId id, Coverage coverage) {}
