package io.quorate.jobs.files;

import io.quorate.jobs.files.CsvDialect.Quotes;
import io.quorate.jobs.files.CsvRows.Row;
import io.quorate.jobs.run.Refusal;
import io.quorate.spark.value.Texts;
import java.io.IOException;
import java.io.Reader;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;

/// The layout of a CSV file, as its first rows show it.
///
/// @param start the line of the header, or of the first row if there is no header
/// @param names the names of the columns; `_c0`, `_c1` and so on where the file has none
record CsvLayout(String encoding, CsvDialect dialect, long start, boolean hasHeader, List<String> names)
        implements Serializable {
    private static final int SAMPLE_ROWS = 200;
    private static final int SAMPLE_CHARS = 1_000_000;
    /// A first line by which Excel learns the separator.
    private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=([^\"\r\n])\"?(\r\n?|\n)");

    private static final Pattern YEAR = Pattern.compile("(19|20)\\d\\d");
    private static final Pattern DIGITS = Pattern.compile("\\d+");
    /// Values other than numbers that hardly name a column: truth values, and addresses of mail and of the web.
    private static final Pattern NO_NAME =
            Pattern.compile("(?i)true|false|[\\w.+-]++@[\\w-]++\\.[\\w.-]++|https?://.*");

    private static final String NAME_THE_HEADER = "name the header with --header-line N, or --header-line 0 for none";

    /// The first rows of a file, as one separator divides them.
    ///
    /// @param width the most frequent number of cells, of rows that have several
    /// @param fitting number of rows with that width
    /// @param share their share of the rows from the first of them on
    private record Sample(CsvDialect dialect, List<Row> rows, int width, int fitting, double share) {}

    static CsvLayout of(InputFile file, String encoding, Quotes quotes, FileOptions options) throws IOException {
        String separators = options.separators();
        long first = options.headerLine == null ? 1 : Math.max(1, options.headerLine);
        try (Reader text = file.openText(encoding)) {
            char[] head = new char[16];
            Matcher declared = SEPARATOR_LINE.matcher(new String(head, 0, IOUtils.read(text, head)));
            if (first == 1 && declared.lookingAt()) {
                if (options.separator == null) separators = declared.group(1);
                first = 2;
            }
        }
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < separators.length(); i++) {
            var dialect = new CsvDialect(separators.charAt(i), quotes, false, 0);
            Sample sample = sample(file, encoding, dialect, first, options.lastLineOrMax());
            if (isMarkedExport(sample, options)) return ofExport(sample.rows().get(0), encoding, file);
            samples.add(sample);
        }
        Sample sample = best(samples, file);
        if (sample.rows().isEmpty()) {
            try (var rows =
                    new CsvRows(file, file.openText(encoding), sample.dialect(), first, options.lastLineOrMax())) {
                rows.next(); // throws, if a malformed first row ended the sample
            }
            throw file.refusal(first == 1 ? "has no rows" : "has no rows from line " + first + " on");
        }
        Row header = options.headerLine == null
                ? header(sample, file)
                : sample.rows().get(0);
        boolean hasHeader = options.headerLine == null || options.headerLine > 0;
        int count = Math.max(header.extent(), Math.min(header.cells().size(), extent(sample)));
        boolean isPadded = header.extent() > 1
                && header.cells().subList(1, header.extent()).stream().allMatch(cell -> cell.startsWith(" "));
        List<String> names = names(header, hasHeader ? count : header.cells().size(), hasHeader, file);
        var dialect = new CsvDialect(sample.dialect().separator(), quotes, isPadded, 0);
        return new CsvLayout(encoding, dialect, header.line(), hasHeader, names);
    }

    private static boolean isMarkedExport(Sample sample, FileOptions options) {
        return sample.dialect().separator() == ','
                && sample.dialect().quotes() == Quotes.DOUBLED
                && (options.headerLine == null || options.headerLine == 1)
                && CsvLines.isMarkedExport(sample.rows());
    }

    private static CsvLayout ofExport(Row header, String encoding, InputFile file) {
        List<String> names =
                checked(header.cells().stream().map(CsvLines::unguarded).toList(), header, file);
        var dialect = new CsvDialect(',', Quotes.DOUBLED, false, names.size());
        return new CsvLayout(encoding, dialect, header.line(), true, names);
    }

    CsvRows rows(InputFile file, Reader text, long first, long lastLine) throws IOException {
        return new CsvRows(file, text, dialect, first, lastLine);
    }

    /// A name without the blanks and invisible characters around it.
    static String trimmed(String name) {
        return name.replaceAll("^[\\s\\h\\p{Cf}]++|(?<![\\s\\h\\p{Cf}])[\\s\\h\\p{Cf}]++$", "");
    }

    private static Sample sample(InputFile file, String encoding, CsvDialect dialect, long first, long lastLine)
            throws IOException {
        List<Row> rows = new ArrayList<>();
        try (var all = new CsvRows(file, file.openText(encoding), dialect, first, lastLine)) {
            long chars = 0;
            for (Row row = all.next(); row != null; row = all.next()) {
                rows.add(row);
                if (rows.size() == SAMPLE_ROWS || chars > SAMPLE_CHARS) break;
                chars += row.chars();
            }
        } catch (Refusal malformed) {
            // A wrong separator often ends here. With the right separator, the survey finds the mistake again.
        }
        Map<Integer, Integer> counts = new HashMap<>();
        int width = 1;
        int fitting = 0;
        for (Row row : rows) {
            int size = row.cells().size();
            int count = size == 1 ? 0 : counts.merge(size, 1, Integer::sum);
            if (count > fitting) {
                width = size;
                fitting = count;
            }
        }
        int before = 0;
        while (before < rows.size() && rows.get(before).cells().size() != width) before++;
        double share = fitting / (double) Math.max(1, rows.size() - before);
        // A file with one column may have a separator in a few of its values.
        boolean isOneColumn = before > 0 && (fitting == 1 || share <= 0.5);
        return isOneColumn ? new Sample(dialect, rows, 1, 0, 0) : new Sample(dialect, rows, width, fitting, share);
    }

    private static Sample best(List<Sample> samples, InputFile file) {
        Comparator<Sample> order = Comparator.comparingInt(Sample::fitting).thenComparingDouble(Sample::share);
        List<Sample> ranked = samples.stream().sorted(order.reversed()).toList();
        Sample best = ranked.get(0);
        if (best.fitting() > 0 && ranked.size() > 1 && order.compare(best, ranked.get(1)) == 0) {
            throw file.refusal(
                    best.rows().get(0).line(),
                    "the separator may be '" + best.dialect().separator() + "' or '"
                            + ranked.get(1).dialect().separator() + "': name it with --separator");
        }
        return best;
    }

    /// The number of columns, without those that a separator at the end of each line adds.
    private static int extent(Sample sample) {
        return sample.rows().stream()
                .filter(row -> row.cells().size() == sample.width())
                .mapToInt(Row::extent)
                .max()
                .orElse(1);
    }

    /// The first row that is no title.
    private static Row header(Sample sample, InputFile file) {
        List<Row> rows = sample.rows();
        int columns = extent(sample);
        int index = 0;
        while (index + 1 < rows.size() && isTitle(rows.get(index), rows.get(index + 1), columns)) index++;
        Row header = rows.get(index);
        List<Row> below = rows.subList(index + 1, rows.size());
        if (header.extent() < columns) {
            throw file.refusal(
                    header.line(), "has " + header.extent() + " names for " + columns + " columns: " + NAME_THE_HEADER);
        }
        for (int i = 0; i < header.extent(); i++) {
            String cell = header.cells().get(i);
            if (isData(cell.strip(), column(below, i))) {
                throw file.refusal(header.line(), InputFile.quote(cell) + " looks like data: " + NAME_THE_HEADER);
            }
        }
        if (index == 1 && mayBeOneColumn(rows)) {
            throw file.refusal(
                    rows.get(0).line(),
                    "may be a title, or the name of the only column: use --header-line " + header.line()
                            + " for a title, or else a --separator that no value has");
        }
        if (below.size() > 1 && isSecondHeader(below.get(0), below.subList(1, below.size()))) {
            throw file.refusal(
                    below.get(0).line(),
                    "looks like a header, as line " + header.line() + " does: remove it, or " + NAME_THE_HEADER);
        }
        return header;
    }

    /// The cells of a column, without blanks around them. Rows that end before it give an empty cell.
    private static List<String> column(List<Row> rows, int index) {
        return rows.stream()
                .map(row -> index < row.extent() ? row.cells().get(index).strip() : "")
                .toList();
    }

    /// True if a cell of the first row is more likely a value than a name.
    private static boolean isData(String cell, List<String> below) {
        // Years are usual names of columns.
        if (YEAR.matcher(cell).matches())
            return !below.isEmpty() && below.stream().allMatch(YEAR.asMatchPredicate());
        if (ColumnSurvey.isNumberOrTime(cell)) return true;
        // A pivot has such names, above numbers.
        if (NO_NAME.matcher(cell).matches()) return below.stream().noneMatch(ColumnSurvey::isNumberOrTime);
        // 01067 above 10115, or A-17 above A-18.
        String shape = DIGITS.matcher(cell).replaceAll("0");
        return shape.contains("0")
                && !below.isEmpty()
                && DIGITS.matcher(below.get(0)).replaceAll("0").equals(shape);
    }

    /// True for a single word right above rows of words, such as `name` above `Doe, Jane`.
    private static boolean mayBeOneColumn(List<Row> rows) {
        List<String> first = rows.get(0).cells();
        return first.size() == 1
                && first.get(0).matches("(?U)\\w+")
                && !rows.get(1).isAfterGap()
                && rows.stream().flatMap(row -> row.cells().stream()).noneMatch(ColumnSurvey::isNumberOrTime);
    }

    private static boolean isTitle(Row row, Row next, int columns) {
        if (row.extent() == columns) return false;
        if (next.isAfterGap() || row.cells().get(0).startsWith("#")) return true;
        long filled =
                row.cells().stream().filter(cell -> !CsvRows.isEmpty(cell)).count();
        return row.extent() < columns && filled * 2 <= columns;
    }

    /// True for a row of words that stands above a column of numbers, or alone after an empty row.
    private static boolean isSecondHeader(Row row, List<Row> below) {
        if (row.cells().stream().anyMatch(ColumnSurvey::isNumberOrTime)) return false;
        if (row.cells().stream().map(String::strip).allMatch(Texts::isMissing)) return true; // no units: -,-
        if (row.isAfterGap() && below.stream().noneMatch(Row::isAfterGap)) return true;
        for (int i = 0; i < row.extent(); i++) {
            String cell = row.cells().get(i).strip();
            boolean isWord = !Texts.isMissing(cell) && !ColumnSurvey.isAlmostTyped(cell);
            if (isWord && column(below, i).stream().allMatch(ColumnSurvey::isNumberOrTime)) return true;
        }
        return false;
    }

    private static List<String> names(Row header, int count, boolean hasHeader, InputFile file) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add(hasHeader ? trimmed(header.cells().get(i)).replaceFirst("(?s)^\"(.*)\"$", "$1") : "");
        }
        return checked(names, header, file);
    }

    /// The names, with `_c0`, `_c1` and so on for the empty ones.
    private static List<String> checked(List<String> given, Row header, InputFile file) {
        List<String> names = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String cell : given) {
            String name = cell.isEmpty() ? "_c" + names.size() : cell;
            if (!seen.add(name.toLowerCase(Locale.ROOT))) {
                throw file.refusal(header.line(), "two columns are named " + InputFile.quote(name));
            }
            names.add(name);
        }
        return names;
    }
}
