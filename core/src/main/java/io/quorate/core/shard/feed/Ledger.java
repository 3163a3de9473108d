package io.quorate.core.shard.feed;

import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Retention;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// The events of one feed in one partition, during one reign: their size, and how far they are trimmed.
///
///     mark row: | trimmed u64 | sizes |
///
/// The row is written with each deletion, and otherwise every few seconds. A new leader counts the events behind it.
final class Ledger {
    /// Rows that are counted or deleted at a time: some milliseconds.
    static final int STEP_ROWS = 2_048;

    /// Least time between two records that only store the sizes.
    private static final long SAVE_NANOS = 5_000_000_000L;

    /// Least time between two sweeps of events that are too old, and the delay after rows could not be read.
    private static final long SWEEP_NANOS = 1_000_000_000;

    /// Events stay for this share of `changes` longer, so that a reader that begins at the oldest has time to
    /// start. In a full feed that reader skips the same share of `changes-bytes`.
    private static final int GRACE_SHARE = 10;

    private static final long GRACE_MILLIS_MAX = 600_000;

    final int feed;
    final Closing closing;
    private final Partition partition;
    private final ShardEnv env;

    /// The partition's time when this leader learned of the feed. Transactions up to it may lack events.
    private final long knownTime;

    /// The shards to tell of the next event.
    final Set<ShardId> listeners = new TreeSet<>();

    private Sizes sizes = new Sizes();
    private long trimmed;

    /// No event lies in front of this place; [Place#END] if there is none.
    private Place oldest = Place.START;

    /// The stamp up to which the events are older than `changes`.
    private long outdated;

    /// The stamp up to which the events are to be deleted.
    private long cut;

    /// The stamp up to which `changes-bytes` is about to delete them.
    private long doomed;

    private boolean isLoaded;
    private boolean isPastOldHolds;
    private boolean isBusy;
    private boolean isSaved = true;
    private boolean isOver;
    private long savedNanos;
    private long dueNanos;

    Ledger(int feed, Closing closing, ShardEnv env) {
        this.feed = feed;
        this.closing = closing;
        this.env = env;
        partition = closing.partition;
        knownTime = partition.latestTime();
        savedNanos = env.monotonicNanos();
        dueNanos = savedNanos;
    }

    /// Learns that the partition has no part in the feed any more.
    void end() {
        isOver = true;
    }

    boolean isOver() {
        return isOver || closing.isOver();
    }

    boolean isLoaded() {
        return isLoaded;
    }

    /// True once every further change of the table's keys has its event.
    boolean isPastOldHolds() {
        isPastOldHolds = isPastOldHolds || closing.isPast(knownTime);
        return isPastOldHolds;
    }

    /// See [FeedMessage.Marks#trimmed].
    long trimmed() {
        return trimmed;
    }

    /// The stamp behind which `OLDEST` lies.
    long outdated() {
        return Math.max(trimmed, Math.max(outdated, Math.min(doomed, newest())));
    }

    /// See [FeedMessage.Marks#newest].
    long newest() {
        return Math.max(sizes.newest(), trimmed);
    }

    Sizes sizes() {
        return sizes;
    }

    /// Learns of an event that this leader has appended.
    void wrote(WriteSet.Change.Put event) {
        if (!isLoaded) return; // the count will come by it
        Place place = FeedRows.placeOf(event.key());
        sizes.add(place.stamp(), event.key().bytes().length + (long) event.value().length);
        oldest = oldest.earlier(place);
        isSaved = false;
    }

    /// Has the events up to a stamp deleted.
    ///
    /// @param next the stamp up to which the next ones will be deleted soon
    void cut(long stamp, long next) {
        cut = Math.max(cut, stamp);
        doomed = Math.max(doomed, next);
    }

    /// The stamp up to which the events of a full feed are the next to be deleted.
    static long doomed(Collection<Sizes> all, Retention retention) {
        return Sizes.cut(all, retention.bytesMax() - retention.bytesMax() / GRACE_SHARE);
    }

