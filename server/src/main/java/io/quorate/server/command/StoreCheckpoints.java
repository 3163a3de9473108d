package io.quorate.server.command;

import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.log.NodeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Checkpoints of the store, for `SAVE` and `BGSAVE`.
///
/// Acknowledged writes are durable without a checkpoint; it shortens the commit log that the next start replays.
public final class StoreCheckpoints {

    private final List<Consumer<OrderedStore.Outcome>> waiting = new ArrayList<>();
    private long doneCount;
    private long flushedLsn;
    private long lastDoneMillis;
    private long lastDurationMillis = -1;
    private long startedMillis;
    private boolean isRunning;
    private boolean hasFailed;

    /// @param startedMillis start time of the node, used as the time of the last flush until there is one
    public StoreCheckpoints(long startedMillis) {
        lastDoneMillis = startedMillis;
    }

    /// Starts a checkpoint, or waits for the running one.
    ///
    /// @param then receives the outcome
    public void save(Shard shard, Consumer<OrderedStore.Outcome> then) {
        waiting.add(then);
        if (isRunning) return;
        isRunning = true;
        startedMillis = System.currentTimeMillis();
        long lsn = shard.log().appendedLsn();
        shard.checkpoint(outcome -> ended(outcome, lsn));
    }

    /// Notes that the store has flushed, by itself or for a checkpoint.
    ///
    /// @param lsn position up to which the commit log is no longer needed
    public void flushed(long lsn) {
        flushedLsn = Math.max(flushedLsn, lsn);
        saved();
    }

    /// Notes that all shards have made a checkpoint, or that a backup is complete.
    public void saved() {
        lastDoneMillis = System.currentTimeMillis();
    }

    private void ended(OrderedStore.Outcome outcome, long lsn) {
        isRunning = false;
        lastDurationMillis = System.currentTimeMillis() - startedMillis;
        hasFailed = !(outcome instanceof OrderedStore.Outcome.Done);
        if (hasFailed) {
            NodeLog.warn("checkpoint.failed", "outcome", outcome);
        } else {
            flushedLsn = Math.max(flushedLsn, lsn);
            doneCount++;
        }
        List<Consumer<OrderedStore.Outcome>> told = List.copyOf(waiting);
        waiting.clear();
        for (Consumer<OrderedStore.Outcome> then : told) then.accept(outcome);
    }

    public boolean isRunning() {
        return isRunning;
    }

    /// Number of checkpoints since the start.
    public long doneCount() {
        return doneCount;
    }

    /// Position up to which the commit log is no longer needed; 0 before the first flush since the start.
    public long flushedLsn() {
        return flushedLsn;
    }

    /// Time of the node's last checkpoint or backup, in seconds since 1970; its start time if there was none since.
    static long lastSaveSeconds(Totals all) {
        return all.max(shard -> shard.checkpoints().lastDoneMillis) / 1000;
    }

    /// Duration of the last checkpoint; -1 if there was none.
    public long lastDurationMillis() {
        return lastDurationMillis;
    }

    /// True if the last checkpoint has failed.
    public boolean hasFailed() {
        return hasFailed;
    }
}
