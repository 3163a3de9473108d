package io.quorate.sim.cluster.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Found;
import io.quorate.core.quorum.Marks;
import io.quorate.core.store.RowKey;
import io.quorate.sim.machine.Life;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's copy of a partition without a leader, on a simulated disk that outlives the processes.
///
/// Changes are kept in their order. The end of a process takes the newest ones that were not written, a loss of power
/// those that were not synced. A step may have to wait until its rows were read.
final class CellDisk {
    /// Longest time that a full disk takes to fail a step: longer than an operation waits.
    private static final long FAILURE_NANOS_MAX = 3_000_000_000L;

    private static final int PART_ROWS = 20;

    /// Rows, marks and hints after a number of changes.
    private static final class State {
        final SortedMap<RowKey, Cell> rows = new TreeMap<>();
        final SortedMap<NodeId, SortedMap<RowKey, Long>> hints = new TreeMap<>();
        final List<Discard> discards = new ArrayList<>();
        Marks marks = Marks.NONE;

        State copy() {
            var copy = new State();
            copy.rows.putAll(rows);
            hints.forEach((node, its) -> copy.hints.put(node, new TreeMap<>(its)));
            copy.discards.addAll(discards);
            copy.marks = marks;
            return copy;
        }
    }

    /// A change that is not synced yet.
    private static final class Change {
        final Consumer<State> effect;
        boolean isWritten;

        Change(Consumer<State> effect) {
            this.effect = effect;
        }
    }

    private static final long SYNC_NANOS_MAX = 1_000_000_000;

    private final NodeId owner;
    private final Chance chance;
    private final Trace trace;
    /// True if a write counts once it is synced.
    private final boolean isSynced;
    private final double coldness;
    private final long latencyNanosMax;
    private final BooleanSupplier isFull;

    private State synced = new State();
    private State now = new State();
    /// Oldest first.
    private final Deque<Change> underWay = new ArrayDeque<>();

    private long writtenAtNanos;
    private long syncedAtNanos;
    /// Grows when everything is deleted: a replica from before has no copy any more.
    private int generation;

    /// @param isSynced true for `durability=fsync`
    CellDisk(NodeId owner, Chance chance, Trace trace, boolean isSynced, BooleanSupplier isFull) {
        this.owner = owner;
        this.chance = chance;
        this.trace = trace;
        this.isSynced = isSynced;
        this.isFull = isFull;
        coldness = chance.oneOf(List.of(0.0, 0.01, 0.3));
        latencyNanosMax = chance.oneOf(List.of(200_000L, 5_000_000L, 50_000_000L));
    }

    /// The rows as they are now, unmodifiable.
    SortedMap<RowKey, Cell> rows() {
        return Collections.unmodifiableSortedMap(now.rows);
    }

    /// The values that the copy has thrown away.
    List<Discard> discards() {
        return List.copyOf(now.discards);
    }

    Marks marks() {
        return now.marks;
    }

    /// Deletes everything, as for a replica that leaves the set.
    void clear() {
        synced = new State();
        now = new State();
        underWay.clear();
        generation++;
    }

    /// The process has ended.
    void processEnds(boolean losesPower) {
        for (Change next; (next = underWay.poll()) != null; ) {
            boolean isKept = next.isWritten && !losesPower || chance.oneIn(2);
            if (!isKept) {
                trace.count("cells lost with the process");
                break;
            }
            next.effect.accept(synced);
        }
        underWay.clear();
        now = synced.copy();
        writtenAtNanos = 0;
        syncedAtNanos = 0;
    }

    /// The copy as a new process sees it.
    Copy open(Life life) {
        int opened = generation;
        return new Copy() {
            @Override
            public <T> void run(Step<T> step, Outcome<T> outcome) {
                if (isFull.getAsBoolean() && chance.oneIn(8)) {
                    life.after(chance.between(0, FAILURE_NANOS_MAX), () -> {
                        if (opened == generation) outcome.refused("the rows cannot be read");
                    });
                } else if (!chance.happens(coldness)) {
                    attempt(step, outcome);
                } else {
                    trace.count("a step waits for its rows");
                    life.after(latency(), () -> attempt(step, outcome));
                }
            }

            private <T> void attempt(Step<T> step, Outcome<T> outcome) {
                if (opened == generation) CellDisk.this.attempt(life, step, outcome);
            }

            @Override
            public void sync(Runnable then) {
                life.after(Math.max(0, syncedAtNanos - life.nowNanos()), then);
            }
        };
    }

    private long latency() {
        return chance.between(20_000, latencyNanosMax);
    }

