package io.quorate.core.bulk;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.Optional;
import java.util.function.LongPredicate;

/// Reads a page of a partition with a leader, in one pass over its head rows.
public final class HeadPages {
    private HeadPages() {}

    /// Carries out `BULK READ` in database 0.
    public static Reply read(Execution execution, KnownTables tables, Pace pace) {
        PageRequest request = PageRequest.of(execution.arguments());
        if (request.isEnd()) return PageWriter.confirmed();
        RowKey end = Key.headsOfSlot(0, request.lastSlot() + 1);
        RowKey from = request.from(Key.headsOfSlot(0, request.firstSlot()), end);
        var encoder = new HeadEncoder(new KeyMatcher(request, tables.tables()), request, pace.isThrottling());
        int keyCount = pace.keysOfPage(request.count());
        Transaction transaction = execution.transaction();
        Page page = transaction.scan(new Scan(from, end, keyCount, encoder));
        var writer = new PageWriter(request, bytesOf(page));
        LongPredicate isPast = transaction::isPast;
        Optional<RowKey> next = page.next();
        for (Page.Row row : page.rows()) {
            if (writer.isFull()) {
                next = Optional.of(row.key());
                break;
            }
            HeadEncoder.copy(row, isPast, writer);
        }
        return writer.reply(
                next, pace.afterPage(next.isPresent() ? keyCount : page.rows().size()));
    }

    /// About the size of a page's reply.
    private static int bytesOf(Page page) {
        long bytes = 0;
        for (Page.Row row : page.rows()) bytes += row.value().length;
        return (int) Math.min(bytes, PageWriter.BYTES_MAX + HeadEncoder.ROW_BYTES_MAX);
    }
}
