package io.quorate.core.shard.gc;

import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import org.jspecify.annotations.Nullable;

/// Deletes the rows of [WaiterReplies] when no node asks for them any more.
///
/// A row's age counts only while this leader sees the partition's time pass. Otherwise a clock that is set ahead, or a
/// new leader with a later time, would delete a reply that has not reached its client.
///
/// Its scans also find out whether rows of a [KeptRowGc] follow, which saves each reign a read.
public final class WaiterReplyGc implements SweepPlan {
    /// Far longer than a node takes to find the next leader.
    static final long KEPT_MILLIS = 60_000;
    /// The rows are read at most this often.
    private static final long PAUSE_MILLIS = 10_000;

    /// A larger step of the time between two looks is a leap, or the reign of another leader.
    private static final long STEP_MILLIS_MAX = 10_000;

    private static final int ROWS_PER_STEP_MAX = 128;

    /// When the next rows may be due. Nothing is known at the start.
    private long dueMillis;

    /// The time at the last look, and since when it has passed without a leap.
    private long seenMillis;

    private long steadyMillis;

    private final KeptRowGc kept;

    public WaiterReplyGc(KeptRowGc kept) {
        this.kept = kept;
    }

    @Override
    public @Nullable Scan next(long nowMillis) {
        see(nowMillis);
        if (nowMillis < dueMillis) return null;
        dueMillis = Long.MAX_VALUE; // later writes lower it again
        return step(WaiterReplies.FROM);
    }

    private void see(long nowMillis) {
        if (Math.abs(nowMillis - seenMillis) > STEP_MILLIS_MAX) steadyMillis = nowMillis;
        seenMillis = nowMillis;
    }

    /// The rows' beginnings, which have the time: replies may be large.
    private static Scan step(RowKey from) {
        return new Scan(from, KeptRows.TO, ROWS_PER_STEP_MAX, Scan.PREFIXES);
    }

    @Override
    public void carryOut(Page page, Transaction transaction) {
        see(transaction.nowMillis());
        for (Page.Row row : page.rows()) {
            if (!KeptRows.isKept(row.key()) && isOver(row, transaction.nowMillis())) transaction.deleteRow(row.key());
        }
    }

    private boolean isOver(Page.Row row, long nowMillis) {
        return endOf(row) <= nowMillis;
    }

    private long endOf(Page.Row row) {
        return Math.max(WaiterReplies.millisOf(row.value()), steadyMillis) + KEPT_MILLIS;
    }

    @Override
    public @Nullable Scan next(Page page, long nowMillis) {
        for (Page.Row row : page.rows()) {
            if (KeptRows.isKept(row.key())) {
                kept.learn(true);
                return null;
            }
            if (!isOver(row, nowMillis)) isDue(endOf(row), nowMillis);
        }
        if (page.next().isEmpty()) kept.learn(false);
        return page.next().map(WaiterReplyGc::step).orElse(null);
    }

    private void isDue(long millis, long nowMillis) {
        dueMillis = Math.min(dueMillis, Math.max(millis, nowMillis + PAUSE_MILLIS));
    }

    @Override
    public void abandon() {
        dueMillis = 0;
    }

    @Override
    public void wrote(WriteSet writeSet) {
        long nowMillis = HybridTime.millis(writeSet.time());
        for (WriteSet.Change change : writeSet.changes()) {
            if (!(change instanceof WriteSet.Change.Put put) || !isReply(put.key())) continue;
            if (dueMillis == Long.MAX_VALUE) dueMillis = nowMillis + KEPT_MILLIS;
            // A move has brought it, from a partition whose time may be far behind.
            if (nowMillis - WaiterReplies.millisOf(put.value()) > STEP_MILLIS_MAX) steadyMillis = nowMillis;
        }
    }

    private static boolean isReply(RowKey row) {
        return row.space() == RowKey.STATE_SPACE
                && row.compareTo(WaiterReplies.FROM) >= 0
                && row.compareTo(KeptRows.FROM) < 0;
    }

    @Override
    public void lookAnew() {
        dueMillis = 0;
    }

    @Override
    public void rewound() {
        dueMillis = 0;
    }
}
