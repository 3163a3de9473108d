package io.quorate.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The `HELP` subcommand of a container command: its own lines between the first and last lines of Redis's help.
public final class HelpText {
    private HelpText() {}

    /// @param lines the subcommands with their descriptions, as printed
    /// @param categories ACL categories of the container's other subcommands, if Redis gives `HELP` the same
    public static Command of(String container, String group, String lines, Command.Category... categories) {
        return of(container, group, lines, "5.0.0", categories);
    }

    /// As above, for a container that Redis does not have.
    public static Command of(
            String container, String group, String lines, String since, Command.Category... categories) {
        List<Reply> all = new ArrayList<>();
        all.add(new Reply.Simple(container + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:"));
        lines.lines().forEach(line -> all.add(new Reply.Simple(line)));
        all.add(new Reply.Simple("HELP"));
        all.add(new Reply.Simple("    Print this help."));
        Reply reply = Reply.array(List.copyOf(all));
        return Command.named(container.toLowerCase(Locale.ROOT) + "|help")
                .arity(2)
                .flags(Command.Flag.LOADING, Command.Flag.STALE)
                .categories(categories)
                .group(group)
                .since(since)
                .summary("Returns helpful text about the different subcommands.")
                .does(_ -> reply);
    }
}
