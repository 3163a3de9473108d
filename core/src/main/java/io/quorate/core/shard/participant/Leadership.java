package io.quorate.core.shard.participant;

import io.quorate.core.commitlog.Room;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionLog.Acknowledged;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Header;
import io.quorate.core.txn.TxnNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A partition during one reign of this node, with what its transactions need from the shard.
final class Leadership {
    /// The terms of all records: each step waits until a majority has synced the one before, whatever the tables ask.
    static final Demand COMMITTED = new Demand(Ack.MAJORITY, true, true);

    private static final String DISK_FULL = "MISCONF the disk is full: nothing was written; make room, then try again";

    /// The log has no room for a record yet.
    static final class NoRoom extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoRoom() {
            super("no room", null, false, false);
        }
    }

    final Partition partition;
    final long epoch;
    final Participants.Surroundings shard;
    final TxnNetwork network;
    boolean isOver;

    Leadership(Partition partition, Participants.Surroundings shard, TxnNetwork network) {
        this.partition = partition;
        this.shard = shard;
        this.network = network;
        epoch = partition.log().epoch();
    }

    long nowNanos() {
        return shard.env().monotonicNanos();
    }

    boolean holds(Rule rule) {
        return shard.rules().hold(rule);
    }

    LockTable locks() {
        return partition.locks();
    }

    /// True if records may be appended, and reads confirmed.
    boolean isServing() {
        return !isOver && partition.log().isServing() && !partition.log().isPaused();
    }

    /// Offset of the newest record.
    long end() {
        return partition.rows().newestLsn();
    }

    /// The record that applies a share.
    ///
    /// @param share has no stand-ins for generations
    /// @param own the change of an intent or a decision; null if there is none
    /// @param lastTime the last time that the record covers
    static WriteSet applying(Transaction transaction, Share share, WriteSet.@Nullable Change own, long lastTime) {
        WriteSet writes = share.writes();
        List<WriteSet.Change> changes = new ArrayList<>(writes.changes().size() + 2);
        changes.addAll(writes.changes());
        boolean isChanged = !share.counts().equals(DatabaseCounts.NONE);
        if (isChanged || share.flushes()) {
            DatabaseCounts now = transaction
                    .row(DatabaseCounts.ROW)
                    .map(DatabaseCounts::decode)
                    .orElse(DatabaseCounts.NONE);
            // A flush may delete the row, although it leaves the numbers as they were.
            if (isChanged || !now.equals(DatabaseCounts.NONE))
                changes.add(now.plus(share.counts()).row());
        }
        if (own != null) changes.add(own);
        return new WriteSet(lastTime, writes.keyCountChange(), writes.expiringCountChange(), changes);
    }

    /// Appends a record.
    ///
    /// @throws NoRoom if there will be room soon
    /// @throws Refusing if the disk is full
    long append(WriteSet record) {
        Room room = shard.backpressure().room(record);
        if (room == Room.COMING) throw new NoRoom();
        if (room == Room.FULL) throw new Refusing(TxnMessage.Why.FINAL, DISK_FULL);
        return partition.append(record, COMMITTED);
    }

    /// Runs a task once a record is held as demanded, unless the reign ends before.
    void whenCommitted(long offset, Ack ack, Consumer<@Nullable Acknowledged> then) {
        partition.log().acknowledge(new Demand(ack == Ack.ALL ? Ack.ALL : Ack.MAJORITY, true, true), 0, offset, then);
    }

    /// Runs a task once the whole log is committed, and a majority has confirmed the reign.
    void whenConfirmed(Consumer<@Nullable Acknowledged> then) {
        partition.log().acknowledge(COMMITTED, end(), 0, then);
    }

    /// Sends the coordinator the end of a wait.
    ///
    /// @param otherwise the refusal if the wait has failed
    Consumer<@Nullable Acknowledged> answering(Header header, TxnMessage.Why otherwise) {
        return held -> answer(
                held == null
                        ? new TxnMessage.Refused(
                                header, otherwise, Refusing.broken().error())
                        : new TxnMessage.Done(header, held.position(), held.holders()));
    }

    void answer(TxnMessage.Answer answer) {
        network.send(answer.header().id().coordinator(), answer);
    }
}
