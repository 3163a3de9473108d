package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.BulkWriter;
import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadPlan;
import io.quorate.client.Request;
import io.quorate.client.Row;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.store.StoredKind;
import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.write.Staging.Staged;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The end of an overwrite, on the driver: replaces the old rows by the staged ones, which take over their TTLs.
///
/// One transaction does that. With `atomic=false`, rows that do not fit into one are written first, and the other keys
/// are deleted afterwards. So a key of both states is never absent, wherever the driver is killed.
final class Replacement {
    /// Bounds of the one transaction: rows that are written or deleted, and their bytes. A node with the smallest heap
    /// takes so much, and other clients wait for it.
    private static final long ATOMIC_ROWS_MAX = 50_000;

    private static final long ATOMIC_BYTES_MAX = 8 << 20;
    private static final int TRIAL_KEYS = 16;
    /// New keys that are in memory at once: some 20 MB.
    private static final long BUCKET_KEYS = 200_000;
    /// Each bucket has four open files. Beyond 40 million keys the buckets grow.
    private static final long BUCKETS_MAX = 200;

    private static final byte[] NO_VALUE = {};

    private final QuorateClient client;
    private final TaskWriter.Factory job;
    private final Target target;
    private final Options options;
    private final List<Staged> tasks;
    private final long rowCount;
    private final int bucketCount;
    /// The key that [#isNext] saw last.
    private byte[] lastKey = {};

    Replacement(QuorateClient client, TaskWriter.Factory job, List<Staged> tasks) {
        this.client = client;
        this.job = job;
        target = job.target();
        options = target.options();
        this.tasks = tasks;
        rowCount = tasks.stream().mapToLong(Staged::rowCount).sum();
        bucketCount = (int) Math.min(1 + rowCount / BUCKET_KEYS, BUCKETS_MAX);
    }

    /// Lists the keys with TTLs that a job is about to read. They may have expired when it writes them.
    static KeyFiles listExpiring(QuorateClient client, TaskWriter.Factory job, ReadPlan plan) {
        var expiring = new KeyFiles(1);
        try {
            Deadlines.list(client, job, plan, (row, deadlines) -> {
                if (!deadlines.trimmed().isEmpty())
                    expiring.add(row.key(), deadlines.trimmed().bytes());
            });
            return expiring;
        } catch (RuntimeException failed) {
            expiring.close();
            throw failed;
        }
    }

    /// @throws IllegalArgumentException if an overwrite of this size has to be atomic, and cannot
    static void checkSize(Target target, long rowCount, long byteCount) {
        if (isSmall(rowCount, byteCount)) return;
        target.refuseIfAtomic("it writes or deletes more than "
                + (rowCount > ATOMIC_ROWS_MAX ? ATOMIC_ROWS_MAX + " rows" : (ATOMIC_BYTES_MAX >> 20) + " MiB"));
    }

    /// @param expiring the result of [#listExpiring]; null if the job reads none of its keys
    void run(@Nullable KeyFiles expiring) {
        long stagedBytes = tasks.stream().mapToLong(Staged::byteCount).sum();
        checkSize(target, rowCount, stagedBytes);
        Target.create(client, options, isSmall(rowCount, stagedBytes));
        try (var rows = new KeyFiles(1);
                var stale = new KeyFiles(1)) {
            compare(expiring, rows, stale);
            long allRows = rowCount + stale.keyCount();
            long allBytes = stagedBytes + stale.byteCount();
            checkSize(target, allRows, allBytes);
            if (!(isSmall(allRows, allBytes) && target.hasTransactions() && replaceAtOnce(rows, stale))) {
                replaceKeyByKey(rows, stale);
            }
        }
        Staging.clear(client, target);
    }

    private static boolean isSmall(long rowCount, long byteCount) {
        return rowCount <= ATOMIC_ROWS_MAX && byteCount <= ATOMIC_BYTES_MAX;
    }

