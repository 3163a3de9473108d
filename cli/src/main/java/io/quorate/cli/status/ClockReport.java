package io.quorate.cli.status;

import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Formats the reply of `CLOCKS` for people.
public final class ClockReport {
    /// Seconds that a clock gains in a day at 1 ppm.
    private static final double DAILY_SECONDS_PER_PPM = 0.0864;

    private ClockReport() {}

    /// Asks a node, and returns a table of the offsets with the findings below it.
    ///
    /// @throws IOException if the node does not answer, or with the node's words if it refuses the request
    public static String ask(ClientPort node) throws IOException {
        return of(node.reply("CLOCKS"));
    }

    /// @param reply lists, texts and numbers, as in RESP2
    static String of(@Nullable Object reply) {
        Map<Object, Object> fields = fields(reply);
        var text = new StringJoiner("\n");
        List<?> offsets = list(fields.get("offsets"));
        if (!offsets.isEmpty()) {
            var table = new TextTable("from", "to", "offset, ms", "error, ms", "drift, ppm", "s a day");
            for (Object offset : offsets) add(table, fields(offset));
            text.add(table.toString());
        }
        for (Object finding : list(fields.get("findings"))) text.add(String.valueOf(finding));
        return text.toString();
    }

    private static void add(TextTable table, Map<Object, Object> offset) {
        boolean hasDrift = offset.containsKey("drift-ppm");
        long ppm = hasDrift ? number(offset, "drift-ppm") : 0;
        table.add(
                String.valueOf(offset.get("from")),
                String.valueOf(offset.get("to")),
                String.format(Locale.ROOT, "%+.3f", number(offset, "offset-us") / 1e3),
                String.format(Locale.ROOT, "%.3f", number(offset, "error-us") / 1e3),
                hasDrift
                        ? String.format(Locale.ROOT, "%+d +/- %d", ppm, number(offset, "drift-error-ppm"))
                        : "not known yet",
                hasDrift ? String.format(Locale.ROOT, "%+.1f", ppm * DAILY_SECONDS_PER_PPM) : "");
    }

    private static long number(Map<Object, Object> fields, String name) {
        return Long.parseLong(String.valueOf(fields.get(name)));
    }

    /// The fields of a map that are not nil.
    private static Map<Object, Object> fields(@Nullable Object pairs) {
        List<?> list = list(pairs);
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < list.size(); i += 2) {
            if (list.get(i + 1) != null) fields.put(list.get(i), list.get(i + 1));
        }
        return fields;
    }

    private static List<?> list(@Nullable Object reply) {
        return reply instanceof List<?> list ? list : List.of();
    }
}
