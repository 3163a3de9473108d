package io.quorate.client;

import io.lettuce.core.cluster.SlotHash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/// The keys of a table that a flush deletes in one partition. A key's name is its hash tag, or else the whole key.
///
/// @param from the lowest key; empty for no bound
/// @param to behind the highest key; empty for no bound
/// @param only the name begins with one of these; empty for any name
/// @param except the name begins with none of these
public record KeyScope(int firstSlot, int lastSlot, byte[] from, byte[] to, List<byte[]> only, List<byte[]> except) {
    static KeyScope of(Reply flush) {
        List<Reply> slots = flush.get("slots").list();
        return new KeyScope(
                (int) slots.get(0).number(),
                (int) slots.get(1).number(),
                bound(flush.get("from")),
                bound(flush.get("to")),
                flush.get("only").list().stream().map(Reply::bytes).toList(),
                flush.get("except").list().stream().map(Reply::bytes).toList());
    }

    private static byte[] bound(Reply key) {
        return key.isNil() ? new byte[0] : key.bytes();
    }

    public boolean contains(byte[] key) {
        int slot = SlotHash.getSlot(key);
        String text = new String(key, StandardCharsets.ISO_8859_1);
        int open = text.indexOf('{');
        int close = text.indexOf('}', open + 1);
        String name = open >= 0 && close > open + 1 ? text.substring(open + 1, close) : text;
        Predicate<byte[]> begins = prefix -> name.startsWith(new String(prefix, StandardCharsets.ISO_8859_1));
        return firstSlot <= slot
                && slot <= lastSlot
                && Arrays.compareUnsigned(from, key) <= 0
                && (to.length == 0 || Arrays.compareUnsigned(key, to) < 0)
                && (only.isEmpty() || only.stream().anyMatch(begins))
                && except.stream().noneMatch(begins);
    }
}
