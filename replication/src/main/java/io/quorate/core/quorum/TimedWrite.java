package io.quorate.core.quorum;

/// The delays of one write, measured by its coordinator. The arrays have an element for each other replica, in the
/// order of the replica set.
///
/// @param ackNanos from sending the write to its acknowledgement
/// @param tripNanos from asking a replica for the write, right behind it, to the answer; [#NOT_ASKED] if the replica
///     could not be reached
/// @param isHolder whether the acknowledgement counted the replica
record TimedWrite(long ackNanos, long[] tripNanos, boolean[] isHolder) {
    static final long NOT_ASKED = -1;

    /// The shortest round trip to another replica.
    long nearestNanos() {
        long nearest = Long.MAX_VALUE;
        for (long trip : tripNanos) if (trip != NOT_ASKED) nearest = Math.min(nearest, trip);
        return nearest;
    }
}
