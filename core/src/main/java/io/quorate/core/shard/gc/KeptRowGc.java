package io.quorate.core.shard.gc;

import io.quorate.core.lock.LockRow;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import org.jspecify.annotations.Nullable;

/// Deletes the [KeptRows] whose time is over.
///
/// An index by time would cost each `ONCE` a second row on every replica. So the leader passes over all rows instead,
/// about four times in a row's life.
public final class KeptRowGc implements SweepPlan {
    private static final int ROWS_PER_STEP_MAX = 512;
    private static final int PASSES_PER_LIFE = 4;

    /// Least time between two passes.
    private static final long PAUSE_MILLIS = 10_000;

    private static final long NEVER = Long.MAX_VALUE;

    /// False until [#learn] has told whether there are rows.
    private boolean isKnown;

    /// When the first row is due that was written or seen since the last pass began.
    private long dueMillis = NEVER;

    /// The time before which no pass begins.
    private long pauseEndMillis;

    /// Start of the next step; null between passes.
    private @Nullable RowKey place;

    /// The time that the rows of this pass still have together, and their number.
    private double restMillis;

    private long rowCount;

    /// False if the partition is known to have no such rows.
    public boolean mayHaveRows() {
        return !isKnown || place != null || dueMillis != NEVER;
    }

    /// Learns whether there are rows, from a scan that has passed their beginning.
    void learn(boolean hasRows) {
        if (!isKnown && hasRows) dueMillis = 0;
        isKnown = true;
    }

    @Override
    public @Nullable Scan next(long nowMillis) {
        if (place != null) return step(place);
        if (nowMillis < dueMillis || nowMillis < pauseEndMillis) return null;
        dueMillis = NEVER;
        restMillis = 0;
        rowCount = 0;
        return step(KeptRows.FROM);
    }

    private Scan step(RowKey from) {
        place = from;
        return new Scan(from, KeptRows.TO, ROWS_PER_STEP_MAX, Scan.PREFIXES);
    }

    /// The first millisecond in which a row may be deleted.
    private static long dueMillis(RowKey row, byte[] value) {
        return KeptRows.untilMillis(value) + 1 + (KeptRows.isLock(row) ? LockRow.REMEMBERED_MILLIS : 0);
    }

    @Override
    public void carryOut(Page page, Transaction transaction) {
        for (Page.Row row : page.rows()) {
            boolean isEarly =
                    !KeptRows.isLock(row.key()) && !transaction.rules().hold(Rule.TOKEN_LASTS_ITS_TIME);
            if (isEarly || dueMillis(row.key(), row.value()) <= transaction.nowMillis()) {
                transaction.deleteRow(row.key());
            }
        }
    }

    @Override
    public @Nullable Scan next(Page page, long nowMillis) {
        for (Page.Row row : page.rows()) {
            long due = dueMillis(row.key(), row.value());
            if (due <= nowMillis) continue;
            dueMillis = Math.min(dueMillis, due);
            restMillis += (double) (due - nowMillis);
            rowCount++;
        }
        if (page.next().isPresent()) return step(page.next().get());
        place = null;
        // Rows have half of their lives left on average. Few rows are soon passed over again, whatever their lives.
        long lifeMillis = (long) (2 * restMillis / (double) Math.max(1, rowCount));
        pauseEndMillis = nowMillis + Math.max(PAUSE_MILLIS, Math.min(rowCount, lifeMillis / PASSES_PER_LIFE));
        return null;
    }

    @Override
    public void abandon() {
        // The pass goes on at its place. If it began anew, a busy node might never reach the last rows.
    }

    @Override
    public void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.Put put && KeptRows.isKept(put.key())) {
                dueMillis = Math.min(dueMillis, dueMillis(put.key(), put.value()));
            }
        }
    }

    @Override
    public void lookAnew() {
        isKnown = false;
    }

    @Override
    public void gainedRows() {
        dueMillis = 0;
    }

    @Override
    public void rewound() {
        pauseEndMillis = 0;
    }
}
