package io.quorate.core.shard.multi;

import static io.quorate.core.command.Command.Flag.ALLOW_BUSY;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.SKIP_SLOWLOG;
import static io.quorate.core.command.Command.Flag.STALE;
import static io.quorate.core.command.Command.Flag.UNQUEUED;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Gathering;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// `MULTI`, `EXEC`, `DISCARD`, `WATCH`, `UNWATCH`.
///
/// A transaction is one [io.quorate.core.store.Transaction] over all of its commands, and so one record in the
/// log.
///
/// @param denials the error for a queued command that its user may not run any more; null if it may run
/// @param writeBytesMax most bytes that a command may write
public record TransactionCommands(
        Watches watches, BiFunction<Execution, Invocation, @Nullable String> denials, Rules rules, long writeBytesMax) {
    /// A transaction may queue this much, however little it may write.
    private static final long QUEUE_BYTES_LEAST = 16 << 20;

    private static final String GROUP = "transactions";
    private static final String DISCARDED = "EXECABORT Transaction discarded because of previous errors.";
    /// The command by which a node names its client's next `WATCH`: see [MultiState#naming].
    static final String NAMING = "watchas";

    /// True for `WATCH`, which begins to watch keys.
    public static boolean isWatch(Command command) {
        return command.name().equals("watch");
    }

    /// True for the commands of transactions. Other nodes may send them although they name no key.
    public static boolean isOwn(Command command) {
        return command.docs().group().equals(GROUP);
    }

    public List<Command> commands() {
        return List.of(
                named("multi")
                        .arity(1)
                        .since("1.2.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, UNQUEUED, ALLOW_BUSY)
                        .summary("Starts a transaction.")
                        .traits(Trait.CONNECTION_ONLY)
                        .does(this::multi),
                named("exec")
                        .arity(1)
                        .since("1.2.0")
                        .flags(NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG, UNQUEUED)
                        .complexity("Depends on commands in the transaction")
                        .summary("Executes all commands in a transaction.")
                        .does(this::exec),
                named("discard")
                        .arity(1)
                        .since("2.0.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, UNQUEUED, ALLOW_BUSY)
                        .complexity("O(N), when N is the number of queued commands")
                        .summary("Discards a transaction.")
                        .traits(Trait.CONNECTION_ONLY)
                        .does(this::discard),
                named("watch")
                        .arity(-2)
                        .since("2.2.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, UNQUEUED, ALLOW_BUSY)
                        .keys(KeyRange.all(KeyRange.Use.RO))
                        .complexity("O(1) for every key.")
                        .summary("Monitors changes to keys to determine the execution of a transaction.")
                        .syntax("key [key ...]")
                        .examples("%key", "%key %key")
                        .traits(Trait.LOOKS_ONLY)
                        .does(this::watch),
                named("unwatch")
                        .arity(1)
                        .since("2.2.0")
                        .flags(NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
                        .summary("Forgets about watched keys of a transaction.")
                        .traits(Trait.CONNECTION_ONLY)
                        .does(this::unwatch),
                Command.named(NAMING).arity(2).internal().does(new Shortcut(this::name)));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name)
                .group(GROUP)
                .categories(Command.Category.TRANSACTION)
                .needsLeader(Reason.TRANSACTION);
    }

    private Reply multi(Execution execution) {
        Connection connection = (Connection) execution.caller();
        if (MultiState.of(connection).queue != null) throw new Refusal("ERR MULTI calls can not be nested");
        // Another node has kept to its own limit.
        long bytesMax = connection.isNode()
                ? CommandQueue.BYTES_MAX
                : Math.clamp(writeBytesMax, QUEUE_BYTES_LEAST, CommandQueue.BYTES_MAX);
        execution.effect(() -> MultiState.of(connection).queue = new CommandQueue(connection.database(), bytesMax));
        return Reply.OK;
    }

    private Reply exec(Execution execution) {
        Connection connection = (Connection) execution.caller();
        CommandQueue queue = MultiState.of(connection).queue;
        if (queue == null) throw new Refusal("ERR EXEC without MULTI");
        execution.effect(() -> end(connection));
        String refusal = queue.refusal();
        if (refusal != null) throw new Refusal(refusal);
        if (isWatchBroken(MultiState.of(connection), execution)) return Reply.NULL_ARRAY;
        Reply replies = runAll(queue.entries(), execution);
        Execution.Held held = execution.held();
        String why = held == null ? null : held.refusal();
        if (why == null) return replies;
        execution.takeBack();
        execution.effect(() -> end(connection));
        throw new Refusal("EXECABORT Transaction discarded because " + why);
    }

    /// Runs commands as the parts of one run, and answers the array of their replies.
    public Reply runAll(List<Invocation> entries, Execution execution) {
        execution.transaction().require(keysOf(entries, true));
        execution.transaction().requirePrefixes(keysOf(entries, false));
        return whenComplete(Gathering.runAll(execution.transaction(), entries, entry -> run(entry, execution)));
    }

    /// The replies of a transaction's commands as one, which comes later if one of them does.
    private static Reply whenComplete(List<Reply> replies) {
        Deque<Reply.Later> open = null;
        for (Reply reply : replies) {
            if (!(reply instanceof Reply.Later later)) continue;
            if (open == null) open = new ArrayDeque<>();
            open.add(later);
        }
        return open == null ? Reply.array(replies) : whenComplete(replies, open);
    }

    private static Reply whenComplete(List<Reply> replies, Deque<Reply.Later> open) {
        List<Reply.Later> deferred =
                open.stream().filter(Reply.Later::isDeferred).toList();
        Reply.Later all = deferred.isEmpty()
                ? new Reply.Later()
                : Reply.Later.deferred(
                        () -> deferred.forEach(Reply.Later::begin),
                        Reply.array(replies.stream().map(Reply.Later::standInOf).toList()));
        Runnable look = () -> {
            while (!open.isEmpty() && open.getFirst().isComplete()) open.remove();
            if (!open.isEmpty() || all.isComplete()) return;
            all.complete(() -> Reply.array(replies.stream()
                    .map(each -> each instanceof Reply.Later later ? later.reply() : each)
                    .toList()));
        };
        open.forEach(later -> later.whenComplete(look));
        look.run();
        return all;
    }

    /// True if a watched key has changed. A key past its deadline has changed, too, even if it is not deleted
    /// yet.
    private boolean isWatchBroken(MultiState state, Execution execution) {
        // In a transaction over partitions, the present leaders have checked the watches.
        if (state.isWatchBroken || execution.partition() != Target.SEVERAL && watches.isLost(state)) {
            // The reply reveals a change, so it has to wait until the change is durable.
            if (rules.hold(Rule.NIL_WAITS_FOR_WHAT_IT_SAW))
                execution.transaction().seeAll();
            return true;
        }
        for (RowKey head : state.tokens().keySet()) {
            Key key = Key.ofHead(head);
            if (execution.transaction().isPastDeadline(key)) return true;
        }
        return false;
    }

    private Reply run(Invocation entry, Execution outer) {
        String denied = denials.apply(outer, entry);
        if (denied != null) return Reply.error(denied);
        Execution execution = outer.part(entry.arguments());
        execution.select(entry.options().database());
        Reply reply = outer.run(entry.command(), execution);
        if (Databases.isSelect(entry.command())) outer.select(execution.database());
        return reply;
    }

    /// The keys of the commands that read values, or of the others.
    private static List<Key> keysOf(List<Invocation> entries, boolean readsValues) {
        List<Key> keys = new ArrayList<>();
        for (Invocation entry : entries) {
            if (entry.command().readsValues() == readsValues) keys.addAll(entry.keys());
        }
        return keys;
    }

    private Reply discard(Execution execution) {
        Connection connection = (Connection) execution.caller();
        if (MultiState.of(connection).queue == null) throw new Refusal("ERR DISCARD without MULTI");
        execution.effect(() -> end(connection));
        return Reply.OK;
    }

    private Reply watch(Execution execution) {
        Connection connection = (Connection) execution.caller();
        MultiState state = MultiState.of(connection);
        if (state.queue != null) throw new Refusal("ERR WATCH inside MULTI is not allowed");
        watches.checkRoom(connection, execution.count() - 1);
        long token = state.nextToken != 0 ? state.nextToken : execution.random();
        var heads = new RowKey[execution.count() - 1];
        var exist = new boolean[heads.length];
        for (int i = 0; i < heads.length; i++) {
            Key key = execution.key(i + 1);
            heads[i] = key.head();
            // A key past its deadline is deleted now, so that its deletion does not break the watch later.
            exist[i] = execution.transaction().exists(key);
        }
        execution.effect(() -> {
            state.nextToken = 0;
            for (int i = 0; i < heads.length; i++)
                watches.watch(state, heads[i], exist[i], token, execution.partition());
        });
        return Reply.OK;
    }

    /// Takes the token of another node's next `WATCH`. Watches that its client has given up since end now.
    private Verdict name(Request request) {
        MultiState state = MultiState.of(request.connection());
        var tokens = new ByteSource(request.arguments()[1]);
        long first = tokens.getLong();
        if (state.firstToken != first) watches.unwatch(state);
        state.firstToken = first;
        state.nextToken = tokens.getLong();
        return Verdict.answer(Reply.OK);
    }

    private Reply unwatch(Execution execution) {
        Connection connection = (Connection) execution.caller();
        execution.effect(() -> watches.unwatch(MultiState.of(connection)));
        return Reply.OK;
    }

    /// Learns that a command was refused: a refused `EXEC` ends the transaction, any other command keeps it
    /// from being carried out.
    ///
    /// The client of a forwarded transaction sees only the reply to `EXEC`, so that repeats the command's error.
    public void spoil(Connection connection, boolean isExec, Reply error) {
        boolean isUnseen = connection.isNode();
        spoil(connection, isExec, isUnseen && error instanceof Reply.Error(String text) ? text : DISCARDED);
    }

    private void spoil(Connection connection, boolean isExec, String errorOfExec) {
        CommandQueue queue = MultiState.of(connection).queue;
        if (isExec) end(connection);
        else if (queue != null) queue.abort(errorOfExec);
    }

    /// Drops all writes and effects of a run. Its request counts as refused.
    public void takeBack(Request request, Execution execution) {
        execution.takeBack();
        execution.effect(() -> spoil(request.connection(), request.isExec(), DISCARDED));
    }

    /// Ends a transaction, whatever its outcome, and forgets the keys watched for it.
    public void end(Connection connection) {
        MultiState.of(connection).queue = null;
        watches.unwatch(MultiState.of(connection));
    }
}
