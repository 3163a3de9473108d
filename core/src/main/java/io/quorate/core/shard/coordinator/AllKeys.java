package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Layout;
import io.quorate.core.command.keyspace.HeadFilter;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.SpanRow;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Whole;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The keys of the cluster for an attempt that holds all partitions with leaders: their numbers, and listings of them.
final class AllKeys {
    /// The rounds of the attempt. Neither `then` nor anything else runs once the attempt has ended.
    interface Rounds {
        /// @param pages takes the page of each partition
        void list(SortedMap<Integer, Needs> wanted, BiConsumer<Integer, Page> pages, Runnable then);

        boolean isOver();

        /// Ends the request with an error.
        void fail(String error);
    }

    /// Most keys that are read ahead of a loop of `SCAN`.
    private static final int AHEAD_MAX = 2_048;

    private final List<Layout.Area> areas;
    private final SortedSet<Integer> held;
    private final long layout;
    private final LeaderlessKeys leaderless;

    /// The numbers of keys in each held partition, before the run.
    private final SortedMap<Integer, SpanRow.Counts> counts = new TreeMap<>();

    private SpanRow.Counts sum = SpanRow.Counts.NONE;

    /// Negative until it is read.
    private long leaderlessCount;

    /// The last scan that the leaders were asked for, and its page; null before the first.
    private @Nullable Scan last;

    private Page lastPage = Page.NOTHING;

    /// @param layout see [Whole#layout]
    AllKeys(List<Layout.Area> areas, long layout, LeaderlessKeys leaderless) {
        this.leaderless = leaderless;
        this.areas = areas;
        held = new TreeSet<>(partitions(false));
        this.layout = layout;
        leaderlessCount = partitions(true).isEmpty() ? 0 : -1;
    }

    /// The miss of a run that needs all partitions held, or the number of leaderless keys.
    static NotResidentException missing() {
        return new NotResidentException(List.of(RowGate.ALL_KEYS), List.of());
    }

    private List<Integer> partitions(boolean areLeaderless) {
        return areas.stream()
                .map(Layout.Area::partition)
                .filter(partition -> isLeaderless(partition) == areLeaderless)
                .toList();
    }

    private static boolean isLeaderless(int partition) {
        return PartitionId.of(partition).isLeaderless();
    }

    // ---- Holds and numbers ----

    /// The partitions to hold.
    SortedSet<Integer> held() {
        return held;
    }

    boolean holds(int partition) {
        return held.contains(partition);
    }

    /// The first needs of each of them, to which rows may be added.
    Needs firstNeeds() {
        return Needs.of(new Whole(layout, Optional.empty()));
    }

    void take(int partition, SpanRow.Counts its) {
        counts.put(partition, its);
        sum = sum.plus(its);
    }

    /// By partition.
    Map<Integer, SpanRow.Counts> counts() {
        return counts;
    }

    SpanRow.Counts sum() {
        return sum;
    }

    /// @throws NotResidentException until [#countLeaderless] has ended
    long leaderlessCount() {
        if (leaderlessCount < 0) throw missing();
        return leaderlessCount;
    }

    void countLeaderless(Rounds rounds, Runnable then) {
        leaderless.count(
                partitions(true),
                count -> {
                    leaderlessCount = count;
                    if (!rounds.isOver()) then.run();
                },
                rounds::fail);
    }

    void flushLeaderless(Runnable then, Consumer<String> failed) {
        leaderless.flush(partitions(true), then, failed);
    }

    // ---- Listings ----

    /// Reads the page of a scan of heads. A scan that continues the last one reads ahead, twice as far each time.
    ///
    /// @param then may run inside the call
    void list(Scan scan, Rounds rounds, Consumer<Page> then) {
        var filter = (HeadFilter) scan.filter();
        int count = Math.min(scan.rowCountMax(), filter.keptCountMax());
        boolean continues = count < AHEAD_MAX && continuesLast(scan);
        Page known = continues ? partOf(lastPage, scan.from(), count) : null;
        if (known != null && (known.rows().size() == count || known.next().isEmpty())) {
            then.accept(known);
            return;
        }
        int ahead = continues ? Math.clamp(2L * lastPage.rows().size(), count, AHEAD_MAX) : count;
        var wider = new Scan(
                scan.from(),
                scan.to(),
                Math.max(scan.rowCountMax(), ahead),
                new HeadFilter(filter.glob(), filter.type(), Math.max(filter.keptCountMax(), ahead)));
        int database = scan.from().database();
        goOn(new Listing(wider, areas, partition -> keyCount(partition, database)), rounds, page -> {
            if (count < AHEAD_MAX) {
                last = scan;
                lastPage = page;
            }
            then.accept(partOf(page, scan.from(), count));
        });
    }

    private boolean continuesLast(Scan scan) {
        return last != null
                && last.filter().equals(scan.filter())
                && last.to().equals(scan.to())
                && last.from().compareTo(scan.from()) <= 0
                && scan.from().compareTo(lastPage.next().orElse(scan.to())) <= 0;
    }

    private static Page partOf(Page page, RowKey from, int count) {
        List<Page.Row> rows = page.rows();
        int found =
                Collections.binarySearch(rows, new Page.Row(from, new byte[0], 0), Comparator.comparing(Page.Row::key));
        int first = found < 0 ? -found - 1 : found;
        return rows.size() - first <= count
                ? new Page(rows.subList(first, rows.size()), page.next())
                : new Page(
                        rows.subList(first, first + count),
                        Optional.of(rows.get(first + count).key()));
    }

    private long keyCount(int partition, int database) {
        if (isLeaderless(partition)) return database == 0 ? -1 : 0;
        return Objects.requireNonNull(counts.get(partition)).keyCount(database);
    }

    private void goOn(Listing listing, Rounds rounds, Consumer<Page> then) {
        if (rounds.isOver()) return;
        List<Listing.Step> round = listing.next();
        if (round.isEmpty()) {
            then.accept(listing.page());
            return;
        }
        SortedMap<Integer, Listing.Step> steps = new TreeMap<>();
        SortedMap<Integer, Needs> wanted = new TreeMap<>();
        for (Listing.Step step : round) {
            if (isLeaderless(step.partition())) continue;
            steps.put(step.partition(), step);
            wanted.put(step.partition(), Needs.of(new Whole(layout, Optional.of(step.scan()))));
        }
        rounds.list(
                wanted,
                (partition, page) -> listing.take(Objects.requireNonNull(steps.get(partition)), page),
                () -> leaderless.list(
                        round.stream()
                                .filter(step -> isLeaderless(step.partition()))
                                .toList(),
                        listing::take,
                        () -> goOn(listing, rounds, then),
                        rounds::fail));
    }
}
