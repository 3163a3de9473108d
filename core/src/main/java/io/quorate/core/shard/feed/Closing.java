package io.quorate.core.shard.feed;

import io.quorate.core.commitlog.Room;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.ArrayList;
import java.util.List;

/// The closed time of a partition during one reign: every event up to it is committed, and no other will appear.
///
/// That holds for the time of this reign's last record once the record is committed, because every leader stamps above
/// its whole log. A transaction that holds keys has a stamp above its first hold, so the time stays below that.
final class Closing {
    static final Demand COMMITTED = new Demand(Ack.MAJORITY, true, true);

    /// Least time between two records that only close a time. All readers share them.
    private static final long RECORD_NANOS = 100_000_000;

    /// Delay before another look, by when a write may have made such a record needless.
    private static final long LOOK_NANOS = 10_000_000;

    private static final String HELD = "a transaction holds keys there (see TRANSACTIONS)";

    final Partition partition;
    private final PartitionContext storage;
    private final ShardEnv env;
    private List<Runnable> waiters = new ArrayList<>();
    private long closed;
    private long wanted;
    private long recordedNanos;
    private String whyBehind = "";
    private boolean isUnderWay;
    private boolean isOver;

    Closing(Partition partition, PartitionContext storage) {
        this.partition = partition;
        this.storage = storage;
        env = storage.env();
        recordedNanos = env.monotonicNanos() - RECORD_NANOS;
    }

    /// A hybrid time; 0 until the first [#advance] has ended well.
    long closed() {
        return closed;
    }

    /// See [FeedMessage.Marks#whyBehind].
    String whyBehind() {
        return whyBehind;
    }

    boolean isOver() {
        return isOver;
    }

    /// Learns that the reign is over. Nobody is answered any more: readers ask the next leader.
    void end() {
        isOver = true;
    }

    /// True if all transactions have ended that began up to a time.
    boolean isPast(long time) {
        return partition.locks().mark() >= 0
                && !partition.isKept()
                && partition.locks().oldestWriteTime() > time;
    }

    /// Why the shard may append no record of its own now; empty if it may.
    String whyNoRecord(WriteSet record) {
        if (isOver || !partition.takesWrites()) return "its leader takes no writes now";
        if (partition.locks().isHeld(RowGate.ANY_WRITE, true)) return HELD;
        return storage.backpressure().room(record) == Room.READY ? "" : "its leader has no room for writes";
    }

    /// Closes a stamp, or as much as is possible now. The clock is not advanced for it.
    ///
    /// @param then may run inside the call
    void advance(long stamp, Runnable then) {
        wanted = Math.max(wanted, stamp);
        waiters.add(then);
        if (!isUnderWay) step();
    }

    private void step() {
        if (isOver) return;
        isUnderWay = true;
        LockTable locks = partition.locks();
        // The keys of a move take the partition's time along, and no later one may be closed until it is decided.
        if (locks.mark() < 0 || locks.isFrozen() || partition.log().epoch() == 0) {
            end(takeWaiters(), "a new leader takes over, or keys are moving");
            return;
        }
        long limit = storage.rules().hold(Rule.FEED_AWAITS_HOLDS) ? locks.oldestWriteTime() - 1 : Long.MAX_VALUE;
        long appended = partition.appendedTime();
        if (appended == 0 || appended < Math.min(wanted, limit) || !partition.isSyncing()) {
            long waitNanos = recordedNanos + RECORD_NANOS - env.monotonicNanos();
            if (waitNanos > 0) {
                env.schedule(Math.min(waitNanos, LOOK_NANOS), this::step);
                return;
            }
            var record = new WriteSet(partition.nextTime(), 0, 0, List.of());
            String why = whyNoRecord(record);
            if (!why.isEmpty()) {
                end(takeWaiters(), why);
                return;
            }
            recordedNanos = env.monotonicNanos();
            partition.appendQuietly(record, COMMITTED);
        }
        commit(Math.min(partition.appendedTime(), limit), limit < wanted ? HELD : "");
    }

    private void commit(long time, String why) {
        List<Runnable> due = takeWaiters();
        if (!storage.rules().hold(Rule.FEED_IS_COMMITTED)) {
            closed = Math.max(closed, time);
            end(due, why);
            return;
        }
        // The newest record may be a client's write, which only its own reply acknowledges. A closed time stays true
        // under later leaders, so the reign needs no confirmation.
        partition.log().acknowledge(COMMITTED.reading(false), partition.rows().newestLsn(), 0, held -> {
            if (held != null) closed = Math.max(closed, time);
            env.schedule(0, () -> end(due, held == null ? "its leader hears no majority" : why));
        });
    }

    private List<Runnable> takeWaiters() {
        List<Runnable> due = waiters;
        waiters = new ArrayList<>();
        wanted = 0;
        return due;
    }

    private void end(List<Runnable> due, String why) {
        if (isOver) return;
        whyBehind = why;
        due.forEach(Runnable::run);
        isUnderWay = false;
        if (!waiters.isEmpty()) step();
    }
}
