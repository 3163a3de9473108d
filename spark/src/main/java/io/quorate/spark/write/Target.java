package io.quorate.spark.write;

import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import java.io.Serializable;

/// The keys that a job writes, and the abilities of their table.
///
/// @param hasTransactions false for a table without leaders
record Target(Options options, boolean hasTransactions) implements Serializable {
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
    static Target of(QuorateClient client, Options options) {
        boolean hasTransactions = options.keys().among(client.tables().list()).stream()
                .noneMatch(
                        name -> "quorum".equals(client.tables().describe(name).get("replication")));
        return new Target(options, hasTransactions);
    }

    static RowKind kindOf(Options options) {
        return options.row() == null ? RowKind.HASH : options.row();
    }

    RowKind kind() {
        return kindOf(options);
    }

    /// @param replaces whether a key loses all that it held before
    Sink open(QuorateClient client, boolean replaces) {
        return kind() == RowKind.STREAM
                ? new StreamSink(client, replaces)
                : new RowSink(new Writes(client, hasTransactions), kind(), replaces);
    }
}
