package io.quorate.core.node.host;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reception;
import io.quorate.core.table.TableFigures;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.function.LongConsumer;

/// A partition's copy on a node, as [Replicas] drives it: records of the commit log, messages, time and turns.
///
/// How the copies of a partition agree is their own matter. Everything that needs a leader is in [HostedReplica].
public interface Hosted {
    // ---- Recovery ----

    /// Takes the copy's records in the commit log: all of them in order, before any other call.
    void recover(LogRecord record);

    /// Ends the recovery.
    void recovered();

    // ---- Input ----

    /// Takes a message from the partition's copy on another node.
    ///
    /// @param kind the message's first byte in its frame
    /// @param message everything behind the partition's number
    /// @throws MalformedException if the bytes are not a message
    Reception receive(NodeId from, int kind, ByteSource message);

    /// Sends again what may be lost, and does what is due.
    void tick();

    /// True if [#tick()] has nothing to do until the next input. A copy at rest is still asked to tick now and then.
    default boolean isAtRest() {
        return false;
    }

    /// Learns that the commit log has written or synced more records.
    void logProgressed();

    /// Ends a turn in which all input was taken: sends gathered messages, and releases replies.
    void endTurn();

    /// True if other copies have yet to learn something for which no client waits, such as a commit offset. The next
    /// message usually carries it; [#tellUntold()] follows a little later.
    default boolean hasUntold() {
        return false;
    }

    /// Sends what [#hasUntold()] is about, unless it was sent since.
    default void tellUntold() {}

    // ---- The store and the commit log ----

    /// Offset up to which the store contains the copy's log; the store's next flush makes that durable.
    long storedOffset();

    /// LSN of the oldest record in the commit log that is needed to restore the copy after a restart.
    long oldestNeededLsn();

    /// Notes what the store contains of this copy, before the store is flushed.
    ///
    /// @return to be called once the flush is done: releases what is durable in the store, except for records after
    ///     the given LSN, which other copies may need
    LongConsumer beginFlush();

    // ---- Reports ----

    /// Adds the figures that this copy has measured of a table.
    default void measured(String table, TableFigures into) {}

    /// Tasks from the metadata that this copy has completed, as changes to propose until the metadata shows them.
    default List<Change> done() {
        return List.of();
    }
}
