package io.quorate.spark.write;

import io.quorate.client.BulkWriter;
import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.Reply;
import io.quorate.client.Request;
import io.quorate.spark.value.Misfit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Sends writes that are harmless if applied twice, and repeats them until they are applied. A repeated write overtakes
/// none that matters, because no two have the same key.
final class Writes implements AutoCloseable {
    /// Longer than a failover or a restart of a node takes.
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofMillis(250);

    /// The commands for one key, and the last outcome that was not *applied*.
    private record Failed(byte[] key, List<Request> requests, Outcome outcome) {}

    private final BulkWriter writer;
    private final boolean hasTransactions;
    private final Consumer<byte[]> onUnmet;
    private List<Failed> failed = new ArrayList<>();

    /// @param hasTransactions false for a table without leaders
    /// @param onUnmet gets the key of each `SET` whose condition is not met
    Writes(QuorateClient client, boolean hasTransactions, Consumer<byte[]> onUnmet) {
        this.onUnmet = onUnmet;
        writer = client.bulkWriter();
        this.hasTransactions = hasTransactions;
    }

    /// Sends the commands for one key, as a transaction if there are several.
    ///
    /// @throws IllegalStateException with its key, if an earlier write has failed for good
    void add(byte[] key, List<Request> requests) {
        send(key, requests);
        if (!failed.isEmpty()) finish();
    }

    /// Returns when all writes are applied.
    ///
    /// @throws IllegalStateException with its key, if a write has failed for good
    void finish() {
        writer.flush();
        long start = System.nanoTime();
        while (!failed.isEmpty()) {
            List<Failed> again = failed;
            failed = new ArrayList<>();
            for (Failed write : again) if (!write.outcome().mayPass()) throw failure(write.key(), write.outcome());
            if (!pause(start)) {
                Failed first = again.get(0);
                throw new IllegalStateException(
                        failure(first.key(), first.outcome()).getMessage() + " (repeated for "
                                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s)");
            }
            for (Failed write : again) send(write.key(), write.requests());
            writer.flush();
        }
    }

    @Override
    public void close() {
        writer.abort();
    }

    static IllegalStateException failure(byte[] key, Outcome outcome) {
        return new IllegalStateException("key " + Misfit.quote(key) + ": " + describe(outcome));
    }

    static String describe(Outcome outcome) {
        if (outcome instanceof Outcome.NotApplied refused) return "not applied: " + refused.reason();
        return outcome instanceof Outcome.Uncertain uncertain ? "uncertain: " + uncertain.reason() : "applied";
    }

    /// The outcome of a transaction, which is *not applied* if one of its commands has failed.
    static Outcome ofAll(Outcome transaction) {
        if (!(transaction instanceof Outcome.Applied applied)) return transaction;
        for (Reply reply : applied.reply().list()) {
            if (reply.error().isPresent())
                return new Outcome.NotApplied(reply.error().get(), false);
        }
        return transaction;
    }

    private void send(byte[] key, List<Request> requests) {
        if (isTransaction(requests)) {
            writer.addTransaction(requests, outcome -> note(key, requests, ofAll(outcome)));
        } else {
            for (Request request : requests) writer.add(request, outcome -> note(key, requests, outcome));
        }
    }

    private boolean isTransaction(List<Request> requests) {
        return requests.size() > 1 && hasTransactions;
    }

    private void note(byte[] key, List<Request> requests, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            Reply first = isTransaction(requests) ? applied.reply().list().get(0) : applied.reply();
            if (first.isNil()) onUnmet.accept(key);
            return;
        }
        // All commands of a key are repeated once, however many of them have failed.
        if (failed.isEmpty() || !failed.get(failed.size() - 1).requests().equals(requests)) {
            failed.add(new Failed(key, requests, outcome));
        }
    }

    /// Waits before the next attempt; false if the patience is used up.
    private static boolean pause(long startNanos) {
        if (System.nanoTime() - startNanos > PATIENCE.toNanos()) return false;
        try {
            Thread.sleep(PAUSE.toMillis());
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
