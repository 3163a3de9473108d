package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replaces the value of a key by a string that is computed in pieces. If the key has nearly the same long string, only
/// the [Blocks] that differ are written: a bitmap is often computed again from sources that have changed little.
public final class Overwriting {
    /// Bytes that are computed at a time: enough to outweigh the search for their blocks, which stay in the processor's
    /// cache.
    public static final int PIECE_BYTES = 32 * Blocks.BLOCK_BYTES;

    /// At most this part of the blocks is written singly. More of them would cost as much as one long row.
    private static final int CHANGED_SHARE = 8;

    /// Longest string that is compared. It may have to be split into blocks, within one turn.
    private static final int COMPARED_BYTES_MAX = 16 << 20;

    /// The bytes of a string.
    public interface Pieces {
        /// The [#PIECE_BYTES] from an index on, or at least all up to the end. They are valid until the next call.
        byte[] from(int index);
    }

    private record Block(int start, byte[] bytes) {}

    private Overwriting() {}

    /// Sets a key, which has no deadline afterwards.
    ///
    /// @param length at least 1
    /// @param sourceBytes most that all pieces together count as read. They may be asked for twice
    public static void set(Transaction transaction, Key key, int length, Pieces pieces, long sourceBytes) {
        boolean hasRoom = transaction.hasRoomFor(sourceBytes + 2L * length, 2L * length);
        Blocks former = hasRoom ? comparable(transaction, key, length) : null;
        List<Block> changed = former == null ? null : changes(former.resident(), pieces);
        if (former != null && changed != null) {
            former.spread();
            for (Block block : changed) former.write(block.start(), block.bytes());
            former.save();
            return;
        }
        transaction.put(key, Head.string(length, Head.NO_DEADLINE, (row, at) -> {
            for (int from = 0; from < length; from += PIECE_BYTES)
                System.arraycopy(pieces.from(from), 0, row, at + from, Math.min(PIECE_BYTES, length - from));
        }));
    }

    /// The string of a key without its deadline; null unless it has that length, and a comparison may pay.
    private static @Nullable Blocks comparable(Transaction transaction, Key key, int length) {
        // The event of a change feed has a string only if that lies in one row.
        if (length <= Blocks.COMPACT_BYTES_MAX
                || length > COMPARED_BYTES_MAX
                || transaction.spansPartitions()
                || transaction.hasFeed(key)) return null;
        Head prefix = transaction.headPrefix(key);
        if (prefix == null || prefix.type() != Head.STRING) return null;
        if (prefix.generation() == Head.NO_GENERATION && prefix.valueLength() != length) return null;
        Head head = transaction.head(key);
        var blocks = new Blocks(transaction, key, head == null ? null : head.withDeadline(Head.NO_DEADLINE));
        return blocks.length() == length ? blocks : null;
    }

    /// The blocks that differ from those of a string; null if they are many.
    private static @Nullable List<Block> changes(Blocks former, Pieces pieces) {
        int length = former.length();
        int countMax = Math.max(1, length / Blocks.BLOCK_BYTES / CHANGED_SHARE);
        List<Block> changed = new ArrayList<>();
        byte[] before = new byte[Math.min(length, PIECE_BYTES)];
        for (int from = 0; from < length; from += PIECE_BYTES) {
            former.copy(from, before);
            byte[] now = pieces.from(from);
            int count = Math.min(PIECE_BYTES, length - from);
            if (Arrays.equals(before, 0, count, now, 0, count)) continue;
            for (int at = 0; at < count; at += Blocks.BLOCK_BYTES) {
                int end = Math.min(count, at + Blocks.BLOCK_BYTES);
                if (!Arrays.equals(before, at, end, now, at, end))
                    changed.add(new Block(from + at, Arrays.copyOfRange(now, at, end)));
            }
            if (changed.size() > countMax) return null;
        }
        return changed;
    }
}
