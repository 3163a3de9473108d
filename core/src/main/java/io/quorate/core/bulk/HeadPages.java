package io.quorate.core.bulk;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderIndex;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads a page of a partition with a leader, in one pass over its head rows.
public final class HeadPages {
    /// Serializes a value that lies in its head row; null if all its fields have expired.
    interface Dumper {
        @Nullable
        DumpWriter dump(Key key, Head head);
    }

    private HeadPages() {}

    /// Carries out `BULK READ` in database 0.
    ///
    /// @param namesPrefixes true if the cursor may name gathered prefixes
    public static Reply read(
            Execution execution, KnownTables tables, Pace pace, ValueTypes types, boolean namesPrefixes) {
        PageRequest request = PageRequest.of(execution.arguments());
        if (request.isEnd()) return PageWriter.confirmed();
        Rules rules = execution.transaction().rules();
        Rest rest = Rest.of(request, tables, rules);
        var encoder = new HeadEncoder(new KeyMatcher(request, tables.tables()), request, types, pace.isThrottling());
        int keyCount = pace.keysOfPage(request.count());
        Transaction transaction = execution.transaction();
        boolean isOrdered = request.token().isOrdered();
        KeySpan keys = rest.keys();
        Page page = new Page(List.of(), Optional.empty());
        if (rest.row().compareTo(rest.endOfPage()) < 0) {
            var heads = new Scan(rest.row(), rest.endOfPage(), keyCount, encoder);
            page = isOrdered ? inOrder(transaction, request, keys, heads) : transaction.scan(heads);
        }
        var writer = new PageWriter(request, bytesOf(page));
        Dumper dumper = (key, head) -> types.of(head.type()).dump(transaction, key, head);
        LongPredicate isPast = transaction::isPast;
        Optional<RowKey> next = page.next();
        GatheredKeys.Side side =
                rules.hold(Rule.SNAPSHOT_KNOWS_GATHERED_KEYS) ? tables.sideOf(request.token()) : GatheredKeys.Side.ALL;
        boolean isBounded = !keys.equals(KeySpan.ALL)
                || !side.keys().isEmpty()
                || rest.names().isPresent();
        Predicate<byte[]> isWanted = key -> keys.contains(key)
                && side.has(key)
                && rest.names().map(names -> names.has(key)).orElse(true);
        RowKey done = rest.row();
        for (Page.Row row : page.rows()) {
            if (writer.isFull()) {
                next = Optional.of(row.key());
                break;
            }
            if (!isBounded || isWanted.test(Key.bytesOfHead(row.key().bytes())))
                encoder.copy(row, isPast, dumper, writer);
            done = row.key();
        }
        if (!isOrdered && next.isPresent()) next = Optional.of(PageWriter.withoutKey(next.get(), done));
        Optional<RowKey> cursor = isOrdered
                ? next.map(rest::atKey).or(rest::afterRange)
                : rest.after(next, request.token().span(), namesPrefixes);
        return writer.reply(
                cursor, pace.afterPage(next.isPresent() ? keyCount : page.rows().size()));
    }

    /// The page of a scan of heads, but of some keys only, and in their order. Its next row is the head of the next
    /// key.
    private static Page inOrder(Transaction transaction, PageRequest request, KeySpan keys, Scan heads) {
        String table = request.token().selection().table();
        KeySpan own = keys.within(table + ':', table + ';')
                .flatMap(request.token().selection()::narrowed)
                .orElse(null);
        if (own == null) return new Page(List.of(), Optional.empty());
        List<Key> found = OrderIndex.first(transaction, 0, own, false, heads.rowCountMax() + 1);
        boolean hasMore = found.size() > heads.rowCountMax();
        List<Key> wanted = found.stream()
                .limit(heads.rowCountMax())
                .filter(key ->
                        key.head().compareTo(heads.from()) >= 0 && key.head().compareTo(heads.to()) < 0)
                .toList();
        transaction.require(wanted);
        List<Page.Row> rows = new ArrayList<>();
        for (Key key : wanted) {
            Page.Row row = transaction.storedRow(key.head(), true);
            if (row != null) heads.keep(row.key().bytes(), row.value(), rows);
        }
        return new Page(rows, hasMore ? Optional.of(found.getLast().head()) : Optional.empty());
    }

    /// About the size of a page's reply.
    private static int bytesOf(Page page) {
        long bytes = 0;
        for (Page.Row row : page.rows()) bytes += row.value().length;
        return (int) Math.min(bytes, PageWriter.BYTES_MAX + HeadEncoder.ROW_BYTES_MAX);
    }
}
