package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.once.OnceToken;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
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
/// @param side the keys that the target takes by their prefixes
/// @param salted the tables whose keys are never gathered
/// @param pageBytesMax see [Scan.Filter#pageBytesMax]
record MovedRows(
        KeySpan span,
        String table,
        SortedSet<String> named,
        GatheredKeys.Side side,
        SortedSet<String> salted,
        long pageBytesMax)
        implements Scan.Filter {
    static MovedRows of(Move move, Metadata metadata, Rules rules) {
        SortedSet<String> named = new TreeSet<>();
        if (move.table().equals(TableName.DEFAULT))
            named.addAll(metadata.tables().byName().keySet());
        named.remove(TableName.DEFAULT);
        SortedSet<String> salted = new TreeSet<>();
        metadata.tables().opened().forEach((name, table) -> {
            if (table.spread().isSalted() && rules.hold(Rule.SALTED_KEYS_STAY)) salted.add(name);
        });
        boolean heedsPrefixes = !move.isRelocation() || rules.hold(Rule.TABLE_JOINS_GATHERED_KEYS);
        GatheredKeys.Side side = move.side(metadata.placements());
        return new MovedRows(
                move.span(),
                move.isRelocation() ? move.table() : "",
                named,
                heedsPrefixes ? side : new GatheredKeys.Side(GatheredKeys.NONE, side.isCommon()),
                salted,
                0);
    }

    MovedRows inPagesOf(long bytes) {
        return new MovedRows(span, table, named, side, salted, bytes);
    }

    boolean hasKey(byte[] key) {
        return span.contains(key) && isOfTable(key) && isOnSide(key);
    }

    private boolean isOfTable(byte[] key) {
        if (!table.equals(TableName.DEFAULT)) return table.isEmpty() || ByPrefix.isOf(key, 0, table);
        return !isOfAny(key, named);
    }

    private boolean isOnSide(byte[] key) {
        return isOfAny(key, salted) ? !side.isCommon() : side.has(key);
    }

    private static boolean isOfAny(byte[] key, SortedSet<String> tables) {
        if (tables.isEmpty()) return false;
        String start = new String(key, 0, Math.min(key.length, TableName.CHARS_MAX + 1), StandardCharsets.ISO_8859_1);
        return start.indexOf(':') >= 0 && tables.contains(start.substring(0, start.indexOf(':')));
    }

    /// True for the locks and tokens of the keys, and for all older tokens and replies to waiters that may be about
    /// them: these name a slot at most. Both partitions keep tokens and replies until they expire.
    boolean hasState(RowKey row, byte[] value) {
        if (KeptRows.isLock(row)) return hasKey(KeptRows.nameOfLock(row.bytes()));
        if (OrderedStore.isAbsent(value) || row.compareTo(WaiterReplies.FROM) < 0 || row.compareTo(KeptRows.TO) >= 0)
            return false;
        if (!KeptRows.isOnce(row)) return true;
        if (OnceToken.ownKey(KeptRows.tokenOf(row)).filter(this::hasKey).isPresent()) return true;
        OnceToken.Home home = OnceToken.Home.of(value);
        // A key that was cut may have lost its hash tag.
        return home.key()
                .map(key -> span.place(home.slot(), key) == 0
                        && isOfTable(KeySpan.bytes(key))
                        && (key.length() == KeySpan.BOUND_BYTES_MAX || isOnSide(KeySpan.bytes(key))))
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
