package io.quorate.core.shard.move;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderIndex;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the heads of a small part of a range, in one database, by the [OrderIndex]. A scan of the heads would pass all
/// keys of the partition, while the writes to that part pile up.
final class IndexedHeads {
    /// Above all keys of a named table.
    private static final String HIGHEST = "\u00ff";

    private static final int PAGE_KEYS_MAX = 512;

    private final int database;

    /// The keys that are yet to be read; null after the last. The first page ends it behind the highest key, or keys
    /// that only grow could outrun the pages.
    private @Nullable KeySpan unread;

    /// Keys that are looked up for the next page: about as many as fit in. 0 before the first.
    private int pageKeys;

    IndexedHeads(int database, KeySpan span) {
        this.database = database;
        unread = span.to().isEmpty() ? span.within(span.from(), HIGHEST).orElse(null) : span;
    }

    boolean isRead() {
        return unread == null;
    }

    /// True if no later page has this head.
    boolean isPassed(RowKey head) {
        if (head.database() != database) return head.database() < database;
        return unread == null || !unread.contains(Key.bytesOfHead(head.bytes()));
    }

    /// The next heads: one at least, if there is one.
    ///
    /// @throws NotResidentException before it has changed anything
    List<Page.Row> readPage(Transaction transaction, int bytesMax) {
        KeySpan rest = pageKeys > 0 || unread == null ? unread : occupied(transaction, unread);
        List<Key> found =
                rest == null ? List.of() : OrderIndex.first(transaction, database, rest, false, Math.max(1, pageKeys));
        transaction.requirePrefixes(found);
        List<Key> keys = new ArrayList<>();
        for (long bytes = 0; bytes < bytesMax && keys.size() < found.size(); ) {
            keys.add(found.get(keys.size()));
            bytes += keys.getLast().bytes().length
                    + stored(transaction, keys.getLast(), false).length();
        }
        transaction.require(keys);
        List<Page.Row> rows =
                keys.stream().map(key -> stored(transaction, key, true)).toList();
        pageKeys = Math.clamp(4L * keys.size(), 1, PAGE_KEYS_MAX);
        unread = rest == null || keys.isEmpty()
                ? null
                : rest.within(behind(keys.getLast()), rest.to()).orElse(null);
        return rows;
    }

    /// A span up to its highest key; null if it has none.
    private @Nullable KeySpan occupied(Transaction transaction, KeySpan span) {
        List<Key> last = OrderIndex.first(transaction, database, span, true, 1);
        return last.isEmpty() ? null : span.between(span.from(), behind(last.getFirst()));
    }

    private static String behind(Key key) {
        return KeySpan.bound(key.bytes()) + '\0';
    }

    private static Page.Row stored(Transaction transaction, Key key, boolean isWhole) {
        return Objects.requireNonNull(
                transaction.storedRow(key.head(), isWhole), "the index names a key without a head");
    }
}
