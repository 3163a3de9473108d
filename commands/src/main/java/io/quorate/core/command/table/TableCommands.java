package io.quorate.core.command.table;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.NO_MULTI;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Definition;
import io.quorate.core.table.DiscardedWrite;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.Division;
import io.quorate.core.table.Geography;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.Measured;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.RegionExplanation;
import io.quorate.core.table.SpreadAdvice;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableExplanation;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.TableSetting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// `TABLE`: lists, describes and defines tables.
public final class TableCommands {
    private static final String OPTIONS = "[option=value [option=value ...]]";

    private static final String HELP = """
        TABLE <subcommand> [<arg> [value] [opt] ...]. Subcommands are:
        CREATE <name> [AS strong|causal|available|fast|cache] [<option>=<value> ...] [ADOPT]
            Create a table: the keys that begin with its name and a colon. With ADOPT, there may be some already.
        ALTER <name> <option>=<value> [...]
            Change options of a table.
        DROP <name> [FORCE]
            Drop a table; with FORCE even if it has keys, which are deleted.
        LIST
            Print all tables.
        DESCRIBE <name>
            Print the options of a table.
        EXPLAIN <name>
            Explain what a table guarantees and which writes it can lose.
        PARTITIONS <name>
            Print the partitions of a table, with their sizes and loads.
        SPLIT <name> <key>
            Split a partition in front of a key.
        HOTKEYS [<name>]
            Print the keys that were used most in the last minute.
        MOVES
            Print the moves that are under way.
        HELP
            Print this help.\
        """;

    private final Supplier<TableCatalog> catalog;

    private final Hints hints;
    private final ToLongFunction<String> usedBytes;
    private final BiPredicate<Caller, byte[]> mayRead;

    /// Advice on the way in which clients use a table.
    public interface Hints {
        /// @param isOfTable tells whether the keys with a prefix, the part before their first colon, are the table's
        Optional<String> about(Predicate<String> isOfTable);
    }

    /// @param catalog the tables; requested whenever a command runs
    public TableCommands(Supplier<TableCatalog> catalog) {
        this(catalog, _ -> Optional.empty(), _ -> 0, (_, _) -> true);
    }

    /// As above, with hints for `TABLE EXPLAIN`.
    ///
    /// @param usedBytes the size of a table with `max-bytes`, by its name
    /// @param mayRead whether a client may read a key
    public TableCommands(
            Supplier<TableCatalog> catalog,
            Hints hints,
            ToLongFunction<String> usedBytes,
            BiPredicate<Caller, byte[]> mayRead) {
        this.mayRead = mayRead;
        this.usedBytes = usedBytes;
        this.hints = hints;
        this.catalog = catalog;
    }

    /// `TABLE`, `GATHER`, `LOST` and `DISCARDED`.
    public List<Command> commands() {
        return List.of(
                command(),
                new GatherCommands(catalog, name -> find(name).table()).command(),
                lostCommand(),
                discardedCommand());
    }

    /// A command that lists some writes of a table.
    private static Command.Declaration ofWrites(String name) {
        return Command.named(name)
                .reach(Reach.tableAt(1, Reach.Need.READ))
                .arity(2)
                .flags(ADMIN, NO_MULTI)
                .group("tables")
                .since("0.1.0")
                .syntax("table")
                .examples("%table");
    }

    private Command lostCommand() {
        return ofWrites("lost")
                .complexity("O(N) where N is the number of writes that failovers have lost")
                .summary("Lists the writes of a table that a failover has lost although they were, or may have been,"
                        + " acknowledged, so that they can be repeated. Writes that were only on a lost disk are not"
                        + " known.")
                .does(this::lost);
    }

    private Reply lost(Execution execution) {
        String name = text(execution, 1);
        find(name);
        return execution.later(reply -> catalog.get().lost(name, lost -> reply.complete(() -> replyTo(lost))));
    }