    /// Compares the new rows with the old keys, a bucket at a time. Changes nothing in the store.
    ///
    /// @param rows gets each new row, with the deadlines that it keeps in place of a key
    /// @param stale gets the old keys that have no new row
    /// @throws IllegalArgumentException if the overwrite would destroy what is not its own
    private void compare(@Nullable KeyFiles expiring, KeyFiles rows, KeyFiles stale) {
        try (var fresh = new KeyFiles(bucketCount);
                var earlier = new KeyFiles(bucketCount);
                var old = new KeyFiles(bucketCount);
                var others = new KeyFiles(bucketCount)) {
            for (Staged task : tasks)
                Staging.read(client, target, task, row -> fresh.add(row.key(), Staging.pack(row)));
            if (expiring != null) expiring.read(0, earlier::add);
            listOld(old, others);
            var deletedWithTtl = new AtomicReference<byte @Nullable []>();
            boolean addsKeys = false;
            for (int bucket = 0; bucket < bucketCount; bucket++) {
                var keys = new HashSet<String>();
                fresh.read(bucket, (key, row) -> keys.add(text(key)));
                if (target.kind() == RowKind.STREAM) refuseGroups(keys);
                var kept = new HashMap<String, Deadlines>();
                var added = new HashSet<>(keys);
                var dropped = new HashSet<String>();
                earlier.read(bucket, (key, its) -> {
                    if (added.remove(text(key))) kept.put(text(key), Deadlines.of(its));
                    else dropped.add(text(key));
                });
                old.read(bucket, (key, its) -> {
                    if (!keys.contains(text(key))) {
                        stale.add(key, NO_VALUE);
                        if (dropped.contains(text(key))) deletedWithTtl.set(key);
                        return;
                    }
                    added.remove(text(key));
                    Deadlines before = kept.remove(text(key));
                    Deadlines now = (before == null
                                    ? Deadlines.of(its)
                                    : Deadlines.of(its).over(before))
                            .trimmed();
                    if (!now.isEmpty()) kept.put(text(key), now);
                });
                addsKeys |= !added.isEmpty();
                others.read(bucket, (key, its) -> {
                    if (!keys.contains(text(key))) return;
                    if (its.length == 0) {
                        throw new IllegalArgumentException(
                                "key " + Misfit.quote(key) + " belongs to another batch than " + options.batch()
                                        + ", which would lose its row; make the batch a part of the key");
                    }
                    kept.put(text(key), Deadlines.of(its));
                });
                fresh.read(bucket, (key, row) -> {
                    Deadlines its = kept.get(text(key));
                    rows.add(its == null ? NO_VALUE : its.bytes(), row);
                });
            }
            byte[] deleted = deletedWithTtl.get();
            if (deleted != null && addsKeys && target.keepsTtls()) throw lossOfTtl(deleted);
        }
    }

    /// The refusal for a job that may have given a row with a TTL another id. A TTL belongs to the key.
    private IllegalArgumentException lossOfTtl(byte[] key) {
        return new IllegalArgumentException("key " + Misfit.quote(key) + " has a TTL, and the overwrite deletes it and"
                + " adds other keys, so its row may lose that TTL under a new id. Nothing was changed. Carry the TTLs"
                + " with the option ttl-column on both the read and the write, or set them with ttl, or remove them"
                + " with ttl=none (in batch sql: --option ttl-column=NAME with --ttl-column NAME, or --ttl)");
    }

    /// Lists the keys with their deadlines.
    ///
    /// @param old gets the keys that the job replaces or deletes
    /// @param others gets the keys outside the job's batch; without a value if they belong to another batch
    private void listOld(KeyFiles old, KeyFiles others) {
        String batch = options.batch();
        ReadPlan plan = client.plan(options.keys().selection(client.tables().list()), 1);
        Deadlines.list(client, job, plan, (row, deadlines) -> {
            String its = batch == null ? null : batchOf(row);
            if (batch != null && !batch.equals(its)) {
                others.add(row.key(), its == null ? deadlines.bytes() : NO_VALUE);
                return;
            }
            if (options.row() == null) StoredKind.check(row, target.kind());
            old.add(row.key(), deadlines.bytes());
        });
    }

