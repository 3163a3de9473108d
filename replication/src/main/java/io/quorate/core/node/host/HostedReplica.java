package io.quorate.core.node.host;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.CommitLogJournal;
import io.quorate.core.log.Message;
import io.quorate.core.log.MessageCodec;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.wire.ByteSource;
import java.util.Optional;
import java.util.function.LongConsumer;

/// A copy in a partition with a leader: the replica of its log, and the layer above it. The control plane hands out the
/// epochs, and asks leaders for reports.
public interface HostedReplica extends Hosted {
    /// Creates the copies of a node.
    @FunctionalInterface
    interface Maker<H extends HostedReplica> {
        /// Creates a copy, which is empty until [#recovered()] or the first message.
        H make(ReplicaPorts ports);
    }

    Replica replica();

    /// Takes a message to the replica.
    Reception receive(NodeId from, Message message);

    // ---- Decisions of the control plane ----

    /// Learns who leads in an epoch, and over which replicas.
    void assign(Assignment assignment);

    /// Drops log and state, because this node is in no set of the partition any more. The promise stays.
    ///
    /// @param epoch the partition's newest epoch in the committed metadata
    void retire(long epoch);

    /// Asks this leader to prepare another replica to lead in its place, or itself to lead over another replica
    /// set.
    void handOver(NodeId successor);

    /// The node that may take over from this leader now; empty if none is prepared.
    Optional<NodeId> successor();

    // ---- Freshness ----

    /// Offset up to which readers see the log.
    default long appliedOffset() {
        return replica().log().committed();
    }

    /// Learns where the leader's log ended at some moment, see [io.quorate.core.log.Freshness].
    ///
    /// @param asOfNanos the moment, by this process's monotonic clock
    default void marked(long end, long asOfNanos) {}

    /// True if readers see every write that was acknowledged before a moment, see [#marked].
    ///
    /// @param nanos the moment, by this process's monotonic clock
    default boolean hasAllUntil(long nanos) {
        return false;
    }

    // ---- As a copy of any kind ----

    @Override
    default void recover(LogRecord record) {
        replica().recover(CommitLogJournal.read(record), record.lsn());
    }

    @Override
    default Reception receive(NodeId from, int kind, ByteSource message) {
        return receive(from, MessageCodec.decode(kind, message));
    }

    @Override
    default void logProgressed() {
        replica().progressed();
    }

    @Override
    default boolean hasUntold() {
        return replica().isCommitUntold();
    }

    @Override
    default void tellUntold() {
        replica().endTurn();
    }

    @Override
    default long oldestNeededLsn() {
        return replica().oldestNeededLsn();
    }

    @Override
    default LongConsumer beginFlush() {
        ReplicaLog log = replica().log();
        long offset = storedOffset();
        long dropCount = log.dropCount();
        // A log that was dropped, or replaced by a snapshot, may lack the entry at which the old state ends.
        boolean isInLog = log.base().offset() <= offset && offset <= log.end().offset();
        Position stored = isInLog ? log.positionAt(offset) : Position.START;
        return recentLsn -> {
            // If the state was dropped since, and perhaps filled again, it was not part of this flush.
            boolean isSame = dropCount == log.dropCount();
            if (isSame && stored.offset() <= storedOffset()) replica().release(stored, recentLsn);
            replica().checkpoint();
        };
    }
}
