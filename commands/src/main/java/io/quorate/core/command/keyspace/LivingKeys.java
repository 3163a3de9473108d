package io.quorate.core.command.keyspace;

import io.quorate.core.command.LazyReplies;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/// The keys in a listing whose deadline has not passed.
///
/// A client that gets a listing learns that the expired keys are gone, so the log must say so first. The listing
/// therefore deletes the first few expired keys. The record of these deletes carries the time of the listing, no node's
/// time is below that of a record in its log, and the reply waits for the record: so the remaining expired keys count
/// as expired for every later request, too, and are left to the sweep. This keeps the record small, even if a million
/// keys have expired.
final class LivingKeys {
    /// Most expired keys that a listing deletes.
    static final int DELETED_MAX = 100;

    private LivingKeys() {}

    /// The rows of the keys that have not expired, in order.
    ///
    /// @param rows head rows as [HeadFilter] keeps them
    static List<Page.Row> of(Transaction transaction, List<Page.Row> rows) {
        if (rows.stream().noneMatch(LivingKeys::expires)) return rows;
        List<Page.Row> living = new ArrayList<>(rows.size());
        List<RowKey> past = new ArrayList<>();
        for (Page.Row row : rows) {
            if (!expires(row) || !transaction.isPast(Head.decode(row.value()))) {
                living.add(row);
            } else {
                past.add(row.key());
            }
        }
        delete(transaction, past);
        return living;
    }

    /// Deletes the first few of some expired keys.
    ///
    /// @param past head rows of the expired keys
    static void delete(Transaction transaction, List<RowKey> past) {
        // No partition adopts the time of a run over several, so each key needs its own deletion there.
        int countMax = transaction.spansPartitions() ? past.size() : DELETED_MAX;
        List<Key> first = past.stream().limit(countMax).map(Key::ofHead).toList();
        transaction.requirePrefixes(first);
        first.forEach(transaction::headPrefix); // reading an expired key deletes it
    }

    private static boolean expires(Page.Row row) {
        return row.value().length > 0;
    }

    /// The keys of head rows as bulk strings, created while they are sent.
    static Reply reply(List<Page.Row> rows) {
        long bytes = 0;
        for (Page.Row row : rows) bytes += row.key().bytes().length - Key.HEAD_PREFIX;
        return Reply.array(
                new LazyReplies(rows.size(), bytes, index -> key(rows.get(index).key())));
    }

    /// The key of a head row.
    static Reply key(RowKey head) {
        byte[] bytes = head.bytes();
        return new Reply.Bulk(bytes, Key.HEAD_PREFIX, bytes.length - Key.HEAD_PREFIX);
    }
}
