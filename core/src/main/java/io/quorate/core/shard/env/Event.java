package io.quorate.core.shard.env;

/// An event that an operator or a test wants to know. The core logs nothing: it reports these events.
public sealed interface Event {
    /// Recovery has cut off a tail of the log that was only partly written before the crash.
    record TornTailCut(String segment, long position, String why) implements Event {}

    /// The commit log was replayed.
    record Replayed(long fromLsn, long toLsn, long records) implements Event {}

    /// The disk is full: writes are refused.
    record DiskFull(String message) implements Event {}

    /// There is room again: writes are taken.
    record DiskHasRoom() implements Event {}

    /// A segment of the commit log was recycled.
    record SegmentRecycled(String from, String to) implements Event {}

    /// The data was flushed up to a sequence number.
    record Flushed(long lsn) implements Event {}

    /// Writes wait because the store has too many records to apply.
    record BacklogFull(long bytes) implements Event {}

    /// The rows read for a request were dropped, because writes had waited for them. The request reads them
    /// again, or is refused.
    ///
    /// @param times how often this has happened to the request
    record ReadOvertaken(int times) implements Event {}

    /// A request has hit a bug before anything of it was appended, and was answered with an error.
    ///
    /// @param thrown the exception, with its stack trace
    record RequestFailed(String command, Throwable thrown) implements Event {}

    /// The shard has stopped, because it could no longer be sure of its answers.
    record ShardStopped(String why) implements Event {}
}
