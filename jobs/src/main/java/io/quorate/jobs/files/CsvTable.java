package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import io.quorate.spark.value.Choices;
import io.quorate.spark.value.Doubt;
import io.quorate.spark.value.Numerals;
import io.quorate.spark.value.Texts;
import java.io.IOException;
import java.io.Reader;
import java.io.Serializable;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// CSV files as one table. A first pass checks each file on one core; the query then reads it in pieces.
final class CsvTable {
    /// Smaller pieces cost more to start than they save.
    static final long PIECE_CHARS = 16_000_000;

    private CsvTable() {}

    /// The rows from the line `first` to `lastLine` of a file.
    record Piece(CsvFile csv, List<ColumnType> types, long first, long lastLine) implements Serializable {
        /// @param text the file's text from its beginning
        Stream<Row> rows(Reader text) throws IOException {
            CsvRows rows = csv.layout().rows(csv.file(), text, first, lastLine);
            return Stream.iterate(rows.next(), Objects::nonNull, previous -> rows.next())
                    .map(row -> convert(Objects.requireNonNull(row)));
        }

        private Iterator<Row> readInTask(FolderColumns folders) throws IOException {
            List<?> values = folders.values(csv.file());
            return TextFile.counted(rows(csv.file().openTextInTask(csv.layout().encoding()))
                    .map(row -> FolderColumns.append(row, values)));
        }

        private Row convert(CsvRows.Row row) {
            @Nullable Object[] values = new Object[types.size()];
            try {
                for (int i = 0; i < values.length; i++) {
                    String cell = row.cells().get(i);
                    DecimalMark mark = csv.marks().get(i);
                    values[i] = csv.layout().dialect().isExport()
                            ? types.get(i).convertExported(cell, row.quoted().get(i), mark)
                            : types.get(i).convert(cell, mark);
                }
            } catch (IndexOutOfBoundsException
                    | IllegalArgumentException
                    | ArithmeticException
                    | DateTimeException unforeseen) {
                throw csv.file().refusal(row.line(), "has changed while the job ran");
            }
            return RowFactory.create(values);
        }
    }

    static Dataset<Row> read(Run run, List<InputFile> files, FolderColumns folders, FileOptions options) {
        List<CsvFile> surveyed = run.context()
                .parallelize(files, files.size())
                .map(file -> CsvFile.survey(file, options, PIECE_CHARS))
                .collect();
        List<ColumnType> types = types(surveyed, options);
        DataFiles.note(surveyed.stream().flatMap(csv -> csv.notes().stream()).toList(), run);

        List<String> names = surveyed.get(0).layout().names();
        var schema = new StructType();
        for (int i = 0; i < names.size(); i++) {
            schema = schema.add(
                    names.get(i), types.get(i).inSpark(), true, types.get(i).marks());
        }
        // Each task decodes the text before its piece, so a file has no more pieces than there are cores for it.
        int piecesMax = Math.max(1, run.context().defaultParallelism() / files.size());
        List<Piece> pieces = new ArrayList<>();
        for (CsvFile csv : surveyed) pieces.addAll(pieces(csv, types, piecesMax, options.lastLineOrMax()));
        FolderColumns added = folders.without(schema, run::note);
        var rows =
                run.context().parallelize(pieces, Math.max(1, pieces.size())).flatMap(piece -> piece.readInTask(added));
        return run.spark().createDataFrame(rows, added.appendTo(schema));
    }

    static List<Piece> pieces(CsvFile csv, List<ColumnType> types, int countMax, long lastLine) {
        List<Long> starts = csv.starts();
        int count = Math.min(countMax, starts.size());
        List<Piece> pieces = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long last = i + 1 == count ? lastLine : starts.get((i + 1) * starts.size() / count) - 1;
            pieces.add(new Piece(csv, types, starts.get(i * starts.size() / count), last));
        }
        return pieces;
    }

    /// The type of each column in all files.
    static List<ColumnType> types(List<CsvFile> surveyed, FileOptions options) {
        CsvFile first = surveyed.get(0);
        List<String> names = first.layout().names();
        for (CsvFile csv : surveyed) {
            if (!csv.layout().names().equals(names)) {
                throw csv.file()
                        .refusal(
                                csv.layout().start(),
                                "has the columns " + csv.layout().names() + ", but "
                                        + first.file().name() + " has " + names);
            }
        }
        return IntStream.range(0, names.size())
                .mapToObj(i -> type(surveyed, i, options.choices()))
                .toList();
    }

    private static ColumnType type(List<CsvFile> surveyed, int column, Choices choices) {
        String name = surveyed.get(0).layout().names().get(column);
        ColumnType type = ColumnType.of(Kind.EMPTY);
        var numerals = new Numerals();
        var texts = new Texts();
        boolean isQuoted = false;
        for (CsvFile csv : surveyed) {
            type = type.widen(csv.types().get(column));
            numerals.add(csv.numerals().get(column));
            texts.add(csv.texts().get(column));
            isQuoted |= csv.quoted().get(column);
        }
        if (type.isNumber())
            return type.as(texts.orDates(numerals.column(name, type.inSpark(), choices, Doubt.Use.MATCH), choices));
        if (type.kind() == Kind.EMPTY) return type;
        if (choices.isNumber(name))
            throw new Refusal("--number " + name + ": the column has values that are no numbers");
        if (type.kind() == Kind.BOOLEAN) return type;
        // Some programs quote every cell, and their file of one column then looks like a marked export.
        boolean isText = isQuoted && !(surveyed.get(0).types().size() == 1 && texts.hasOnlyOtherDates());
        return type.as(
                isText ? texts.orDates(texts.text(name, choices, true), choices) : texts.column(name, choices, false));
    }
}
