package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadOptions;
import io.quorate.client.Row;
import io.quorate.client.Split;
import io.quorate.client.SplitReader;
import io.quorate.spark.store.Options;
import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Spelling;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Spells columns as the rows of a table spell their fields. Otherwise the column `NAME` would leave the field `name`
/// with its old value.
final class FieldNames {
    /// Rows that show the spelling.
    private static final int ROWS_MAX = 1_000;
    /// Keys of any table that the nodes look at to find these rows: a write must not cost a scan of other tables.
    private static final int KEYS_MAX = 50_000;
    /// Enough splits to keep that bound in a large store.
    private static final int SPLITS = 1_024;

    private FieldNames() {}

    /// The name of the field for each column.
    ///
    /// @param isScanned whether the job scans the table anyway, so that [#KEYS_MAX] does not hold
    /// @throws IllegalArgumentException if a column matches several fields
    static List<String> of(QuorateClient client, Options options, List<String> columns, boolean isScanned) {
        Set<String> found = new HashSet<>();
        try {
            find(client, options, columns, isScanned ? Long.MAX_VALUE : KEYS_MAX, found);
            return columns.stream().map(name -> Spelling.among(found, name)).toList();
        } catch (Misfit ambiguous) {
            throw new IllegalArgumentException(options.keys() + ": " + ambiguous.getMessage(), ambiguous);
        } catch (QuorateException refused) {
            if (!String.valueOf(refused.getMessage()).startsWith("NOPERM")) throw refused;
            return columns; // a user who may only write
        }
    }

    private static void find(
            QuorateClient client, Options options, List<String> columns, long keysMax, Set<String> found) {
        int rowCount = 0;
        long keyCount = 0;
        for (Split split : client.plan(options.keys().selection(client.tables().list()), SPLITS)
                .splits()) {
            if (split.keyCountEstimate() == 0) continue;
            try (SplitReader rows = client.open(split, ReadOptions.ALL.withPageKeys(ROWS_MAX))) {
                while (rows.hasNext()) {
                    namesOf(rows.next())
                            .filter(name -> columns.stream().anyMatch(name::equalsIgnoreCase))
                            .forEach(found::add);
                    if (++rowCount == ROWS_MAX || found.containsAll(columns)) return;
                }
            }
            keyCount += split.keyCountEstimate();
            if (keyCount >= keysMax) return;
        }
    }

    private static Stream<String> namesOf(Row row) {
        if (row instanceof Row.Hash hash) return texts(hash.fields().names());
        if (row instanceof Row.Entry entry) return texts(entry.fields().names());
        try {
            return row instanceof Row.Text text && Json.parse(text.value()) instanceof Json.Members object
                    ? object.members().keySet().stream()
                    : Stream.empty();
        } catch (Misfit notJson) {
            return Stream.empty();
        }
    }

    private static Stream<String> texts(byte[][] names) {
        return Stream.of(names).map(name -> new String(name, UTF_8));
    }
}
