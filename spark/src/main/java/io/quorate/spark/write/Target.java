package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.Request;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.store.StoredKind;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The keys that a job writes, and the abilities of their table.
///
/// @param hasTransactions false for a table without leaders
/// @param staging the start of the keys in which the job stages its rows
/// @param fence null unless the job is a batch of a `writeStream`
record Target(
        Options options,
        RowKind kind,
        boolean overwrites,
        boolean hasTransactions,
        String staging,
        @Nullable Fence fence)
        implements Serializable {
    /// Creates the table if it is missing.
    ///
    /// @param isWhole whether a new table gets a single partition, in which one transaction can replace all rows
    static void create(QuorateClient client, Options options, boolean isWhole) {
        String table = options.keys().table();
        if (table == null) return;
        String[] its = isWhole ? new String[] {"partition=one"} : new String[0];
        Outcome outcome = client.tables().createIfMissing(table, its);
        // No table can take keys that `default` has. Then the new rows join them there.
        if (!(outcome instanceof Outcome.Applied) && !Writes.describe(outcome).contains("default has keys")) {
            throw new IllegalStateException("cannot create " + options.keys() + ": " + Writes.describe(outcome));
        }
    }

    /// Looks at the tables that have the keys.
    ///
    /// @throws IllegalArgumentException if the write would change the kind of rows, or cannot be atomic
    static Target of(QuorateClient client, Options options, boolean overwrites) {
        boolean hasTransactions = options.keys().among(client.tables().list()).stream()
                .noneMatch(
                        name -> "quorum".equals(client.tables().describe(name).get("replication")));
        String name = options.keys().pattern() + (options.batch() == null ? "" : "\0" + options.batch());
        // Overwrites of the same keys share a name, so one that succeeds also deletes the chunks of killed ones.
        // Appends may run at once, and must not.
        UUID id = overwrites ? UUID.nameUUIDFromBytes(name.getBytes(UTF_8)) : UUID.randomUUID();
        if (!overwrites && options.atomic() != null) {
            throw new IllegalArgumentException("option 'atomic' is for overwrites only");
        }
        RowKind kind = options.row() == null ? StoredKind.of(client, options.keys()) : options.row();
        var target = new Target(options, kind, overwrites, hasTransactions, Names.STAGING + id, null);
        if (!hasTransactions) target.refuseIfAtomic("the table has no leaders, and so no transactions");
        if (!hasTransactions && target.merges()) {
            throw new IllegalArgumentException("cannot append to the JSON rows of " + options.keys()
                    + ": a table without leaders cannot change some members of a row and keep what its clients write"
                    + " meanwhile. With the option row=json (--row in batch sql) each row is replaced as a whole");
        }
        return target;
    }

    /// Ends an overwrite that cannot be one transaction, unless `atomic=false` allows that.
    void refuseIfAtomic(String why) {
        if (!overwrites || Boolean.FALSE.equals(options.atomic())) return;
        throw new IllegalArgumentException("cannot overwrite " + options.keys() + " atomically: " + why
                + ". Nothing was changed. With the option atomic=false (--non-atomic in batch sql) the rows are"
                + " replaced one by one, and readers see old and new rows until that has ended");
    }

    /// Whether the job sets members of JSON rows, and keeps their other members.
    boolean merges() {
        return kind == RowKind.JSON && !overwrites && options.row() == null;
    }

    /// Whether the options leave the TTLs of keys as they are.
    boolean keepsTtls() {
        return options.ttl() == null && options.ttlColumn() == null && !options.removesTtls();
    }

    /// @param replaces whether a key loses all that it held before
    Sink open(QuorateClient client, boolean replaces) {
        return open(client, replaces, key -> {});
    }

    /// @param onUnmet gets the key of each `SET` whose condition is not met
    Sink open(QuorateClient client, boolean replaces, Consumer<byte[]> onUnmet) {
        if (kind() == RowKind.STREAM) {
            return fence == null || replaces
                    ? new StreamSink(client, this, replaces)
                    : new FencedEntries(client, fence, options.ttl());
        }
        return fence == null
                ? new RowSink(new Writes(client, hasTransactions, onUnmet), kind(), replaces)
                : new FencedRows(client, fence, kind(), replaces, onUnmet);
    }

    Target behind(Fence its) {
        return new Target(options, kind, overwrites, hasTransactions, staging, its);
    }

    /// One attempt of a transaction on the keys. Its reply begins with those of the requests.
    Outcome transaction(QuorateClient client, List<Request> requests) {
        if (fence == null) return client.transaction(requests);
        var all = new ArrayList<>(requests);
        all.addAll(fence.note());
        return client.transaction(fence.lock(), all);
    }

    /// Deletes keys.
    ///
    /// @param keys passes each key to its argument
    void delete(QuorateClient client, Consumer<Consumer<byte[]>> keys) {
        if (fence != null) {
            var rows = new FencedRows(client, fence, kind(), true, key -> {});
            keys.accept(rows::delete);
            rows.finish();
            return;
        }
        try (var writes = new Writes(client, hasTransactions, key -> {})) {
            keys.accept(key -> writes.add(key, List.of(Request.of("DEL", key))));
            writes.finish();
        }
    }
}
