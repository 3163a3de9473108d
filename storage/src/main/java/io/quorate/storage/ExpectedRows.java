package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Rows that other threads read for the next requests of pipelines. The shard takes their values from here, so RocksDB
/// looks each row up once.
///
/// A thread reads its share of the waiting rows in one call. So a short queue keeps the disk busy with all threads, and
/// a long one costs less processor time for each row.
///
/// A value is at least as new as the last change that was reported to the shard. For the shard's thread only.
final class ExpectedRows {
    /// Most rows that are kept or wait for a thread. Further ones would be read too late to help.
    static final int COUNT_MAX = 4_096;

    /// Longest value that is kept.
    static final int VALUE_BYTES_MAX = 1_024;

    /// Most rows of one call: RocksDB searches no more together.
    static final int TOGETHER_MAX = 32;

    private record Place(int run, RowKey key) {}

    /// The read of one row.
    private static final class Reading {
        final byte[] key;
        final CompletableFuture<byte[]> value = new CompletableFuture<>();

        /// Set before the database is asked.
        volatile boolean hasBegun;

        Reading(byte[] key) {
            this.key = key;
        }

        /// Ends without a value, unless it has ended. A read that waits for a thread is then not made.
        void giveUp() {
            value.complete(OrderedStore.NOT_RESIDENT);
        }
    }

    /// Oldest first.
    private final LinkedHashMap<Place, Reading> rows = new LinkedHashMap<>();

    private final BlockingQueue<Reading> waiting = new ArrayBlockingQueue<>(COUNT_MAX);

    /// Tasks that the threads have not begun yet.
    private final AtomicInteger taskCount = new AtomicInteger();

    private final Executor threads;
    private final int threadCount;
    private final UnaryOperator<List<byte[]>> read;

    /// @param threads has room for `threadCount` waiting tasks
    /// @param read blocks; gives for each key a value, [OrderedStore#ABSENT] or [OrderedStore#NOT_RESIDENT]
    ExpectedRows(Executor threads, int threadCount, UnaryOperator<List<byte[]>> read) {
        this.threads = threads;
        this.threadCount = threadCount;
        this.read = read;
    }

    /// Begins to read a row, unless the threads have too much to do.
    void expect(Run run, RowKey key) {
        var place = new Place(run.number(), key);
        if (key.bytes().length > VALUE_BYTES_MAX || rows.containsKey(place)) return;
        var reading = new Reading(run.keyOf(key));
        if (!waiting.offer(reading)) return; // the request fetches its row itself
        rows.put(place, reading);
        if (rows.size() > COUNT_MAX) rows.pollFirstEntry().getValue().giveUp();
        if (taskCount.get() == threadCount) return;
        taskCount.incrementAndGet();
        threads.execute(this::readWaiting);
    }

    /// Runs on one of the threads.
    private void readWaiting() {
        taskCount.decrementAndGet();
        List<Reading> share = new ArrayList<>();
        while (waiting.drainTo(share, Math.clamp(waiting.size() / threadCount, 1, TOGETHER_MAX)) > 0) {
            share.removeIf(reading -> reading.value.isDone());
            if (!share.isEmpty()) read(share);
            share.clear();
        }
    }

    private void read(List<Reading> share) {
        List<byte[]> keys = new ArrayList<>(share.size());
        for (Reading reading : share) {
            reading.hasBegun = true;
            keys.add(reading.key);
        }
        try {
            List<byte[]> values = read.apply(keys);
            for (int i = 0; i < share.size(); i++) share.get(i).value.complete(values.get(i));
        } catch (RuntimeException | Error bug) {
            for (Reading reading : share) reading.value.completeExceptionally(bug);
        }
    }

    /// Takes the value of a row that was read.
    ///
    /// @return as [OrderedStore#get], where [OrderedStore#NOT_RESIDENT] is a read under way; null if RocksDB must
    ///     be asked
    byte @Nullable [] get(Run run, RowKey key) {
        if (rows.isEmpty()) return null;
        var place = new Place(run.number(), key);
        Reading reading = rows.get(place);
        if (reading == null) return null;
        if (!reading.value.isDone()) return OrderedStore.NOT_RESIDENT;
        rows.remove(place);
        byte[] value = reading.value.join();
        return OrderedStore.isNotResident(value) ? null : value;
    }

    /// The read of a row, ended or not; null if there is none. Its value stays here for [#get].
    @Nullable
    CompletableFuture<byte[]> reading(Run run, RowKey key) {
        Reading reading = rows.get(new Place(run.number(), key));
        return reading == null ? null : reading.value;
    }

    /// Forgets the reads that have begun: rows have changed. The others will see the change.
    void changed() {
        for (Iterator<Reading> each = rows.values().iterator(); each.hasNext(); ) {
            Reading reading = each.next();
            if (!reading.hasBegun) continue;
            reading.giveUp();
            each.remove();
        }
    }
}
