package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows of this node's copy, with the digests of its [Leaves].
final class OwnRows {
    /// Rows that are counted in one step after a start.
    private static final int PAGE_ROWS = 500;

    private final Copy copy;
    private final Leaves leaves;
    private final Rules rules;
    private final ConcurrentWrites concurrent;
    private final QuorumEnv env;
    private boolean isCounting;

    OwnRows(Copy copy, Leaves leaves, Rules rules, ConcurrentWrites concurrent, QuorumEnv env) {
        this.env = env;
        this.concurrent = concurrent;
        this.copy = copy;
        this.leaves = leaves;
        this.rules = rules;
    }

    Leaves leaves() {
        return leaves;
    }

    /// Counts the rows that the last process left, page by page. Does nothing if all are counted, or it is under way.
    void count() {
        RowKey next = leaves.countedTo();
        if (next == null || isCounting) return;
        isCounting = true;
        RowKey end = leaves.from(Leaves.COUNT);
        copy.run(cells -> cells.part(next, end, rules.limit(PAGE_ROWS, 4)), new Copy.Outcome<Found>() {
            @Override
            public void applied(Found part) {
                part.rows().forEach((row, cell) -> leaves.count(row, Rowset.digest(row, cell), cell.isPrunable()));
                leaves.countedTo(part.end().orElse(null));
            }

            @Override
            public void durable(Found part) {
                isCounting = false;
                count();
            }

            @Override
            public void refused(String why) {
                isCounting = false; // goes on before the next comparison
            }
        });
    }

    /// The first possible row behind another one.
    static RowKey after(RowKey row) {
        byte[] bytes = row.bytes();
        byte[] next = new byte[bytes.length + 1];
        System.arraycopy(bytes, 0, next, 0, bytes.length);
        return new RowKey(next);
    }

    // ---- Steps ----

    /// The rows that a step has written, beside its result.
    record Written<T>(T result, Rowset rows) {}

    /// Runs a step, and hands its result on in the same turn in which it takes effect.
    <T> void whenApplied(Copy.Step<T> step, Consumer<T> then, Consumer<String> refused) {
        run(step, new Callbacks<>(then, _ -> {}, refused));
    }

    /// Runs a step, and hands its result on once the rows that it has written and read are durable.
    <T> void whenDurable(Copy.Step<T> step, Consumer<T> then, Consumer<String> refused) {
        run(step, new Callbacks<>(_ -> {}, then, refused));
    }

    private record Callbacks<T>(Consumer<T> onApplied, Consumer<T> onDurable, Consumer<String> onRefused)
            implements Copy.Outcome<Written<T>> {
        @Override
        public void applied(Written<T> written) {
            onApplied.accept(written.result());
        }

        @Override
        public void durable(Written<T> written) {
            onDurable.accept(written.result());
        }

        @Override
        public void refused(String why) {
            onRefused.accept(why);
        }
    }

    /// Runs a step, and notes what it writes.
    <T> void run(Copy.Step<T> step, Copy.Outcome<Written<T>> outcome) {
        copy.run(
                cells -> {
                    var tracked = new Tracked(cells);
                    T result = step.on(tracked);
                    return new Attempt<>(
                            new Written<>(
                                    result,
                                    new Rowset(tracked.written, cells.marks().clean())),
                            tracked);
                },
                new Copy.Outcome<Attempt<T>>() {
                    @Override
                    public void applied(Attempt<T> last) {
                        last.tracked.count();
                        outcome.applied(last.written);
                    }

                    @Override
                    public void durable(Attempt<T> last) {
                        outcome.durable(last.written);
                    }

                    @Override
                    public void refused(String why) {
                        outcome.refused(why);
                    }
                });
    }

    private record Attempt<T>(Written<T> written, Tracked tracked) {}

    void sync(Runnable then) {
        copy.sync(then);
    }

    /// True if rows from another replica may lack removals that this copy has forgotten.
    boolean isOutdated(Copy.Cells cells, Rowset rows) {
        return rows.clean() < cells.marks().fence() && rules.hold(Rule.OLD_ROWS_ARE_REFUSED);
    }

    /// Merges rows from another replica, which must not be [outdated][#isOutdated].
    ///
    /// @return the highest stamp above that of a client's new write; empty if there is none
    Optional<Stamp> merge(Copy.Cells cells, Rowset rows, Reason reason) {
        if (reason == Reason.READ) cells.repairForRead();
        long stable = cells.marks().stable();
        Optional<Stamp> highest = Optional.empty();
        if (rows.cells().size() > 1) cells.require(rows.cells().keySet());
        for (Map.Entry<RowKey, Cell> row : rows.cells().entrySet()) {
            Cell known = cells.get(row.getKey());
            Cell sent = row.getValue();
            Optional<Stamp> higher =
                    reason == Reason.WRITE || reason == Reason.READ ? beating(sent, known) : Optional.empty();
            if (highest.isEmpty() || higher.isPresent() && higher.get().compareTo(highest.get()) > 0) highest = higher;
            Cell merged = known == null ? sent : known.merge(sent);
            if (reason == Reason.REPAIR && !rules.hold(Rule.REPAIR_MERGES)) merged = sent;
            if (known != null && !rules.hold(Rule.SUMS_MERGE_BY_WRITER)) merged = added(merged, sent);
            if (merged.equals(known)) continue;
            if (known instanceof Latest lost && merged instanceof Latest kept) note(cells, row.getKey(), lost, kept);
            Optional<Cell> left = merged.prune(stable);
            if (left.isPresent()) cells.put(row.getKey(), left.get());
            else if (known != null) cells.remove(row.getKey());
        }
        return highest;
    }

