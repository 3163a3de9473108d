package io.quorate.jobs.files;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.spark.sql.Row;
import org.apache.spark.util.SerializableConfiguration;

/// Reads files as the tasks do, without Spark.
final class Samples {
    private static final SerializableConfiguration HADOOP = new SerializableConfiguration(new Configuration());

    private Samples() {}

    static InputFile input(Path file) {
        return new InputFile(Locations.of(file.toString()), "f", HADOOP);
    }

    /// The rows of a CSV file, read in at most this many pieces.
    static List<Row> rows(CsvFile csv, FileOptions options, int pieces) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (var piece : CsvTable.pieces(csv, CsvTable.types(List.of(csv), options), pieces, options.lastLineOrMax())) {
            try (Reader text = csv.file().openText(csv.layout().encoding())) {
                piece.rows(text).forEach(rows::add);
            }
        }
        return rows;
    }

    static List<String> objects(InputFile file) throws IOException {
        try (Reader text = file.openText(TextFile.checked(file, null).encoding())) {
            return JsonRows.of(file, text)
                    .map(row -> JsonRows.text(row.fields()))
                    .toList();
        }
    }

    /// The type and the rows of a JSON file.
    static String json(InputFile file) throws IOException {
        var text = TextFile.checked(file, null);
        JsonType type = JsonTable.survey(text);
        String schema =
                type.inSpark("", new FileOptions().choices(), note -> {}).catalogString();
        try (Reader reader = file.openText(text.encoding())) {
            return schema + " "
                    + JsonRows.of(file, reader)
                            .map(row -> JsonTable.convert(row, type, file))
                            .toList();
        }
    }
}
