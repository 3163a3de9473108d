package io.quorate.core.shard;

import static io.quorate.core.command.Command.Flag.ALLOW_BUSY;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.SKIP_SLOWLOG;
import static io.quorate.core.command.Command.Flag.STALE;
import static io.quorate.core.command.Command.Flag.UNQUEUED;

import io.quorate.core.command.Command;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Guards;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `MULTI`, `EXEC`, `DISCARD`, `WATCH`, `UNWATCH`.
///
/// A transaction is one [io.quorate.core.store.Transaction] over all of its commands, and so one record in the
/// log.
final class TransactionCommands {
    private static final String GROUP = "transactions";

    private final Watches watches;
    private final Rights rights;
    private static final byte[][] UNWATCH = {ascii("UNWATCH")};
    private static final byte[][] MULTI = {ascii("MULTI")};

    private final Rules rules;
    private final Command exec;
    private final Command watch;

    TransactionCommands(Watches watches, Rights rights, Rules rules) {
        this.watches = watches;
        this.rights = rights;
        this.rules = rules;
        exec = named("exec")
                .arity(1)
                .since("1.2.0")
                .flags(NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG, UNQUEUED)
                .complexity("Depends on commands in the transaction")
                .summary("Executes all commands in a transaction.")
                .does(this::exec);
        watch = named("watch")
                .arity(-2)
                .since("2.2.0")
                .flags(NOSCRIPT, LOADING, STALE, FAST, UNQUEUED, ALLOW_BUSY)
                .keys(KeyRange.all(KeyRange.Use.RO))
                .complexity("O(1) for every key.")
                .summary("Monitors changes to keys to determine the execution of a transaction.")
                .syntax("key [key ...]")
                .does(this::watch);
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }

    /// True for `EXEC`, which runs the queued commands.
    @SuppressWarnings("ReferenceEquality") // a command is declared once
    boolean isExec(@Nullable Command command) {
        return command == exec;
    }

    /// True for `WATCH`, which begins to watch keys.
    @SuppressWarnings("ReferenceEquality") // a command is declared once
    boolean isWatch(Command command) {
        return command == watch;
    }

    /// True for the commands of transactions. Other nodes may send them although they name no key.
    boolean isOwn(Command command) {
        return command.docs().group().equals(GROUP);
    }

    /// The whole transaction of a connection, as requests that another node carries out together.
    ///
    /// @param exec the `EXEC` that ends it, with its modifiers
    static List<byte[][]> whole(Connection connection, byte[][] exec) {
        List<byte[][]> requests = new ArrayList<>();
        // Keys may still be watched on the other node, for an earlier transaction that was dropped.
        if (connection.watchedElsewhere.isEmpty()) requests.add(UNWATCH);
        requests.add(MULTI);
        if (connection.queue != null) {
            for (Queue.Entry entry : connection.queue.entries())
                requests.add(Databases.in(entry.database(), entry.guards().on(entry.arguments())));
        }
        requests.add(exec);
        return requests;
    }

