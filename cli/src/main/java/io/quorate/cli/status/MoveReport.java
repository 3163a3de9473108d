package io.quorate.cli.status;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The reply to `TABLE MOVES`, for people.
public final class MoveReport {
    private MoveReport() {}

    /// A line for each move that is under way; none if the node is older, or the user may not ask.
    public static List<String> ask(ClientPort port) {
        List<String> lines = new ArrayList<>();
        try {
            if (!(port.reply("TABLE", "MOVES") instanceof List<?> moves)) return lines;
            for (Object move : moves) if (move instanceof List<?> pairs) lines.add(line(pairs));
        } catch (IOException _) {
            return List.of();
        }
        return lines;
    }

    private static String line(List<?> pairs) {
        Map<String, Object> fields = new TreeMap<>();
        for (int i = 0; i + 1 < pairs.size(); i += 2) fields.put(String.valueOf(pairs.get(i)), pairs.get(i + 1));
        String time = fields.get("ms-left") instanceof Long millis ? ", " + (millis + 999) / 1_000 + " s" : "";
        return "  " + fields.get("reason") + " of " + fields.get("partition") + ": " + fields.get("node") + " "
                + fields.get("state") + ", " + size(fields.get("bytes-sent")) + " sent, "
                + size(fields.get("bytes-left")) + time + " left";
    }

    private static String size(@Nullable Object bytes) {
        return bytes instanceof Long count ? String.format(Locale.ROOT, "%.1f MB", (double) count / 1e6) : "?";
    }
}
