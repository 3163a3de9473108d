package io.quorate.server.command;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandDocs;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A command's declaration in the format of `COMMAND INFO` and `COMMAND DOCS`.
final class CommandEntry {
    /// Flags that Redis does not print.
    private static final Set<Command.Flag> UNPRINTED =
            Collections.unmodifiableSet(EnumSet.of(Command.Flag.UNQUEUED, Command.Flag.MAY_REPLICATE));

    private CommandEntry() {}

    /// The ten elements of a `COMMAND INFO` entry.
    static Reply info(Command command) {
        List<KeyRange> keys = command.keys().isEmpty() ? command.channels() : command.keys();
        // Clients that know only these three numbers find the other keys with COMMAND GETKEYS.
        List<KeyRange> regular = keys.stream()
                .filter(range -> range.search() instanceof KeyRange.Search.Regular)
                .toList();
        List<Reply> flags = new ArrayList<>();
        for (Command.Flag flag : command.flags()) {
            if (!UNPRINTED.contains(flag)) flags.add(new Reply.Simple(flag.printed()));
        }
        return Reply.array(List.of(
                Reply.bulk(command.name()),
                Reply.integer(command.arity()),
                new Reply.Members(flags),
                Reply.integer(regular.isEmpty() ? 0 : regular.getFirst().first()),
                Reply.integer(regular.isEmpty() ? 0 : regular.getLast().last()),
                Reply.integer(regular.isEmpty() ? 0 : regular.getFirst().step()),
                words(command.aclCategories().stream()
                        .map(Command.Category::printed)
                        .toList()),
                new Reply.Members(command.tips().stream().map(Reply::bulk).toList()),
                new Reply.Members(
                        keys.stream().map(CommandEntry::keySpecification).toList()),
                new Reply.Members(listed(command.subcommands()).stream()
                        .map(CommandEntry::info)
                        .toList())));
    }

    private static Reply keySpecification(KeyRange range) {
        var parts = new Fields();
        if (!range.notes().isEmpty()) parts.add("notes", range.notes());
        parts.add("flags", uses(range.uses()));
        switch (range.search()) {
            case KeyRange.Search.Regular _ -> {
                parts.add("begin_search", atIndex(range.first()));
                // The last key's position is relative to the first one, unless it counts from the end.
                long last = range.last() < 0 ? range.last() : range.last() - range.first();
                parts.add("find_keys", inRange(last, range.step(), 0));
            }
            case KeyRange.Search.Counted(int countPlace) -> {
                parts.add("begin_search", atIndex(countPlace));
                Fields count = new Fields()
                        .add("keynumidx", 0)
                        .add("firstkey", range.first() - countPlace)
                        .add("keystep", range.step());
                parts.add("find_keys", typed("keynum", count));
            }
            case KeyRange.Search.Keyword(String word, int from, int part) -> {
                Fields where = new Fields().add("keyword", word).add("startfrom", from);
                parts.add("begin_search", typed("keyword", where));
                parts.add("find_keys", inRange(part == 0 ? 0 : -1, 1, part));
            }
            case KeyRange.Search.Behind _, KeyRange.Search.Formed _ -> {
                parts.add("begin_search", typed("unknown", new Fields()));
                parts.add("find_keys", typed("unknown", new Fields()));
            }
        }
        return parts.reply();
    }

    private static Reply atIndex(int place) {
        return typed("index", new Fields().add("index", place));
    }

    private static Reply inRange(long last, int step, int limit) {
        return typed(
                "range", new Fields().add("lastkey", last).add("keystep", step).add("limit", limit));
    }

    private static Reply typed(String type, Fields specification) {
        return new Fields().add("type", type).add("spec", specification.reply()).reply();
    }

    /// The ways in which a command uses its keys, as a set of words.
    static Reply uses(Set<KeyRange.Use> uses) {
        return words(uses.stream().map(KeyRange.Use::printed).toList());
    }

    /// A command's name, followed by its documentation.
    static List<Reply> docs(Command command) {
        CommandDocs docs = command.docs();
        var parts = new Fields();
        parts.add("summary", docs.summary());
        parts.add("since", docs.since());
        parts.add("group", docs.group());
        parts.add("complexity", docs.complexity());
        docs.deprecation().ifPresent(deprecation -> {
            parts.add("doc_flags", words(List.of("deprecated")));
            parts.add("deprecated_since", deprecation.since());
            parts.add("replaced_by", deprecation.replacedBy());
        });
        List<ArgumentDocs> arguments = ArgumentDocs.parse(docs.syntax());
        if (!arguments.isEmpty()) parts.add("arguments", ArgumentDocs.reply(arguments));
        List<Reply> subcommands = new ArrayList<>();
        for (Command sub : listed(command.subcommands())) subcommands.addAll(docs(sub));
        if (!subcommands.isEmpty()) parts.add("subcommands", new Reply.Pairs(subcommands));
        return List.of(Reply.bulk(command.name()), parts.reply());
    }

    /// The commands that are shown to clients.
    static List<Command> listed(Collection<Command> commands) {
        return commands.stream().filter(Command::isListed).toList();
    }

    private static Reply words(List<String> words) {
        List<Reply> replies = new ArrayList<>(words.size());
        for (String word : words) replies.add(new Reply.Simple(word));
        return new Reply.Members(replies);
    }
}
