package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.multi.TransactionCommands;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stage *admit*: decides whether a request may run at all, by its form, its connection, the state of this node and
/// the rights of its user.
///
/// A request that another node forwards is admitted here too, with the user whom that node names.
record Admission(Lifecycle lifecycle, Authorizer authorizer) {
    private static final Reply NOT_IN_TRANSACTION = Reply.error("ERR Command not allowed inside a transaction");
    private static final List<String> SAME_ANYWHERE = List.of("echo", "ping", "script|exists", "script|load", "time");

    Verdict admit(Request request) {
        Verdict verdict = request.command().is(Command.Flag.INTERNAL) ? admitInternal(request) : CONTINUE;
        if (verdict.goesOn()) verdict = Verdict.refuseIf(refusal(request));
        if (verdict.goesOn()) verdict = authorizer.admit(request);
        if (verdict.goesOn()) verdict = Shortcut.take(request);
        return verdict;
    }

    /// The shortcuts of nodes need no rights: the end of a wait must get through even if its user was deleted.
    private static Verdict admitInternal(Request request) {
        return request.connection().isNode() ? Shortcut.take(request) : UnknownCommand.refuse(request);
    }

    private @Nullable Reply refusal(Request request) {
        Command command = request.command();
        byte[][] arguments = request.arguments();
        if (!command.accepts(arguments.length)) return wrongArity(request);
        boolean isContainer = !command.subcommands().isEmpty();
        if (isContainer && arguments.length > 1) { // a known subcommand was resolved already
            return Reply.error(Errors.unknownSubcommand(command.name(), arguments[1]));
        }
        if (command.is(Command.Flag.NO_MULTI) && MultiState.isOpen(request.connection())) return NOT_IN_TRANSACTION;
        if (lifecycle.hasStopped()) return Reply.error("CLUSTERDOWN this node has stopped: " + lifecycle.whyStopped());
        if (!lifecycle.isServing() && !command.is(Command.Flag.LOADING)) {
            return Reply.error("LOADING Quorate is replaying its commit log");
        }
        if (request.connection().isNode()
                && command.keys().isEmpty()
                && MultiState.isOpen(request.connection())
                && !meansTheSame(command)) {
            return Reply.error("ERR '" + command.name() + "' names no key, and so cannot be part of a transaction over"
                    + " keys that another node leads");
        }
        return null;
    }

    private static Reply wrongArity(Request request) {
        String wrong = Errors.wrongArity(request.command().name());
        if (!request.isExec()) return Reply.error(wrong);
        return Reply.error("EXECABORT Transaction discarded because of: " + wrong.substring("ERR ".length()));
    }

    /// True if a command without keys does the same on each node. So it may be part of a transaction that another node
    /// has begun. A command about all keys gets there only if the transaction's partition has all of them.
    private static boolean meansTheSame(Command command) {
        return command.is(Command.Flag.WRITE)
                || command.is(Command.Flag.READONLY)
                || command.is(Command.Flag.PUBSUB) && !command.is(Command.Flag.NOSCRIPT)
                || Databases.isSelect(command)
                || TransactionCommands.isOwn(command)
                || SAME_ANYWHERE.contains(command.name());
    }
}
