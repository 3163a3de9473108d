package io.quorate.core.command.catalog;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandDocs;
import io.quorate.core.command.CommandTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Generates `docs/reference/commands.md`, the manual's page about commands, from the declarations.
public final class CommandManual {
    /// The groups and their headings, in the order of the page; other groups follow by name.
    private static final Map<String, String> HEADINGS = headings();

    private static final String BEGINNING = """
        # Commands

        Generated from the declarations in the code: change those, not this page.

        Every command behaves as in Redis 7.4, unless [Differences from Redis](differences.md) says otherwise; that page
        also names the missing commands. *Since* is the version of Redis that introduced the command, or the version of
        Quorate for Quorate's own commands.

        """;

    private CommandManual() {}

    /// The page, in Markdown.
    public static String markdown(CommandTable table) {
        Map<String, List<Command>> groups = new LinkedHashMap<>();
        for (String group : HEADINGS.keySet()) groups.put(group, new ArrayList<>());
        for (Command command : table.listed()) {
            List<Command> group = groups.computeIfAbsent(command.docs().group(), name -> new ArrayList<>());
            if (command.subcommands().isEmpty() || command.accepts(1)) group.add(command);
            for (Command sub : command.subcommands()) if (sub.isListed()) group.add(sub);
        }
        var page = new StringBuilder(BEGINNING);
        groups.forEach((group, commands) -> {
            if (!commands.isEmpty()) write(HEADINGS.getOrDefault(group, group), commands, page);
        });
        return page.toString();
    }

    private static void write(String heading, List<Command> commands, StringBuilder page) {
        page.append("\n## ").append(heading).append("\n\n");
        page.append("| command | what it does | since | cost |\n| --- | --- | --- | --- |\n");
        for (Command command : commands) {
            CommandDocs docs = command.docs();
            page.append("| `")
                    .append(inTable(signature(command)))
                    .append("` | ")
                    .append(inTable(docs.summary()));
            docs.deprecation()
                    .ifPresent(deprecation -> page.append(" Deprecated: use ")
                            .append(deprecation.replacedBy())
                            .append('.'));
            page.append(" | ")
                    .append(docs.since())
                    .append(" | ")
                    .append(inTable(docs.complexity()))
                    .append(" |\n");
        }
    }

    private static String signature(Command command) {
        String name = command.name().replace('|', ' ').toUpperCase(Locale.ROOT);
        return command.docs().syntax().isEmpty()
                ? name
                : name + " " + command.docs().syntax();
    }

    /// Escapes bars, which would end the cell of a table.
    private static String inTable(String text) {
        return text.replace("|", "\\|");
    }

    private static Map<String, String> headings() {
        Map<String, String> headings = new LinkedHashMap<>();
        headings.put("string", "Strings");
        headings.put("bitmap", "Bits");
        headings.put("hash", "Hashes");
        headings.put("list", "Lists");
        headings.put("set", "Sets");
        headings.put("sorted-set", "Sorted sets");
        headings.put("generic", "Keys");
        headings.put("transactions", "Transactions");
        headings.put("locks", "Locks");
        headings.put("tables", "Tables");
        headings.put("levels", "Read modes and receipts");
        headings.put("connection", "Connection");
        headings.put("server", "Server");
        return headings;
    }
}
