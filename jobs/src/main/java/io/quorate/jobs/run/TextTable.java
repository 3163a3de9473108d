package io.quorate.jobs.run;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.spark.util.Utils;

/// A table for a terminal. A column of numbers is aligned to the right.
public final class TextTable {
    private static final Pattern NUMBER = Pattern.compile("NULL|-?[\\d,.]+(E-?\\d+)?( (s|%|[kMG]?B))?");
    /// Control characters, which would break the lines, or give commands to the terminal.
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(String... header) {
        add(header);
    }

    /// Adds a row, with a cell for each column.
    public TextTable add(String... cells) {
        rows.add(List.of(cells).stream().map(TextTable::printable).toList());
        return this;
    }

    @Override
    public String toString() {
        List<StringBuilder> lines =
                rows.stream().map(row -> new StringBuilder()).toList();
        IntStream.range(0, rows.get(0).size()).forEach(column -> append(column, lines));
        return String.join(
                "\n",
                lines.stream().map(line -> line.toString().stripTrailing()).toList());
    }

    private void append(int column, List<StringBuilder> lines) {
        List<String> cells = rows.stream().map(row -> row.get(column)).toList();
        int width = cells.stream().mapToInt(Utils::stringHalfWidth).max().orElse(0);
        boolean isNumeric = cells.size() > 1 && cells.stream().skip(1).allMatch(NUMBER.asMatchPredicate());
        for (int i = 0; i < cells.size(); i++) {
            String cell = cells.get(i);
            String padding = " ".repeat(width - Utils.stringHalfWidth(cell));
            lines.get(i).append(isNumeric ? padding + cell : cell + padding).append("  ");
        }
    }

    public static String printable(String text) {
        return CONTROL.matcher(text).replaceAll(control -> switch (control.group()) {
            case "\n" -> "\\\\n";
            case "\r" -> "\\\\r";
            case "\t" -> "\\\\t";
            default ->
                "\\\\x" + Integer.toHexString(0x100 | control.group().charAt(0)).substring(1);
        });
    }
}
