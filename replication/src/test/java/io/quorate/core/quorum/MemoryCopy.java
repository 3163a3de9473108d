package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.store.RowKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A copy in memory, whose steps succeed at once, or are durable when a test says so.
final class MemoryCopy implements Copy, Copy.Cells {
    final SortedMap<RowKey, Cell> rows = new TreeMap<>();
    final SortedMap<NodeId, SortedMap<RowKey, Long>> hints = new TreeMap<>();
    final List<Discard> discards = new ArrayList<>();
    /// Outcomes that wait for a slow disk; null for a fast one.
    @Nullable
    Deque<Runnable> unsynced;

    /// Whether the disk fails for now.
    boolean isBroken;

    /// Runs for each page that is read.
    Runnable onPage = () -> {};

    private final Deque<Runnable> outcomes = new ArrayDeque<>();
    private boolean isTelling;
    private Marks marks = Marks.NONE;

    @Override
    public <T> void run(Step<T> step, Outcome<T> outcome) {
        if (isBroken) {
            outcome.refused("the disk cannot be read");
            return;
        }
        T result = step.on(this);
        outcome.applied(result);
        Runnable last = () -> outcome.durable(result);
        if (unsynced == null) tell(last);
        else unsynced.add(last);
    }

    /// Tells outcomes one after the other: a step may follow another one thousands of times.
    private void tell(Runnable outcome) {
        outcomes.add(outcome);
        if (isTelling) return;
        isTelling = true;
        try {
            for (Runnable next; (next = outcomes.poll()) != null; ) next.run();
        } finally {
            isTelling = false;
        }
    }

    @Override
    public void sync(Runnable then) {
        then.run();
    }

    @Override
    public @Nullable Cell get(RowKey row) {
        return rows.get(row);
    }

    @Override
    public void put(RowKey row, Cell cell) {
        rows.put(row, cell);
    }

    @Override
    public void remove(RowKey row) {
        rows.remove(row);
    }

    @Override
    public SortedMap<RowKey, Cell> page(RowKey from, RowKey to, int rowsMax) {
        onPage.run();
        return first(rows.subMap(from, to), rowsMax);
    }

    private static <V> SortedMap<RowKey, V> first(SortedMap<RowKey, V> all, int countMax) {
        SortedMap<RowKey, V> first = new TreeMap<>();
        for (Map.Entry<RowKey, V> each : all.entrySet()) {
            if (first.size() == countMax) break;
            first.put(each.getKey(), each.getValue());
        }
        return first;
    }

    @Override
    public void note(Discard discard) {
        discards.add(discard);
    }

    @Override
    public void dropNote(RowKey row, Latest write) {
        discards.removeIf(each -> each.row().equals(row) && each.lost().origin().equals(write.origin()));
    }

    @Override
    public Marks marks() {
        return marks;
    }

    @Override
    public void put(Marks newer) {
        marks = newer;
    }

    @Override
    public List<Copy.Hint> hints(NodeId node, RowKey row, int countMax) {
        List<Copy.Hint> found = new ArrayList<>();
        hints.tailMap(node).forEach((to, its) -> {
            SortedMap<RowKey, Long> rest = to.equals(node) ? its.tailMap(row) : its;
            first(rest, countMax - found.size()).forEach((key, time) -> found.add(new Copy.Hint(to, key, time)));
        });
        return found;
    }

    @Override
    public void hint(NodeId node, RowKey row, long time) {
        hints.computeIfAbsent(node, _ -> new TreeMap<>()).merge(row, time, Math::max);
    }

    @Override
    public void dropHint(NodeId node, RowKey row, long time) {
        hints.computeIfAbsent(node, _ -> new TreeMap<>())
                .computeIfPresent(row, (_, noted) -> noted <= time ? null : noted);
    }
}
