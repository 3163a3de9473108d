package io.quorate.core.command.keyspace;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.Optional;

/// `SCAN`: all keys in portions. The server keeps nothing between calls.
///
/// A cursor is the place in the order of keys at which to continue; 0 is both the beginning and the end. A key that
/// exists from the first call to the last is returned exactly once. Keys that share a [ScanCursor] are returned in one
/// reply, since a cursor cannot point between them. Another node sends and receives exact places instead.
final class KeyCursor {
    static final int COUNT_DEFAULT = 10;
    /// Most rows that one call reads, whatever its `COUNT`: some milliseconds of a reader's time.
    static final int COUNT_MAX = 10_000;

    private KeyCursor() {}

    static Reply scan(Execution execution, ValueTypes types) {
        boolean isExact = isExact(execution);
        ScanRequest request = ScanRequest.of(execution, isExact, types);
        if (request.from() >= Key.PLACES) return reply(0, List.of(), execution);
        return page(execution, request.from(), request.count(), request.filter());
    }

    /// True for a part of another node's `SCAN`. A script or a transaction that a node forwards is its client's.
    private static boolean isExact(Execution execution) {
        return execution.caller().isNode() && execution.isAlone();
    }

    /// Over several partitions each call costs round trips, so `count` bounds the keys that match, and not those that
    /// the leaders pass over.
    private static Page scan(Execution execution, long from, int count, HeadFilter filter) {
        Transaction transaction = execution.transaction();
        int database = execution.database();
        if (!transaction.spansPartitions() || filter.keepsAll())
            return transaction.scan(Keyspace.heads(database, from, Key.PLACES, count, filter));
        Page page = transaction.scan(Keyspace.heads(database, from, Key.PLACES, COUNT_MAX, filter.keeping(count)));
        List<Page.Row> rows = page.rows();
        return rows.size() <= count
                ? page
                : new Page(rows.subList(0, count), Optional.of(rows.get(count).key()));
    }

    private static Reply page(Execution execution, long from, int count, HeadFilter filter) {
        Page page = scan(execution, from, count, filter);
        if (page.next().isEmpty()) return reply(0, page.rows(), execution);
        boolean isExact = isExact(execution);
        long reached = Key.placeOf(page.next().get());
        long end = isExact ? reached : ScanCursor.floor(reached);
        if (end > from) return reply(end, before(end, page.rows()), execution);
        // More keys than requested share one cursor. Only keys that were crafted for it do so, and only the calls that
        // list them take longer.
        long behind = isExact ? from + 1 : ScanCursor.floor(from) + ScanCursor.STEP;
        Page whole = execution
                .transaction()
                .scan(Keyspace.heads(execution.database(), from, behind, Scan.UNBOUNDED, filter));
        return reply(behind, whole.rows(), execution);
    }

    /// The rows before a place.
    private static List<Page.Row> before(long place, List<Page.Row> rows) {
        int count = rows.size();
        while (count > 0 && Key.placeOf(rows.get(count - 1).key()) >= place) count--;
        return rows.subList(0, count);
    }

    private static Reply reply(long place, List<Page.Row> rows, Execution execution) {
        long exact = place == Key.PLACES ? 0 : place;
        long cursor = isExact(execution) ? exact : ScanCursor.of(place);
        List<Page.Row> living = LivingKeys.of(execution.transaction(), rows);
        return Reply.array(List.of(Reply.bulk(Numbers.bytes(cursor)), LivingKeys.reply(living)));
    }
}
