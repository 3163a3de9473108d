package io.quorate.core.shard.feed;

import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import org.jspecify.annotations.Nullable;

/// Deletes the rows of the feeds in which a partition has no part any more, during one reign.
final class Leftovers {
    private final Closing closing;
    private final Partitions partitions;
    private final ShardEnv env;

    /// The feeds as they were when the last search began.
    private FeedMap searched = FeedMap.NONE;

    /// The start of the next step; null between searches.
    private @Nullable RowKey next;

    private boolean isBusy;

    Leftovers(Closing closing, Partitions partitions, ShardEnv env) {
        this.closing = closing;
        this.partitions = partitions;
        this.env = env;
    }

    /// Goes on with the search, or begins another if the feeds have changed.
    void tick() {
        if (isBusy) return;
        if (next == null && !searched.equals(partitions.feeds())) {
            searched = partitions.feeds();
            next = FeedRows.FROM;
        }
        RowKey from = next;
        if (from == null) return;
        isBusy = true;
        OwnRun.of(
                closing.partition,
                () -> !closing.isOver(),
                transaction -> step(transaction, from),
                () -> isBusy = false);
    }

    private void step(Transaction transaction, RowKey from) {
        // One row tells the feed. Only a feed that has ended is worth a whole page.
        Page first = transaction.scanWithHidden(new Scan(from, FeedRows.TO, 1, Scan.KEYS));
        if (first.rows().isEmpty()) {
            goOn(first.next().orElse(null));
            return;
        }
        int feed = FeedRows.feedOf(first.rows().getFirst().key());
        RowKey end = FeedRows.mark(feed + 1);
        Site site = partitions.feeds().find(feed);
        if (site == null ? !partitions.feeds().knows(feed) : site.has(closing.partition.number())) {
            goOn(end);
            return;
        }
        Page page = transaction.scanWithHidden(new Scan(from, end, Ledger.STEP_ROWS, Scan.KEYS));
        var record = new WriteSet(
                transaction.time(),
                0,
                0,
                page.rows().stream()
                        .<WriteSet.Change>map(row -> new WriteSet.Change.Delete(row.key()))
                        .toList());
        if (!closing.whyNoRecord(record).isEmpty()) {
            isBusy = false;
            return;
        }
        closing.partition.appendQuietly(record, Closing.COMMITTED);
        // Each page waits for its commit, so that the deletions never run ahead of the followers.
        closing.partition
                .log()
                .acknowledge(
                        Closing.COMMITTED,
                        0,
                        closing.partition.rows().newestLsn(),
                        _ -> goOn(page.next().orElse(end)));
    }

    private void goOn(@Nullable RowKey from) {
        next = from;
        env.schedule(0, () -> {
            isBusy = false;
            if (from != null) tick();
        });
    }
}
