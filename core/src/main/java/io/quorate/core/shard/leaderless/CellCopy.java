package io.quorate.core.shard.leaderless;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.Room;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Marks;
import io.quorate.core.rule.Invariant;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.Fetches;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.StoreFeed;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A node's copy of a partition without a leader, over the commit log and the store.
///
/// A step is a transaction: it runs on the newest rows, and what it writes is one record of the commit log. If rows
/// must be read from disk, or there is no room, it runs again later.
final class CellCopy implements Copy {
    /// Nested outcomes that are told at once; further ones follow in the next turn, so that the stack stays small.
    private static final int DEPTH_MAX = 8;

    /// Most steps that wait for room. The senders of further ones are refused, and try again.
    private static final int WAITING_MAX = 10_000;

    private static final String FULL = "the disk is full: nothing was written; make room, then try again";

    /// An outcome that waits until the commit log has reached a record.
    private record Awaited(long lsn, long number, Runnable then) {
        static final Comparator<Awaited> ORDER =
                Comparator.comparingLong(Awaited::lsn).thenComparingLong(Awaited::number);
    }

    private final Partition partition;
    private final CommitLog log;
    private final PartitionContext parts;
    private final BooleanSupplier isSynced;

    private final PriorityQueue<Awaited> awaited = new PriorityQueue<>(Awaited.ORDER);
    private final PriorityQueue<Awaited> awaitingSync = new PriorityQueue<>(Awaited.ORDER);
    private final ArrayDeque<Attempt<?>> waitingForRoom = new ArrayDeque<>();
    private long awaitedCount;
    private int depth;
    private boolean isClosed;
    /// The newest marks, which every step reads; null until the first one has.
    private @Nullable Marks marks;
    /// LSN up to which the commit log must be durable before the marks are.
    private long marksLsn;

    /// @param isSynced whether the table counts a write only once it is synced
    CellCopy(Partition partition, PartitionContext parts, BooleanSupplier isSynced) {

        this.partition = partition;
        this.parts = parts;

        this.isSynced = isSynced;
        log = parts.log();
    }

    @Override
    public <T> void run(Step<T> step, Outcome<T> outcome) {
        new Attempt<>(step, outcome).begin();
    }

    /// Runs a step of the copy's owner, again and again until it takes effect.
    ///
    /// @param then runs when it has; never if the copy is closed before
    <T> void own(Function<StoredCells, T> step, Consumer<T> then) {
        run(cells -> step.apply((StoredCells) cells), new Outcome<T>() {
            @Override
            public void applied(T result) {
                then.accept(result);
            }

            @Override
            public void durable(T result) {
                // Later records are durable only after this one.
            }

            @Override
            public void refused(String why) {
                if (!isClosed) parts.env().schedule(StoreFeed.RETRY_NANOS, () -> own(step, then));
            }
        });
    }

    @Override
    public void sync(Runnable then) {
        // Only its own records: a copy without unsynced records is not told when those of other partitions are synced.
        long newest = Math.min(partition.rows().newestLsn(), log.appendedLsn());
        log.sync();
        await(awaitingSync, newest, log.syncedLsn(), then);
    }

    /// Learns that the commit log has written or synced more.
    void progressed() {
        if (!awaited.isEmpty()) release(awaited, durableLsn());
        if (!awaitingSync.isEmpty()) release(awaitingSync, log.syncedLsn());
    }

    /// Runs steps again that found no room.
    void retry() {
        if (waitingForRoom.isEmpty()) return;
        List<Attempt<?>> all = List.copyOf(waitingForRoom);
        waitingForRoom.clear();
        for (Attempt<?> each : all) {
            if (waitingForRoom.isEmpty()) each.begin();
            else waitingForRoom.add(each); // there was no room for the one before
        }
    }

    /// Ends all steps, because the rows are about to be dropped.
    void close() {
        isClosed = true;
        for (Attempt<?> each; (each = waitingForRoom.poll()) != null; ) each.refuse("this replica has left");
    }

    /// With a spent reserve, only the repairs that a read cannot make elsewhere are taken.
    private boolean takesData(boolean isForRead) {
        return !parts.backpressure().diskState().isSpent()
                || isForRead
                        && !log.isFull()
                        && !parts.backpressure().disks().haveRoom(partition.number(), Ack.MAJORITY);
    }

    private long durableLsn() {
        return isSynced.getAsBoolean() ? log.syncedLsn() : log.writtenLsn();
    }

    private void await(PriorityQueue<Awaited> line, long lsn, long reached, Runnable then) {
        if (lsn > reached) {
            line.add(new Awaited(lsn, ++awaitedCount, then));
        } else if (depth >= DEPTH_MAX) {
            parts.env().schedule(0, then);
        } else {
            depth++;
            try {
                then.run();
            } finally {
                depth--;
            }
        }
    }

    private static void release(PriorityQueue<Awaited> line, long reached) {
        for (Awaited first; (first = line.peek()) != null && first.lsn() <= reached; ) {
            line.remove();
            first.then().run();
        }
    }

    /// A step until it has taken effect.
    private final class Attempt<T> {
        private final Step<T> step;
        private final Outcome<T> outcome;
        private final Demand demand = new Demand(Ack.MAJORITY, isSynced.getAsBoolean(), true);
        private final Fetches.Reader reader = new Fetches.Reader();

        Attempt(Step<T> step, Outcome<T> outcome) {
            this.step = step;
            this.outcome = outcome;
        }

        void begin() {
            if (isClosed) {
                refuse("this replica has left");
                return;
            }
            Transaction transaction = partition.begin(reader.rows());
            var cells = new StoredCells(transaction, marks);
            T result;
            try {
                result = step.on(cells);
            } catch (NotResidentException missing) {
                partition.fetches().fetch(reader, missing, error -> {
                    if (error == null) begin();
                    else refuse(error);
                });
                return;
            } catch (TooLargeException tooLarge) {
                refuse(String.valueOf(tooLarge.getMessage()));
                return;
            } catch (Invariant.Broken broken) {
                throw broken;
            } catch (RuntimeException | StackOverflowError bug) { // nothing was written
                parts.env().report(new Event.RequestFailed("a step without a leader", bug));
                refuse("internal error: the node's log says more");
                return;
            }
            long lsn = Math.max(transaction.seenLsn(), marksLsn);
            if (!transaction.isReadOnly()) {
                WriteSet writes = transaction.writeSet();
                boolean mayFit = !transaction.mayGrow() || takesData(cells.isForRead());
                Room room = mayFit ? parts.backpressure().roomInLogAndStore(Backpressure.sizeOf(writes)) : Room.FULL;
                if (room != Room.READY) {
                    awaitRoom(room);
                    return;
                }
                lsn = partition.append(writes, demand);
            }
            note(cells.knownMarks(), lsn);
            reader.release();
            outcome.applied(result);
            await(awaited, lsn, durableLsn(), () -> outcome.durable(result));
        }

        @SuppressWarnings("ReferenceEquality") // unchanged marks are the same object
        private void note(@Nullable Marks newest, long lsn) {
            if (newest == marks) return;
            marks = newest;
            marksLsn = lsn;
        }

        private void awaitRoom(Room room) {
            reader.release();
            if (room == Room.FULL) refuse(FULL);
            else if (waitingForRoom.size() >= WAITING_MAX) refuse("this node is overloaded");
            else waitingForRoom.add(this);
        }

        void refuse(@Nullable String why) {
            reader.release();
            outcome.refused(String.valueOf(why));
        }
    }
}
