package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.BooleanType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DatetimeType;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.LongAccumulator;
import org.jspecify.annotations.Nullable;

/// A result as CSV. It gets the mark of [CsvLines] only if it would not read back equal without it.
final class CsvExport implements Serializable {
    /// Lines that are read back. They decide the layout, and a column that is text in them stays text.
    private static final long CHECKED_LINES = 1_000;

    private final CsvLines lines;
    private final List<String> names;
    private final BitSet texts = new BitSet();
    private final LongAccumulator apostrophes;
    /// Rows that a reader would change or refuse without the mark, wherever they stand.
    private final LongAccumulator doubtfulRows;

    CsvExport(StructType schema, boolean guardsFormulas, Run run) {
        lines = new CsvLines(guardsFormulas);
        names = List.of(schema.fieldNames());
        for (int i = 0; i < names.size(); i++) {
            DataType type = schema.fields()[i].dataType();
            texts.set(i, !(type instanceof NumericType || type instanceof BooleanType || type instanceof DatetimeType));
        }
        apostrophes = run.spark().sparkContext().longAccumulator();
        doubtfulRows = run.spark().sparkContext().longAccumulator();
    }

    /// The lines below the header.
    Dataset<String> lines(Dataset<Row> rows) {
        return Cells.asText(rows).map((MapFunction<Row, String>) this::line, Encoders.STRING());
    }

    String plainHeader() {
        return lines.header(names);
    }

    /// The header that must replace the plain one, if any. Also prints the notes on the file.
    ///
    /// @param plain all lines, below the plain header
    Optional<String> markedHeader(InputFile plain, Run run) throws IOException {
        if (apostrophes.sum() > 0 && lines.guardsFormulas()) {
            run.note(plain.name() + ": an apostrophe keeps spreadsheets from running "
                    + Figures.count(apostrophes.sum(), "text")
                    + " as a formula; batch sql removes it, and --no-formula-guard leaves it out");
        }
        if (doubtfulRows.isZero() && readsBack(plain)) return Optional.empty();
        Optional<String> header = lines.markedHeader(names);
        if (header.isEmpty()) {
            run.note(plain.name() + ": may not read back equal, unless two columns have names of plain words: use AS");
        }
        return header;
    }

    private String line(Row row) {
        @Nullable String[] cells = new String[row.size()];
        List<String> read = new ArrayList<>();
        boolean isDoubtful = false;
        for (int i = 0; i < cells.length; i++) {
            String cell = row.getString(i);
            cells[i] = cell;
            read.add(cell == null ? "" : cell);
            if (cell == null) continue;
            boolean isGuarded = texts.get(i) && lines.isGuarded(cell);
            if (isGuarded) apostrophes.add(1);
            isDoubtful |= isGuarded || cell.isEmpty() || !texts.get(i) && ColumnType.isNotFinite(cell);
        }
        if (isDoubtful || RowChecks.isDoubtful(read, names)) doubtfulRows.add(1);
        return lines.row(cells, texts);
    }

    private boolean readsBack(InputFile plain) throws IOException {
        var options = new FileOptions();
        options.lastLine = CHECKED_LINES;
        try {
            CsvFile csv = CsvFile.survey(plain, InputFile.UTF_8, options, Long.MAX_VALUE);
            return csv.layout().names().equals(names)
                    && csv.layout().start() == 1
                    && (csv.starts().isEmpty()
                            || texts.stream().allMatch(i -> csv.types().get(i).kind() == Kind.TEXT));
        } catch (Refusal ambiguous) {
            return false;
        }
    }
}
