package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnSurvey.Example;
import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.jobs.files.CsvRows.Row;
import io.quorate.jobs.files.CsvRows.Start;
import io.quorate.jobs.run.Figures;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A CSV file whose rows have all been checked.
///
/// @param types the type of each column
/// @param marks the decimal mark of each column
/// @param starts rows at which a task can begin to read, in order; empty if the file has no data
/// @param notes remarks on the way in which the file is read
record CsvFile(
        InputFile file,
        CsvLayout layout,
        List<ColumnType> types,
        List<DecimalMark> marks,
        List<Start> starts,
        List<String> notes)
        implements Serializable {
    /// The first cell of a row of sums, which a query would count a second time.
    private static final Pattern TOTAL =
            Pattern.compile("(?i)(grand )?(totals?|totale|totaal|sum|summe|somme|gesamt(summe)?):?");

    /// Reads a whole file, and finds its layout and its types.
    ///
    /// @param pieceChars least distance between two starts
    static CsvFile survey(InputFile file, FileOptions options, long pieceChars) {
        try {
            CsvLayout layout = CsvLayout.of(file, Encodings.of(file, options.encoding), options);
            List<ColumnSurvey> columns = layout.names().stream()
                    .map(name -> new ColumnSurvey(options.decimal))
                    .toList();
            List<Start> starts = checkRows(file, layout, columns, options, pieceChars);
            return typed(file, layout, columns, starts, options);
        } catch (IOException failure) {
            throw file.unreadable(failure);
        }
    }

    private static List<Start> checkRows(
            InputFile file, CsvLayout layout, List<ColumnSurvey> columns, FileOptions options, long pieceChars)
            throws IOException {
        List<Start> starts = new ArrayList<>();
        Row last = null;
        try (var rows = layout.rows(file, file.openText(layout.encoding()), layout.start(), options.lastLineOrMax())) {
            Row header = layout.hasHeader() ? rows.next() : null;
            for (Row row = rows.next(); row != null; last = row, row = rows.next()) {
                checkWidth(row, columns.size(), file);
                if (header != null && columns.size() > 1 && isRepeated(header, row)) {
                    throw file.refusal(row.line(), "repeats the header: give joined files one by one, as a folder");
                }
                for (int i = 0; i < columns.size(); i++)
                    columns.get(i).see(row.cells().get(i), row.line());
                if (starts.isEmpty()
                        || row.start().chars() - starts.get(starts.size() - 1).chars() >= pieceChars) {
                    starts.add(row.start());
                }
            }
        }
        if (last != null && options.lastLine == null && isTotal(last)) {
            throw file.refusal(
                    last.line(),
                    "looks like a row of totals: leave it out with --last-line " + (last.line() - 1)
                            + ", or keep it with --last-line " + last.line());
        }
        return starts;
    }

    private static void checkWidth(Row row, int columns, InputFile file) {
        if (row.extent() <= columns && columns <= row.cells().size()) return;
        String hint = row.extent() > columns
                ? "a value with the separator in it needs quotes"
                : "if the data ends above, use --last-line " + (row.line() - 1);
        throw file.refusal(
                row.line(),
                "has " + Figures.count(row.cells().size(), "value") + " for " + Figures.count(columns, "column") + " ("
                        + hint + ")");
    }

    private static boolean isRepeated(Row header, Row row) {
        int last = header.extent() - 1;
        // The first cell may differ by a byte-order mark.
        return row.cells().subList(1, last + 1).equals(header.cells().subList(1, last + 1))
                && CsvLayout.trimmed(row.cells().get(0))
                        .equals(CsvLayout.trimmed(header.cells().get(0)));
    }

    private static boolean isTotal(Row row) {
        List<String> filled =
                row.cells().stream().filter(cell -> !CsvRows.isEmpty(cell)).toList();
        return TOTAL.matcher(filled.get(0).strip()).matches() && filled.stream().anyMatch(ColumnSurvey::isNumberOrTime);
    }

    private static CsvFile typed(
            InputFile file, CsvLayout layout, List<ColumnSurvey> columns, List<Start> starts, FileOptions options) {
        List<Integer> typed = IntStream.range(0, columns.size())
                .filter(i ->
                        options.textColumns.stream().noneMatch(layout.names().get(i)::equalsIgnoreCase))
                .boxed()
                .toList();
        List<DecimalMark> shown = typed.stream()
                .flatMap(i -> columns.get(i).onlyMark().stream())
                .distinct()
                .toList();
        List<ColumnType> types = new ArrayList<>();
        List<DecimalMark> marks = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            ColumnSurvey column = columns.get(i);
            String name = layout.names().get(i);
            DecimalMark mark = typed.contains(i) ? mark(column, shown, layout, file) : DecimalMark.POINT;
            ColumnType type = typed.contains(i) ? column.type(mark) : ColumnType.of(Kind.TEXT);
            marks.add(mark);
            types.add(type);
            if (typed.contains(i)) {
                column.remark(type).ifPresent(remark -> notes.add(file.name() + ": column " + name + " " + remark));
            }
        }
        describe(layout, marks.contains(DecimalMark.COMMA)).ifPresent(how -> notes.add(0, file.name() + ": " + how));
        return new CsvFile(file, layout, types, marks, starts, notes);
    }

    /// @param shown the marks that other columns have for certain
    private static DecimalMark mark(ColumnSurvey column, List<DecimalMark> shown, CsvLayout layout, InputFile file) {
        Optional<Example> ambiguity = column.ambiguity();
        if (ambiguity.isEmpty()) return column.onlyMark().orElse(DecimalMark.POINT);
        if (shown.size() == 1) return shown.get(0);
        Example example = ambiguity.get();
        if (shown.isEmpty() && layout.separator() == ',' && example.value().contains(".")) return DecimalMark.POINT;
        throw file.refusal(
                example.line(),
                InputFile.quote(example.value()) + " may have thousands or a fraction: name the decimal mark with"
                        + " --decimal point or --decimal comma");
    }

    /// The ways in which a file differs from plain CSV.
    private static Optional<String> describe(CsvLayout layout, boolean hasDecimalComma) {
        List<String> ways = new ArrayList<>();
        if (!layout.encoding().equals(Encodings.UTF_8)) ways.add(layout.encoding());
        if (layout.separator() == '\t') ways.add("tabs");
        else if (layout.separator() != ',') ways.add("separator '" + layout.separator() + "'");
        if (hasDecimalComma) ways.add("decimal comma");
        if (layout.hasHeader() && layout.start().line() > 1)
            ways.add("header in line " + layout.start().line());
        return ways.isEmpty() ? Optional.empty() : Optional.of("read with " + String.join(", ", ways));
    }
}
