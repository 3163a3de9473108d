package io.quorate.core.shard.participant;

import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import java.util.BitSet;

/// The numbers of a partition's rows of one kind: see [TransactionRows].
final class Slots {
    private final int kind;
    private final BitSet used = new BitSet();

    Slots(int kind) {
        this.kind = kind;
    }

    /// The row with the lowest free number. It stays free until [#use].
    RowKey next() {
        return TransactionRows.row(kind, used.nextClearBit(0));
    }

    void use(RowKey row) {
        used.set(TransactionRows.slotOf(row));
    }

    void free(RowKey row) {
        used.clear(TransactionRows.slotOf(row));
    }
}