    private static Reply replyTo(TableCatalog.Lost lost) {
        List<Reply> writes = new ArrayList<>();
        for (LostWrite write : lost.writes()) writes.add(replyTo(write));
        return replyTo(writes, lost.unlistedCount(), lost.unheard());
    }

    /// @param unlistedCount number of further writes that are not recorded
    /// @param unheard names of the nodes that have not replied
    private static Reply replyTo(List<Reply> writes, long unlistedCount, List<String> unheard) {
        return new NamedValues()
                .with("writes", Reply.array(writes))
                .with("not-listed", unlistedCount)
                .with("not-heard", bulks(unheard))
                .reply();
    }

    private Command discardedCommand() {
        return ofWrites("discarded")
                .complexity("O(N) where N is the number of writes that were thrown away")
                .summary("Lists the writes that last write wins has thrown away in a leaderless table, although"
                        + " the writer of the newer value did not know of them.")
                .does(this::discarded);
    }

    private Reply discarded(Execution execution) {
        String name = text(execution, 1);
        Table table = find(name).table();
        boolean isByTime =
                table.quorum().filter(its -> its.conflict() == Conflict.LWW).isPresent();
        if (!isByTime) {
            return Reply.error("ERR table '" + name + "' throws no write away: DISCARDED is for tables with"
                    + " replication=quorum conflict=lww" + (table.quorum().isEmpty() ? "; see LOST" : ""));
        }
        return execution.later(reply -> catalog.get().discarded(name, all -> reply.complete(() -> replyTo(all))));
    }

    private static Reply replyTo(TableCatalog.Discarded discarded) {
        List<Reply> writes = new ArrayList<>();
        for (DiscardedWrite write : discarded.writes()) {
            NamedValues values = new NamedValues().with("key", write.key());
            put(values, "", write.lost());
            put(values, "kept-", write.kept());
            writes.add(values.reply());
        }
        return replyTo(writes, discarded.unlistedCount(), discarded.unheard());
    }

    private static void put(NamedValues values, String prefix, DiscardedWrite.Side side) {
        values.with(prefix + "value", side.value().map(Reply::bulk).orElse(Reply.NULL))
                .with(prefix + "writer", side.writer())
                .with(prefix + "time-ms", side.timeMillis());
    }

    private static Reply replyTo(LostWrite write) {
        return new NamedValues()
                .with("version", write.epoch() + "-" + write.offset())
                .with("time-ms", write.timeMillis())
                .with("acknowledged", write.isAcknowledged() ? "yes" : "maybe")
                .with("key", write.key())
                .with("effect", write.effect().name().toLowerCase(Locale.ROOT))
                .with("value", write.value().map(Reply::bulk).orElse(Reply.NULL))
                .reply();
    }

