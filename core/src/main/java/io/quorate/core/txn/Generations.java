package io.quorate.core.txn;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.function.LongUnaryOperator;

/// Renames the generations of collections in rows.
public final class Generations {
    private Generations() {}

    /// True for a row whose key has a generation.
    public static boolean isInKey(RowKey row) {
        return row.kind() == RowKey.ELEMENT_SPACE || row.kind() == RowKey.BURIED_SPACE;
    }

    /// A change with another generation, if it has one.
    public static WriteSet.Change.OfRow map(WriteSet.Change.OfRow change, LongUnaryOperator renaming) {
        RowKey row = change.key();
        if (isInKey(row)) row = Key.inGeneration(row, renaming.applyAsLong(Key.generationOf(row)));
        if (!(change instanceof WriteSet.Change.Put put)) return new WriteSet.Change.Delete(row);
        return new WriteSet.Change.Put(
                row, row.kind() == RowKey.HEAD_SPACE ? inHead(put.value(), renaming) : put.value());
    }

    /// A head row, or its prefix, with another generation, if it has one.
    public static byte[] inHead(byte[] row, LongUnaryOperator renaming) {
        Head head = Head.decode(row);
        long generation = head.generation();
        return generation == Head.NO_GENERATION
                ? row
                : head.withGeneration(renaming.applyAsLong(generation)).row();
    }
}
