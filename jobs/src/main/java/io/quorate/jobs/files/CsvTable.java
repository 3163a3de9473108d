package io.quorate.jobs.files;

import io.quorate.jobs.files.CsvRows.Start;
import io.quorate.jobs.run.Run;
import io.quorate.spark.store.Names;
import io.quorate.spark.value.Numerals;
import java.io.IOException;
import java.io.Reader;
import java.io.Serializable;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.MetadataBuilder;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// CSV files as one table. A first pass checks each file on one core; the query then reads it in pieces.
final class CsvTable {
    /// Smaller pieces cost more to start than they save.
    static final long PIECE_CHARS = 16_000_000;

    private CsvTable() {}

    /// The rows from `first` to `lastLine` of a file.
    record Piece(CsvFile csv, List<ColumnType> types, Start first, long lastLine) implements Serializable {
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
        List<ColumnType> types = commonTypes(surveyed, run);
        DataFiles.note(surveyed.stream().flatMap(csv -> csv.notes().stream()).toList(), run);

        List<String> names = surveyed.get(0).layout().names();
        var schema = new StructType();
        for (int i = 0; i < names.size(); i++) {
            DataType type = types.get(i).inSpark();
            Metadata marks = options.decimal == null ? guesses(surveyed, i, type, run) : Metadata.empty();
            schema = schema.add(names.get(i), type, true, marks);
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
        List<Start> starts = csv.starts();
        int count = Math.min(countMax, starts.size());
        List<Piece> pieces = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long last = i + 1 == count
                    ? lastLine
                    : starts.get((i + 1) * starts.size() / count).line() - 1;
            pieces.add(new Piece(csv, types, starts.get(i * starts.size() / count), last));
        }
        return pieces;
    }

    /// The marks of a column whose type is in doubt.
    private static Metadata guesses(List<CsvFile> surveyed, int column, DataType type, Run run) {
        String name = surveyed.get(0).layout().names().get(column);
        var marks = new MetadataBuilder();
        var numerals = new Numerals();
        for (CsvFile csv : surveyed) {
            numerals.add(csv.numerals().get(column));
            if (!csv.hasQuotedNumbers()) continue;
            marks.putString(
                    DataFiles.QUOTED_NUMBERS,
                    csv.file().name() + ": the quoted values of its only column may be text or numbers"
                            + CsvFile.advice(name) + " or comma");
        }
        if (!(type instanceof DecimalType)) return marks.build();
        numerals.twins().ifPresent(two -> {
            throw surveyed.get(0).file().refusal("with the other files, " + CsvFile.twinsRefusal(name, two));
        });
        numerals.versions()
                .map(two -> "column " + name + " has " + two + ", which may be versions" + CsvFile.advice(name))
                .ifPresent(refusal -> marks.putString(Names.VERSIONS, refusal));
        numerals.codes()
                .map(all -> CsvFile.twinsRefusal(name, all))
                .ifPresent(refusal -> marks.putString(Names.CODES, refusal).putString(Names.VERSIONS, refusal));
        if (numerals.forms().size() == 2) run.note(CsvFile.twinsRefusal(name, String.join(" and ", numerals.forms())));
        else if (numerals.mayHideForms())
            run.note("column " + name + " has numbers in several forms, which count as equal" + CsvFile.advice(name));
        numerals.padded().ifPresent(texts -> marks.putStringArray(Names.PADDED, texts.toArray(String[]::new)));
        return marks.build();
    }

    private static List<ColumnType> commonTypes(List<CsvFile> surveyed, Run run) {
        CsvFile first = surveyed.get(0);
        List<String> names = first.layout().names();
        List<ColumnType> types = new ArrayList<>(first.types());
        for (CsvFile csv : surveyed) {
            if (!csv.layout().names().equals(names)) {
                throw csv.file()
                        .refusal(
                                csv.layout().start().line(),
                                "has the columns " + csv.layout().names() + ", but "
                                        + first.file().name() + " has " + names);
            }
            for (int i = 0; i < types.size(); i++) {
                ColumnType wider = types.get(i).widen(csv.types().get(i));
                if ((types.get(i).isNumber() || csv.types().get(i).isNumber()) && !wider.isNumber()) {
                    run.note(csv.file().name() + ": column " + names.get(i)
                            + " is text: no other type holds the values of all files");
                }
                types.set(i, wider);
            }
        }
        return types;
    }
}
