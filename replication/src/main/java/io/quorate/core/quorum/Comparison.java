package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Item;
import io.quorate.core.quorum.QuorumMessage.Part;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Compares this node's rows with those of another replica, and gives each what it lacks.
///
/// One number tells whether anything differs. Ranges that differ are divided until few rows are left, so the messages
/// are about as large as the difference. The other replica only answers.
final class Comparison {
    /// @param isLeaf false for a part of a leaf
    private record Range(RowKey from, RowKey to, boolean isLeaf) {}

    /// Rows that are sent or asked for at once.
    private static final int ROWS_AT_ONCE = 100;

    private static final int PAGE_ROWS = 500;

    private final Site site;
    private final Ranges ranges;
    private final NodeId other;
    private final Consumer<Boolean> then;
    /// Ranges that may differ.
    private final Deque<Range> open = new ArrayDeque<>();
    /// Marks of the other replica at the beginning.
    private Marks theirs = Marks.NONE;
    /// True if one of the two has refused rows of the other, which was not clean enough. It will be after a comparison.
    private boolean isRefused;
    /// Number of [Leaves] that differ.
    private int leafCount;
    /// Number of these of which some rows have been compared.
    private int leavesBegun;

    private FillPace pace = FillPace.NONE;
    private long rowsMended;
    private final long beganNanos;
    private final int rowsAtOnce;

    /// @param then told whether both replicas have everything that either had at the beginning
    Comparison(Site site, Ranges ranges, NodeId other, Consumer<Boolean> then) {
        this.site = site;
        this.ranges = ranges;
        this.other = other;
        this.then = then;
        rowsAtOnce = site.rules.limit(ROWS_AT_ONCE, 1);
        beganNanos = site.env.monotonicNanos();
    }

    /// Adds the rows that still differ, as an estimate from those that were mended so far.
    void measured(LeaderlessFigures into) {
        if (leafCount == 0) return;
        int left = leafCount - leavesBegun + 1;
        double rest = (double) left / Math.max(1, leavesBegun);
        long passed = site.env.monotonicNanos() - beganNanos;
        into.differ(Math.max(left, (long) (rest * rowsMended)), (long) (rest * passed));
    }

    void begin(FillPace paced) {
        pace = paced;
        begin();
    }

    void begin() {
        Leaves leaves = site.rows.leaves();
        if (leaves.countedTo() != null) {
            site.rows.count(); // a page that could not be read has interrupted it
            then.accept(false);
            return;
        }
        ask(new Ask.Compare(leaves.sum()), reply -> {
            switch (reply) {
                case Reply.Equal(Marks marks) -> {
                    theirs = marks;
                    end();
                }
                case Reply.Sums(List<Long> digests, Marks marks)
                when digests.size() == Leaves.COUNT -> {
                    theirs = marks;
                    for (int i = 0; i < Leaves.COUNT; i++) {
                        if (i % 2 == 1 && !site.rules.hold(Rule.EVERY_LEAF_IS_COMPARED)) continue;
                        if (digests.get(i) != leaves.digest(i))
                            open.add(new Range(leaves.from(i), leaves.from(i + 1), true));
                    }
                    leafCount = open.size();
                    next();
                }
                default -> then.accept(false);
            }
        });
    }

    /// Ends with the marks of both: this node has everything that the other one had, removals included, and may forget
    /// what the other one has forgotten. It may have missed the message that said so.
    private void end() {
        site.rows.sync(() -> site.rows.whenDurable(
                cells -> {
                    Marks own = cells.marks();
                    Marks both = own.withClean(theirs.clean()).withStable(theirs.stable());
                    if (!both.equals(own)) cells.put(both);
                    return both.stable();
                },
                stable -> {
                    site.pruning.begin(stable);
                    then.accept(!isRefused);
                },
                _ -> then.accept(false)));
    }

    private void ask(Ask ask, Consumer<Reply> onReply) {
        site.ask(other, ask, reply -> reply.ifPresentOrElse(onReply, () -> then.accept(false)));
    }