    /// The groups of a stream refer to its entries, and would be deleted with them.
    private void refuseGroups(Set<String> streams) {
        var grouped = new ArrayList<byte[]>();
        var failed = new ArrayList<byte[]>();
        try (BulkWriter pipeline = client.bulkWriter()) {
            for (String stream : streams) {
                byte[] key = stream.getBytes(ISO_8859_1);
                // A refusal for good means that the key is no stream.
                pipeline.add(Request.of("XINFO", "GROUPS", key), outcome -> {
                    if (outcome instanceof Outcome.Applied applied
                            && !applied.reply().list().isEmpty()) grouped.add(key);
                    else if (outcome.mayPass()) failed.add(key);
                });
            }
        }
        for (byte[] key : failed) {
            if (client.read("EXISTS", key).number() > 0
                    && !client.read("XINFO", "GROUPS", key).list().isEmpty()) grouped.add(key);
        }
        if (grouped.isEmpty()) return;
        throw new IllegalArgumentException(
                "key " + Misfit.quote(grouped.get(0))
                        + ": an overwrite would delete the stream's consumer groups; append, or remove them with XGROUP DESTROY");
    }

    /// @return false if the keys cannot share a transaction; nothing was written then
    private boolean replaceAtOnce(KeyFiles rows, KeyFiles stale) {
        var keys = new ArrayList<byte[]>();
        var requests = new ArrayList<Request>();
        forEach(rows, change -> {
            boolean isFirstOfKey = isNext(change.key());
            if (isFirstOfKey) keys.add(change.key());
            requests.addAll(change.requests(target.kind(), isFirstOfKey));
        });
        stale.read(0, (key, none) -> {
            keys.add(key);
            requests.add(Request.of("DEL", key));
        });
        if (keys.isEmpty()) return true;
        // A few keys nearly always show that the transaction would be refused.
        List<Request> trial = keys.stream()
                .limit(TRIAL_KEYS)
                .map(key -> Request.of("EXISTS", key))
                .toList();
        return transaction(trial) && transaction(requests);
    }

    private boolean transaction(List<Request> requests) {
        Outcome outcome = Writes.ofAll(client.repeat(() -> target.transaction(client, requests)));
        if (outcome instanceof Outcome.Applied) return true;
        // Keys that lie apart have refused an earlier, uncertain attempt as well.
        if (Writes.describe(outcome).contains("CROSSSLOT")) {
            target.refuseIfAtomic(Writes.describe(outcome));
            return false;
        }
        throw new IllegalStateException("cannot overwrite " + options.keys() + ": " + Writes.describe(outcome));
    }

    private void replaceKeyByKey(KeyFiles rows, KeyFiles stale) {
        try (Sink sink = target.open(client, true)) {
            forEach(rows, sink::add);
            sink.finish();
        }
        target.delete(client, each -> stale.read(0, (key, none) -> each.accept(key)));
    }

    private void forEach(KeyFiles rows, Consumer<Change> then) {
        lastKey = new byte[0];
        rows.read(
                0,
                (kept, row) -> Staging.unpack(
                        row,
                        change -> then.accept(
                                kept.length == 0 ? change : Deadlines.of(kept).applyTo(change, job.fields()))));
    }

    private static String text(byte[] key) {
        return new String(key, ISO_8859_1);
    }

    /// Whether a key differs from the one before it. The entries of a stream follow each other.
    private boolean isNext(byte[] key) {
        boolean differs = !Arrays.equals(key, lastKey);
        lastKey = key;
        return differs;
    }

    private static @Nullable String batchOf(Row row) {
        if (row instanceof Row.Hash hash) {
            byte[] batch = hash.fields().get(Names.BATCH);
            return batch == null ? null : new String(batch, UTF_8);
        }
        try {
            return row instanceof Row.Text text
                            && Json.parse(text.value()) instanceof Json.Members object
                            && object.members().get(Names.BATCH) instanceof Json.Text batch
                    ? batch.text()
                    : null;
        } catch (Misfit notJson) {
            return null; // no batch has written it
        }
    }
}