    private <T> void attempt(Life life, Copy.Step<T> step, Copy.Outcome<T> outcome) {
        var draft = new Draft();
        T result = step.on(draft);
        if (!draft.effects.isEmpty() && isFull.getAsBoolean()) {
            trace.count("a write to cells is refused by a full disk");
            outcome.refused("the disk is full");
            return;
        }
        var change = new Change(state -> draft.effects.forEach(effect -> effect.accept(state)));
        change.effect.accept(now);
        underWay.add(change);
        writtenAtNanos = Math.max(writtenAtNanos, life.nowNanos() + latency());
        syncedAtNanos = Math.max(
                Math.max(syncedAtNanos, writtenAtNanos),
                writtenAtNanos + (isSynced ? latency() : chance.between(0, SYNC_NANOS_MAX)));
        outcome.applied(result);
        life.after(writtenAtNanos - life.nowNanos(), () -> {
            change.isWritten = true;
            if (!isSynced) outcome.durable(result);
        });
        int begun = generation;
        life.after(syncedAtNanos - life.nowNanos(), () -> {
            if (begun != generation) return;
            Change oldest = underWay.remove();
            oldest.effect.accept(synced);
            if (isSynced) outcome.durable(result);
        });
    }

    /// The cells of one attempt.
    private final class Draft implements Copy.Cells {
        final List<Consumer<State>> effects = new ArrayList<>();
        private final SortedMap<RowKey, Optional<Cell>> written = new TreeMap<>();
        private final List<RowKey> noted = new ArrayList<>();

        @Override
        public @Nullable Cell get(RowKey row) {
            Optional<Cell> own = written.get(row);
            return own == null ? now.rows.get(row) : own.orElse(null);
        }

        @Override
        public void put(RowKey row, Cell cell) {
            if (get(row) instanceof Latest lost
                    && cell instanceof Latest kept
                    && !kept.stamp().writer().node().equals(owner)
                    && lost.isDiscardedBy(kept)
                    && !noted.contains(row)) {
                throw new IllegalStateException("a value of " + row + " is thrown away without a note");
            }
            written.put(row, Optional.of(cell));
            effects.add(state -> state.rows.put(row, cell));
        }

        @Override
        public void remove(RowKey row) {
            written.put(row, Optional.empty());
            effects.add(state -> state.rows.remove(row));
        }

        @Override
        public SortedMap<RowKey, Cell> page(RowKey from, RowKey to, int rowsMax) {
            SortedMap<RowKey, Cell> all = new TreeMap<>(now.rows.subMap(from, to));
            written.subMap(from, to).forEach((row, cell) -> {
                if (cell.isPresent()) all.put(row, cell.get());
                else all.remove(row);
            });
            SortedMap<RowKey, Cell> page = new TreeMap<>();
            for (Map.Entry<RowKey, Cell> row : all.entrySet()) {
                if (page.size() == rowsMax) break;
                page.put(row.getKey(), row.getValue());
            }
            return page;
        }

        /// Large rows end a part early.
        @Override
        public Found part(RowKey from, RowKey to, int rowsMax) {
            return Copy.Cells.super.part(from, to, Math.min(rowsMax, PART_ROWS));
        }

        @Override
        public void note(Discard discard) {
            noted.add(discard.row());
            effects.add(state -> state.discards.add(discard));
        }

        @Override
        public void dropNote(RowKey row, Latest write) {
            effects.add(state -> state.discards.removeIf(
                    each -> each.row().equals(row) && each.lost().origin().equals(write.origin())));
        }

        @Override
        public Marks marks() {
            return now.marks;
        }

        @Override
        public void put(Marks marks) {
            effects.add(state -> state.marks = marks);
        }

        @Override
        public List<Copy.Hint> hints(NodeId node, RowKey row, int countMax) {
            List<Copy.Hint> some = new ArrayList<>();
            now.hints.tailMap(node).forEach((to, its) -> {
                SortedMap<RowKey, Long> rest = to.equals(node) ? its.tailMap(row) : its;
                for (Map.Entry<RowKey, Long> hint : rest.entrySet()) {
                    if (some.size() == countMax) break;
                    some.add(new Copy.Hint(to, hint.getKey(), hint.getValue()));
                }
            });
            return some;
        }

        @Override
        public void hint(NodeId node, RowKey row, long time) {
            effects.add(state ->
                    state.hints.computeIfAbsent(node, _ -> new TreeMap<>()).merge(row, time, Math::max));
        }

        @Override
        public void dropHint(NodeId node, RowKey row, long time) {
            effects.add(state -> state.hints
                    .computeIfAbsent(node, _ -> new TreeMap<>())
                    .computeIfPresent(row, (_, noted) -> noted <= time ? null : noted));
        }
    }
}
