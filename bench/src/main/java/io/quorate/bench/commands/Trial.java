package io.quorate.bench.commands;

import io.quorate.bench.commands.Originals.Original;
import io.quorate.bench.commands.Row.Keys;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Batches;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// One row on one store. A window is a batch of as many requests as the store answers in about the window's time, so a
/// slow command has fewer requests in flight than the connections could hold. Making copies is not timed.
final class Trial implements AutoCloseable {
    static final int CONNECTIONS = 20;
    static final int PIPELINE = 16;

    /// Most that a batch exceeds the one before it, whose time may have been too short to tell much.
    private static final int GROWTH_MAX = 16;

    /// Requests that share a batch even if their copies take longer than a window. A single one would only time a sync,
    /// beside a store with quick copies whose requests share theirs.
    private static final int SHARING_MIN = 4;

    /// The JVM optimizes a method after some 15,000 calls, and later if its compiler is busy.
    private static final int WARM_UP_REQUESTS = 40_000;
    private static final long WARM_UP_NANOS_MAX = 500_000_000;

    private final Row row;
    private final Originals store;
    private final List<ServerProcess> resting;
    private final Batches timed;

    /// Null unless the row needs fresh copies.
    private final @Nullable Batches copies;

    /// Null if the row has no copies of its own.
    private final @Nullable Batches removal;

    /// The number of requests in the next batch.
    private long count = 1;

    /// True if `count` follows from the time of a batch, and not only from [#GROWTH_MAX].
    private boolean isCountKnown;

    /// The number of the next request.
    private long next;

    /// Requests since the last refill.
    private long uses;

    /// @param resting the servers that must have finished with a large copy before it is used
    Trial(Row row, Originals store, List<ServerProcess> resting) throws IOException {
        this(row, store, resting, CONNECTIONS);
    }

    Trial(Row row, Originals store, List<ServerProcess> resting, int connections) throws IOException {
        this.row = row;
        this.resting = resting;
        this.store = store;
        // Each row begins elsewhere on a shared copy, or it would write what an earlier row has left there.
        next = row.keys() == Keys.SHARED ? Integer.toUnsignedLong(row.name().hashCode()) : 0;
        for (Original original : row.originals()) store.write(original);
        if (row.keys() == Keys.SHARED || row.keys() == Keys.REFILLED) copy();
        // A buffer for pipelines of large strings would take hundreds of megabytes.
        timed = new Batches(store.servers(), row.requests(), connections, row.isBulky() ? 1 : PIPELINE);
        copies = row.keys() == Keys.FRESH
                ? new Batches(store.servers(), row.preparations(), connections, PIPELINE)
                : null;
        removal = row.keys() == Keys.FRESH || row.keys() == Keys.REFILLED
                ? new Batches(store.servers(), List.of(row.removal()), copies == null ? 1 : connections, PIPELINE)
                : null;
    }

    /// A shared copy that exists is kept.
    private void copy() throws IOException {
        try (RespClient client = store.client()) {
            for (Row.Key key : row.keyList()) {
                if (row.keys() == Keys.REFILLED) client.call("DEL", key.name());
                if (key.original().isPresent())
                    client.call("COPY", key.original().get().key(), key.name());
            }
        }
        uses = 0;
    }

    /// The most requests that one refilled copy serves.
    private int usesMax() {
        return row.size() / 2 / Row.COUNT;
    }

    /// The most requests of a batch. A refilled copy lasts for three windows and the smaller batches before them.
    private long countMax() {
        if (row.keys() == Keys.REFILLED) return Math.max(1, usesMax() / 4);
        return row.keys() == Keys.FRESH && row.size() > Originals.SMALL
                ? (long) CONNECTIONS * PIPELINE
                : Long.MAX_VALUE;
    }

    /// Sends enough requests for a store to cache the row's data, and to compile its code. A slow row sends fewer.
    void warmUp(Duration window) throws IOException {
        long began = System.nanoTime();
        boolean isCostly = row.size() > Originals.SMALL && row.keys() == Keys.FRESH;
        for (long sent = 0; !isCostly && sent < WARM_UP_REQUESTS && System.nanoTime() - began < WARM_UP_NANOS_MAX; ) {
            sent += count;
            step(window);
        }
    }

    /// Measures one window. Batches whose size was far from fitting it are only a warm-up.
    Sample window(Duration length) throws IOException {
        while (true) {
            long requests = count;
            boolean wasKnown = isCountKnown;
            Duration time = step(length);
            if (wasKnown && count <= 2 * requests)
                return Sample.of(requests / Sample.seconds(time), Double.NaN, errors());
        }
    }

    /// Sends one batch, fits the next one to a window, and returns the time of the requests.
    Duration step(Duration window) throws IOException {
        if (row.keys() == Keys.REFILLED && uses + count > usesMax()) {
            copy();
            rest();
        }
        long began = System.nanoTime();
        if (copies != null) copies.run(next, count);
        if (copies != null && row.size() > Originals.SMALL) began += rest();
        Duration time = timed.run(next, count);
        if (copies != null && removal != null) removal.run(next, count);
        long least = Math.clamp(count * window.toNanos() / time.toNanos(), 1, SHARING_MIN);
        long fitting = Math.clamp(
                count * window.toNanos() / (System.nanoTime() - began), Math.min(least, countMax()), countMax());
        uses += count;
        // Fresh copies get new names, because Kvrocks revives the elements of a deleted copy in its successor. Each of
        // their batches begins at the same element, so that all stores remove ranges of the same length.
        next += copies == null ? count : Math.ceilDiv(count, row.size()) * row.size();
        isCountKnown = fitting <= count * GROWTH_MAX;
        count = Math.min(fitting, count * GROWTH_MAX);
        return time;
    }

    /// Waits until a copy is written, and the one before it is deleted: both go on in the background.
    ///
    /// @return the nanoseconds that it took
    private long rest() throws IOException {
        long began = System.nanoTime();
        Calm.awaitBriefly(resting);
        return System.nanoTime() - began;
    }

    /// The wrong replies so far, with their counts.
    SortedMap<String, Long> errors() {
        SortedMap<String, Long> errors = timed.errors();
        if (copies != null) errors.putAll(copies.errors());
        return errors;
    }

    /// Deletes a refilled copy.
    @Override
    public void close() throws IOException {
        timed.close();
        if (copies != null) copies.close();
        if (removal == null) return;
        try (Batches last = removal) {
            if (copies == null) last.run(0, 1);
        }
    }
}
