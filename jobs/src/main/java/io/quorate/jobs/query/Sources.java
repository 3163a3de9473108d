package io.quorate.jobs.query;

import io.quorate.client.QuorateClient;
import io.quorate.client.Selection;
import io.quorate.jobs.files.DataFiles;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import io.quorate.spark.value.Day;
import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.StructType;

/// The inputs of a run, by name: `orders` is a table, or else a key; `cart:*` is a pattern of keys; and a name with a
/// dot or a slash is a file or a folder, unless a colon comes first and there is no such file.
public final class Sources {
    private final Run run;
    private final SourceOptions options;
    private final DataFiles files;
    /// The schemas of the tables and patterns that were opened, by name.
    private final Map<String, StructType> schemas = new LinkedHashMap<>();
    /// The names that are no table, but a key.
    private final Set<String> singleKeys = new HashSet<>();
    /// Options of the connector that the user's replace.
    private final Map<String, String> defaults = new LinkedHashMap<>();

    public Sources(Run run, SourceOptions options) {
        this.run = run;
        this.options = options;
        files = new DataFiles(run, options.files);
    }

    /// @throws Refusal if there is no such input
    public Dataset<Row> open(String name) throws IOException {
        if (isFile(name)) return files.table(name);
        boolean isPattern = isPattern(name);
        try (QuorateClient client = options.store.connect()) {
            List<String> tables = client.tables().list();
            if (!isPattern
                    && !tables.contains(name)
                    && client.read("EXISTS", name).number() > 0) singleKeys.add(name);
            if (!isPattern && !tables.contains(name) && !singleKeys.contains(name)) {
                throw new Refusal(
                        "there is no table '" + name + "' and no such key; the tables are " + String.join(", ", tables)
                                + " (keys outside a table are '" + name + ":*', a file is './" + name + "')");
            }
        }
        Dataset<Row> rows = reader(name).load();
        schemas.put(name, rows.schema());
        return rows;
    }

    /// Infers the schemas of tables from their first rows, unless the user names a number.
    void sample(int rowCount) {
        defaults.put("sample-rows", Integer.toString(rowCount));
    }

    private DataFrameReader reader(String name) {
        DataFrameReader reader = run.spark()
                .read()
                .format("quorate")
                .options(options.store.forConnector())
                .options(defaults);
        if (singleKeys.contains(name)) reader = reader.option("keys", Selection.literal(name));
        else reader = reader.option(isPattern(name) ? "keys" : "table", name);
        if (options.completeUpTo != null) reader = reader.option("complete-up-to", options.completeUpTo);
        Day.Order dateOrder = options.files.choices().dateOrder();
        if (dateOrder != null) reader = reader.option("date-order", dateOrder.name());
        return reader.options(options.reading);
    }

    /// Refuses options for which none of the inputs had a use.
    public void refuseUnusedOptions() {
        files.refuseUnusedOptions(!schemas.isEmpty());
        if (schemas.isEmpty() && (options.completeUpTo != null || !options.reading.isEmpty())) {
            throw new Refusal("--complete-up-to and --option need a table as input");
        }
    }

    private static boolean isFile(String name) {
        if (isPattern(name) || !name.contains(".") && !name.contains("/")) return false;
        // A key may have a dot behind its colon, as in scores:v1.2.
        return !name.matches("[^./]*:(?!/).*") || new File(name).exists();
    }

    private static boolean isPattern(String name) {
        return name.matches(".*[*?\\[].*") && name.matches("[^./]*(:(?!//).*)?");
    }
}