    List<Command> commands() {
        return List.of(
                named("multi")
                        .arity(1)
                        .since("1.2.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, UNQUEUED, ALLOW_BUSY)
                        .summary("Starts a transaction.")
                        .does(TransactionCommands::multi),
                exec,
                named("discard")
                        .arity(1)
                        .since("2.0.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, UNQUEUED, ALLOW_BUSY)
                        .complexity("O(N), when N is the number of queued commands")
                        .summary("Discards a transaction.")
                        .does(this::discard),
                watch,
                named("unwatch")
                        .arity(1)
                        .since("2.2.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
                        .summary("Forgets about watched keys of a transaction.")
                        .does(this::unwatch));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group(GROUP).categories(Command.Category.TRANSACTION);
    }

    private static Reply multi(Execution execution) {
        Connection connection = (Connection) execution.caller();
        if (connection.queue != null) throw new Refusal("ERR MULTI calls can not be nested");
        execution.effect(() -> connection.queue = new Queue(connection.database()));
        return Reply.OK;
    }

    private Reply exec(Execution execution) {
        Connection connection = (Connection) execution.caller();
        Queue queue = connection.queue;
        if (queue == null) throw new Refusal("ERR EXEC without MULTI");
        execution.effect(() -> end(connection));
        if (queue.isAborted()) {
            throw new Refusal("EXECABORT Transaction discarded because of previous errors.");
        }
        if (isWatchBroken(connection, execution)) return Reply.NULL_ARRAY;
        execution.transaction().require(keysOf(queue, true));
        execution.transaction().requirePrefixes(keysOf(queue, false));
        List<Reply> replies = new ArrayList<>(queue.size());
        for (Queue.Entry entry : queue.entries()) replies.add(run(entry, execution));
        return whenComplete(replies);
    }

    /// The replies of a transaction's commands as one. Those that come later are completed in their order.
    private static Reply whenComplete(List<Reply> replies) {
        for (Reply reply : replies.reversed()) {
            if (!(reply instanceof Reply.Later last)) continue;
            var all = new Reply.Later();
            last.whenComplete(() -> all.complete(() -> Reply.array(replies.stream()
                    .map(each -> each instanceof Reply.Later later ? later.reply() : each)
                    .toList())));
            return all;
        }
        return Reply.array(replies);
    }

    /// True if a watched key has changed. A key past its deadline has changed, too, even if it is not deleted
    /// yet.
    private boolean isWatchBroken(Connection connection, Execution execution) {
        if (connection.isWatchBroken) {
            // The reply reveals a change, so it has to wait until the change is durable.
            if (rules.hold(Rule.NIL_WAITS_FOR_WHAT_IT_SAW))
                execution.transaction().seeAll();
            return true;
        }
        for (RowKey head : connection.watched.keySet()) {
            Key key = Key.ofHead(head);
            if (execution.transaction().isPastDeadline(key)) return true;
        }
        return false;
    }

    private Reply run(Queue.Entry entry, Execution outer) {
        String denied = rights.errorAtExec(outer, entry);
        if (denied != null) return Reply.error(denied);
        Execution execution = outer.part(entry.arguments());
        execution.select(entry.database());
        Reply reply = outer.run(entry.command(), execution);
        if (Databases.isSelect(entry.command())) outer.select(execution.database());
        return reply;
    }

    /// The keys of the commands that read values, or of the others.
    private static List<Key> keysOf(Queue queue, boolean readsValues) {
        List<Key> keys = new ArrayList<>();
        for (Queue.Entry entry : queue.entries()) {
            if (entry.command().readsValues() != readsValues) continue;
            for (int place : entry.command().keyPlaces(entry.arguments())) {
                keys.add(Key.of(entry.database(), entry.arguments()[place]));
            }
        }
        return keys;
    }

    /// The keys of the commands that a connection has queued and that may write.
    static List<Key> writtenKeys(Connection connection) {
        return connection.queue == null || !mayWrite(connection)
                ? List.of()
                : Stream.of(true, false)
                        .flatMap(readsValues -> keysOf(connection.queue, readsValues).stream())
                        .toList();
    }

    /// The commands of a request: those that its `EXEC` runs, or else its own.
    static List<Queue.Entry> partsOf(
            Connection connection, Command command, byte[][] arguments, boolean isExec, int database) {
        if (isExec && connection.queue != null) return connection.queue.entries();
        return List.of(new Queue.Entry(command, arguments, database, Guards.NONE));
    }

    /// The keys of a connection's queued commands, the locks that fence them, and the keys that it watches.
    static List<byte[]> keysOf(Connection connection) {
        List<byte[]> keys = new ArrayList<>();
        if (connection.queue != null) {
            for (Queue.Entry entry : connection.queue.entries()) {
                keys.addAll(entry.guards().withLock(entry.command().keysOf(entry.arguments())));
            }
        }
        for (RowKey head : connection.watched.keySet()) keys.add(Key.bytesOfHead(head.bytes()));
        keys.addAll(connection.watchedElsewhere);
        return keys;
    }

    /// The commands that a connection has queued.
    static List<Command> commandsOf(Connection connection) {
        if (connection.queue == null) return List.of();
        return connection.queue.entries().stream().map(Queue.Entry::command).toList();
    }

    /// True if a command that a connection has queued could write.
    static boolean mayWrite(Connection connection) {
        return connection.queue != null
                && connection.queue.entries().stream()
                        .anyMatch(entry -> entry.command().mayWrite());
    }

    private Reply discard(Execution execution) {
        Connection connection = (Connection) execution.caller();
        if (connection.queue == null) throw new Refusal("ERR DISCARD without MULTI");
        execution.effect(() -> end(connection));
        return Reply.OK;
    }

    private Reply watch(Execution execution) {
        Connection connection = (Connection) execution.caller();
        if (connection.queue != null) throw new Refusal("ERR WATCH inside MULTI is not allowed");
        for (int i = 1; i < execution.count(); i++) {
            Key key = execution.key(i);
            // A key past its deadline is deleted now, so that its deletion does not break the watch later.
            boolean exists = execution.transaction().exists(key);
            execution.effect(() -> watches.watch(connection, key.head(), exists));
        }
        return Reply.OK;
    }

    private Reply unwatch(Execution execution) {
        Connection connection = (Connection) execution.caller();
        execution.effect(() -> watches.unwatch(connection));
        return Reply.OK;
    }

    /// Learns that a command was refused: a refused `EXEC` ends the transaction, any other command keeps it
    /// from being carried out.
    ///
    /// @param command null if no command has the name that was sent
    void spoil(Connection connection, @Nullable Command command) {
        if (isExec(command)) end(connection);
        else if (connection.queue != null) connection.queue.abort();
    }

    /// Ends a transaction, whatever its outcome, and forgets the keys watched for it.
    void end(Connection connection) {
        connection.queue = null;
        watches.unwatch(connection);
    }
}
