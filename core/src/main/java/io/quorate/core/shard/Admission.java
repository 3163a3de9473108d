package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Modified;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.once.OnceToken;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Decides whether a request may run at all, by its form, its connection, the state of this node and the rights of its
/// user.
///
/// A request that another node forwards is admitted here too, with the user whom that node names.
final class Admission {
    private static final Reply NOT_IN_TRANSACTION = Reply.error("ERR Command not allowed inside a transaction");

    private static final List<String> SAME_ANYWHERE = List.of("echo", "ping", "time");

    private final Lifecycle lifecycle;
    private final CommandTable commands;
    private final TransactionCommands transactionCommands;
    private final Rights rights;

    Admission(Lifecycle lifecycle, CommandTable commands, TransactionCommands transactionCommands, Rights rights) {
        this.lifecycle = lifecycle;
        this.commands = commands;
        this.transactionCommands = transactionCommands;
        this.rights = rights;
    }

    /// Takes the modifiers off a request.
    ///
    /// @throws Refusal if the modifiers are malformed, or have no meaning for the command behind them
    Modified modified(Connection connection, byte[][] request) {
        Modified modified = Modified.of(commands, request);
        Command named = commands.find(modified.arguments()[0]);
        if (named == null) return modified; // refused later, as an unknown command
        Command command = CommandTable.resolve(named, modified.arguments());
        if (!command.isListed() || transactionCommands.isExec(command)) return modified;
        String modifier = Errors.quoted(request[0]).toUpperCase(Locale.ROOT);
        RequestOptions terms = modified.terms();
        if (connection.queue != null && !isOnlyFenced(terms)) {
            throw new Refusal(
                    "ERR " + modifier + " inside MULTI is not allowed: a transaction is carried out as a whole"
                            + " (put it before EXEC)");
        }
        if (command.keys().isEmpty()) {
            if (terms.guards().once().isPresent()) throw OnceToken.uncovered("'" + command.name() + "' names no key");
            throw new Refusal("ERR '" + command.name() + "' names no key, so " + modifier + " has no meaning for it");
        }
        if (terms.guards().fence().isPresent() && transactionCommands.isOwn(command)) {
            throw new Refusal("ERR FENCED has no meaning for '" + command.name() + "': put it before EXEC");
        }
        return modified;
    }

    private static boolean isOnlyFenced(RequestOptions terms) {
        return terms.level().isEmpty()
                && terms.count().isEmpty()
                && !terms.wantsReceipt()
                && terms.after().isEmpty()
                && terms.guards().once().isEmpty();
    }

    private Reply wrongArity(Command command) {
        String wrong = Errors.wrongArity(command.name());
        if (!transactionCommands.isExec(command)) return Reply.error(wrong);
        return Reply.error("EXECABORT Transaction discarded because of: " + wrong.substring("ERR ".length()));
    }

    /// The refusal of a request before it runs; null if the request may run.
    @Nullable
    Reply refusal(Connection connection, Command command, byte[][] arguments, RequestOptions terms) {
        if (!command.accepts(arguments.length)) return wrongArity(command);
        boolean isContainer = !command.subcommands().isEmpty();
        if (isContainer && arguments.length > 1) { // a known subcommand was resolved already
            return Reply.error(Errors.unknownSubcommand(command.name(), arguments[1]));
        }
        if (connection.isInTransaction() && command.is(Command.Flag.NO_MULTI)) return NOT_IN_TRANSACTION;
        if (lifecycle.hasStopped()) return Reply.error("CLUSTERDOWN this node has stopped: " + lifecycle.whyStopped());
        if (!lifecycle.isServing() && !command.is(Command.Flag.LOADING)) {
            return Reply.error("LOADING Quorate is replaying its commit log");
        }
        if (connection.kind() == Connection.Kind.REMOTE
                && connection.isInTransaction()
                && command.keys().isEmpty()
                && !meansTheSame(command)
                && !transactionCommands.isOwn(command)) {
            return Reply.error("ERR '" + command.name() + "' names no key, and so cannot be part of a transaction over"
                    + " keys that another node leads");
        }
        connection.client().asksFor(command);
        Reply denial = rights.refusal(connection, command, arguments, terms, transactionCommands.isExec(command));
        return denial != null ? denial : connection.client().refusal(command);
    }

    /// True if a command without keys does the same on each node. So it may be part of a transaction that another node
    /// has begun. A command about all keys gets there only if the transaction's partition has all of them.
    private static boolean meansTheSame(Command command) {
        return command.is(Command.Flag.WRITE)
                || command.is(Command.Flag.READONLY)
                || command.is(Command.Flag.PUBSUB) && !command.is(Command.Flag.NOSCRIPT)
                || Databases.isSelect(command)
                || SAME_ANYWHERE.contains(command.name());
    }
}
