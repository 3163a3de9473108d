package io.quorate.jobs.query;

import io.quorate.client.QuorateClient;
import io.quorate.client.ReadOptions;
import io.quorate.client.Row;
import io.quorate.client.Selection;
import io.quorate.client.Split;
import io.quorate.client.SplitReader;
import io.quorate.jobs.run.Refusal;
import io.quorate.spark.store.Keys;
import io.quorate.spark.store.RowKind;
import java.nio.charset.StandardCharsets;
/// Finds the kind of rows that an overwrite has to write, so that the readers of a table go on working.

final class StoredRows {
    private StoredRows() {}

    /// The kind of the table's first row; hashes for an empty table.
    ///
    /// @throws Refusal if that key is neither a hash nor an object of JSON
    static RowKind kindOf(QuorateClient client, String table) {
        Selection selection = client.tables().list().contains(table)
                ? Selection.table(table)
                : Selection.keys(Selection.literal(table + ":") + "*");
        for (Split split : client.plan(selection, 1).splits()) {
            try (SplitReader rows = client.open(split, ReadOptions.ALL)) {
                while (rows.hasNext()) {
                    Row row = rows.next();
                    if (Keys.isStaging(row.key())) continue;
                    if (row instanceof Row.Hash) return RowKind.HASH;
                    if (row instanceof Row.Text text
                            && new String(text.value(), StandardCharsets.UTF_8)
                                    .stripLeading()
                                    .startsWith("{")) return RowKind.JSON;
                    throw new Refusal(
                            "table " + table
                                    + " has keys that are neither hashes nor JSON: to replace them, add --row hash or --row json");
                }
            }
        }
        return RowKind.HASH;
    }
}
