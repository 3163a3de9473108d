package io.quorate.tools.report;

import io.quorate.core.report.TextTable;
import io.quorate.server.console.Json;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The result of a command: sentences and tables for people, and the same figures as one JSON object.
public final class Report {
    private static final int LINE_LENGTH = 110;
    private static final int BAR_LENGTH = 40;

    /// Sentences and tables, in their order.
    private final List<Object> parts = new ArrayList<>();

    private final List<String> notes = new ArrayList<>();
    private final Map<String, Rows> tables = new LinkedHashMap<>();
    private final Json json = new Json();

    /// A table. In JSON each row is an object, with the heads as names.
    public static final class Rows {
        private final List<String> heads;
        private final TextTable text;
        private final List<Json> objects = new ArrayList<>();

        private Rows(String... heads) {
            this.heads = List.of(heads);
            text = new TextTable(heads);
        }

        /// @param cells figures, flags and texts. Those under an empty head are left out of JSON
        public void add(Object... cells) {
            text.add(Stream.of(cells)
                    .map(cell -> cell instanceof Boolean flag ? flag ? "yes" : "no" : cell)
                    .toArray());
            var object = new Json();
            for (int i = 0; i < cells.length; i++) if (!heads.get(i).isEmpty()) put(object, heads.get(i), cells[i]);
            objects.add(object);
        }
    }

    /// Adds a sentence; in JSON it is one of the `notes`.
    public Report say(String sentence) {
        parts.add(sentence);
        notes.add(sentence);
        return this;
    }

    /// Adds a field to JSON alone.
    public Report put(String name, Object value) {
        put(json, name, value);
        return this;
    }

    /// Adds a field to an object, under a name in lower case with hyphens that ends in the unit of a [Figure].
    public static void put(Json object, String words, Object value) {
        String unit = value instanceof Figure figure ? figure.unit() : "";
        String name = (words.endsWith(unit) ? words : words + " " + unit)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        object.put(name, value instanceof Figure figure ? figure.value() : value);
    }

    /// Adds a table.
    ///
    /// @param name in JSON; empty for a table that only people get
    public Rows table(String name, String... heads) {
        var rows = new Rows(heads);
        parts.add(rows);
        if (!name.isEmpty()) tables.put(name, rows);
        return rows;
    }

    /// The bar of a chart.
    ///
    /// @param share 0 to 1
    public static String bar(double share) {
        return "#".repeat((int) Math.ceil(Math.clamp(share, 0, 1) * BAR_LENGTH));
    }

    public Json json() {
        tables.forEach((name, rows) -> json.put(name, rows.objects));
        return json.put("notes", notes);
    }

    public void print(PrintWriter out, boolean isJson) {
        out.println(isJson ? json() : this);
        out.flush();
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        for (Object part : parts) {
            text.append(part instanceof Rows rows ? "\n" + rows.text + "\n" : wrapped(part.toString()))
                    .append('\n');
        }
        return text.toString().replace("\n\n\n", "\n\n").strip();
    }

    private static String wrapped(String sentence) {
        var text = new StringBuilder();
        int lineStart = 0;
        for (String word : sentence.split(" ", -1)) {
            if (text.length() - lineStart + word.length() >= LINE_LENGTH)
                lineStart = text.append("\n ").length() - 1;
            text.append(text.isEmpty() ? "" : " ").append(word);
        }
        return text.toString();
    }
}
