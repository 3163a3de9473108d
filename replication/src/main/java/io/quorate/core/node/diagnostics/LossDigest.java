package io.quorate.core.node.diagnostics;

import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The part of a lost write set that `LOST` reports: the heads of its keys, and the values of strings that are not too
/// large.
public final class LossDigest {
    /// Stands for a string whose value was too large to be kept; no other head row is empty.
    private static final byte[] WITHOUT_VALUE = new byte[0];

    private LossDigest() {}

    /// Shortens an encoded write set, or shortens one further.
    ///
    /// @param valueBytesMax most bytes to keep of all values together
    /// @return an encoded write set
    public static byte[] of(byte[] payload, int valueBytesMax) {
        WriteSet whole = WriteSet.decode(new ByteSource(payload));
        List<WriteSet.Change> heads = new ArrayList<>();
        int room = valueBytesMax;
        for (WriteSet.Change change : whole.changes()) {
            if (!isHead(change)) continue;
            if (change instanceof WriteSet.Change.Put(RowKey key, byte[] row)) {
                byte[] kept = row.length <= room ? row : withoutValue(row);
                room -= kept.length;
                heads.add(new WriteSet.Change.Put(key, kept));
            } else {
                heads.add(change);
            }
        }
        return new WriteSet(whole.time(), 0, 0, heads).toByteArray();
    }

    static boolean isHead(WriteSet.Change change) {
        return change instanceof WriteSet.Change.OfRow row && row.key().kind() == RowKey.HEAD_SPACE;
    }

    private static byte[] withoutValue(byte[] row) {
        if (isWholeString(row)) return WITHOUT_VALUE;
        return row.length <= Head.PREFIX_BYTES_MAX ? row : Arrays.copyOf(row, Head.PREFIX_BYTES_MAX);
    }

    /// True for the head row of a string that contains the value, or did before it was shortened.
    static boolean isWholeString(byte[] row) {
        if (row.length == 0) return true;
        Head head = Head.decode(row);
        return head.type() == Head.STRING && head.generation() == Head.NO_GENERATION;
    }
}