    private void next() {
        Range range = open.poll();
        if (range == null) {
            end();
            return;
        }
        if (range.isLeaf()) leavesBegun++;
        ask(new Ask.Look(range.from(), range.to()), reply -> {
            switch (reply) {
                case Reply.Items(List<Item> items) -> compare(range, items);
                case Reply.Parts(List<Part> parts)
                when parts.size() > 1 ->
                    ranges.sums(
                            parts,
                            range.to(),
                            sums -> {
                                for (int i = 0; i < sums.size(); i++) {
                                    if (sums.get(i) == parts.get(i).digest()) continue;
                                    RowKey end = i + 1 < sums.size()
                                            ? parts.get(i + 1).from()
                                            : range.to();
                                    open.addFirst(new Range(parts.get(i).from(), end, false));
                                }
                                next();
                            },
                            _ -> then.accept(false));
                default -> then.accept(false);
            }
        });
    }

    // ---- Few rows ----

    /// Finds the rows that differ. This node may have many more than the other one, so they are read page by page.
    private void compare(Range range, List<Item> items) {
        SortedMap<RowKey, Long> theirs = new TreeMap<>();
        for (Item item : items) if (item.row().compareTo(range.from()) >= 0) theirs.put(item.row(), item.digest());
        site.rows.whenApplied(
                cells -> cells.part(range.from(), range.to(), site.rules.limit(PAGE_ROWS, 1)),
                part -> {
                    RowKey end = part.end().orElse(range.to());
                    SortedMap<RowKey, Long> wanted = new TreeMap<>(theirs.headMap(end));
                    List<RowKey> missing = new ArrayList<>();
                    part.rows().forEach((row, cell) -> {
                        Long digest = wanted.get(row);
                        if (digest == null) missing.add(row);
                        else if (digest == Rowset.digest(row, cell)) wanted.remove(row);
                    });
                    fetch(wanted, missing, () -> {
                        if (part.end().isEmpty()) next();
                        else compare(new Range(end, range.to(), false), items);
                    });
                },
                _ -> then.accept(false));
    }

    /// Fetches rows and merges them, then sends those that the other replica lacks.
    ///
    /// @param wanted rows of the other replica, with their digests there
    /// @param missing rows that only this node has
    private void fetch(SortedMap<RowKey, Long> wanted, List<RowKey> missing, Runnable done) {
        if (wanted.isEmpty()) {
            send(missing, done);
            return;
        }
        List<RowKey> some = wanted.keySet().stream().limit(rowsAtOnce).toList();
        ask(new Ask.Rows(some), reply -> {
            if (!(reply instanceof Reply.Found(Rowset rows, Optional<RowKey> end))) {
                then.accept(false);
                return;
            }
            site.rows.whenDurable(
                    cells -> {
                        SortedMap<RowKey, Cell> merged = new TreeMap<>();
                        boolean isOutdated = site.rows.isOutdated(cells, rows);
                        isRefused |= isOutdated;
                        if (isOutdated) return merged;
                        site.rows.merge(cells, rows, Reason.REPAIR);
                        for (RowKey row : rows.cells().keySet()) {
                            Cell cell = cells.get(row);
                            if (cell != null) merged.put(row, cell);
                        }
                        return merged;
                    },
                    merged -> {
                        rowsMended += rows.cells().size();
                        merged.forEach((row, cell) -> {
                            if (!cell.equals(rows.cells().get(row))) missing.add(row);
                        });
                        // Rows that are not in the answer have gone meanwhile, unless there was no room.
                        for (RowKey row : some) if (end.isEmpty() || row.compareTo(end.get()) < 0) wanted.remove(row);
                        pace.took(rows.bytes(), (double) leavesBegun / leafCount, () -> fetch(wanted, missing, done));
                    },
                    _ -> then.accept(false));
        });
    }

    private void send(List<RowKey> missing, Runnable done) {
        if (missing.isEmpty()) {
            done.run();
            return;
        }
        List<RowKey> some = List.copyOf(missing.subList(0, Math.min(rowsAtOnce, missing.size())));
        site.rows.whenApplied(
                cells -> Rowset.read(cells, some),
                read -> {
                    missing.subList(0, read.count()).clear();
                    ask(new Ask.Store(Reason.REPAIR, read.rows()), reply -> {
                        rowsMended += some.size();
                        isRefused |= !(reply instanceof Reply.Done);
                        send(missing, done);
                    });
                },
                _ -> then.accept(false));
    }
}
