package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Layout;
import io.quorate.core.command.keyspace.HeadFilter;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/// Joins the pages of several partitions into the page of one scan of heads. Partitions may have the same slots, so
/// the keys are complete only up to the lowest place that any of them has yet to read: the front.
final class Listing {
    /// Most partitions of a round beyond those at the front. The number grows to this, so that a short page is cheap.
    private static final int ROUND_MAX = 16;

    /// Most rows that a leader reads for one page: some tens of milliseconds.
    private static final int PAGE_ROWS_MAX = 100_000;

    /// The scan that one partition is asked for.
    record Step(int partition, Scan scan) {}

    private final Scan scan;
    private final HeadFilter filter;
    private final IntToLongFunction keyCounts;
    private final PriorityQueue<Step> left = new PriorityQueue<>(
            Comparator.comparing((Step step) -> step.scan().from()).thenComparingInt(Step::partition));
    private final NavigableMap<RowKey, Page.Row> found = new TreeMap<>();
    private long lookedCount;
    private int roundSize = 1;

    /// @param keyCounts the number of keys in a partition; negative if it is not known
    Listing(Scan scan, List<Layout.Area> areas, IntToLongFunction keyCounts) {
        this.scan = scan;
        this.keyCounts = keyCounts;
        filter = (HeadFilter) scan.filter();
        int database = scan.from().database();
        for (Layout.Area area : areas) {
            RowKey start = Key.headsFrom(database, area.start());
            RowKey end = Key.headsFrom(database, area.end());
            if (keyCounts.applyAsLong(area.partition()) == 0) continue;
            add(
                    area.partition(),
                    start.compareTo(scan.from()) > 0 ? start : scan.from(),
                    end.compareTo(scan.to()) < 0 ? end : scan.to());
        }
    }

    private void add(int partition, RowKey from, RowKey to) {
        if (from.compareTo(to) < 0)
            left.add(new Step(partition, new Scan(from, to, Math.min(scan.rowCountMax(), PAGE_ROWS_MAX), filter)));
    }

    private RowKey front() {
        return left.isEmpty() ? scan.to() : left.element().scan().from();
    }

    private int keptCountMax() {
        return Math.min(scan.rowCountMax(), filter.keptCountMax());
    }

    /// The next round; empty once the [#page] is complete.
    List<Step> next() {
        List<Step> round = new ArrayList<>();
        RowKey front = front();
        boolean hasLooked = !filter.keepsAll() && lookedCount >= scan.rowCountMax();
        if (left.isEmpty() || hasLooked || found.headMap(front).size() >= keptCountMax()) return round;
        while (!left.isEmpty() && (round.size() < roundSize || front().equals(front))) round.add(left.remove());
        roundSize = Math.min(4 * roundSize, ROUND_MAX);
        return round;
    }

    /// Takes the page of a step.
    void take(Step step, Page page) {
        RowKey end = step.scan().to();
        for (Page.Row row : page.rows()) if (row.key().compareTo(end) < 0) found.put(row.key(), row);
        page.next().ifPresent(next -> add(step.partition(), next, end));
        lookedCount += page.next().isPresent()
                ? step.scan().rowCountMax()
                : Math.max(0, keyCounts.applyAsLong(step.partition()));
    }

    Page page() {
        RowKey front = front();
        List<Page.Row> rows = new ArrayList<>();
        for (Page.Row row : found.headMap(front).values()) {
            if (rows.size() == keptCountMax()) return new Page(rows, Optional.of(row.key()));
            rows.add(row);
        }
        return new Page(rows, left.isEmpty() ? Optional.empty() : Optional.of(front));
    }
}
