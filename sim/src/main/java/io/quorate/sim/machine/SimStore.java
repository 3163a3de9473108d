package io.quorate.sim.machine;

import io.quorate.core.log.SnapshotId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A store of rows. A crash loses rows that are not flushed, and any read may find its row out of memory.
public final class SimStore implements OrderedStore {
    /// The rows and marks after a number of batches.
    private record State(
            SortedMap<Integer, NavigableMap<RowKey, byte[]>> rows, SortedMap<Integer, Applied> marks, long batchCount) {
        /// An independent copy.
        static State of(
                SortedMap<Integer, NavigableMap<RowKey, byte[]>> rows,
                SortedMap<Integer, Applied> marks,
                long batchCount) {
            SortedMap<Integer, NavigableMap<RowKey, byte[]>> copies = new TreeMap<>();
            rows.forEach((partition, its) -> copies.put(partition, new TreeMap<>(its)));
            return new State(copies, new TreeMap<>(marks), batchCount);
        }
    }

    /// Longest latency of a disk without faults.
    private static final long SOUND_LATENCY_NANOS_MAX = 20_000_000;

    private final Chance chance;
    private final Trace trace;
    private final Rules rules;
    private final Burials burials;
    private Life life;

    /// The state that a crash leaves.
    private State flushed = new State(new TreeMap<>(), new TreeMap<>(), 0);
    /// The rows that readers see, by partition.
    private SortedMap<Integer, NavigableMap<RowKey, byte[]>> rows = new TreeMap<>();

    private SortedMap<Integer, Applied> marks = new TreeMap<>();
    private long batchCount;

    private double coldness;
    private long latencyNanosMax;
    private long flushNanos;
    private boolean isFull;
    /// Time at which the last flush completes; flushes complete in order.
    private long flushedAtNanos;
    /// Probability that a fetch finds its rows unreadable.
    private double damage;
    /// True if the next batch or flush fails.
    private boolean failsNext;

    public SimStore(Life life, Chance chance, Trace trace, Rules rules) {
        this.life = life;
        this.chance = chance;
        this.trace = trace;
        this.rules = rules;
        burials = new Burials(trace);
        coldness = chance.oneOf(List.of(0.0, 0.1, 0.5));
        latencyNanosMax = chance.oneOf(List.of(100_000L, SOUND_LATENCY_NANOS_MAX, 300_000_000L));
        damage = chance.oneOf(List.of(0.0, 0.01));
    }

    /// The process has ended: rows that are not flushed are lost.
    public void crash() {
        burials.crash(rows);
        if (batchCount != flushed.batchCount()) trace.count("unflushed rows lost");
        State left = State.of(flushed.rows(), flushed.marks(), flushed.batchCount());
        rows = left.rows();
        marks = left.marks();
        batchCount = left.batchCount();
    }

    /// Copies the flushed rows.
    ///
    /// @return puts the copy in the place of all rows, while no process runs
    public Runnable copy() {
        State copy = State.of(flushed.rows(), flushed.marks(), flushed.batchCount());
        return () -> {
            flushed = copy;
            crash();
        };
    }

    public void attach(Life newLife) {
        life = newLife;
        flushedAtNanos = 0;
        failsNext = false;
    }

    /// Replaces the drawn latency, and has all rows in memory.
    public void answerWithin(long nanos) {
        coldness = 0;
        latencyNanosMax = nanos;
    }

    /// Makes each flush take so much longer.
    public void flushAfter(long nanos) {
        flushNanos = nanos;
    }

    /// Makes the next batch or flush fail.
    public void failNext() {
        failsNext = true;
    }

    /// True if the store has no fault: every row can be read soon, and there is room.
    public boolean isSound() {
        return latencyNanosMax <= SOUND_LATENCY_NANOS_MAX && damage == 0 && !failsNext && !isFull;
    }

    /// Ends all faults: every row can be read, there is room, and the disk is not slow any more.
    public void heal() {
        latencyNanosMax = Math.min(latencyNanosMax, SOUND_LATENCY_NANOS_MAX);
        damage = 0;
        failsNext = false;
        isFull = false;
    }

