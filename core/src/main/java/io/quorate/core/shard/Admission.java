package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import org.jspecify.annotations.Nullable;

/// The stage *admit*: decides whether a request may run at all, by its form, its connection, the state of this node and
/// the rights of its user.
///
/// A request that another node forwards is admitted here too, with the user whom that node names.
record Admission(Lifecycle lifecycle, Authorizer authorizer) {
    private static final Reply NOT_IN_TRANSACTION = Reply.error("ERR Command not allowed inside a transaction");

    Verdict admit(Request request) {
        Verdict verdict = request.command().is(Command.Flag.INTERNAL) ? admitInternal(request) : CONTINUE;
        if (verdict.goesOn()) verdict = Verdict.refuseIf(refusal(request));
        if (verdict.goesOn()) verdict = authorizer.admit(request);
        if (verdict.goesOn())
            verdict = Verdict.refuseIf(
                    request.connection().client().refusalOfSize(request.command(), request.arguments()));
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
        // Only a cluster without transactions over partitions forwards such a command.
        if (request.connection().isNode()
                && MultiState.isOpen(request.connection())
                && !MultiState.runsAnywhere(command)) {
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
}
