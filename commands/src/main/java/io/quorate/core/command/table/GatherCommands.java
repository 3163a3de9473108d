package io.quorate.core.command.table;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.Arrangement;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// `GATHER`: keeps the keys with some prefixes in one partition of a table by hash.
///
/// @param find the table of a name; refuses if there is none
record GatherCommands(Supplier<TableCatalog> catalog, Function<String, Table> find) {
    private static final String HELP = """
        GATHER <subcommand> [<arg> [value] [opt] ...]. Subcommands are:
        ADD <table> <prefix> [<prefix> ...]
            Move the keys that begin with a prefix to the common partition of a table by hash.
        REMOVE <table> <prefix> [<prefix> ...]
            Move them back to the partitions of their slots.
        LIST
            Print all gathered prefixes.
        HELP
            Print this help.\
        """;

    Command command() {
        return named("gather", -2, "A container for commands about keys that are kept together.")
                .complexity("Depends on subcommand.")
                .subcommand(changing(
                                "add",
                                "Moves the keys whose hash tags, or else whose names, begin with a prefix to one partition.")
                        .examples("%table cart")
                        .does(this::add))
                .subcommand(changing("remove", "Moves gathered keys back to the partitions of their slots.")
                        .examples("%table cart")
                        .does(this::remove))
                .subcommand(named(
                                "gather|list",
                                2,
                                "Returns the gathered prefixes, each with its table, its origin and its state.")
                        .flags(Command.Flag.ADMIN, Command.Flag.NOSCRIPT)
                        .complexity("O(N) where N is the number of prefixes")
                        .reach(_ -> Reach.READS_ALL)
                        .does(_ -> list()))
                .subcommand(named("gather|help", 2, "Returns helpful text about the different subcommands.")
                        .does(_ -> Reply.array(HELP.lines().map(Reply::bulk).toList())))
                .does(execution -> Reply.error(Errors.unknownSubcommand("gather", execution.argument(1))));
    }

    private static Command.Declaration named(String name, int arity, String summary) {
        return Command.named(name).arity(arity).group("tables").since("0.1.0").summary(summary);
    }

    private static Command.Declaration changing(String name, String summary) {
        return named("gather|" + name, -4, summary)
                .flags(Command.Flag.ADMIN, Command.Flag.NO_MULTI, Command.Flag.NOSCRIPT)
                .complexity("O(N) where N is the number of keys in the table's partitions, in the background")
                .syntax("table prefix [prefix ...]")
                .reach(Reach.tableAt(2, Reach.Need.WRITE));
    }

    private Reply add(Execution execution) {
        Table table = tableOf(execution);
        List<String> prefixes = prefixesOf(execution);
        for (String prefix : prefixes) {
            String shown = Errors.quoted(KeySpan.bytes(prefix));
            if (prefix.startsWith("{")
                    || !PrefixSet.nameOf(KeySpan.bytes(prefix)).equals(prefix))
                throw new Refusal(
                        "ERR '" + shown
                                + "' has a hash tag, and a key with one is matched by its tag alone: name the beginning of the tag, without braces");
            if (prefix.endsWith("*"))
                throw new Refusal("ERR '" + shown + "' is a pattern: name the prefix, without the star");
            Table owner = namedBy(prefix).orElse(table);
            if (owner.spread().isSalted())
                throw new Refusal("ERR table '" + owner.name()
                        + "' has salt, which keeps the parts of its keys apart: use a table without");
            if (!isBeside(table, owner))
                throw new Refusal("ERR '" + shown + "' begins keys of table '" + owner.name()
                        + "', which lies in other partitions than table '" + table.name() + "': name that table");
        }
        return change(execution, table, now -> now.with(prefixes, GatherMode.MANUAL));
    }

    private Reply remove(Execution execution) {
        Table table = tableOf(execution);
        List<String> prefixes = prefixesOf(execution);
        Map<String, GatherMode> known = prefixesOf(
                catalog.get().distribution().arrangementOf(table).orElseThrow().gathered());
        for (String prefix : prefixes) {
            if (!known.containsKey(prefix))
                throw new Refusal("ERR '" + Errors.quoted(KeySpan.bytes(prefix)) + "' is no gathered prefix of table '"
                        + table.name() + "': see GATHER LIST");
        }
        return change(execution, table, now -> now.without(prefixes));
    }

    private Reply change(Execution execution, Table table, UnaryOperator<PrefixSet> edit) {
        return execution.later(reply -> catalog.get()
                .distribution()
                .gather(table, edit, outcome -> reply.complete(() -> TableCommands.replyTo(outcome))));
    }

    private Table tableOf(Execution execution) {
        Table table = find.apply(Errors.quoted(execution.argument(2)));
        if (!catalog.get().setting().isCluster())
            throw new Refusal("ERR a single node keeps all keys in one partition already: only a cluster gathers");
        if (catalog.get().distribution().arrangementOf(table).isPresent()) return table;
        throw new Refusal("ERR table '" + table.name()
                + "' does not gather keys: that needs an open table with replication=log and partition=hash");
    }

    private static List<String> prefixesOf(Execution execution) {
        if (execution.count() - 3 > PrefixSet.COUNT_MAX)
            throw new Refusal("ERR at most " + PrefixSet.COUNT_MAX + " prefixes are gathered: use shorter ones");
        List<String> prefixes = new ArrayList<>();
        for (int place = 3; place < execution.count(); place++) {
            byte[] prefix = execution.argument(place);
            if (prefix.length == 0)
                throw new Refusal("ERR an empty prefix would gather all keys: use partition=one for that");
            if (prefix.length > PrefixSet.BYTES_MAX)
                throw new Refusal("ERR a prefix has at most " + PrefixSet.BYTES_MAX + " bytes: name its beginning");
            prefixes.add(KeySpan.bound(prefix));
        }
        return prefixes;
    }

    private static SortedMap<String, GatherMode> prefixesOf(GatheredKeys keys) {
        SortedMap<String, GatherMode> all = new TreeMap<>(keys.former().origins());
        all.putAll(keys.next().origins());
        return all;
    }

    /// The tables, `default` first.
    private Stream<Table> tables() {
        return catalog.get().tables().stream()
                .map(TableCatalog.Listed::table)
                .sorted(Comparator.comparing(table -> !table.name().equals(TableName.DEFAULT)));
    }

    private Optional<Table> namedBy(String prefix) {
        return tables().filter(table -> prefix.startsWith(table.name() + ":")).findFirst();
    }

    private static boolean isBeside(Table table, Table other) {
        return other.quorum().isEmpty() && table.placement().equals(other.placement());
    }

    private Reply list() {
        List<Reply> all = new ArrayList<>();
        Set<PlacementClass> listed = new TreeSet<>();
        for (Table table : tables().toList()) {
            GatheredKeys keys = catalog.get()
                    .distribution()
                    .arrangementOf(table)
                    .map(Arrangement::gathered)
                    .orElse(null);
            if (keys == null || !listed.add(table.placement())) continue;
            prefixesOf(keys).forEach((prefix, origin) -> {
                Table owner =
                        namedBy(prefix).filter(its -> isBeside(table, its)).orElse(table);
                all.add(new NamedValues()
                        .with("table", owner.name())
                        .with("prefix", KeySpan.bytes(prefix))
                        .with("origin", TableOptions.word(origin))
                        .with("state", stateOf(prefix, keys))
                        .reply());
            });
        }
        return Reply.array(all);
    }

    private static String stateOf(String prefix, GatheredKeys keys) {
        if (!keys.next().hasName(prefix)) return "leaving";
        return keys.former().hasName(prefix) ? "gathered" : "arriving";
    }
}
