package io.quorate.core.node.host;

import io.quorate.core.log.Backlogs;
import io.quorate.core.log.LogLimits;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.store.OrderedStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/// Recycles the segments of a node's commit log, in rounds. A round begins once enough was appended since the last.
///
/// Each round (1) notes in the store below which LSN nothing is needed any more, according to the checkpoints of the
/// previous round; (2) flushes the store, and with it that note and everything that the partitions have stored; (3)
/// recycles the log up to there; (4) lets the replicas release the entries that are flushed, and record checkpoints.
/// The newest entries stay in memory for followers that are behind: half of the amount that starts a round.
///
/// Entries stay in memory until a round releases them. So if a round is slower than the writes, these wait for its end:
/// see [Replicas#isOverrun()].
public final class Recycling {
    /// Number under which the store keeps the note about the commit log itself; no partition has it.
    private static final int COMMIT_LOG = -1;

    private static final long LOOK_NANOS = 200_000_000;
    /// Delay before a write that the store refused for lack of space is tried again.
    private static final long RETRY_NANOS = 500_000_000;

    private final NodeEnv env;
    private final OrderedStore store;
    private final Replicas replicas;
    private final long everyBytes;
    /// Most bytes that are appended during a round before writes wait.
    private final long overrunBytes;

    private final long backlogBytesMax;

    /// Records up to this LSN are noted as no longer needed.
    private long notedLsn;
    /// [Replicas#appendedBytes()] when the last round began, plus the bytes of its checkpoints. These do not count
    /// towards the next round: with full loss ledgers they may exceed the amount that starts one, and rounds would
    /// never end.
    private long roundBytes;

    private boolean isUnderWay;
    /// True while the round waits for disk space. Writes do not wait then: only deletions can end that state.
    private boolean lacksSpace;

    /// @param everyBytes bytes appended to the commit log between two rounds. Twice as much is kept on disk, and
    ///     read after a crash; about as much may be in memory
    public Recycling(NodeEnv env, OrderedStore store, Replicas replicas, long everyBytes, LogLimits limits) {
        overrunBytes = limits.viewBytesMax();
        backlogBytesMax = 2 * limits.viewBytesMax();
        this.env = env;
        this.store = store;
        this.replicas = replicas;
        this.everyBytes = everyBytes;
        notedLsn = notedLsn(store);
        roundBytes = -replicas.loggedBytesAbove(notedLsn);
        replicas.overrunIf(this::isOverrun);
    }

    /// LSN up to which no record of the commit log is needed; recovery begins behind it.
    public static long notedLsn(OrderedStore store) {
        return store.applied(COMMIT_LOG).lsn();
    }

    /// The note for the store that no record of the commit log is needed up to an LSN.
    public static SortedMap<Integer, OrderedStore.Batch> noted(long lsn) {
        var noted = new OrderedStore.Batch(List.of(), new OrderedStore.Applied(lsn, 0, 0, 0));
        return new TreeMap<>(Collections.singletonMap(COMMIT_LOG, noted));
    }

    /// Starts the rounds. To be called after the replicas were restored from the commit log.
    public void begin() {
        roundAt(everyBytes);
        env.scheduleTick(LOOK_NANOS, this::begin);
    }

    /// Begins a round if a burst of writes cannot wait for the next look.
    public void turnEnded() {
        roundAt(Math.max(everyBytes, overrunBytes));
    }

    private boolean isOverrun() {
        return isUnderWay && !lacksSpace && replicas.appendedBytes() - roundBytes > overrunBytes;
    }

    private void roundAt(long bytes) {
        if (isUnderWay || replicas.appendedBytes() - roundBytes < bytes) return;
        isUnderWay = true;
        roundBytes = replicas.appendedBytes();
        note(replicas.oldestNeededLsn() - 1);
    }

    private void note(long lsn) {
        if (lsn <= notedLsn) {
            flush(notedLsn);
            return;
        }
        store.apply(noted(lsn), outcome -> {
            if (isDone(outcome, () -> note(lsn))) flush(lsn);
        });
    }

    private void flush(long lsn) {
        SortedMap<Integer, LongConsumer> flushes = new TreeMap<>();
        replicas.partitions().forEach((number, partition) -> flushes.put(number, partition.beginFlush()));
        store.flush(outcome -> {
            if (!isDone(outcome, () -> flush(lsn))) return;
            notedLsn = lsn;
            replicas.recycleBelow(lsn + 1);
            limitBacklogs();
            long recentLsn = lsnBelowNewest(everyBytes / 2);
            long bytes = replicas.appendedBytes();
            flushes.forEach((number, flushed) -> {
                flushed.accept(recentLsn);
                replicas.touch(number);
            });
            roundBytes += replicas.appendedBytes() - bytes;
            boolean wasOverrun = isOverrun();
            isUnderWay = false;
            if (wasOverrun) env.roomChanged();
        });
    }

    /// Gives up the largest backlogs until the others fit into their memory together.
    private void limitBacklogs() {
        List<Backlogs> all = new ArrayList<>();
        replicas.forEachReplica((hosted, _) -> all.add(hosted.replica().backlogs()));
        all.sort(Comparator.comparingLong(Backlogs::bytes));
        long left = backlogBytesMax;
        for (Backlogs each : all) {
            each.limit(left);
            left -= each.bytes();
        }
    }

    /// The lowest LSN with at most this many bytes of the commit log behind it.
    private long lsnBelowNewest(long bytes) {
        long oldest = 0;
        long newest = replicas.appendedLsn();
        while (oldest < newest) {
            long middle = (oldest + newest) >>> 1;
            if (replicas.loggedBytesAbove(middle) > bytes) oldest = middle + 1;
            else newest = middle;
        }
        return newest;
    }

    private boolean isDone(OrderedStore.Outcome outcome, Runnable again) {
        return switch (outcome) {
            case OrderedStore.Outcome.Done _ -> {
                lacksSpace = false;
                yield true;
            }
            case OrderedStore.Outcome.NoSpace _ -> {
                lacksSpace = true;
                env.roomChanged();
                env.schedule(RETRY_NANOS, again);
                yield false;
            }
            case OrderedStore.Outcome.Failed(String message) -> {
                env.failed(message);
                yield false;
            }
        };
    }
}
