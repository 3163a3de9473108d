package io.quorate.sim.machine;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.run.Trace;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Watches the sweeping of deleted collections, to count the rare events meanwhile.
final class Burials {
    /// A deleted collection.
    ///
    /// @param head the row of the key that held it
    private record Former(RowKey head, int elementCount) {}

    private final Trace trace;
    /// The deleted collections by the row that names the generation; some are swept already.
    private final SortedMap<RowKey, Former> formers = new TreeMap<>();

    Burials(Trace trace) {
        this.trace = trace;
    }

    /// A write set is about to be applied to the rows.
    void writes(NavigableMap<RowKey, byte[]> rows, WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.DeleteRange range && range.isOfElements())
                trace.count(
                        range.from().bytes().length == Key.ELEMENT_PREFIX
                                ? "a collection is swept as a range"
                                : "a sorted set is cut");
            if (!(change instanceof WriteSet.Change.Put put)) continue;
            int kind = put.key().kind();
            if (kind == RowKey.BURIED_SPACE) buries(rows, writeSet, put.key());
            boolean mayBeList = kind == RowKey.HEAD_SPACE && put.value().length > Long.BYTES;
            if (mayBeList && Head.decode(put.value()).hasGaps()) trace.count("a list has gaps");
            if (kind != RowKey.HEAD_SPACE || !isBeingSwept(rows, put.key())) continue;
            if (Head.decode(put.value()).generation() != Head.NO_GENERATION) {
                trace.count("a collection is written while a former one of its key is swept");
            }
        }
    }

    private void buries(NavigableMap<RowKey, byte[]> rows, WriteSet writeSet, RowKey buried) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row) || row.key().kind() != RowKey.HEAD_SPACE) continue;
            if (generationOf(rows, row.key()).filter(buried::equals).isEmpty()) continue;
            formers.put(buried, new Former(row.key(), elementCount(rows, buried)));
        }
    }

    /// The row that would name a key's generation once it is deleted; empty if the key has none.
    private static Optional<RowKey> generationOf(NavigableMap<RowKey, byte[]> rows, RowKey head) {
        byte[] row = rows.get(head);
        return Optional.ofNullable(row)
                .map(Head::decode)
                .filter(value -> value.generation() != Head.NO_GENERATION)
                .map(Key.ofHead(head)::buried);
    }

    private boolean isBeingSwept(NavigableMap<RowKey, byte[]> rows, RowKey head) {
        return formers.entrySet().stream()
                .anyMatch(former -> former.getValue().head().equals(head)
                        && isBeingSwept(rows, former.getKey(), former.getValue()));
    }

    /// True if some elements of a deleted collection are gone and others are not.
    private static boolean isBeingSwept(NavigableMap<RowKey, byte[]> rows, RowKey buried, Former former) {
        if (!rows.containsKey(buried)) return false;
        int left = elementCount(rows, buried);
        return 0 < left && left < former.elementCount();
    }

    private static int elementCount(NavigableMap<RowKey, byte[]> rows, RowKey buried) {
        return rows.subMap(Key.elementsOf(buried, false), Key.elementsOf(buried, true))
                .size();
    }

    /// The process ends.
    ///
    /// @param partitions the applied rows by partition
    void crash(SortedMap<Integer, NavigableMap<RowKey, byte[]>> partitions) {
        boolean isBeingSwept = partitions.values().stream()
                .anyMatch(rows -> formers.entrySet().stream()
                        .anyMatch(former -> isBeingSwept(rows, former.getKey(), former.getValue())));
        if (isBeingSwept) trace.count("down in the middle of a sweep");
    }
}
