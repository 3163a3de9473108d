package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Rows that other threads read for the next requests of pipelines. The shard takes their values from here, so RocksDB
/// looks each row up once.
///
/// A value is at least as new as the last change that was reported to the shard. For the shard's thread only.
final class ExpectedRows {
    /// Most rows that are kept or wait for a thread. Further ones would be read too late to help.
    static final int COUNT_MAX = 4_096;

    /// Longest value that is kept.
    static final int VALUE_BYTES_MAX = 1_024;

    private record Place(int run, RowKey key) {}

    /// Oldest first.
    private final LinkedHashMap<Place, CompletableFuture<byte[]>> rows = new LinkedHashMap<>();

    private final Executor threads;
    private final BiFunction<Run, RowKey, byte[]> read;

    /// @param threads refuses a task if too many wait
    /// @param read blocks; gives a value, [OrderedStore#ABSENT] or [OrderedStore#NOT_RESIDENT]
    ExpectedRows(Executor threads, BiFunction<Run, RowKey, byte[]> read) {
        this.threads = threads;
        this.read = read;
    }

    /// Begins to read a row, unless the threads have too much to do.
    void expect(Run run, RowKey key) {
        var place = new Place(run.number(), key);
        if (key.bytes().length > VALUE_BYTES_MAX || rows.containsKey(place)) return;
        try {
            rows.put(place, CompletableFuture.supplyAsync(() -> read.apply(run, key), threads));
        } catch (RejectedExecutionException _) {
            return; // the request fetches its row itself
        }
        if (rows.size() > COUNT_MAX) giveUp(rows.pollFirstEntry().getValue());
    }

    /// Takes the value of a row that was read.
    ///
    /// @return as [OrderedStore#get], where [OrderedStore#NOT_RESIDENT] is a read under way; null if RocksDB must
    ///     be asked
    byte @Nullable [] get(Run run, RowKey key) {
        if (rows.isEmpty()) return null;
        var place = new Place(run.number(), key);
        CompletableFuture<byte[]> reading = rows.get(place);
        if (reading == null) return null;
        if (!reading.isDone()) return OrderedStore.NOT_RESIDENT;
        rows.remove(place);
        byte[] value = reading.join();
        return OrderedStore.isNotResident(value) ? null : value;
    }

    /// The read of a row, ended or not; null if there is none. Its value stays here for [#get].
    @Nullable
    CompletableFuture<byte[]> reading(Run run, RowKey key) {
        return rows.get(new Place(run.number(), key));
    }

    /// Forgets all reads: rows have changed.
    void clear() {
        rows.values().forEach(ExpectedRows::giveUp);
        rows.clear();
    }

    /// Ends a read without a value, unless it has ended. One that waits for a thread is then not made.
    private static void giveUp(CompletableFuture<byte[]> reading) {
        reading.complete(OrderedStore.NOT_RESIDENT);
    }
}