    /// Notes the value that a merge has thrown away, if its loss was not wanted.
    private void note(Copy.Cells cells, RowKey row, Latest lost, Latest kept) {
        if (kept.isStampedAgain()) cells.dropNote(row, kept);
        if (lost.isDiscardedBy(kept) && rules.hold(Rule.DISCARDS_ARE_NOTED)) cells.note(new Discard(row, lost, kept));
    }

    /// A counter merged as one should not.
    private static Cell added(Cell merged, Cell sent) {
        Stamp newest = merged.newest();
        return merged instanceof Dotted sum
                        && sent instanceof Dotted more
                        && more.amount().isPresent()
                ? sum.add(
                        new Stamp(newest.time() + 1, newest.writer()),
                        more.amount().get())
                : merged;
    }

    /// The stamp of another write that wins over a new one; empty if there is none. A new deadline may lose against
    /// a new value: stamped again, it would bring the old value back.
    private static Optional<Stamp> beating(Cell sent, @Nullable Cell known) {
        boolean isBeaten = sent instanceof Latest write
                && write.newest().equals(write.stamp())
                && known instanceof Latest other
                && other.newest().compareTo(write.newest()) > 0
                && !other.origin().equals(write.origin());
        return isBeaten ? Optional.ofNullable(known).map(Cell::newest) : Optional.empty();
    }

    /// The cells of one attempt, which notes what changes.
    private final class Tracked implements Copy.Cells {
        private final Copy.Cells cells;
        /// The rows as they were before the attempt; null for none.
        private final SortedMap<RowKey, Optional<Cell>> before = new TreeMap<>();

        final SortedMap<RowKey, Cell> written = new TreeMap<>();
        private int discardCount;

        Tracked(Copy.Cells cells) {
            this.cells = cells;
        }

        /// Takes the changes over into the leaves.
        void count() {
            before.forEach((row, old) -> {
                Cell now = written.get(row);
                long digest = (now == null ? 0 : Rowset.digest(row, now))
                        - old.map(cell -> Rowset.digest(row, cell)).orElse(0L);
                int prunable = (now != null && now.isPrunable() ? 1 : 0)
                        - (old.isPresent() && old.get().isPrunable() ? 1 : 0);
                leaves.changed(row, digest, prunable);
                concurrent.changed(old.orElse(null), now);
                if (now != null && !now.isRemoved()) env.wrote(row, now);
            });
            concurrent.discarded(discardCount);
        }

        private void note(RowKey row) {
            if (!before.containsKey(row)) before.put(row, Optional.ofNullable(cells.get(row)));
        }

        @Override
        public @Nullable Cell get(RowKey row) {
            return cells.get(row);
        }

        @Override
        public void require(Collection<RowKey> wanted) {
            cells.require(wanted);
        }

        @Override
        public void repairForRead() {
            cells.repairForRead();
        }

        @Override
        public void put(RowKey row, Cell cell) {
            note(row);
            written.put(row, cell);
            cells.put(row, cell);
        }

        @Override
        public void remove(RowKey row) {
            note(row);
            written.remove(row);
            cells.remove(row);
        }

        @Override
        public SortedMap<RowKey, Cell> page(RowKey from, RowKey to, int rowsMax) {
            return cells.page(from, to, rowsMax);
        }

        @Override
        public Found part(RowKey from, RowKey to, int rowsMax) {
            return cells.part(from, to, rowsMax);
        }

        @Override
        public void note(Discard discard) {
            cells.note(discard);
            if (concurrent.isOwn(discard)) discardCount++;
        }

        @Override
        public void dropNote(RowKey row, Latest write) {
            cells.dropNote(row, write);
        }

        @Override
        public Marks marks() {
            return cells.marks();
        }

        @Override
        public void put(Marks marks) {
            cells.put(marks);
        }

        @Override
        public List<Copy.Hint> hints(NodeId node, RowKey row, int countMax) {
            return cells.hints(node, row, countMax);
        }

        @Override
        public void hint(NodeId node, RowKey row, long time) {
            cells.hint(node, row, time);
        }

        @Override
        public void dropHint(NodeId node, RowKey row, long time) {
            cells.dropHint(node, row, time);
        }
    }
}
