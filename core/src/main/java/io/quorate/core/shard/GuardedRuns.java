package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Guards;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.lock.Fences;
import io.quorate.core.once.Fingerprint;
import io.quorate.core.once.OnceToken;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Runs requests under `ONCE` and `FENCED`. Both are checked in the transaction of each piece of a request, so also in
/// the one that writes.
final class GuardedRuns {
    private static final byte[] ANY_KEY = {};

    /// The home of a token, and the time for which it is kept.
    private record Keeping(OnceToken.Home home, long millis) {}

    private final Partitions partitions;
    private final TransactionCommands transactionCommands;
    private final Rights rights;
    private final Rules rules;

    GuardedRuns(Partitions partitions, TransactionCommands transactionCommands, Rights rights, Rules rules) {
        this.partitions = partitions;
        this.transactionCommands = transactionCommands;
        this.rights = rights;
        this.rules = rules;
    }

    /// False if [#run] would only run the command.
    boolean concerns(Connection connection, Request request) {
        return transactionCommands.isExec(request.command)
                ? connection.isTransactionWhole()
                : !request.terms.guards().isEmpty();
    }

    /// The first reply to the request's token if there is one; else that of its command, unless a fence refuses it.
    Reply run(Connection connection, Request request, Execution execution, Supplier<Reply> command) {
        boolean isExec = transactionCommands.isExec(request.command);
        Guards guards = request.terms.guards();
        List<Queue.Entry> parts = TransactionCommands.partsOf(
                connection, request.command, request.arguments, isExec, request.terms.database());
        if (isExec) execution.effect(() -> transactionCommands.end(connection)); // also if it is refused here
        OnceToken token = guards.once()
                .map(bytes ->
                        new OnceToken(execution.transaction(), bytes, fingerprint(parts), rights.accountOf(connection)))
                .orElse(null);
        Optional<Reply> first = token == null ? Optional.empty() : token.firstReply();
        if (first.isPresent()) {
            if (isExec) requireRights(execution, parts);
            if (isExec && connection.queue != null) execution.select(connection.queue.database());
            // A reply waits for a majority to hold what it has read. A record of its own makes it wait for all.
            if (request.target.demand().ack() == Ack.ALL)
                execution.transaction().recordTime();
            return first.get();
        }
        if (token == null) return fenced(request, execution, parts, command);
        // Nothing may refuse the token once the command has written.
        Keeping keeping = keepingOf(connection, request, isExec);
        Reply reply;
        try {
            reply = fenced(request, execution, parts, command);
        } catch (Refusal refused) {
            reply = refused.reply();
        }
        if (reply instanceof Reply.Blocked blocked) {
            boolean isLastRun = request.isLastRun || request.ticket != null && request.ticket.isLastRun();
            if (!isLastRun) return token.awaitedWith(blocked);
            reply = blocked.nothing();
        }
        if (!isCarriedOut(request.command, isExec, execution, reply) || !rules.hold(Rule.TOKEN_IS_STORED)) return reply;
        if (ReplyCodec.bytesOf(reply) > OnceToken.REPLY_BYTES_MAX) {
            throw takenBack(
                    connection,
                    request,
                    execution,
                    "its reply is larger than " + (OnceToken.REPLY_BYTES_MAX >> 20) + " MiB");
        }
        try {
            token.keep(reply, keeping.home(), keeping.millis());
        } catch (IllegalArgumentException _) {
            throw takenBack(connection, request, execution, "its reply is about the connection");
        }
        return reply;
    }

    /// The first reply to a transaction has the replies of all its commands, so it needs the rights for all.
    private void requireRights(Execution execution, List<Queue.Entry> parts) {
        for (Queue.Entry part : parts) {
            String denied = rights.errorAtExec(execution, part);
            if (denied != null) throw new Refusal(denied);
        }
    }

    private Refusal takenBack(Connection connection, Request request, Execution execution, String why) {
        execution.takeBack();
        execution.effect(() -> transactionCommands.spoil(connection, request.command));
        return OnceToken.uncovered(why);
    }

    private Reply fenced(Request request, Execution execution, List<Queue.Entry> parts, Supplier<Reply> command) {
        request.terms
                .guards()
                .fence()
                .ifPresent(fence -> Fences.check(execution.transaction(), request.terms.database(), fence));
        if (rules.hold(Rule.FENCE_REFUSES_TRANSACTION)) {
            for (Queue.Entry part : parts) {
                part.guards().fence().ifPresent(fence -> Fences.check(execution.transaction(), part.database(), fence));
            }
        }
        return command.get();
    }

    /// Fences are left out: the next holder of a lock may send a request again.
    private static long fingerprint(List<Queue.Entry> parts) {
        var fingerprint = new Fingerprint();
        for (Queue.Entry part : parts) fingerprint.add(part.database(), part.command(), part.arguments());
        return fingerprint.value();
    }

    /// False for a reply which means that nothing was applied, or not yet.
    private boolean isCarriedOut(Command command, boolean isExec, Execution execution, Reply reply) {
        if (reply instanceof Reply.Continued) return false;
        if (!rules.hold(Rule.REFUSAL_LEAVES_TOKEN)) return true;
        if (reply instanceof Reply.Error) { // a script may write before it fails
            return !command.is(Command.Flag.WRITE) && execution.transaction().hasWrittenBesideExpiry();
        }
        boolean isNil = reply instanceof Reply.Null || reply instanceof Reply.NullArray;
        if (!isNil) return true;
        if (isPop(command)) return rules.hold(Rule.NIL_OF_POP_IS_FINAL);
        return !isExec && !command.is(Command.Flag.BLOCKING);
    }

    /// True for the blocking commands that take data, which are lost unless a client gets them. A lock is not lost: it
    /// is free again after its lease.
    static boolean isPop(Command command) {
        return command.is(Command.Flag.BLOCKING)
                && command.mayWrite()
                && !command.name().equals("lock");
    }

    /// True if a request that has waited in vain runs a last time, which stores the nil with its token.
    static boolean keepsNil(Request request) {
        return isPop(request.command) && request.terms.guards().once().isPresent();
    }

    /// A request for several tables has the longest time of all.
    private Keeping keepingOf(Connection connection, Request request, boolean isExec) {
        List<byte[]> named =
                isExec ? TransactionCommands.keysOf(connection) : request.command.keysOf(request.arguments);
        List<byte[]> keys = request.terms.guards().withLock(named);
        byte[] first = keys.isEmpty() ? ANY_KEY : keys.getFirst();
        Table table = partitions.tableOf(first);
        if (table.quorum().isPresent() || table.once().isOff()) {
            throw OnceToken.uncovered("table '" + table.name() + "' keeps no tokens");
        }
        long millis = table.once().millis();
        for (int i = 1; i < keys.size(); i++) {
            millis = Math.max(millis, partitions.tableOf(keys.get(i)).once().millis());
        }
        return new Keeping(new OnceToken.Home(table.name(), HashSlot.of(first)), millis);
    }
}