    /// The container and its subcommands.
    public Command command() {
        Command.Declaration table = Command.named("table");
        for (Command each : new DistributionCommands(catalog, name -> find(name).table()).commands())
            table = table.subcommand(each);
        return table.arity(-2)
                .group("tables")
                .since("0.1.0")
                .complexity("Depends on subcommand.")
                .summary("A container for commands about tables.")
                .subcommand(named(
                                "create",
                                -3,
                                "Creates a table: the keys that begin with its name and a colon. `ADOPT` takes over those that `default` has.")
                        .flags(ADMIN, NO_MULTI)
                        .complexity("O(N) where N is the number of keys, in the background")
                        .syntax("name [AS preset] " + OPTIONS + " [ADOPT]")
                        .reach(Reach.tableAt(2, Reach.Need.WRITE))
                        .examples("%value", "%value n=3 partition=range")
                        .does(this::create))
                .subcommand(named("alter", -4, "Changes options of a table, which keeps its keys.")
                        .flags(ADMIN, NO_MULTI)
                        .complexity(
                                "O(P) where P is the number of partitions, and O(N) in the number of keys if they have to move")
                        .syntax("name option=value [option=value ...]")
                        .reach(Reach.tableAt(2, Reach.Need.WRITE))
                        .examples("%table ack=all")
                        .does(this::alter))
                .subcommand(named("drop", -3, "Drops a table; with FORCE even if it has keys, which are deleted.")
                        .flags(ADMIN, NO_MULTI)
                        .complexity("O(N) where N is the number of keys, in the background")
                        .syntax("name [FORCE]")
                        .reach(Reach.tableAt(2, Reach.Need.WRITE))
                        .examples("%table", "%table FORCE")
                        .does(this::drop))
                .subcommand(named("list", 2, "Returns all tables with their options.")
                        .complexity("O(N) where N is the number of tables")
                        .categories(Command.Category.READ)
                        .does(this::list))
                .subcommand(named("describe", 3, "Returns the options of a table.")
                        .syntax("name")
                        .categories(Command.Category.READ)
                        .reach(Reach.tableAt(2, Reach.Need.SOME))
                        .examples("%table")
                        .does(this::describe))
                .subcommand(named(
                                "explain",
                                3,
                                "Explains what a table guarantees, which writes it can lose, and what the nodes have"
                                        + " measured since they started.")
                        .flags(NO_MULTI)
                        .syntax("name")
                        .categories(Command.Category.READ)
                        .reach(Reach.tableAt(2, Reach.Need.SOME))
                        .examples("%table")
                        .does(this::explain))
                .subcommand(named("help", 2, "Returns helpful text about the different subcommands.")
                        .does(_ -> bulks(HELP.lines().toList())))
                .does(execution -> Reply.error(Errors.unknownSubcommand("table", execution.argument(1))));
    }

    static Command.Declaration named(String name, int arity, String summary) {
        return Command.named("table|" + name)
                .arity(arity)
                .group("tables")
                .since("0.1.0")
                .summary(summary);
    }

    // ---- Definitions ----

    private Reply create(Execution execution) {
        String name = text(execution, 2);
        if (name.equals(TableName.DEFAULT)) throw new Refusal("ERR table default already exists: use TABLE ALTER");
        List<String> words = words(execution);
        boolean adopts = words.removeIf("ADOPT"::equalsIgnoreCase);
        Table table = checked(() -> placeable(TableOptions.created(name, words), PlacementClass.DEFAULT));
        return define(execution, adopts ? new Definition.Adopted(table) : new Definition.Created(table));
    }

    private Reply alter(Execution execution) {
        Table before = find(execution).table();
        return define(
                execution,
                new Definition.Altered(
                        checked(() -> placeable(TableOptions.altered(before, words(execution)), before.placement()))));
    }

    /// Other options of a table may change although its regions have shrunk since.
    private Table placeable(Table table, PlacementClass before) {
        if (!table.placement().equals(before)) catalog.get().setting().check(table.placement());
        return table;
    }

    private Reply drop(Execution execution) {
        boolean isForced = execution.count() == 4 && execution.says(3, "FORCE");
        if (execution.count() > 4 || execution.count() == 4 && !isForced) throw new Refusal(Errors.SYNTAX);
        return define(execution, new Definition.Dropped(find(execution).table().name(), isForced));
    }

    private Reply define(Execution execution, Definition definition) {
        return execution.later(reply ->
                catalog.get().define(definition, outcome -> reply.complete(() -> replyTo(outcome))));
    }

    public static Reply replyTo(TableCatalog.Outcome outcome) {
        return switch (outcome) {
            case TableCatalog.Outcome.Done _ -> Reply.OK;
            case TableCatalog.Outcome.Refused(String reason) -> Reply.error("ERR " + reason);
            case TableCatalog.Outcome.Uncertain(String reason) -> Reply.error("UNCERTAIN " + reason);
        };
    }

    /// Parses a table definition.
    private static Table checked(Supplier<Table> definition) {
        try {
            return definition.get();
        } catch (IllegalArgumentException wrong) {
            throw new Refusal("ERR " + wrong.getMessage());
        }
    }

