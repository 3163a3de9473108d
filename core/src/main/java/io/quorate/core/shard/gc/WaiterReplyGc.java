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
/// Its scans also find out whether rows of a [KeptRowGc] follow, which saves each reign a read.
public final class WaiterReplyGc implements SweepPlan {
    /// Far longer than a node takes to find the next leader.
    static final long KEPT_MILLIS = 60_000;
    /// The rows are read at most this often.
    private static final long PAUSE_MILLIS = 10_000;

    private static final int ROWS_PER_STEP_MAX = 128;

    /// When the next rows may be due. Nothing is known at the start.
    private long dueMillis;

    private final KeptRowGc kept;

    public WaiterReplyGc(KeptRowGc kept) {
        this.kept = kept;
    }

    @Override
    public @Nullable Scan next(long nowMillis) {
        if (nowMillis < dueMillis) return null;
        dueMillis = Long.MAX_VALUE; // later writes lower it again
        return step(WaiterReplies.FROM);
    }

    /// The rows' beginnings, which have the time: replies may be large.
    private static Scan step(RowKey from) {
        return new Scan(from, KeptRows.TO, ROWS_PER_STEP_MAX, Scan.PREFIXES);
    }

    @Override
    public void carryOut(Page page, Transaction transaction) {
        for (Page.Row row : page.rows()) {
            if (!KeptRows.isKept(row.key()) && isOver(row, transaction.nowMillis())) transaction.deleteRow(row.key());
        }
    }

    private static boolean isOver(Page.Row row, long nowMillis) {
        return WaiterReplies.millisOf(row.value()) + KEPT_MILLIS <= nowMillis;
    }

    @Override
    public @Nullable Scan next(Page page, long nowMillis) {
        for (Page.Row row : page.rows()) {
            if (KeptRows.isKept(row.key())) {
                kept.learn(true);
                return null;
            }
            if (!isOver(row, nowMillis)) isDue(WaiterReplies.millisOf(row.value()) + KEPT_MILLIS, nowMillis);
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
        if (dueMillis < Long.MAX_VALUE) return;
        for (WriteSet.Change change : writeSet.changes()) {
            boolean isOutcome = change instanceof WriteSet.Change.Put put
                    && put.key().space() == RowKey.STATE_SPACE
                    && put.key().compareTo(WaiterReplies.FROM) >= 0
                    && put.key().compareTo(KeptRows.FROM) < 0;
            if (isOutcome) dueMillis = HybridTime.millis(writeSet.time()) + KEPT_MILLIS;
        }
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
