package io.quorate.jobs.query;

import io.quorate.client.QuorateClient;
import io.quorate.jobs.files.DataFiles;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import java.io.IOException;
import java.util.List;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;

/// The inputs of a run, by name: `orders` is a table, `cart:*` a pattern of keys, and a name with a dot or a slash
/// is a file or a folder.
public final class Sources {
    private final Run run;
    private final SourceOptions options;
    private final DataFiles files;
    private boolean hasReadStore;

    public Sources(Run run, SourceOptions options) {
        this.run = run;
        this.options = options;
        files = new DataFiles(run, options.files);
    }

    /// @throws Refusal if there is no such input
    public Dataset<Row> open(String name) throws IOException {
        if (isFile(name)) return files.table(name);
        hasReadStore = true;
        boolean isPattern = isPattern(name);
        try (QuorateClient client = options.store.connect()) {
            List<String> tables = client.tables().list();
            if (!isPattern && !tables.contains(name)) {
                throw new Refusal("there is no table '" + name + "', only " + String.join(", ", tables)
                        + " (keys outside a table are '" + name + ":*', a file is './" + name + "')");
            }
        }
        DataFrameReader reader = run.spark()
                .read()
                .format("quorate")
                .options(options.store.forConnector())
                .option(isPattern ? "keys" : "table", name);
        if (options.completeUpTo != null) reader = reader.option("complete-up-to", options.completeUpTo);
        return reader.options(options.reading).load();
    }

    /// Refuses options for which none of the inputs had a use.
    public void refuseUnusedOptions() {
        files.refuseUnusedOptions();
        if (!hasReadStore && (options.completeUpTo != null || !options.reading.isEmpty())) {
            throw new Refusal("--complete-up-to and --option need a table as input");
        }
    }

    private static boolean isFile(String name) {
        return !isPattern(name) && (name.contains(".") || name.contains("/"));
    }

    private static boolean isPattern(String name) {
        return name.matches(".*[*?\\[].*") && name.matches("[^./]*(:(?!//).*)?");
    }
}
