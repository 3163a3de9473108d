package io.quorate.core.shard;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.identity.NodeId;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import java.util.Iterator;

/// A single node's one partition over its own commit log, whose sequence numbers are the partition's offsets.
final class OwnHome implements Home {
    /// Most bytes replayed before replay waits for the store.
    private static final long REPLAY_BACKLOG_BYTES = 16L << 20;
    /// Delay before replay checks again whether the store has caught up.
    private static final long REPLAY_PAUSE_NANOS = 1_000_000;

    private final ShardParts parts;
    private final CommitLog log;
    private final OwnLog ownLog;
    private final Partition partition;
    private final OnePartition partitions;
    private final OwnTables tables;

    /// @param tables the tables of the node
    /// @param origin see [Partitions#origin()]
    OwnHome(ShardParts parts, OwnTables tables, long origin) {
        this.parts = parts;
        this.tables = tables;
        log = parts.log();
        ownLog = new OwnLog(parts, tables.samples());
        partition = new Partition(Shard.ONLY_PARTITION, SlotRange.ALL, ownLog, parts);
        tables.attach(partition, parts);
        partitions = new OnePartition(partition, tables, parts.transactionCommands(), origin);
    }

    @Override
    public Partitions partitions() {
        return partitions;
    }

    @Override
    public String nameOf(NodeId node) {
        return "this node";
    }

    @Override
    public void replay(Iterator<LogRecord> records, Runnable whenDone) {
        long from = partition.rows().newestLsn();
        replayPiece(
                records,
                () -> tables.load(() -> {
                    long to = partition.rows().newestLsn();
                    if (to > from) parts.env().report(new Event.Replayed(from + 1, to, to - from));
                    whenDone.run();
                }));
    }

    /// Replays the records in bounded pieces, and waits for the store in between.
    private void replayPiece(Iterator<LogRecord> records, Runnable whenDone) {
        if (parts.lifecycle().hasStopped()) return;
        StoreFeed feed = parts.feed();
        while (records.hasNext()) {
            if (parts.memory().overlayBytes() > REPLAY_BACKLOG_BYTES && !feed.isFull()) {
                feed.apply();
                parts.env().schedule(REPLAY_PAUSE_NANOS, () -> replayPiece(records, whenDone));
                return;
            }
            LogRecord record = records.next();
            WriteSet writeSet = WriteSet.decode(new ByteSource(record.payload()));
            partition.witness(writeSet.time());
            partition.becomeNewest(record.lsn(), writeSet);
        }
        whenDone.run();
    }

    @Override
    public void progressed() {
        ownLog.progressed();
        tables.samples()
                .progressed(log.syncedLsn(), log.writtenLsn(), parts.env().monotonicNanos());
        parts.feed().settled();
    }

    @Override
    public void tick(Backpressure backpressure) {
        if (!partition.isKept()) tables.tick(backpressure);
    }

    @Override
    public void stopping() {
        ownLog.progressed();
    }

    @Override
    public long replayBytes() {
        return log.bytesAbove(partition.flushedOffset());
    }

    @Override
    public void flushed() {
        parts.env().report(new Event.Flushed(partition.flushedOffset()));
        log.flushedThrough(partition.flushedOffset());
    }
}
