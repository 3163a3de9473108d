package io.quorate.server.command;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandDocs;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.NamedValues;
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
        var parts = new NamedValues();
        if (!range.notes().isEmpty()) parts.with("notes", range.notes());
        parts.with("flags", uses(range.uses()));
        switch (range.search()) {
            case KeyRange.Search.Regular _ -> {
                parts.with("begin_search", atIndex(range.first()));
                // The last key's position is relative to the first one, unless it counts from the end.
                long last = range.last() < 0 ? range.last() : range.last() - range.first();
                parts.with("find_keys", inRange(last, range.step(), 0));
            }
            case KeyRange.Search.Counted(int countPlace) -> {
                parts.with("begin_search", atIndex(countPlace));
                NamedValues count = new NamedValues()
                        .with("keynumidx", 0)
                        .with("firstkey", range.first() - countPlace)
                        .with("keystep", range.step());
                parts.with("find_keys", typed("keynum", count));
            }
            case KeyRange.Search.Keyword(String word, int from, int part) -> {
                NamedValues where = new NamedValues().with("keyword", word).with("startfrom", from);
                parts.with("begin_search", typed("keyword", where));
                parts.with("find_keys", inRange(part == 0 ? 0 : -1, 1, part));
            }
            case KeyRange.Search.Behind _, KeyRange.Search.Formed _ -> {
                parts.with("begin_search", typed("unknown", new NamedValues()));
                parts.with("find_keys", typed("unknown", new NamedValues()));
            }
        }
        return parts.reply();
    }

    private static Reply atIndex(int place) {
        return typed("index", new NamedValues().with("index", place));
    }

    private static Reply inRange(long last, int step, int limit) {
        return typed(
                "range",
                new NamedValues().with("lastkey", last).with("keystep", step).with("limit", limit));
    }

    private static Reply typed(String type, NamedValues specification) {
        return new NamedValues()
                .with("type", type)
                .with("spec", specification.reply())
                .reply();
    }

    /// The ways in which a command uses its keys, as a set of words.
    static Reply uses(Set<KeyRange.Use> uses) {
        return words(uses.stream().map(KeyRange.Use::printed).toList());
    }

    /// A command's name, followed by its documentation.
    static List<Reply> docs(Command command) {
        CommandDocs docs = command.docs();
        var parts = new NamedValues();
        parts.with("summary", docs.summary());
        parts.with("since", docs.since());
        parts.with("group", docs.group());
        parts.with("complexity", docs.complexity());
        docs.deprecation().ifPresent(deprecation -> {
            parts.with("doc_flags", words(List.of("deprecated")));
            parts.with("deprecated_since", deprecation.since());
            parts.with("replaced_by", deprecation.replacedBy());
        });
        List<ArgumentDocs> arguments = ArgumentDocs.parse(docs.syntax());
        if (!arguments.isEmpty()) parts.with("arguments", ArgumentDocs.reply(arguments));
        List<Reply> subcommands = new ArrayList<>();
        for (Command sub : listed(command.subcommands())) subcommands.addAll(docs(sub));
        if (!subcommands.isEmpty()) parts.with("subcommands", new Reply.Pairs(subcommands));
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
