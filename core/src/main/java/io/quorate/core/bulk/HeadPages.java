package io.quorate.core.bulk;

import io.quorate.core.collection.StreamEntries;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.command.TypeName;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads a page of a partition with a leader, in one pass over its head rows.
public final class HeadPages {
    /// Largest head row whose content is part of a page.
    private static final int ROW_BYTES_MAX = 64 * 1024;

    private static final Pairs NO_FIELDS = new Pairs(new byte[0], 0, 0);

    /// Selects the rows on the reader's thread, so that no others reach the shard.
    ///
    /// Equality is that of the matcher: the pages that a request has fetched serve no other request.
    private record Wanted(KeyMatcher matcher, PageRequest request, boolean givesWay) implements Scan.Filter {
        @Override
        public Scan.Keep keep(byte[] key, byte[] value) {
            if (!matcher.matches(key, Key.HEAD_PREFIX)) return Scan.Keep.NOTHING;
            if (value.length > ROW_BYTES_MAX) return Scan.Keep.PREFIX;
            if (request.conditions().isEmpty()) return Scan.Keep.ROW;
            Head head = Head.decode(value);
            boolean isSmallHash = head.type() == Head.HASH && head.generation() == Head.NO_GENERATION;
            return !isSmallHash || request.admits(Pairs.of(head)) ? Scan.Keep.ROW : Scan.Keep.NOTHING;
        }

        @Override
        public long pageBytesMax() {
            return PageWriter.BYTES_MAX;
        }

        @Override
        public boolean isBulk() {
            return true;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Wanted its && matcher.equals(its.matcher);
        }

        @Override
        public int hashCode() {
            return matcher.hashCode();
        }
    }

    private HeadPages() {}

    /// Carries out `BULK READ` in database 0.
    public static Reply read(Execution execution, KnownTables tables, Pace pace) {
        PageRequest request = PageRequest.of(execution.arguments());
        if (request.isEnd()) return PageWriter.confirmed();
        RowKey end = Key.headsOfSlot(0, request.lastSlot() + 1);
        RowKey from = request.from(Key.headsOfSlot(0, request.firstSlot()), end);
        var wanted = new Wanted(new KeyMatcher(request, tables.tables()), request, pace.isThrottling());
        int keyCount = pace.keysOfPage(request.count());
        Transaction transaction = execution.transaction();
        Page page = transaction.scan(new Scan(from, end, keyCount, wanted));
        var writer = new PageWriter(request, bytesOf(page, request));
        Optional<RowKey> next = page.next();
        for (Page.Row row : page.rows()) {
            if (writer.isFull()) {
                next = Optional.of(row.key());
                break;
            }
            add(row, request, transaction, writer);
        }
        return writer.reply(
                next, pace.afterPage(next.isPresent() ? keyCount : page.rows().size()));
    }

    /// About the size of a page's reply.
    private static int bytesOf(Page page, PageRequest request) {
        long bytes = 0;
        for (Page.Row row : page.rows()) {
            bytes += row.key().bytes().length + (request.hasValues() ? row.value().length : 0L);
        }
        return (int) Math.min(bytes, PageWriter.BYTES_MAX + ROW_BYTES_MAX);
    }

    private static void add(Page.Row row, PageRequest request, Transaction transaction, PageWriter writer) {
        Head head = Head.decode(row.value());
        if (transaction.isPast(head)) return;
        byte[] key = row.key().bytes();
        int type = head.type();
        boolean isInHead = row.value().length == row.length() && head.generation() == Head.NO_GENERATION;
        boolean isLivingHash = type == Head.HASH && !transaction.isPast(head.fieldDeadlineMillis());
        if (type == Head.STRING && (isInHead || !request.hasValues())) {
            writer.string(key, Key.HEAD_PREFIX, head);
        } else if (isLivingHash && !request.needsFields()) {
            writer.hash(key, Key.HEAD_PREFIX, NO_FIELDS);
        } else if (isLivingHash && isInHead) {
            writer.hash(key, Key.HEAD_PREFIX, Pairs.of(head));
        } else {
            long entryCount = type == Head.STREAM ? StreamEntries.countOf(head) : 0;
            writer.alone(key, Key.HEAD_PREFIX, TypeName.of(type), entryCount);
        }
    }
}