    /// Begins the work that is due.
    void tick(Retention retention) {
        long now = env.monotonicNanos();
        if (isBusy || !isLoaded && now - dueNanos < 0) return;
        if (!isLoaded) {
            run(this::load);
            return;
        }
        long excess = Sizes.cut(List.of(sizes), retention.bytesMax());
        if (excess > 0) cut(excess, doomed(List.of(sizes), retention));
        if (now - dueNanos >= 0) {
            dueNanos = now + SWEEP_NANOS;
            long oldMillis = partition.nowMillis() - retention.millis();
            outdated = Math.min(stampAt(oldMillis), newest());
            cut(stampAt(oldMillis - Math.min(retention.millis() / GRACE_SHARE, GRACE_MILLIS_MAX)), 0);
        }
        if (oldest.stamp() <= cut) run(this::trim);
        else if (!isSaved && now - savedNanos >= SAVE_NANOS) write(new ArrayList<>(), trimmed, sizes);
    }

    /// The stamp up to which the events are older than a reading of the clock.
    private long stampAt(long millis) {
        int era = HybridTime.era(Math.min(oldest.stamp(), partition.latestTime()));
        return Math.max(sizes.lastUpTo(millis), HybridTime.inEra(era, millis));
    }

    private void run(Consumer<Transaction> step) {
        isBusy = true;
        OwnRun.of(partition, () -> !isOver(), step, () -> {
            isBusy = false;
            dueNanos = env.monotonicNanos() + SWEEP_NANOS;
        });
    }

    private void runNext(Consumer<Transaction> step) {
        env.schedule(0, () -> run(step));
    }

    private Page heads(Transaction transaction, Place from) {
        return transaction.scanWithHidden(
                new Scan(FeedRows.event(feed, from), FeedRows.event(feed, Place.END), STEP_ROWS, Scan.KEYS));
    }

    private static long bytesOf(Page.Row row) {
        return row.key().bytes().length + (long) row.length();
    }

    // ---- The start of the reign ----

    private void load(Transaction transaction) {
        ByteSource mark =
                transaction.row(FeedRows.mark(feed)).map(ByteSource::new).orElse(null);
        trimmed = mark == null ? 0 : mark.getLong();
        sizes = mark == null ? new Sizes() : Sizes.decode(mark);
        Place from = Place.behind(newest());
        runNext(next -> count(next, from));
    }

    private void count(Transaction transaction, Place from) {
        Page page = heads(transaction, from);
        for (Page.Row row : page.rows()) sizes.add(FeedRows.placeOf(row.key()).stamp(), bytesOf(row));
        isSaved &= page.rows().isEmpty();
        if (page.next().isPresent()) {
            runNext(next -> count(next, FeedRows.placeOf(page.next().get())));
            return;
        }
        isLoaded = true;
        isBusy = false;
    }

    // ---- Trimming ----

    private void trim(Transaction transaction) {
        Page page = heads(transaction, oldest);
        List<WriteSet.Change> deletions = new ArrayList<>();
        Place left = page.next().map(FeedRows::placeOf).orElse(Place.END);
        long highest = trimmed;
        long freed = 0;
        for (Page.Row row : page.rows()) {
            Place place = FeedRows.placeOf(row.key());
            if (place.stamp() > cut) {
                left = place;
                break;
            }
            deletions.add(new WriteSet.Change.Delete(row.key()));
            highest = Math.max(highest, place.stamp());
            freed += bytesOf(row);
        }
        Sizes fewer = sizes.copy();
        fewer.trimmed(left.stamp() - 1, freed);
        isBusy = false;
        if (!deletions.isEmpty() && !write(deletions, highest, fewer)) return;
        sizes = fewer;
        trimmed = highest;
        oldest = left;
        isBusy = left.stamp() <= cut;
        if (isBusy) runNext(this::trim);
    }

    /// Appends some changes together with the mark.
    ///
    /// @return false if that is not possible now
    private boolean write(List<WriteSet.Change> changes, long highest, Sizes left) {
        var mark = new ByteSink(Long.BYTES);
        mark.putLong(highest);
        left.encode(mark);
        changes.add(new WriteSet.Change.Put(FeedRows.mark(feed), mark.toByteArray()));
        var record = new WriteSet(partition.nextTime(), 0, 0, changes);
        if (!closing.whyNoRecord(record).isEmpty()) return false;
        partition.appendQuietly(record, Closing.COMMITTED);
        isSaved = true;
        savedNanos = env.monotonicNanos();
        return true;
    }
}
