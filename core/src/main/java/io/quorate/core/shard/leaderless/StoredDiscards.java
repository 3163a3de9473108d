package io.quorate.core.shard.leaderless;

import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The values that a copy without a leader has thrown away, the oldest first, as rows of the store.
///
/// ```
/// summary: | 9 u8 | 0 u8 |                                       -> count, bytes, dropped, oldest time: i64 each
/// discard: | 9 u8 | 1 u8 | first stamp of the lost write | row | -> discard
/// ```
final class StoredDiscards {
    /// Most discards that a copy keeps. The oldest ones go first.
    static final int COUNT_MAX = 1_000;

    /// Most bytes of their values.
    private static final long BYTES_MAX = 512 << 10;
    /// Of a longer value, the first bytes are kept.
    private static final int VALUE_BYTES_MAX = 16 << 10;
    /// Time after which a discard is dropped.
    private static final long AGE_MILLIS_MAX = 7 * 24 * 3_600_000L;

    private static final int SPACE = 9;
    private static final int EXPIRED_AT_ONCE = 100;
    /// Oldest discards that are read to make room for one.
    private static final int OLDEST_COUNT = 8;
    private static final int PART_COUNT_MAX = 200;
    private static final long PART_BYTES_MAX = 1 << 20;
    private static final RowKey SUMMARY = new RowKey(new byte[] {SPACE, 0});
    private static final RowKey END = new RowKey(new byte[] {SPACE, 2});

    private final Transaction transaction;

    StoredDiscards(Transaction transaction) {
        this.transaction = transaction;
    }

    /// @param dropped number of discards that had to make room
    /// @param oldest the first discard has no lower time; rows that were deleted may lie in front of it
    private record Summary(long count, long bytes, long dropped, long oldest) {
        static final Summary EMPTY = new Summary(0, 0, 0, Long.MAX_VALUE);

        boolean isTooLarge() {
            return count > COUNT_MAX || bytes > BYTES_MAX && count > 1;
        }

        Summary with(int length, long time) {
            return new Summary(count + 1, bytes + length, dropped, Math.min(oldest, time));
        }

        Summary without(int length) {
            return new Summary(count - 1, bytes - length, dropped, oldest);
        }

        Summary after(long time, boolean isDropped) {
            return new Summary(count, bytes, dropped + (isDropped ? 1 : 0), time);
        }
    }

    private Summary summary() {
        return transaction
                .row(SUMMARY)
                .map(ByteSource::new)
                .map(source -> new Summary(source.getLong(), source.getLong(), source.getLong(), source.getLong()))
                .orElse(Summary.EMPTY);
    }

    private void put(Summary summary) {
        var sink = new ByteSink(4 * Long.BYTES);
        sink.putLong(summary.count());
        sink.putLong(summary.bytes());
        sink.putLong(summary.dropped());
        sink.putLong(summary.oldest());
        transaction.putRow(SUMMARY, sink.toByteArray());
    }

    private static RowKey startOf(long time) {
        var sink = new ByteSink(10);
        sink.putByte(SPACE);
        sink.putByte(1);
        sink.putLong(time);
        return new RowKey(sink.toByteArray());
    }

    private static long timeOf(RowKey key) {
        return new ByteSource(key.bytes(), 2, Long.BYTES).getLong();
    }

    private static RowKey key(RowKey row, Stamp origin) {
        var sink = new ByteSink(32 + row.bytes().length);
        sink.putByte(SPACE);
        sink.putByte(1);
        origin.encode(sink);
        sink.putBytes(row.bytes());
        return new RowKey(sink.toByteArray());
    }

    /// Adds a discard. A copy throws a write away once: from then on it has a newer one.
    void add(Discard discard) {
        var sink = new ByteSink(256);
        shortened(discard).encode(sink);
        byte[] value = sink.toByteArray();
        long time = discard.lost().origin().time();
        transaction.putRow(key(discard.row(), discard.lost().origin()), value);
        Summary summary = summary().with(value.length, time);
        Optional<RowKey> next = Optional.of(startOf(summary.oldest()));
        while (summary.isTooLarge() && next.isPresent()) {
            Page oldest = page(next.get(), OLDEST_COUNT);
            for (Page.Row row : oldest.rows()) {
                if (!summary.isTooLarge()) break;
                transaction.deleteRow(row.key());
                summary = summary.without(row.value().length).after(timeOf(row.key()), true);
            }
            next = oldest.next();
        }
        put(summary);
    }

    private static Discard shortened(Discard discard) {
        Latest lost = discard.lost().shortened(VALUE_BYTES_MAX);
        return new Discard(discard.row(), lost, discard.kept().shortened(VALUE_BYTES_MAX));
    }

    /// Drops the note about a write that was not thrown away after all, if there is one.
    void drop(RowKey row, Stamp origin) {
        RowKey key = key(row, origin);
        transaction.row(key).ifPresent(value -> {
            transaction.deleteRow(key);
            put(summary().without(value.length));
        });
    }

    /// Drops some discards that are too old.
    ///
    /// @return false if there may be more
    boolean expire(long nowMillis) {
        Summary summary = summary();
        if (summary.count() == 0) return true;
        Page oldest = page(startOf(summary.oldest()), EXPIRED_AT_ONCE);
        for (Page.Row row : oldest.rows()) {
            long time = timeOf(row.key());
            if (HybridTime.millis(time) > nowMillis - AGE_MILLIS_MAX) {
                put(summary);
                return true;
            }
            transaction.deleteRow(row.key());
            summary = summary.without(row.value().length).after(time, false);
        }
        Optional<RowKey> next = oldest.next();
        put(next.isPresent() ? summary.after(timeOf(next.get()), false) : summary);
        return next.isEmpty();
    }

    /// @param from where the last part has ended; empty at the beginning
    DiscardPart part(Optional<RowKey> from) {
        Page page = page(from.orElseGet(() -> startOf(0)), PART_COUNT_MAX);
        List<Discard> discards = new ArrayList<>();
        long bytes = 0;
        for (Page.Row row : page.rows()) {
            if (bytes >= PART_BYTES_MAX)
                return new DiscardPart(discards, summary().dropped(), Optional.of(row.key()));
            discards.add(Discard.decode(new ByteSource(row.value())));
            bytes += row.value().length;
        }
        return new DiscardPart(discards, summary().dropped(), page.next());
    }

    private Page page(RowKey from, int countMax) {
        return transaction.read(
                new Scan(from, END, countMax, Scan.ALL), new Scan(from, END, Scan.wider(countMax), Scan.ALL));
    }
}
