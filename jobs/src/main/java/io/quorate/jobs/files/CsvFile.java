package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnSurvey.Example;
import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.jobs.files.CsvDialect.Quotes;
import io.quorate.jobs.files.CsvRows.Row;
import io.quorate.jobs.run.Refusal;
import io.quorate.spark.value.Numerals;
import io.quorate.spark.value.Texts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// A CSV file whose rows have all been checked.
///
/// @param types the type of each column, before the rules for numbers and dates have settled it
/// @param marks the decimal mark of each column
/// @param numerals the numbers of each column as they are written
/// @param texts the values of each column, for one that is not numbers
/// @param quoted the columns that are text because a marked export has quoted their values
/// @param starts lines of the rows at which a task can begin to read, in order; empty if the file has no data
/// @param notes remarks on the way in which the file is read
record CsvFile(
        InputFile file,
        CsvLayout layout,
        List<ColumnType> types,
        List<DecimalMark> marks,
        List<Numerals> numerals,
        List<Texts> texts,
        BitSet quoted,
        List<Long> starts,
        List<String> notes)
        implements Serializable {
    /// A pass over all rows, with one rule for quotes.
    ///
    /// @param backslashLine see [RowChecks#backslashLine]
    private record Pass(CsvLayout layout, List<ColumnSurvey> columns, List<Long> starts, long backslashLine) {}

    /// Reads a whole file, and finds its layout and its types.
    ///
    /// @param pieceChars least distance between two starts
    static CsvFile survey(InputFile file, FileOptions options, long pieceChars) {
        try {
            return survey(file, TextFile.checked(file, options.encoding).encoding(), options, pieceChars);
        } catch (IOException failure) {
            throw file.unreadable(failure);
        }
    }

    /// As above, for a file whose encoding is known.
    static CsvFile survey(InputFile file, String encoding, FileOptions options, long pieceChars) throws IOException {
        return typed(file, new Passes(file, encoding, options, pieceChars).onlyFitting(), options);
    }

    private record Passes(InputFile file, String encoding, FileOptions options, long pieceChars) {
        /// The pass with the rule for quotes that fits the file.
        Pass onlyFitting() throws IOException {
            if (options.quotes != null) return with(options.quotes);
            Pass standard;
            try {
                standard = with(Quotes.DOUBLED);
            } catch (CsvRows.BrokenQuotes broken) {
                Optional<Pass> other = attempt(Quotes.BACKSLASH);
                if (other.isPresent() && hasEscapedQuote()) return other.get();
                // With other separators, a lost quote is likelier than a file without quoting.
                return attempt(Quotes.NONE)
                        .filter(pass -> pass.layout().dialect().separator() == '\t')
                        .orElseThrow(() -> broken);
            }
            if (standard.backslashLine() > 0 && attempt(Quotes.BACKSLASH).isPresent()) {
                throw file.refusal(
                        standard.backslashLine(),
                        "a backslash may be text, or escape a quote: use --quotes doubled or --quotes backslash");
            }
            return standard;
        }

        /// The parser also takes a stray `""` at the end of a value for a quote, where backslashes are to escape.
        private boolean hasEscapedQuote() throws IOException {
            try (var text = new BufferedReader(file.openText(encoding))) {
                return text.lines().anyMatch(line -> line.contains("\\\""));
            }
        }

        private Optional<Pass> attempt(Quotes quotes) throws IOException {
            try {
                return Optional.of(with(quotes));
            } catch (Refusal unfit) {
                return Optional.empty();
            }
        }

        private Pass with(Quotes quotes) throws IOException {
            CsvLayout layout = CsvLayout.of(file, encoding, quotes, options);
            boolean isExport = layout.dialect().isExport();
            List<ColumnSurvey> columns = layout.names().stream()
                    .map(name ->
                            new ColumnSurvey(options.decimal, options.choices().isNumber(name)))
                    .toList();
            List<Long> starts = new ArrayList<>();
            long chars = 0;
            try (var rows = layout.rows(file, file.openText(encoding), layout.start(), options.lastLineOrMax())) {
                var checks = new RowChecks(file, layout, options, layout.hasHeader() ? rows.next() : null);
                for (Row row = rows.next(); row != null; row = rows.next()) {
                    checks.see(row);
                    for (int i = 0; i < columns.size(); i++) {
                        String cell = row.cells().get(i);
                        if (isExport)
                            columns.get(i).seeExported(cell, row.quoted().get(i), row.line());
                        else columns.get(i).see(cell, row.line());
                    }
                    if (starts.isEmpty() || chars >= pieceChars) {
                        starts.add(row.line());
                        chars = 0;
                    }
                    chars += row.chars();
                }
                checks.end();
                return new Pass(layout, columns, starts, checks.backslashLine());
            }
        }
    }

    private static CsvFile typed(InputFile file, Pass pass, FileOptions options) {
        CsvLayout layout = pass.layout();
        List<ColumnSurvey> typed = IntStream.range(0, layout.names().size())
                .filter(i -> !options.isText(layout.names().get(i)))
                .mapToObj(pass.columns()::get)
                .toList();
        List<ColumnType> types = new ArrayList<>();
        List<DecimalMark> marks = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (int i = 0; i < layout.names().size(); i++) {
            ColumnSurvey column = pass.columns().get(i);
            String name = layout.names().get(i);
            if (options.isText(name)) {
                marks.add(DecimalMark.POINT);
                types.add(ColumnType.of(Kind.TEXT));
                continue;
            }
            DecimalMark mark = mark(column, typed, layout, file);
            ColumnType type = column.type(mark);
            boolean isCommaOdd = mark == DecimalMark.POINT || layout.dialect().separator() == ',';
            column.possibleList().filter(any -> type.isNumber() && isCommaOdd).ifPresent(example -> {
                throw file.refusal(
                        example.line(),
                        "column " + name + " has " + InputFile.quote(example.value())
                                + ", which may be a list: keep the" + " text with --text " + name
                                + ", or name the decimal mark with --decimal");
            });
            marks.add(mark);
            types.add(type);
            column.remark(type).ifPresent(remark -> notes.add(file.name() + ": column " + name + " " + remark));
        }
        describe(layout, marks.contains(DecimalMark.COMMA)).ifPresent(how -> notes.add(0, file.name() + ": " + how));
        List<Numerals> numerals = new ArrayList<>();
        var quoted = new BitSet();
        for (int i = 0; i < marks.size(); i++) {
            numerals.add(pass.columns().get(i).numerals(marks.get(i)));
            quoted.set(i, pass.columns().get(i).hasQuotedText());
        }
        List<Texts> texts = pass.columns().stream().map(ColumnSurvey::texts).toList();
        return new CsvFile(file, layout, types, marks, numerals, texts, quoted, pass.starts(), notes);
    }

    /// The decimal mark of a column. If its values leave that open, 1.234 is a fraction in a file whose decimal
    /// mark is the point, and has thousands only if another column shows them.
    private static DecimalMark mark(ColumnSurvey column, List<ColumnSurvey> all, CsvLayout layout, InputFile file) {
        Optional<Example> ambiguity = column.ambiguity();
        if (ambiguity.isEmpty()) return column.onlyMark().orElse(DecimalMark.POINT);
        // One quoted name is no certain mark of an export.
        if (layout.dialect().isExport() && (layout.names().size() > 1 || !column.looksGrouped())) {
            return DecimalMark.POINT;
        }
        Example example = ambiguity.get();
        List<DecimalMark> shown = all.stream()
                .flatMap(other -> other.onlyMark().stream())
                .distinct()
                .toList();
        if (shown.size() == 1 && all.stream().anyMatch(ColumnSurvey::showsBothMarks)) return shown.get(0);
        DecimalMark own = example.value().contains(",") ? DecimalMark.COMMA : DecimalMark.POINT;
        boolean isUsual =
                layout.names().size() > 1 && layout.dialect().separator() == (own == DecimalMark.POINT ? ',' : ';');
        boolean isOfFile = shown.isEmpty()
                ? isUsual && own == DecimalMark.POINT
                : shown.equals(List.of(own)) && (isUsual || all.stream().anyMatch(ColumnSurvey::showsFractions));
        if (isOfFile && !column.looksGrouped()) return own;
        throw file.refusal(
                example.line(),
                InputFile.quote(example.value()) + " may have thousands or a fraction: name the decimal mark with"
                        + " --decimal point or --decimal comma, or keep the text with --text");
    }

    /// The ways in which a file differs from plain CSV.
    private static Optional<String> describe(CsvLayout layout, boolean hasDecimalComma) {
        CsvDialect dialect = layout.dialect();
        List<String> ways = new ArrayList<>();
        if (!layout.encoding().equals(InputFile.UTF_8)) ways.add(layout.encoding());
        if (dialect.separator() == '\t') ways.add("tabs");
        else if (dialect.separator() != ',') ways.add("separator '" + dialect.separator() + "'");
        if (dialect.quotes() != Quotes.DOUBLED)
            ways.add("--quotes " + dialect.quotes().name().toLowerCase(Locale.ROOT));
        if (dialect.isExport()) ways.add("quoted values as text, as batch sql writes them");
        if (hasDecimalComma) ways.add("decimal comma");
        if (layout.hasHeader() && layout.start() > 1) ways.add("header in line " + layout.start());
        return ways.isEmpty() ? Optional.empty() : Optional.of("read with " + String.join(", ", ways));
    }
}
