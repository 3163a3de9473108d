package io.quorate.core.shard.gc;

import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps a leader's numbers of keys in the databases above 0 in memory, where figures and the sweep of expired keys
/// find them. Reads them once for each reign, and then follows the writes.
public final class KnownCounts implements SweepPlan {
    private static final RowKey BEHIND = new RowKey(new byte[] {RowKey.STATE_SPACE, 0});

    private Optional<DatabaseCounts> counts = Optional.empty();
    private boolean hasOthers;

    /// The counts; empty until they are read.
    public Optional<DatabaseCounts> now() {
        return counts;
    }

    /// True if a database above 0 may have rows, although it has no keys any more.
    boolean hasOthers() {
        return hasOthers;
    }

    @Override
    public @Nullable Scan next(long nowMillis) {
        return counts.isPresent() ? null : new Scan(DatabaseCounts.ROW, BEHIND, 1, Scan.ALL);
    }

    @Override
    public void carryOut(Page page, Transaction transaction) {
        // Nothing is to be deleted.
    }

    @Override
    public @Nullable Scan next(Page page, long nowMillis) {
        hasOthers = !page.rows().isEmpty();
        counts = Optional.of(
                hasOthers ? DatabaseCounts.decode(page.rows().getFirst().value()) : DatabaseCounts.NONE);
        return null;
    }

    @Override
    public void abandon() {
        // The next sweep tries again.
    }

    @Override
    public void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> {
                    if (row.key().equals(DatabaseCounts.ROW)) {
                        counts = Optional.of(decoded(row));
                        hasOthers = true;
                    }
                }
                case WriteSet.Change.DeleteRange range -> {
                    boolean isDeleted = range.from().compareTo(DatabaseCounts.ROW) <= 0
                            && DatabaseCounts.ROW.compareTo(range.to()) < 0;
                    if (isDeleted) {
                        counts = Optional.of(DatabaseCounts.NONE);
                        hasOthers = false;
                    }
                }
            }
        }
    }

    private static DatabaseCounts decoded(WriteSet.Change.OfRow row) {
        return row instanceof WriteSet.Change.Put put ? DatabaseCounts.decode(put.value()) : DatabaseCounts.NONE;
    }

    @Override
    public void lookAnew() {
        counts = Optional.empty();
    }
}
