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
        List<Reply> parts = new ArrayList<>();
        if (!range.notes().isEmpty()) add(parts, "notes", Reply.bulk(range.notes()));
        add(parts, "flags", uses(range.uses()));
        switch (range.search()) {
            case KeyRange.Search.Regular _ -> addRegular(range, parts);
            case KeyRange.Search.Counted(int countPlace) -> {
                addBegin(countPlace, parts);
                List<Reply> count = List.of(
                        Reply.bulk("keynumidx"),
                        Reply.ZERO,
                        Reply.bulk("firstkey"),
                        Reply.integer(range.first() - countPlace),
                        Reply.bulk("keystep"),
                        Reply.integer(range.step()));
                add(parts, "find_keys", typed("keynum", count));
            }
            case KeyRange.Search.Keyword(String word, int from, int part) -> {
                List<Reply> where =
                        List.of(Reply.bulk("keyword"), Reply.bulk(word), Reply.bulk("startfrom"), Reply.integer(from));
                add(parts, "begin_search", typed("keyword", where));
                List<Reply> found = List.of(
                        Reply.bulk("lastkey"), Reply.integer(part == 0 ? 0 : -1),
                        Reply.bulk("keystep"), Reply.ONE,
                        Reply.bulk("limit"), Reply.integer(part));
                add(parts, "find_keys", typed("range", found));
            }
            case KeyRange.Search.Behind _, KeyRange.Search.Formed _ -> {
                add(parts, "begin_search", typed("unknown", List.of()));
                add(parts, "find_keys", typed("unknown", List.of()));
            }
        }
        return new Reply.Pairs(parts);
    }

    private static void addBegin(int place, List<Reply> parts) {
        add(parts, "begin_search", typed("index", List.of(Reply.bulk("index"), Reply.integer(place))));
    }

    private static void addRegular(KeyRange range, List<Reply> parts) {
        addBegin(range.first(), parts);
        // The last key's position is relative to the first one, unless it counts from the end.
        long last = range.last() < 0 ? range.last() : range.last() - range.first();
        add(
                parts,
                "find_keys",
                typed(
                        "range",
                        List.of(
                                Reply.bulk("lastkey"), Reply.integer(last),
                                Reply.bulk("keystep"), Reply.integer(range.step()),
                                Reply.bulk("limit"), Reply.ZERO)));
    }

    private static Reply typed(String type, List<Reply> specification) {
        return new Reply.Pairs(
                List.of(Reply.bulk("type"), Reply.bulk(type), Reply.bulk("spec"), new Reply.Pairs(specification)));
    }

    /// The ways in which a command uses its keys, as a set of words.
    static Reply uses(Set<KeyRange.Use> uses) {
        return words(uses.stream().map(KeyRange.Use::printed).toList());
    }

    /// A command's name, followed by its documentation.
    static List<Reply> docs(Command command) {
        CommandDocs docs = command.docs();
        List<Reply> parts = new ArrayList<>();
        add(parts, "summary", Reply.bulk(docs.summary()));
        add(parts, "since", Reply.bulk(docs.since()));
        add(parts, "group", Reply.bulk(docs.group()));
        add(parts, "complexity", Reply.bulk(docs.complexity()));
        docs.deprecation().ifPresent(deprecation -> {
            add(parts, "doc_flags", words(List.of("deprecated")));
            add(parts, "deprecated_since", Reply.bulk(deprecation.since()));
            add(parts, "replaced_by", Reply.bulk(deprecation.replacedBy()));
        });
        List<ArgumentDocs> arguments = ArgumentDocs.parse(docs.syntax());
        if (!arguments.isEmpty()) add(parts, "arguments", ArgumentDocs.reply(arguments));
        List<Reply> subcommands = new ArrayList<>();
        for (Command sub : listed(command.subcommands())) subcommands.addAll(docs(sub));
        if (!subcommands.isEmpty()) add(parts, "subcommands", new Reply.Pairs(subcommands));
        return List.of(Reply.bulk(command.name()), new Reply.Pairs(parts));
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

    private static void add(List<Reply> parts, String name, Reply value) {
        parts.add(Reply.bulk(name));
        parts.add(value);
    }
}
