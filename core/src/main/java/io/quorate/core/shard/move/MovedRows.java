package io.quorate.core.shard.move;

import io.quorate.core.control.Metadata;
import io.quorate.core.control.Move;
import io.quorate.core.once.OnceToken;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.gc.WaiterReplies;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;

/// Selects the rows of a move among the heads and the state of a partition.
///
/// @param table the only table whose keys move; empty for all
/// @param named the other tables, if that table is `default`
/// @param pageBytesMax see [Scan.Filter#pageBytesMax]
record MovedRows(KeySpan span, String table, SortedSet<String> named, long pageBytesMax) implements Scan.Filter {
    static MovedRows of(Move move, Metadata metadata) {
        SortedSet<String> named = new TreeSet<>();
        if (move.table().equals(TableName.DEFAULT))
            named.addAll(metadata.tables().byName().keySet());
        named.remove(TableName.DEFAULT);
        return new MovedRows(move.span(), move.table(), named, 0);
    }

    MovedRows inPagesOf(long bytes) {
        return new MovedRows(span, table, named, bytes);
    }

    boolean hasKey(byte[] key) {
        return span.contains(key) && isOfTable(key);
    }

    private boolean isOfTable(byte[] key) {
        if (!table.equals(TableName.DEFAULT)) return table.isEmpty() || ByPrefix.isOf(key, 0, table);
        String start = new String(key, 0, Math.min(key.length, TableName.CHARS_MAX + 1), StandardCharsets.ISO_8859_1);
        return start.indexOf(':') < 0 || !named.contains(start.substring(0, start.indexOf(':')));
    }

    /// True for the locks and tokens of the keys, and for all older tokens and replies to waiters that may be about
    /// them: these name a slot at most. Both partitions keep tokens and replies until they expire.
    boolean hasState(RowKey row, byte[] value) {
        if (KeptRows.isLock(row)) return hasKey(KeptRows.nameOfLock(row.bytes()));
        if (OrderedStore.isAbsent(value) || row.compareTo(WaiterReplies.FROM) < 0 || row.compareTo(KeptRows.TO) >= 0)
            return false;
        if (!KeptRows.isOnce(row)) return true;
        OnceToken.Home home = OnceToken.Home.of(value);
        return home.key()
                .map(key -> span.place(home.slot(), key) == 0 && isOfTable(KeySpan.bytes(key)))
                .orElse(span.hasSlot(home.slot()));
    }

    @Override
    public Scan.Keep keep(byte[] key, byte[] value) {
        boolean isMoved = switch (key[0] % RowKey.SPACES_EACH) {
            case RowKey.HEAD_SPACE -> hasKey(Key.bytesOfHead(key));
            case RowKey.STATE_SPACE -> hasState(new RowKey(key), value);
            default -> true;
        };
        return isMoved ? Scan.Keep.ROW : Scan.Keep.NOTHING;
    }

    @Override
    public boolean isBulk() {
        return true;
    }
}