    /// The first partition whose mark does not count its keys, or its keys with a deadline, correctly; empty if there
    /// is none.
    public Optional<String> miscount() {
        return marks.entrySet().stream()
                .map(mark -> miscount(mark.getKey(), mark.getValue()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> miscount(int partition, Applied mark) {
        // A part of a rolling snapshot has the counts of the whole. They are checked once it is installed.
        if (partition < 0
                && mark.outline().length > 0
                && SnapshotId.decode(new ByteSource(mark.outline())).isRolling()) return Optional.empty();
        NavigableMap<RowKey, byte[]> rows = rows(partition);
        byte[] row = rows.get(DatabaseCounts.ROW);
        DatabaseCounts counted = row == null ? DatabaseCounts.NONE : DatabaseCounts.decode(row);
        var heads = heads(rows, 0);
        long keys = heads.size();
        long expiring = expiring(heads);
        for (int database = 0; partition >= 0 && database < RowKey.DATABASES_MAX; database++) {
            long timed = heads(rows, database).values().stream()
                    .filter(head -> Head.decode(head).fieldDeadlineMillis() != Head.NO_DEADLINE)
                    .count();
            if (timed == counted.timedHashCount(database)) continue;
            return Optional.of("the store has " + timed + " hashes with fields that expire in database " + database
                    + " of partition " + partition + ", but counts " + counted.timedHashCount(database));
        }
        // Without the row there are no other databases, and a partition without leaders has other rows there.
        for (int database = 1; row != null && database < RowKey.DATABASES_MAX; database++) {
            var others = heads(rows, database);
            boolean isRight = partition < 0 // a snapshot that is being received: the row with the counts comes early
                    || others.size() == counted.keyCount(database)
                            && expiring(others) == counted.expiringCount(database);
            if (!isRight) {
                return Optional.of("the store has " + others.size() + " keys in database " + database + " of partition "
                        + partition + ", " + expiring(others) + " of them expiring, but counts "
                        + counted.keyCount(database) + " and " + counted.expiringCount(database));
            }
            keys += others.size();
            expiring += expiring(others);
        }
        if (keys == mark.keyCount() && expiring == mark.expiringCount()) return Optional.empty();
        return Optional.of("the store has " + keys + " keys in partition " + partition + ", " + expiring
                + " of them expiring, and " + mark);
    }

    private static SortedMap<RowKey, byte[]> heads(NavigableMap<RowKey, byte[]> rows, int database) {
        int space = database * RowKey.SPACES_EACH + RowKey.HEAD_SPACE;
        return rows.subMap(RowKey.startOf(space), true, RowKey.startOf(space + 1), false);
    }

    private static long expiring(SortedMap<RowKey, byte[]> heads) {
        return heads.values().stream()
                .filter(head -> Head.decode(head).expires())
                .count();
    }

    /// The newest record whose effect survives a crash.
    public long flushedLsn(int partition) {
        return flushed.marks().getOrDefault(partition, Applied.NOTHING).lsn();
    }

    public void setFull(boolean full) {
        isFull = full;
    }

    @Override
    public SortedMap<Integer, Applied> applied() {
        if (rules.hold(Rule.REPLAY_FROM_APPLIED)) return Collections.unmodifiableSortedMap(marks);
        SortedMap<Integer, Applied> forgotten = new TreeMap<>();
        marks.forEach((partition, mark) ->
                forgotten.put(partition, new Applied(0, mark.keyCount(), mark.expiringCount(), mark.time())));
        return forgotten;
    }

    @Override
    public byte[] get(int partition, RowKey key) {
        if (chance.happens(coldness)) {
            trace.count("cold read");
            return NOT_RESIDENT;
        }
        return rows(partition).getOrDefault(key, ABSENT);
    }

    @Override
    public SortedMap<RowKey, byte[]> shown(int partition) {
        trace.count("an answer from a cache is checked against the rows");
        return rows(partition);
    }

    @Override
    public @Nullable Page look(int partition, Scan scan) {
        return chance.happens(coldness) ? null : page(partition, scan);
    }

    @Override
    public void fetch(int partition, RowKey key, Consumer<Fetched<byte[]>> then) {
        life.after(latency(), () -> {
            byte[] value = rows(partition).getOrDefault(key, ABSENT);
            life.after(latency(), () -> then.accept(read(value)));
        });
    }

    @Override
    public void fetch(int partition, Scan scan, Consumer<Fetched<Page>> then) {
        life.after(latency(), () -> {
            Page page = page(partition, scan);
            life.after(latency(), () -> then.accept(read(page)));
        });
    }

    private <T> Fetched<T> read(T found) {
        if (damage == 0 || !chance.happens(damage)) return new Fetched.Value<>(found);
        trace.count("unreadable rows");
        return new Fetched.Unreadable<>("simulated input/output error");
    }

    private Page page(int partition, Scan scan) {
        List<Page.Row> kept = new ArrayList<>();
        int looked = 0;
        for (Map.Entry<RowKey, byte[]> row :
                rows(partition).subMap(scan.from(), true, scan.to(), false).entrySet()) {
            if (looked++ == scan.rowCountMax()) return new Page(kept, Optional.of(row.getKey()));
            scan.keep(row.getKey().bytes(), row.getValue(), kept);
        }
        return new Page(kept, Optional.empty());
    }

    @Override
    public void apply(SortedMap<Integer, Batch> batches, Consumer<Outcome> then) {
        change(
                then,
                () -> batches.forEach((partition, batch) -> {
                    var its = rows.computeIfAbsent(partition, _ -> new TreeMap<>());
                    for (WriteSet writeSet : batch.writeSets().toList()) {
                        burials.writes(its, writeSet);
                        writeSet.changes().forEach(each -> change(its, each));
                    }
                    marks.put(partition, batch.mark());
                }));
    }

    @Override
    public void replace(int partition, int by, Applied mark, Consumer<Outcome> then) {
        change(then, () -> {
            NavigableMap<RowKey, byte[]> taken = rows.remove(by);
            rows.put(partition, taken == null ? new TreeMap<>() : taken);
            marks.remove(by);
            marks.put(partition, mark);
        });
    }

    @Override
    public void clear(int partition, Consumer<Outcome> then) {
        change(then, () -> {
            rows.remove(partition);
            marks.remove(partition);
        });
    }

    private void change(Consumer<Outcome> then, Runnable effect) {
        life.after(latency(), () -> {
            if (isFull && chance.oneIn(2)) {
                trace.count("batch refused by a full disk");
                then.accept(new Outcome.NoSpace("the simulated disk is full"));
                return;
            }
            if (fails(then)) return;
            effect.run();
            batchCount++;
            if (chance.oneIn(10)) keepLater(() -> {}); // a full memory is flushed without being asked
            life.after(latency(), () -> then.accept(new Outcome.Done()));
        });
    }

    /// The partitions that have rows or a mark.
    public SortedSet<Integer> partitions() {
        SortedSet<Integer> held = new TreeSet<>(marks.keySet());
        rows.forEach((partition, its) -> {
            if (!its.isEmpty()) held.add(partition);
        });
        return held;
    }

    /// The applied rows of a partition, unmodifiable.
    public NavigableMap<RowKey, byte[]> rows(int partition) {
        return Collections.unmodifiableNavigableMap(rows.getOrDefault(partition, Collections.emptyNavigableMap()));
    }

    @Override
    public void open(int partition, Consumer<View> then) {
        life.after(latency(), () -> {
            var seen = new Seen(new TreeMap<>(rows(partition)), marks.getOrDefault(partition, Applied.NOTHING));
            life.after(latency(), () -> then.accept(seen));
        });
    }

    /// A snapshot of a partition's rows.
    private final class Seen implements View {
        private final NavigableMap<RowKey, byte[]> rows;
        private final Applied applied;
        private boolean isClosed;

        Seen(NavigableMap<RowKey, byte[]> rows, Applied applied) {
            this.rows = rows;
            this.applied = applied;
        }

        @Override
        public Applied applied() {
            return applied;
        }

        @Override
        public void read(RowKey from, int bytesMax, Consumer<Fetched<Page>> then) {
            if (isClosed) throw new IllegalStateException("the view is closed");
            life.after(latency(), () -> {
                if (!isClosed) then.accept(SimStore.this.read(page(from, bytesMax)));
            });
        }

        private Page page(RowKey from, int bytesMax) {
            List<Page.Row> read = new ArrayList<>();
            long bytes = 0;
            for (Map.Entry<RowKey, byte[]> row : rows.tailMap(from, true).entrySet()) {
                if (bytes >= bytesMax) return new Page(read, Optional.of(row.getKey()));
                read.add(new Page.Row(row.getKey(), row.getValue(), row.getValue().length));
                bytes += row.getKey().bytes().length + row.getValue().length;
            }
            return new Page(read, Optional.empty());
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    /// Applies a change to some rows.
    public static void change(NavigableMap<RowKey, byte[]> rows, WriteSet.Change change) {
        switch (change) {
            case WriteSet.Change.Put put -> rows.put(put.key(), put.value());
            case WriteSet.Change.Delete delete -> rows.remove(delete.key());
            case WriteSet.Change.DeleteRange range ->
                rows.subMap(range.from(), true, range.to(), false).clear();
        }
    }

    @Override
    public void flush(Consumer<Outcome> then) {
        life.after(latency(), () -> {
            if (isFull && chance.oneIn(2)) {
                trace.count("flush refused by a full disk");
                then.accept(new Outcome.NoSpace("the simulated disk is full"));
                return;
            }
            if (fails(then)) return;
            keepLater(() -> then.accept(new Outcome.Done()));
        });
    }

    private boolean fails(Consumer<Outcome> then) {
        if (!failsNext) return false;
        failsNext = false;
        trace.count("the store fails");
        then.accept(new Outcome.Failed("simulated input/output error"));
        return true;
    }

    /// Flushes the current state; later batches are not part of it.
    private void keepLater(Runnable then) {
        State now = State.of(rows, marks, batchCount);
        flushedAtNanos = Math.max(flushedAtNanos + 1, life.nowNanos() + latency() + flushNanos);
        life.after(flushedAtNanos - life.nowNanos(), () -> {
            if (now.batchCount() < batchCount) trace.count("flushed less than is applied");
            if (now.batchCount() > flushed.batchCount()) flushed = now;
            then.run();
        });
    }

    private long latency() {
        return chance.between(5_000, latencyNanosMax);
    }
}
