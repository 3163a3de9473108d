package io.quorate.core.command.table;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// The subcommands of `TABLE` about partitions, hot keys and moves.
///
/// @param find the table of a name; refuses if there is none
record DistributionCommands(Supplier<TableCatalog> catalog, Function<String, Table> find) {
    private static final int HOT_KEYS_MAX = 20;

    List<Command> commands() {
        return List.of(
                TableCommands.named(
                                "partitions",
                                3,
                                "Returns the partitions of a table: bounds, leader, replicas, keys, bytes and requests a second.")
                        .flags(Command.Flag.NO_MULTI, Command.Flag.NOSCRIPT)
                        .complexity("O(N) where N is the number of partitions")
                        .syntax("name")
                        .categories(Command.Category.READ)
                        .reach(Reach.tableAt(2, Reach.Need.READ))
                        .examples("%table")
                        .does(this::partitions),
                TableCommands.named(
                                "split",
                                4,
                                "Splits the range with a key in front of that key; in a table by hash, in front of its slot.")
                        .flags(Command.Flag.ADMIN, Command.Flag.NO_MULTI, Command.Flag.NOSCRIPT)
                        .complexity("O(N) where N is the size of the smaller part, in the background")
                        .syntax("name key")
                        .reach(Reach.tableAt(2, Reach.Need.WRITE))
                        .examples("%table %string")
                        .does(this::split),
                TableCommands.named(
                                "hotkeys",
                                -2,
                                "Returns the keys that were used most in the last minute, with their shares of the reads and the writes.")
                        .flags(Command.Flag.NO_MULTI, Command.Flag.NOSCRIPT)
                        .syntax("[name]")
                        .categories(Command.Category.READ)
                        .reach(arguments -> new Reach(
                                Reach.Need.READ,
                                arguments.length > 2 ? Errors.quoted(arguments[2]) : "",
                                new byte[] {'*'}))
                        .examples("", "%table")
                        .does(this::hotKeys),
                TableCommands.named(
                                "moves",
                                2,
                                "Returns the moves of keys and of replicas that are under way, with their bytes and the time left.")
                        .flags(Command.Flag.ADMIN, Command.Flag.NO_MULTI, Command.Flag.NOSCRIPT)
                        .does(execution -> survey(execution, "", DistributionCommands::moves)));
    }

    private Reply survey(Execution execution, String table, Function<Distribution.View, Reply> shown) {
        return execution.later(reply ->
                catalog.get().distribution().survey(table, view -> reply.complete(() -> shown.apply(view))));
    }

    private Table tableOf(Execution execution) {
        return find.apply(Errors.quoted(execution.argument(2)));
    }

    private Reply partitions(Execution execution) {
        return survey(
                execution,
                tableOf(execution).name(),
                view -> Reply.array(
                        view.parts().stream().map(DistributionCommands::part).toList()));
    }

    /// Bounds are written as `RANGE` takes them.
    private static Reply part(Distribution.Part part) {
        KeySpan span = part.span();
        Function<ToLongFunction<LoadReport.Led>, Reply> figure = which ->
                part.figures().map(led -> Reply.integer(which.applyAsLong(led))).orElse(Reply.NULL);
        return new NamedValues()
                .with("partition", part.name())
                .with("min", KeySpan.bytes(span.from().isEmpty() ? "-" : "[" + span.from()))
                .with("max", KeySpan.bytes(span.to().isEmpty() ? "+" : "(" + span.to()))
                .with("first-slot", span.firstSlot())
                .with("last-slot", part.lastSlot())
                .with("leader", part.leader().map(Reply::bulk).orElse(Reply.NULL))
                .with(
                        "replicas",
                        Reply.array(part.replicas().stream().map(Reply::bulk).toList()))
                .with("keys", figure.apply(LoadReport.Led::keyCount))
                .with("bytes", figure.apply(LoadReport.Led::bytes))
                .with("requests-per-second", figure.apply(LoadReport.Led::rate))
                .reply();
    }

    private Reply split(Execution execution) {
        Table table = tableOf(execution);
        byte[] key = execution.argument(3);
        if (table.quorum().isPresent() || table.placement().isWhole()) {
            throw new Refusal("ERR table '" + table.name()
                    + "' does not split: that needs replication=log, and partition=hash or range");
        }
        if (!table.name().equals(TableName.DEFAULT) && !KeySpan.bound(key).startsWith(table.name() + ":")) {
            throw new Refusal("ERR '" + Errors.quoted(key) + "' is no key of table '" + table.name()
                    + "': name a whole key, which begins with '" + table.name() + ":'");
        }
        if (key.length > KeySpan.BOUND_BYTES_MAX)
            throw new Refusal(
                    "ERR the key of a split has at most " + KeySpan.BOUND_BYTES_MAX + " bytes: name its beginning");
        return execution.later(reply -> catalog.get()
                .distribution()
                .split(table, key, outcome -> reply.complete(() -> TableCommands.replyTo(outcome))));
    }

    private Reply hotKeys(Execution execution) {
        if (execution.count() > 3) throw new Refusal(Errors.SYNTAX);
        return survey(
                execution,
                execution.count() == 2 ? "" : tableOf(execution).name(),
                view -> Reply.array(view.hot().ranked().stream()
                        .limit(HOT_KEYS_MAX)
                        .map(each -> hotKey(
                                each.getKey(), each.getValue(), view.hot().all()))
                        .toList()));
    }

    private static Reply hotKey(String name, LoadReport.Use use, LoadReport.Use all) {
        return new NamedValues()
                .with("key", KeySpan.bytes(name.substring(1)))
                .with("database", name.charAt(0))
                .with("share-of-reads", share(use.reads(), all.reads()))
                .with("share-of-writes", share(use.writes(), all.writes()))
                .with("reads", use.reads())
                .with("writes", use.writes())
                .reply();
    }

    private static Reply share(long part, long of) {
        return Reply.bulk(String.format(Locale.ROOT, "%.3f", of == 0 ? 0 : (double) part / (double) of));
    }

    private static Reply moves(Distribution.View view) {
        List<Reply> all = new ArrayList<>();
        for (Distribution.Moving moving : view.moves()) {
            LoadReport.Transfer transfer = moving.transfer();
            OptionalLong left = transfer.millisLeft();
            all.add(new NamedValues()
                    .with("reason", transfer.reason())
                    .with("partition", moving.partition())
                    .with("node", moving.node())
                    .with("state", transfer.state())
                    .with("bytes-sent", transfer.sentBytes())
                    .with("bytes-left", Math.max(0, transfer.bytes() - transfer.sentBytes()))
                    .with("ms-left", left.isPresent() ? Reply.integer(left.getAsLong()) : Reply.NULL)
                    .reply());
        }
        return Reply.array(all);
    }
}
