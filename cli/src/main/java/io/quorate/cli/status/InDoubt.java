package io.quorate.cli.status;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The transactions whose decision may have been lost with a node.
public final class InDoubt {
    private InDoubt() {}

    /// Lines for an operator; none if no transaction is in doubt, or if the node's release has no transactions.
    public static List<String> ask(ClientPort node) {
        List<String> lines = new ArrayList<>();
        try {
            if (!(node.reply("TRANSACTIONS") instanceof List<?> entries)) return lines;
            for (Object entry : entries) {
                if (!(entry instanceof List<?> fields)
                        || !List.of("in-doubt", "prepared").contains(field(fields, "state"))) continue;
                lines.add("transaction " + field(fields, "id") + " holds " + field(fields, "keys") + ", and waits for "
                        + field(fields, "waits-for"));
            }
        } catch (IOException refused) {
            if (!String.valueOf(refused.getMessage()).startsWith("unknown command"))
                lines.add("TRANSACTIONS has failed: " + refused.getMessage());
            return lines;
        }
        if (!lines.isEmpty())
            lines.add("settle each that stays with TRANSACTIONS SETTLE id COMMIT, or ABORT (docs/operate/recovery.md)");
        return lines;
    }

    private static String field(List<?> fields, String name) {
        return String.valueOf(fields.get(fields.indexOf(name) + 1)).replaceAll("\\p{Cntrl}", "?");
    }
}
