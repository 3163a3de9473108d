package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnSurvey.Example;
import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.jobs.files.CsvDialect.Quotes;
import io.quorate.jobs.files.CsvRows.Row;
import io.quorate.jobs.files.CsvRows.Start;
import io.quorate.jobs.run.Refusal;
import io.quorate.spark.value.Numerals;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// A CSV file whose rows have all been checked.
///
/// @param types the type of each column
/// @param marks the decimal mark of each column
/// @param numerals the numbers of each column as they are written
/// @param hasQuotedNumbers true for one column that only its quotes make text. Some programs quote every cell, and
///     their file then looks like a marked export.
/// @param starts rows at which a task can begin to read, in order; empty if the file has no data
/// @param notes remarks on the way in which the file is read
record CsvFile(
        InputFile file,
        CsvLayout layout,
        List<ColumnType> types,
        List<DecimalMark> marks,
        List<Numerals> numerals,
        boolean hasQuotedNumbers,
        List<Start> starts,
        List<String> notes)
        implements Serializable {
    /// A pass over all rows, with one rule for quotes.
    ///
    /// @param backslashLine see [RowChecks#backslashLine]
    /// @param hasOnlyNumbers true for a marked export of one column whose cells, quoted or not, are numbers
    private record Pass(
            CsvLayout layout,
            List<ColumnSurvey> columns,
            List<Start> starts,
            long backslashLine,
            boolean hasOnlyNumbers) {}

    /// Reads a whole file, and finds its layout and its types.
    ///
    /// @param pieceChars least distance between two starts
    static CsvFile survey(InputFile file, FileOptions options, long pieceChars) {
        try {
            return survey(file, Encodings.of(file, options.encoding), options, pieceChars);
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
                if (other.isPresent()) return other.get();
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
                    .map(name -> new ColumnSurvey(options.decimal))
                    .toList();
            var unquoted = new ColumnSurvey(null);
            List<Start> starts = new ArrayList<>();
            try (var rows = layout.rows(file, file.openText(encoding), layout.start(), options.lastLineOrMax())) {
                var checks = new RowChecks(file, layout, options, layout.hasHeader() ? rows.next() : null);
                for (Row row = rows.next(); row != null; row = rows.next()) {
                    checks.see(row);
                    if (isExport && columns.size() == 1)
                        unquoted.see(row.cells().get(0), row.line());
                    for (int i = 0; i < columns.size(); i++) {
                        String cell = row.cells().get(i);
                        if (isExport)
                            columns.get(i).seeExported(cell, row.quoted().get(i), row.line());
                        else columns.get(i).see(cell, row.line());
                    }
                    if (starts.isEmpty()
                            || row.start().chars()
                                            - starts.get(starts.size() - 1).chars()
                                    >= pieceChars) {
                        starts.add(row.start());
                    }
                }
                checks.end();
                boolean hasOnlyNumbers = unquoted.type(unquoted.onlyMark().orElse(DecimalMark.POINT))
                        .isNumber();
                return new Pass(layout, columns, starts, checks.backslashLine(), hasOnlyNumbers);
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
            if (options.decimal == null && type.isNumber() && mark == DecimalMark.POINT) {
                column.numerals().twins().ifPresent(two -> {
                    throw file.refusal(column.zeroAtEndLine(), twinsRefusal(name, two));
                });
            }
            boolean isCommaOdd = mark == DecimalMark.POINT || layout.dialect().separator() == ',';
            column.possibleList().filter(any -> type.isNumber() && isCommaOdd).ifPresent(example -> {
                String doubt = "column " + name + " has " + InputFile.quote(example.value()) + ", which may be a list";
                if (column.hasEvenLists()) throw file.refusal(example.line(), doubt + advice(name));
                notes.add(file.name() + ": " + doubt + ", and is read as " + mark.parse(example.value())
                        + ": keep the text with --text " + name);
            });
            column.ambiguity()
                    .filter(example ->
                            mark == DecimalMark.COMMA || example.value().contains(","))
                    .ifPresent(example -> notes.add(file.name() + ": column " + name + " has "
                            + mark.parse(example.value()) + " for " + InputFile.quote(example.value())
                            + ", by the decimal mark of other columns: see --decimal"));
            marks.add(mark);
            types.add(type);
            column.remark(type).ifPresent(remark -> notes.add(file.name() + ": column " + name + " " + remark));
        }
        describe(layout, marks.contains(DecimalMark.COMMA)).ifPresent(how -> notes.add(0, file.name() + ": " + how));
        List<Numerals> numerals =
                pass.columns().stream().map(ColumnSurvey::numerals).toList();
        boolean hasQuotedNumbers =
                pass.hasOnlyNumbers() && !typed.isEmpty() && !types.get(0).isNumber();
        return new CsvFile(file, layout, types, marks, numerals, hasQuotedNumbers, pass.starts(), notes);
    }

    /// The decimal mark of a column. Another column alone does not decide it: 1.1 may number a section.
    private static DecimalMark mark(ColumnSurvey column, List<ColumnSurvey> all, CsvLayout layout, InputFile file) {
        Optional<Example> ambiguity = column.ambiguity();
        if (ambiguity.isEmpty()) return column.onlyMark().orElse(DecimalMark.POINT);
        // One quoted name is no certain mark of an export.
        if (layout.dialect().isExport() && (layout.names().size() > 1 || !column.looksGrouped())) {
            return DecimalMark.POINT;
        }
        Example example = ambiguity.get();
        char separator = layout.dialect().separator();
        boolean hasCommas = separator == ',' && layout.names().size() > 1;
        List<DecimalMark> shown = all.stream()
                .flatMap(other -> other.onlyMark().stream())
                .distinct()
                .toList();
        if (shown.size() == 1 && all.stream().anyMatch(ColumnSurvey::showsBothMarks)) return shown.get(0);
        boolean showsFractions = all.stream().anyMatch(ColumnSurvey::showsFractions);
        if (shown.equals(List.of(DecimalMark.COMMA)) && separator == ';') {
            boolean isComma = example.value().contains(",") || showsFractions && column.mayBeGrouped();
            if (isComma) return DecimalMark.COMMA;
        }
        boolean isNeutral = separator != ',' && separator != ';';
        if (isNeutral
                && shown.size() == 1
                && !column.looksGrouped()
                && all.stream().anyMatch(ColumnSurvey::showsMeasures)) {
            return shown.get(0);
        }
        if (hasCommas && !shown.contains(DecimalMark.COMMA)) {
            boolean isPoint = example.value().contains(".") ? !column.looksGrouped() : showsFractions;
            if (isPoint) return DecimalMark.POINT;
        }
        throw file.refusal(
                example.line(),
                InputFile.quote(example.value()) + " may have thousands or a fraction: name the decimal mark with"
                        + " --decimal point or --decimal comma, or keep the text with --text");
    }

    /// The refusal of two values such as 1.1 and 1.10.
    static String twinsRefusal(String column, String twins) {
        return "column " + column + " has " + twins + ", which are one number" + advice(column);
    }

    /// The options that decide between text and numbers.
    static String advice(String column) {
        return ": keep the text with --text " + column + ", or read numbers with --decimal point";
    }

    /// The ways in which a file differs from plain CSV.
    private static Optional<String> describe(CsvLayout layout, boolean hasDecimalComma) {
        CsvDialect dialect = layout.dialect();
        List<String> ways = new ArrayList<>();
        if (!layout.encoding().equals(Encodings.UTF_8)) ways.add(layout.encoding());
        if (dialect.separator() == '\t') ways.add("tabs");
        else if (dialect.separator() != ',') ways.add("separator '" + dialect.separator() + "'");
        if (dialect.quotes() != Quotes.DOUBLED)
            ways.add("--quotes " + dialect.quotes().name().toLowerCase(Locale.ROOT));
        if (dialect.isExport()) ways.add("quoted values as text, as batch sql writes them");
        if (hasDecimalComma) ways.add("decimal comma");
        if (layout.hasHeader() && layout.start().line() > 1)
            ways.add("header in line " + layout.start().line());
        return ways.isEmpty() ? Optional.empty() : Optional.of("read with " + String.join(", ", ways));
    }
}
