package io.quorate.core.log;

/// Bounds on how much replication sends at once, and keeps in memory for receivers of snapshots.
///
/// @param appendBytesMax most payload bytes in one message; a larger entry is sent alone. Large enough to make the cost
///     per message small, and small enough to let other traffic through
/// @param windowBytesMax most payload bytes on their way to one follower: a slow follower delays no other, and costs no
///     more memory than this
/// @param chunkBytesMax approximate size of a snapshot chunk. One chunk is on its way to a near receiver at a time: a
///     disk and a network handle it in some milliseconds, so other traffic passes in between
/// @param viewBytesMax most payload bytes that a log keeps in memory behind the last entry of a snapshot that is being
///     sent. The receiver needs these entries next; beyond this bound it needs another snapshot instead. The
///     [Backlogs] of all logs of a shard may be twice as large together. Writes wait once so much was appended during
///     one flush of the store
public record LogLimits(int appendBytesMax, int windowBytesMax, int chunkBytesMax, long viewBytesMax) {
    /// Defaults of a node.
    public static final LogLimits DEFAULT = new LogLimits(256 << 10, 4 << 20);

    public LogLimits {
        if (appendBytesMax < 1 || windowBytesMax < appendBytesMax || chunkBytesMax < 1 || viewBytesMax < 0) {
            throw new IllegalArgumentException("appendBytesMax: " + appendBytesMax + ", windowBytesMax: "
                    + windowBytesMax + ", chunkBytesMax: " + chunkBytesMax + ", viewBytesMax: " + viewBytesMax
                    + " (must be at least 1, windowBytesMax at least appendBytesMax, viewBytesMax at least 0)");
        }
    }

    /// The same limits, with another [#viewBytesMax].
    public LogLimits keeping(long bytes) {
        return new LogLimits(appendBytesMax, windowBytesMax, chunkBytesMax, bytes);
    }

    /// Limits with the default sizes for snapshots.
    public LogLimits(int appendBytesMax, int windowBytesMax) {
        this(appendBytesMax, windowBytesMax, 1 << 20, 32 << 20);
    }
}
