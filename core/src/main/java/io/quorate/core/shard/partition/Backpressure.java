package io.quorate.core.shard.partition;

import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.DiskState;
import io.quorate.core.commitlog.Room;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.WriteSet;
import java.util.function.Supplier;

/// Slows writes down to the pace of the log and the store, and refuses them while the disk is full.
///
/// A write that finds no room has no effect yet, and waits in line. There is room again when a segment of the
/// log is ready, or the overlay has shrunk, or the store is flushed. The log and the store's feed retry a full disk
/// themselves.
public final class Backpressure {
    public static final Reply DISK_FULL =
            Reply.error("MISCONF the disk is full: nothing was written; make room, then try again");

    /// Most bytes that a change takes in the log besides its key and value.
    private static final int CHANGE_OVERHEAD_BYTES = 16;

    private final ShardEnv env;
    private final RowMemory memory;
    private final CommitLog log;
    private final StoreFeed feed;
    private final Supplier<Partitions> partitions;
    private final long backlogBytesMax;

    private Supplier<DiskState> measured = () -> DiskState.ROOMY;
    private ReplicaDisks disks = (_, _) -> !measured.get().isFull();
    /// The state that was reported last.
    private boolean isDiskFull;

    /// @param backlogBytesMax memory for records that the store has not applied yet; above this bound, writes
    ///     wait
    public Backpressure(
            ShardEnv env,
            RowMemory memory,
            CommitLog log,
            StoreFeed feed,
            Supplier<Partitions> partitions,
            long backlogBytesMax) {
        this.env = env;
        this.memory = memory;
        this.log = log;
        this.feed = feed;
        this.partitions = partitions;
        this.backlogBytesMax = backlogBytesMax;
    }

    /// Sets the source of the disk's state by its free space.
    public void measureWith(Supplier<DiskState> state) {
        measured = state;
    }

    /// Lets the disks of all replicas decide about new data, instead of this node's alone.
    public void join(ReplicaDisks cluster) {
        disks = cluster;
    }

    /// To be asked before a write that adds data. Deletions need only [#room].
    public ReplicaDisks disks() {
        return disks;
    }

    /// The state of this shard's disk: the worst one if the log or the store was refused space, as under a quota.
    public DiskState diskState() {
        return log.isFull() || feed.isFull() ? DiskState.EXHAUSTED : measured.get();
    }

    /// Reports a change of [#diskState()].
    public void tick() {
        tellWhetherDiskIsFull(
                log.isFull() ? "no room for another segment of the commit log" : "only the reserve is left");
    }

    /// Tells whether a write may be appended in this turn, has to wait for room, or finds the disk full.
    public Room room(WriteSet writeSet) {
        return room(sizeOf(writeSet));
    }

    /// As above, for a write of some bytes.
    public Room room(int bytes) {
        Room room = roomInLogAndStore(bytes);
        return room == Room.READY && disks.isOverrun() ? Room.COMING : room;
    }

    /// As above, for a copy without a leader. It keeps no entries in memory, so it does not wait for a flush.
    public Room roomInLogAndStore(int bytes) {
        if (memory.overlayBytes() > backlogBytesMax) {
            for (Partition partition : partitions.get().all())
                partition.fetches().yieldAbove(backlogBytesMax);
        }
        if (memory.overlayBytes() > backlogBytesMax) {
            if (feed.isFull() || log.isStuck()) return Room.FULL;
            env.report(new Event.BacklogFull(memory.overlayBytes()));
            log.sync();
            feed.apply();
            return Room.COMING;
        }
        Room room = log.room(bytes);
        if (room == Room.FULL) tick();
        return room;
    }

    /// Most bytes that a write set takes in the log.
    public static int sizeOf(WriteSet writeSet) {
        long size = CHANGE_OVERHEAD_BYTES;
        for (WriteSet.Change change : writeSet.changes()) {
            size += 2L * CHANGE_OVERHEAD_BYTES;
            if (change instanceof WriteSet.Change.Put put) {
                size += put.key().bytes().length + put.value().length;
            } else if (change instanceof WriteSet.Change.Delete delete) {
                size += delete.key().bytes().length;
            }
        }
        return (int) Math.min(size, Integer.MAX_VALUE);
    }

    /// Learns that the store has found the disk full, or has room again.
    public void storeChanged(String message) {
        tellWhetherDiskIsFull(message);
    }

    /// Reports each change once.
    private void tellWhetherDiskIsFull(String message) {
        boolean isFull = diskState().isFull();
        if (isFull == isDiskFull) return;
        isDiskFull = isFull;
        env.report(isFull ? new Event.DiskFull(message) : new Event.DiskHasRoom());
    }
}
