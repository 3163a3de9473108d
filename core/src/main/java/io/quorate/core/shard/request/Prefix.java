package io.quorate.core.shard.request;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/// A command that stands in front of another one and changes how it runs, as in `ONCE token INCR k`.
///
/// The prefix is the body of a command with [Command.Flag#PREFIX], whose arity counts the prefix's words and the name
/// of the next command. Listing that command attaches the prefix to all stages: it is parsed, held to the user's
/// rights, queued, and forwarded to the leader. Prefixes that are listed earlier enclose those that are listed later.
public interface Prefix extends Command.Body {
    /// Starts the declaration of a prefix that has no key of its own.
    ///
    /// @param wordCount number of the prefix's words, its name included
    static Command.Declaration named(String name, int wordCount) {
        return Command.named(name)
                .arity(-wordCount - 1)
                .flags(Command.Flag.NOSCRIPT, Command.Flag.MOVABLEKEYS, Command.Flag.PREFIX)
                .keys(KeyRange.one(wordCount + 1, KeyRange.Use.RW, KeyRange.Use.ACCESS, KeyRange.Use.VARIABLE_FLAGS))
                .group("levels")
                .since("0.1.0")
                .complexity("That of the command");
    }

    /// Reads the prefix's value, which [RequestOptions#find] later finds by its tag.
    ///
    /// @param words those of the prefix alone, the name first
    /// @throws Refusal if the words are invalid
    Attachments parse(byte[][] words);

    /// The prefix's own keys. They need the user's rights, and count among the keys of the request.
    default List<byte[]> keys(byte[][] words) {
        return List.of();
    }

    /// The rows that [#run] reads. A transaction over several partitions holds them from its start.
    default List<RowKey> rows(byte[][] words, int database) {
        return List.of();
    }

    /// True if the prefix acts where the command runs, and so travels with a forwarded request. Leaderless tables
    /// refuse such a prefix: they have no transaction for [#run].
    default boolean isForwarded() {
        return true;
    }

    /// True if a command behind the prefix may be split over partitions.  Each part gets a forwarded prefix.
    default boolean maySplit() {
        return false;
    }

    /// True if the prefix may stand inside `MULTI`. Then [#route] and [#run] are also called for `EXEC`.
    default boolean mayBeQueued() {
        return false;
    }

    /// Checks the command behind the prefix. A command without keys is refused afterwards.
    ///
    /// @throws Refusal if the prefix has no meaning for the command
    default void admit(Command command) {}

    /// The target of a request, on the terms that the prefix needs.
    ///
    /// @throws Refusal if a table cannot keep the prefix's promise
    default Target route(Request request, Target target) {
        return target;
    }

    /// Encloses a run of the command, in the same transaction. The run may be dropped and repeated.
    ///
    /// @param command runs the inner prefixes and the command
    default Reply run(Request request, Execution execution, Supplier<Reply> command) {
        return command.get();
    }

    @Override
    default Reply execute(Execution execution) {
        return Reply.error(
                Errors.wrongArity(Errors.quoted(execution.argument(0)).toLowerCase(Locale.ROOT)));
    }
}