    private static List<String> words(Execution execution) {
        List<String> words = new ArrayList<>();
        for (int place = 3; place < execution.count(); place++) words.add(text(execution, place));
        return words;
    }

    private static String text(Execution execution, int place) {
        return Errors.quoted(execution.argument(place));
    }

    // ---- Existing tables ----

    private TableCatalog.Listed find(Execution execution) {
        return find(text(execution, 2));
    }

    private TableCatalog.Listed find(String name) {
        for (TableCatalog.Listed listed : catalog.get().tables())
            if (listed.table().name().equals(name)) return listed;
        throw new Refusal("ERR there is no table '" + name + "': TABLE LIST lists all tables");
    }

    private Reply list(Execution execution) {
        List<Reply> lines = new ArrayList<>();
        for (TableCatalog.Listed listed : catalog.get().tables()) {
            String options = String.join(" ", TableOptions.of(listed.table()));
            lines.add(Reply.bulk(listed.table().name() + " " + options + state(listed)));
        }
        return Reply.array(lines);
    }

    private static String state(TableCatalog.Listed listed) {
        return listed.state() == TableCatalog.State.OPEN ? "" : " (" + TableOptions.word(listed.state()) + ")";
    }

    private Reply describe(Execution execution) {
        TableCatalog.Listed listed = find(execution);
        Table table = listed.table();
        var values = new NamedValues().with("name", table.name()).with("state", TableOptions.word(listed.state()));
        for (String option : TableOptions.of(table)) {
            int equals = option.indexOf('=');
            values.with(option.substring(0, equals), option.substring(equals + 1));
        }
        if (table.placement().division() == Division.HASH) values.with("partition", "hash");
        // The number is below n if there are fewer members or zones: EXPLAIN says which.
        values.with("replicas", Integer.toString(catalog.get().setting().replicaCount(table.placement())));
        if (table.capacity().isBounded()) values.with("used-bytes", Long.toString(usedBytes.applyAsLong(table.name())));
        return values.reply();
    }

    private Reply explain(Execution execution) {
        Table table = find(execution).table();
        TableSetting setting = catalog.get().setting();
        Caller caller = execution.caller();
        Predicate<byte[]> isShown = key -> mayRead.test(caller, key);
        return execution.later(reply -> catalog.get()
                .measure(
                        table.name(),
                        measured -> catalog.get()
                                .distribution()
                                .survey(
                                        table.name(),
                                        view -> catalog.get()
                                                .locate(
                                                        table,
                                                        regions -> reply.complete(() -> explanation(
                                                                table,
                                                                setting,
                                                                measured.shownTo(isShown),
                                                                view,
                                                                regions,
                                                                isShown))))));
    }

    private Reply explanation(
            Table table,
            TableSetting setting,
            Measured measured,
            Distribution.View view,
            Optional<Geography> regions,
            Predicate<byte[]> isShown) {
        List<String> lines = new ArrayList<>(TableExplanation.of(table, setting, measured));
        if (!table.changes().isOff()) lines.add(table.changes().explain(table.name()));
        if (table.capacity().isBounded()) lines.add(table.capacity().explain(usedBytes.applyAsLong(table.name())));
        regions.ifPresent(its -> lines.addAll(new RegionExplanation(table, its).lines()));
        lines.addAll(SpreadAdvice.of(table, setting, view));
        catalog.get()
                .distribution()
                .arrangementOf(table)
                .ifPresent(its -> lines.addAll(its.lines(table, view.slotOwnerCount(), isShown)));
        List<String> names = catalog.get().tables().stream()
                .map(listed -> listed.table().name())
                .toList();
        hints.about(prefix -> table.name().equals(names.contains(prefix) ? prefix : TableName.DEFAULT))
                .ifPresent(lines::add);
        return bulks(lines);
    }

    private static Reply bulks(List<String> lines) {
        return Reply.bulks(lines.stream()
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList());
    }
}
