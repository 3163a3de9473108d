package io.quorate.spark.write;

import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.spark.store.Keys;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import java.io.Serializable;
import java.util.List;

/// The keys that a job writes, and the abilities of their table.
///
/// @param hasTransactions false for a table without leaders
record Target(Options options, boolean hasTransactions) implements Serializable {
    /// Looks at the table, and creates it if it is missing.
    static Target prepare(QuorateClient client, Options options) {
        Keys keys = options.keys();
        String table = keys.table();
        List<String> tables = client.tables().list();
        if (table != null && !tables.contains(table)) {
            Outcome outcome = Writes.repeat(() -> client.tables().create(table));
            tables = client.tables().list();
            // No table can take keys that `default` has. Then the new rows join them there.
            if (!tables.contains(table) && !Writes.describe(outcome).contains("default has keys")) {
                throw new IllegalStateException("cannot create " + keys + ": " + Writes.describe(outcome));
            }
        }
        boolean hasTransactions = keys.among(tables).stream()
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
