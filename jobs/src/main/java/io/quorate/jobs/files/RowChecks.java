package io.quorate.jobs.files;

import io.quorate.jobs.files.CsvDialect.Quotes;
import io.quorate.jobs.files.CsvRows.Row;
import io.quorate.jobs.run.Figures;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Sees every row of a CSV file, and refuses those that put its layout in doubt.
final class RowChecks {
    /// The first cell of a row of sums, which a query would count a second time.
    private static final Pattern TOTAL =
            Pattern.compile("(?i)(grand )?(totals?|totale|totaal|sum|summe|somme|gesamt(summe)?):?");

    private static final String NAME_THE_QUOTES =
            "use --quotes none if quotes are part of the text, or else --quotes doubled";

    private final InputFile file;
    private final CsvLayout layout;
    private final FileOptions options;
    private final @Nullable Row header;
    private @Nullable Row last;
    /// The first lines with a value in quotes, and with a quote in an unquoted value; 0 if there is none.
    private long quotedLine;

    private long bareQuoteLine;
    private long backslashLine;

    RowChecks(InputFile file, CsvLayout layout, FileOptions options, @Nullable Row header) {
        this.file = file;
        this.layout = layout;
        this.options = options;
        this.header = header;
    }

    /// True if a row between commas may be left out or refused, unless the file is a marked export.
    static boolean isDoubtful(List<String> cells, List<String> names) {
        return cells.stream().allMatch(CsvRows::isEmpty)
                || isTotal(cells)
                || isRepeated(names, cells)
                || mayBeSeveralRows(cells, ',')
                || hasBackslashQuote(cells);
    }

    void see(Row row) {
        checkWidth(row, layout.names().size());
        if (layout.dialect().isExport()) return;
        if (header != null && isRepeated(header.cells().subList(0, header.extent()), row.cells())) {
            throw file.refusal(row.line(), "repeats the header: give joined files one by one, as a folder");
        }
        if (options.quotes == null) checkQuotes(row);
        last = row;
    }

    /// Checks the last row.
    void end() {
        if (last != null && options.lastLine == null && isTotal(last.cells())) {
            throw file.refusal(
                    last.line(),
                    "looks like a row of totals: leave it out with --last-line " + (last.line() - 1)
                            + ", or keep it with --last-line " + last.line());
        }
    }

    /// The first line in which a quoted value has a backslash before a quote; 0 if there is none.
    long backslashLine() {
        return backslashLine;
    }

    private void checkWidth(Row row, int columns) {
        if (row.extent() <= columns && columns <= row.cells().size()) return;
        String hint = row.extent() > columns
                ? "a value with the separator in it needs quotes"
                : "if the data ends above, use --last-line " + (row.line() - 1);
        if (!row.quoted().isEmpty()) hint += "; if quotes are part of the text, use --quotes none";
        throw file.refusal(
                row.line(),
                "has " + Figures.count(row.cells().size(), "value") + " for " + Figures.count(columns, "column") + " ("
                        + hint + ")");
    }

    private void checkQuotes(Row row) {
        char separator = layout.dialect().separator();
        if (!row.quoted().isEmpty()) {
            if (mayBeSeveralRows(row.cells(), separator)) {
                throw file.refusal(row.line(), "a quoted value spans lines that look like rows: " + NAME_THE_QUOTES);
            }
            if (backslashLine == 0 && hasBackslashQuote(row.cells())) backslashLine = row.line();
        }
        // Many files with tabs have no quoting. A program that quotes values leaves no quote in an unquoted value.
        if (separator != '\t') return;
        boolean isUnquoted = layout.dialect().quotes() == Quotes.NONE;
        for (int i = 0; i < row.cells().size(); i++) {
            String cell = row.cells().get(i);
            if (row.quoted().get(i)
                    || isUnquoted && cell.length() > 1 && cell.startsWith("\"") && cell.endsWith("\"")) {
                if (quotedLine == 0) quotedLine = row.line();
            } else if (bareQuoteLine == 0 && cell.contains("\"")) {
                bareQuoteLine = row.line();
            }
        }
        if (quotedLine > 0 && bareQuoteLine > 0) {
            throw file.refusal(
                    quotedLine,
                    "has a value in quotes, but line " + bareQuoteLine + " has a bare quote: " + NAME_THE_QUOTES);
        }
    }

    /// True if each line of a row would be a whole row, were its quotes ordinary characters.
    private static boolean mayBeSeveralRows(List<String> cells, char separator) {
        if (cells.size() == 1 || cells.stream().noneMatch(cell -> cell.contains("\n") || cell.contains("\r"))) {
            return false;
        }
        String between = String.valueOf(separator);
        List<String[]> lines = String.join(between, cells)
                .lines()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split(Pattern.quote(between), -1))
                .toList();
        if (lines.size() < 2 || lines.stream().anyMatch(line -> line.length != cells.size())) return false;
        // Prose has commas, so those lines must also share a column of numbers.
        return separator != ','
                || IntStream.range(0, cells.size())
                        .anyMatch(i -> lines.stream().allMatch(line -> ColumnSurvey.isNumberOrTime(line[i])));
    }

    private static boolean hasBackslashQuote(List<String> cells) {
        return cells.stream().anyMatch(cell -> cell.contains("\\\""));
    }

    private static boolean isRepeated(List<String> names, List<String> cells) {
        int count = names.size();
        // The first cell may differ by a byte-order mark.
        return count > 1
                && cells.subList(1, count).equals(names.subList(1, count))
                && CsvLayout.trimmed(cells.get(0)).equals(CsvLayout.trimmed(names.get(0)));
    }

    private static boolean isTotal(List<String> cells) {
        String first = cells.stream()
                .filter(cell -> !CsvRows.isEmpty(cell))
                .findFirst()
                .orElse("");
        return TOTAL.matcher(first.strip()).matches() && cells.stream().anyMatch(ColumnSurvey::isNumberOrTime);
    }
}
