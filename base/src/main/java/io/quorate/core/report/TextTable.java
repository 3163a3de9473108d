package io.quorate.core.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A text table whose columns are as wide as their longest cell.
public final class TextTable {
    private final List<List<String>> lines = new ArrayList<>();

    public TextTable(String... heads) {
        lines.add(List.of(heads));
    }

    /// @param words one cell for each column
    public void add(Object... words) {
        List<String> line = new ArrayList<>();
        for (Object word : words) line.add(word.toString());
        if (line.size() != lines.getFirst().size()) throw new IllegalArgumentException("columns: " + line);
        lines.add(line);
    }

    /// The table in Markdown. Each line ends with a line break.
    public String markdown() {
        var text = new StringBuilder();
        for (List<String> line : lines) text.append("| " + String.join(" | ", line) + " |\n");
        String rule = "|" + " --- |".repeat(lines.getFirst().size()) + "\n";
        return text.insert(text.indexOf("\n") + 1, rule).toString();
    }

    @Override
    public String toString() {
        int[] widths = new int[lines.getFirst().size()];
        for (List<String> line : lines) {
            for (int i = 0; i < widths.length; i++)
                widths[i] = Math.max(widths[i], line.get(i).length());
        }
        return lines.stream().map(line -> text(line, widths)).collect(Collectors.joining("\n"));
    }

    private static String text(List<String> line, int[] widths) {
        var text = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            text.append(line.get(i)).append(" ".repeat(widths[i] - line.get(i).length() + 2));
        }
        return text.toString().stripTrailing();
    }
}
