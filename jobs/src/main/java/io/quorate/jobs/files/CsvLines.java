package io.quorate.jobs.files;

import io.quorate.jobs.files.CsvRows.Row;
import java.io.Serializable;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/// Lines of CSV output, after RFC 4180. Text that looks like a number, a date or a missing value is quoted. Text that
/// begins like a formula gets an apostrophe, so that a spreadsheet does not run it.
///
/// Quotes and apostrophes mean nothing certain in other files. So an export that depends on them is *marked*: exactly
/// one of its names has quotes that CSV does not need. Other programs read the same names with and without the mark.
///
/// @param guardsFormulas false if formulas get no apostrophe
record CsvLines(boolean guardsFormulas) implements Serializable {
    /// The start of a formula. Apostrophes in front get one more, so that a reader can always remove one.
    private static final Pattern FORMULA = Pattern.compile("'*+(?:\\s*+[-+=@]|[\t\r])");

    private static final Pattern NUMBER = Pattern.compile("-\\d+(\\.\\d+)?(E-?\\d+)?|-Infinity");

    /// A line, without its end.
    ///
    /// @param cells null for NULL
    /// @param texts the indexes of the columns of text
    String row(@Nullable String[] cells, BitSet texts) {
        var line = new StringJoiner(",");
        for (int i = 0; i < cells.length; i++) {
            String cell = cells[i];
            if (cell == null || !texts.get(i)) {
                line.add(cell == null ? "" : cell);
            } else {
                String text = guarded(cell);
                line.add(isQuotedText(text) ? quoted(text) : text);
            }
        }
        return line.toString();
    }

    /// The header without a mark.
    String header(List<String> names) {
        return header(names, -1);
    }

    /// The header with a mark; empty if no name can carry it.
    Optional<String> markedHeader(List<String> names) {
        List<String> cells = names.stream().map(this::guarded).toList();
        for (int marked = 0; marked < cells.size(); marked++) {
            var quoted = new BitSet();
            for (int i = 0; i < cells.size(); i++) quoted.set(i, i == marked || needsQuotes(cells.get(i)));
            if (isMarked(cells, quoted)) return Optional.of(header(names, marked));
        }
        return Optional.empty();
    }

    /// True if a text gets an apostrophe.
    boolean isGuarded(String text) {
        return (guardsFormulas || text.startsWith("'"))
                && FORMULA.matcher(text).lookingAt()
                && !NUMBER.matcher(text).matches();
    }

    /// The text of a cell of a marked export.
    static String unguarded(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }

    /// True if the first rows of a file are those of a marked export.
    static boolean isMarkedExport(List<Row> rows) {
        if (rows.isEmpty() || rows.get(0).line() > 1) return false;
        Row header = rows.get(0);
        return isMarked(header.cells(), header.quoted())
                && rows.stream()
                        .skip(1)
                        .allMatch(row -> row.cells().size() == header.cells().size() && hasOwnQuotes(row));
    }

    private static boolean isMarked(List<String> names, BitSet quoted) {
        if (names.size() == 1) return quoted.get(0);
        List<String> needless = quoted.stream()
                .mapToObj(names::get)
                .filter(name -> !needsQuotes(name))
                .toList();
        // Some programs quote every name, and some every name with a blank.
        return needless.size() == 1
                && IntStream.range(0, names.size())
                        .filter(i -> !quoted.get(i))
                        .anyMatch(i ->
                                names.get(i).contains(" ") || !needless.get(0).contains(" "));
    }

    private static boolean hasOwnQuotes(Row row) {
        return IntStream.range(0, row.cells().size())
                .allMatch(i -> row.quoted().get(i)
                        ? isQuotedText(row.cells().get(i))
                        : !needsQuotes(row.cells().get(i)));
    }

    private String header(List<String> names, int marked) {
        var line = new StringJoiner(",");
        for (int i = 0; i < names.size(); i++) {
            String name = guarded(names.get(i));
            line.add(i == marked || needsQuotes(name) ? quoted(name) : name);
        }
        return line.toString();
    }

    private String guarded(String text) {
        return isGuarded(text) ? "'" + text : text;
    }

    private static boolean isQuotedText(String text) {
        return needsQuotes(text) || !ColumnSurvey.isPlainText(text);
    }

    /// True for a text that some reader would divide or trim.
    private static boolean needsQuotes(String text) {
        return StringUtils.containsAny(text, ',', ';', '\t', '|', '"', '\r', '\n')
                || text.startsWith("#")
                || text.strip().length() < text.length();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
