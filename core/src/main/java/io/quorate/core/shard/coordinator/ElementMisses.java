package io.quorate.core.shard.coordinator;

import io.quorate.core.collection.Extent;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.txn.Generations;
import io.quorate.core.txn.TxnLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Counts the round trips of one attempt for the elements of each collection. Once they have cost as much as the whole
/// collection would, that is fetched. So neither way costs more than twice the other.
final class ElementMisses {
    /// Bytes of rows that cost as much as a round trip, some hundred short ones.
    private static final long ROUND_TRIP_BYTES = 32 << 10;

    /// Whole collections take at most this part of the bytes that an attempt may read, since the run may not need them.
    private static final int PARTS = 8;

    /// The size of each collection, and the part of it that round trips have not paid for yet.
    private record Debt(long bytes, long left) {}

    private final Map<Long, Debt> byGeneration = new LinkedHashMap<>();
    private long spareBytes;

    ElementMisses(long readBytesMax) {
        spareBytes = readBytesMax / PARTS;
    }

    /// Takes the whole head of a key.
    void note(Head head) {
        if (head.generation() == Head.NO_GENERATION || head.type() == Head.STRING || head.type() == Head.STREAM) return;
        Extent extent = Extent.of(head);
        int rowsEach = head.type() == Head.SORTED_SET ? 2 : 1;
        long bytes = rowsEach * (extent.bytes() + extent.count() * TxnLimits.ROW_BYTES);
        byGeneration.putIfAbsent(head.generation(), new Debt(bytes, bytes + ROUND_TRIP_BYTES));
    }

    /// Counts a round trip.
    ///
    /// @return a scan of each collection that is now worth fetching
    List<Scan> count(NotResidentException missing) {
        Map<Long, RowKey> missed = new LinkedHashMap<>();
        Stream.concat(missing.rows().stream(), missing.scans().stream().map(Scan::from))
                .filter(Generations::isInKey)
                .forEach(row -> missed.putIfAbsent(Key.generationOf(row), row));
        List<Scan> due = new ArrayList<>(0);
        missed.forEach((generation, row) -> {
            Debt debt = byGeneration.remove(generation);
            if (debt == null || debt.bytes() > spareBytes) return;
            if (debt.left() > ROUND_TRIP_BYTES) {
                byGeneration.put(generation, new Debt(debt.bytes(), debt.left() - ROUND_TRIP_BYTES));
                return;
            }
            spareBytes -= debt.bytes();
            due.add(new Scan(
                    Key.generationRow(row),
                    Key.elementsOf(row, true),
                    (int) (debt.bytes() / TxnLimits.ROW_BYTES) + Scan.LOOKED_ROWS_MAX,
                    Scan.ALL));
        });
        return due;
    }
}
