package io.quorate.core.table;

/// The way in which the replicas of a table agree.
public sealed interface Replication {
    /// Each partition has a leader, which keeps an ordered log.
    ///
    /// @param ack when a write is acknowledged
    /// @param read the default level of a read
    /// @param reads how a leader makes sure that it still leads
    /// @param once how long tokens of `ONCE` are kept
    /// @param commitWait the bound on all clocks, if stamps are to be in real-time order
    record Log(
            Ack ack,
            ReadLevel read,
            LeaderProof reads,
            OnceTime once,
            ClockBound commitWait,
            Capacity capacity,
            Retention changes)
            implements Replication {
        /// Options without `commit-wait`, `max-bytes` and `changes`.
        public Log(Ack ack, ReadLevel read, LeaderProof reads, OnceTime once) {
            this(ack, read, reads, once, ClockBound.OFF, Capacity.UNBOUNDED, Retention.OFF);
        }
    }

    /// There are no leaders: any replica takes writes.
    ///
    /// @param r answers that a read needs; [#MAJORITY] for a majority of n
    /// @param w acknowledgements that a write needs; [#MAJORITY] for a majority of n
    /// @param conflict what becomes of concurrent writes
    /// @param isSloppy whether the hint of a stand-in counts towards w
    record Quorum(int r, int w, Conflict conflict, boolean isSloppy) implements Replication {
        /// Stands for a majority of n.
        public static final int MAJORITY = 0;

        /// Stands for a majority of the replicas in the coordinator's region, in one request. It is above every n, so
        /// no request takes the own copy for enough.
        public static final int LOCAL = 100;
    }
}
