package io.quorate.core.backup;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Separates the elements of collections that come from several partitions with the same slots.
///
/// A generation is a time that its partition has handed out only once, but another partition may have handed out the
/// same time. A generation that an earlier partition has used is therefore replaced by a new time, higher than all
/// others.
///
/// The rows of a section must lie in its slots. So a renamed collection comes to the slot of its key, under a new time.
final class Generations {
    /// Generations of the previous partitions, about sixty bytes each.
    private final SortedSet<Long> taken = new TreeSet<>();
    /// Generations of the current partition.
    private final SortedSet<Long> own = new TreeSet<>();

    private final SortedMap<Long, Long> renamed = new TreeMap<>();
    /// The collections of the current partition that have a [Head#home()]: for each first row, the new one.
    private final SortedMap<RowKey, RowKey> returned = new TreeMap<>();

    private long latestTime;

    /// Records a time: new generations will be higher.
    void witness(long time) {
        latestTime = Math.max(latestTime, time);
    }

    /// The highest time so far.
    long latestTime() {
        return latestTime;
    }

    /// Begins the rows of another partition with the same slots.
    void nextPartition() {
        taken.addAll(own);
        taken.addAll(renamed.values());
        own.clear();
        renamed.clear();
        returned.clear();
    }

    /// Begins the rows of other slots.
    void nextSlots() {
        taken.clear();
        own.clear();
        renamed.clear();
        returned.clear();
    }

    /// A row in the slot of its key. To be asked for each row of a partition with leaders, in order.
    ///
    /// @return null for a row of a deleted collection that lies outside the section
    WriteSet.Change.@Nullable Put inSection(WriteSet.Change.Put row, Section section) {
        RowKey key = row.key();
        if (key.kind() == RowKey.HEAD_SPACE) return returned(row);
        if (key.kind() != RowKey.ELEMENT_SPACE && key.kind() != RowKey.BURIED_SPACE) return row;
        RowKey first = returned.isEmpty() ? null : returned.get(Key.generationRow(key));
        if (first != null) return new WriteSet.Change.Put(Key.inGenerationOf(key, first), row.value());
        return section.has(Key.slotOfHead(key)) ? row : null;
    }

    private WriteSet.Change.Put returned(WriteSet.Change.Put row) {
        Head head = Head.decode(row.value());
        if (head.home() == Head.NO_HOME) return row;
        Key key = Key.ofHead(row.key());
        Head now = head.withHome(Head.NO_HOME).withGeneration(++latestTime);
        returned.put(Key.generationRow(key.buried(head)), Key.generationRow(key.buried(now)));
        return new WriteSet.Change.Put(row.key(), now.row());
    }

    /// A row with its final generation.
    WriteSet.Change.Put of(WriteSet.Change.Put row) {
        return switch (row.key().kind()) {
            case RowKey.HEAD_SPACE -> ofHead(row);
            case RowKey.ELEMENT_SPACE, RowKey.BURIED_SPACE -> {
                long generation = Key.generationOf(row.key());
                long now = of(generation);
                yield now == generation ? row : new WriteSet.Change.Put(Key.inGeneration(row.key(), now), row.value());
            }
            default -> row;
        };
    }

    private WriteSet.Change.Put ofHead(WriteSet.Change.Put row) {
        Head head = Head.decode(row.value());
        long generation = head.generation();
        long now = generation == Head.NO_GENERATION ? generation : of(generation);
        if (now == generation) return row;
        return new WriteSet.Change.Put(row.key(), head.withGeneration(now).row());
    }

    private long of(long generation) {
        if (taken.contains(generation)) return renamed.computeIfAbsent(generation, _ -> ++latestTime);
        own.add(generation);
        return generation;
    }
}
