package io.quorate.core.shard.cache;

import io.quorate.core.rpc.Timers;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.WriteSet;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Tells the [Share]s of a partition about their keys: those that exist when a reign begins, and all later writes.
///
/// A meter lasts as long as the reign and the span of the partition, and until keys are deleted by ranges.
final class Meter {
    private static final int PAGE_KEYS = 2_000;
    private static final long PAUSE_NANOS = 1_000_000;
    private static final long RETRY_NANOS = 500_000_000;
    private static final RowKey FIRST = Key.headsFrom(0, 0);

    final Partition partition;
    final long epoch;

    private final Timers timers;
    private final long spanVersion;
    private final Runnable onFlush;
    private final Function<byte[], @Nullable Share> shares;

    /// The row at which the count goes on; null once all keys are counted.
    private @Nullable RowKey next;

    private long countNumber;
    private boolean isOver;
    private boolean isFlushed;

    /// @param shares finds the share of a key; null if its table has no bound
    Meter(
            Timers timers,
            Partition partition,
            long spanVersion,
            Function<byte[], @Nullable Share> shares,
            Runnable onFlush) {
        this.onFlush = onFlush;
        this.timers = timers;
        this.partition = partition;
        this.spanVersion = spanVersion;
        this.shares = shares;
        epoch = partition.log().epoch();
        partition.meter(this::wrote);
    }

    boolean isCounted() {
        return next == null;
    }

    /// True if the shares are still those of the partition.
    boolean isValid() {
        return !isOver && partition.log().epoch() == epoch;
    }

    /// True if keys were deleted by ranges, so that the former sizes say nothing.
    boolean isFlushed() {
        return isFlushed;
    }

    boolean isOf(long presentSpanVersion) {
        return spanVersion == presentSpanVersion;
    }

    void end() {
        isOver = true;
        partition.meter(null);
    }

    /// The share that a head row belongs to; null if there is none.
    @Nullable
    Share shareOf(RowKey head) {
        byte[] key = Key.bytesOfHead(head.bytes());
        Share share = shares.apply(key);
        return share != null
                        && (partition.ownership().isClean()
                                || partition.ownership().owns(key))
                ? share
                : null;
    }

    private void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.DeleteRange range
                    && range.from().kind() <= RowKey.HEAD_SPACE) {
                isOver = true;
                isFlushed = true;
                timers.schedule(0, onFlush);
            }
            if (!(change instanceof WriteSet.Change.OfRow row) || !isHead(row.key())) continue;
            Share share = shareOf(row.key());
            if (share == null) continue;
            if (row instanceof WriteSet.Change.Put put) share.put(row.key(), Head.decode(put.value()), true);
            else share.remove(Spots.of(row.key()));
        }
    }

    static boolean isHead(RowKey row) {
        return row.kind() == RowKey.HEAD_SPACE && row.space() < RowKey.END_OF_DATA_SPACES;
    }

    /// Counts all keys, from the first on, in the background.
    void count() {
        next = FIRST;
        long number = ++countNumber;
        timers.schedule(0, () -> countPage(number));
    }

    private void countPage(long number) {
        if (next == null) return;
        Scan scan = scanFrom(next, PAGE_KEYS);
        OwnRun.of(
                partition,
                () -> isValid() && number == countNumber,
                transaction -> {
                    Page page = transaction.scan(scan);
                    for (Page.Row row : page.rows()) {
                        Share share = shareOf(row.key());
                        if (share != null) share.put(row.key(), Head.decode(row.value(), row.length()), false);
                    }
                    next = after(scan, page).orElse(null);
                    timers.schedule(page.next().isEmpty() ? 0 : PAUSE_NANOS, () -> countPage(number));
                },
                () -> timers.schedule(RETRY_NANOS, () -> countPage(number)));
    }

    /// A scan of the heads of one database.
    static Scan scanFrom(RowKey from, int count) {
        return new Scan(from, Key.headsFrom(from.database(), Key.PLACES), count, new Share.Heads(true));
    }

    /// The start of the scan after one of [#scanFrom]; empty behind the last database.
    private static Optional<RowKey> after(Scan scan, Page page) {
        int database = scan.from().database() + 1;
        return page.next()
                .or(() -> database < RowKey.DATABASES_MAX ? Optional.of(Key.headsFrom(database, 0)) : Optional.empty());
    }
}
