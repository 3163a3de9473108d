package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.CutShort;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.PartObserver;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs requests: executes the command, appends what it has written, and answers.
///
/// A run has no effect before [#finish], which applies all of it or nothing. So a run that misses rows or finds no
/// room is dropped, and the request runs again later. A request with more work than fits into one turn ([LongRun])
/// runs in pieces, one per turn, and each piece follows the same rules. A script that takes longer than a turn is
/// dropped as well, and runs again beside the shard's thread ([LongScript]).
final class Runs {
    private static final Reply DISK_FULL =
            Reply.error("MISCONF the disk is full: nothing was written; make room, then try again");

    private final ShardEnv env;
    private final TransactionCommands transactionCommands;
    private final Backpressure backpressure;
    private final LongRun longRun;
    private final LongScript longScript;
    private final Waiting waiting;
    private final ReplyGate gate;
    private final InternalErrors internalErrors;
    private final KeyspaceCounts keyspaceCounts;
    private final Outcomes outcomes;
    private final GuardedRuns guarded;
    private final Rights rights;
    private final FirstUses firstUses;
    private final Shard.Observer observer;
    /// True for the keys whose values are stamped with their arrival.
    private final Predicate<Key> stamped;

    private final PartObserver partObserver;
    /// As [#partObserver], for the run of the long script.
    private final PartObserver longObserver;

    Runs(
            ShardEnv env,
            TransactionCommands transactionCommands,
            Backpressure backpressure,
            LongRun longRun,
            LongScript longScript,
            Waiting waiting,
            ReplyGate gate,
            InternalErrors internalErrors,
            KeyspaceCounts keyspaceCounts,
            Outcomes outcomes,
            GuardedRuns guarded,
            Rights rights,
            Partitions partitions,
            FirstUses firstUses,
            Shard.Observer observer) {
        this.env = env;
        this.transactionCommands = transactionCommands;
        this.backpressure = backpressure;
        this.longRun = longRun;
        this.longScript = longScript;
        this.waiting = waiting;
        this.gate = gate;
        this.internalErrors = internalErrors;
        this.keyspaceCounts = keyspaceCounts;
        this.outcomes = outcomes;
        this.guarded = guarded;
        this.rights = rights;
        this.firstUses = firstUses;
        this.observer = observer;
        this.stamped = key -> partitions.keepsArrivals(key.bytes());
        this.partObserver = new Parts(longScript::begins);
        this.longObserver = new Parts(longScript::runs);
    }

    /// Hands on what happens within a run.
    private final class Parts implements PartObserver {
        private final BiConsumer<Boolean, String> scripts;

        Parts(BiConsumer<Boolean, String> scripts) {
            this.scripts = scripts;
        }

        @Override
        public void scriptBegins(boolean isFunction, String name) {
            scripts.accept(isFunction, name);
        }

        @Override
        public long nowNanos() {
            return env.monotonicNanos();
        }

        @Override
        public void executed(Command command, long nanos, boolean hasFailed) {
            observer.executedWithin(command, nanos, hasFailed);
        }
    }

    /// Runs a request, or its next piece, on the state that [Request#shownOffset] names.
    ///
    /// @return the reason why the request has to wait; null if it is carried out
    Waiting.@Nullable Reason run(Connection connection, Request request) {
        if (longScript.isOf(connection)) return runAside(connection, request);
        long began = env.monotonicNanos();
        Execution execution = executionOf(connection, request, partObserver);
        return settle(connection, request, execution, () -> execute(connection, request, execution), began);
    }

    private Execution executionOf(Connection connection, Request request, PartObserver parts) {
        var execution = new Execution(
                request.arguments, begin(connection, request), connection, request.seed, request.terms.database());
        execution.runsIn(request.target.number());
        execution.observeParts(parts);
        return execution;
    }

    private Transaction begin(Connection connection, Request request) {
        Partition partition = request.target.partition();
        if (request.shownOffset != Request.NEWEST) return partition.beginReading(request, request.shownOffset);
        // Beside a long script nothing may write, be it only the deletion of an expired key that WATCH has found.
        boolean mayWrite = !longScript.holds(request.target.number()) || longScript.isOf(connection);
        return mayWrite ? partition.begin(request).stamping(stamped) : partition.beginReading(request, Long.MAX_VALUE);
    }

    /// Has a request run beside the shard's thread, or settles that run if it has ended.
    private Waiting.@Nullable Reason runAside(Connection connection, Request request) {
        if (longScript.isUnderWay()) return Waiting.Reason.ASIDE;
        LongScript.Attempt ended = longScript.ended();
        if (ended == null) return beginAside(connection, request);
        Waiting.Reason reason = settle(connection, request, ended.execution, ended::outcome, ended.beganNanos);
        if (reason == Waiting.Reason.ROWS) longScript.startAnew();
        return reason;
    }

    private Waiting.Reason beginAside(Connection connection, Request request) {
        Execution execution = executionOf(connection, request, longObserver);
        longScript.prepare(request, execution, () -> execute(connection, request, execution));
        return Waiting.Reason.ASIDE;
    }

    /// Takes the outcome of a run.
    ///
    /// @param outcome returns the reply, or throws the reason why there is none
    /// @param began when the run began
    /// @return as [#run]
    private Waiting.@Nullable Reason settle(
            Connection connection, Request request, Execution execution, Supplier<Reply> outcome, long began) {
        Reply reply;
        try {
            reply = internalErrors.guard(request.command, outcome, () -> takeBack(connection, request, execution));
        } catch (Refusal refused) {
            reply = refused.reply();
            if (firstUses.isWorthWaiting(reply) && !longScript.isOf(connection)) return Waiting.Reason.LEVEL;
        } catch (TooLargeException tooLarge) {
            takeBack(connection, request, execution);
            reply = Reply.error(Errors.tooLarge(request.command.name(), String.valueOf(tooLarge.getMessage())));
        } catch (NotResidentException missing) {
            request.missing = missing;
            return Waiting.Reason.ROWS;
        } catch (CutShort cut) {
            request.isLong = true;
            if (request.shownOffset != Request.NEWEST) return Waiting.Reason.TURN;
            return longScript.take(connection, request, cut) ? beginAside(connection, request) : Waiting.Reason.SCRIPT;
        }
        if (reply instanceof Reply.Continued(Continuation rest) && rest.isExclusive() && !longRun.take(connection)) {
            return Waiting.Reason.PLACE;
        }
        if (request.ticket != null && takesData(request, execution, reply) && !waiting.isPresent(connection, request)) {
            return Waiting.Reason.CLIENT;
        }
        return finish(connection, request, execution, reply, began);
    }

    private static boolean takesData(Request request, Execution execution, Reply reply) {
        boolean hasNone = reply instanceof Reply.Blocked
                || reply instanceof Reply.Error
                || reply instanceof Reply.Null
                || reply instanceof Reply.NullArray;
        return !hasNone
                && GuardedRuns.isPop(request.command)
                && execution.transaction().hasWrittenBesideExpiry();
    }

    private Reply execute(Connection connection, Request request, Execution execution) {
        Ticket ticket = request.ticket;
        if (ticket != null && request.mayBeDone) {
            Reply known = outcomes.find(execution.transaction(), ticket);
            if (known != null) return known;
        }
        // The end of a wait has a ticket, too, and is no command of the user.
        if ((request.blocked != null || ticket != null) && !Waiting.isEnd(request.command)) {
            rights.checkWoken(connection, request, execution);
        }
        Reply reply = guarded.concerns(connection, request)
                ? guarded.run(connection, request, execution, () -> runCommand(connection, request, execution))
                : runCommand(connection, request, execution);
        if (ticket != null && mustLast(connection, request, reply)) {
            outcomes.keep(execution.transaction(), ticket, reply);
        }
        return reply;
    }

    private Reply runCommand(Connection connection, Request request, Execution execution) {
        Continuation rest = request.rest != null ? request.rest : longRun.restOf(connection, epochOf(request));
        if (rest != null) return request.command.run(execution, () -> rest.run(execution));
        List<Key> keys = keysOf(request);
        if (request.command.readsValues()) execution.transaction().require(keys);
        else execution.transaction().requirePrefixes(keys);
        return request.command.run(execution);
    }

    /// True if the reply must be found again when it is lost on its way: the client's node does not know that the
    /// request runs now, or has asked more than one leader.
    private static boolean mustLast(Connection connection, Request request, Reply reply) {
        return connection.kind() == Connection.Kind.REMOTE
                && (request.isUnasked || request.ticket != null && request.ticket.isAgain())
                && request.command.mayWrite()
                && !(reply instanceof Reply.Blocked)
                && !(reply instanceof Reply.Error);
    }

    private static List<Key> keysOf(Request request) {
        int[] places = request.command.keyPlaces(request.arguments);
        if (places.length < 2) return List.of(); // the command itself asks for a single key
        List<Key> keys = new ArrayList<>(places.length);
        for (int place : places) keys.add(Key.of(request.terms.database(), request.arguments[place]));
        return keys;
    }

    /// Drops all writes and effects of a run.
    private void takeBack(Connection connection, Request request, Execution execution) {
        execution.takeBack();
        execution.effect(() -> transactionCommands.spoil(connection, request.command));
    }

    /// Appends the write set of a run, if there is room. The reply leaves, or is held.
    ///
    /// @return the reason why the request has to wait; null if it is carried out
    private Waiting.@Nullable Reason finish(
            Connection connection, Request request, Execution execution, Reply result, long began) {
        Transaction transaction = execution.transaction();
        long seen = transaction.seenLsn();
        long done = 0;
        Reply refusal = null;
        if (!transaction.isReadOnly()) {
            WriteSet writeSet = transaction.writeSet();
            switch (backpressure.room(writeSet)) {
                case READY -> refusal = firstUses.prepare(transaction);
                case COMING -> {
                    return Waiting.Reason.ROOM;
                }
                case FULL -> refusal = DISK_FULL;
            }
            if (refusal == null)
                done = request.target.partition().append(writeSet, request.target.demand(), connection);
            else if (firstUses.isWorthWaiting(refusal)) return Waiting.Reason.LEVEL;
        }
        if (result instanceof Reply.Blocked blocked) {
            request.blocked = blocked;
            if (blocked.arguments().length > 0) request.arguments = blocked.arguments();
            keyspaceCounts.ran(transaction);
            if (connection.kind() != Connection.Kind.REMOTE) return Waiting.Reason.DATA;
            request.mayBeDone = false;
            if (request.ticket == null) { // its outcome could not be told
                waiting.end(connection, request);
                gate.answer(connection, Held.released(blocked.nothing()));
                return null;
            }
            waiting.promise(connection, request);
            gate.answer(connection, Held.released(blocked));
            waiting.serveKeys();
            return null;
        }
        waiting.end(connection, request);
        Reply reply;
        if (refusal != null) {
            reply = refusal;
            if (connection.isInTransaction()) transactionCommands.end(connection);
        } else {
            reply = internalErrors.unlessAppended(done, request.command, execution::takeEffect, result);
            keyspaceCounts.ran(transaction);
            if (execution.database() != request.terms.database()) connection.select(execution.database());
        }
        request.spentNanos += env.monotonicNanos() - began;
        if (reply instanceof Reply.Continued(Continuation rest)) {
            if (rest.isExclusive()) longRun.goOn(rest, epochOf(request));
            else request.rest = rest;
            request.overtakenCount = 0; // the next piece reads something else
            return Waiting.Reason.TURN;
        }
        waiting.leavePlace(connection);
        Runnable count = Waiting.isEnd(request.command)
                ? () -> {}
                : () -> observer.executed(connection, request.command, request.arguments, request.spentNanos, reply);
        Reply counted = internalErrors.unlessAppended(done, request.command, count, reply);
        if (refusal != null) gate.answer(connection, Held.released(counted));
        else answer(connection, request, counted, seen, done);
        waiting.serveKeys();
        return null;
    }

    /// Reports a request that has waited for data in its keys, and has got none.
    void countUnserved(Connection connection, Request request, Reply answer) {
        observer.executed(connection, request.command, request.arguments, request.spentNanos, answer);
    }

    private static long epochOf(Request request) {
        return request.target.partition().log().epoch();
    }

    /// Answers a request, now or when its command completes the reply.
    ///
    /// @param seen newest offset that the request has seen; 0 if none
    /// @param done offset of what the request has written; 0 if nothing
    private void answer(Connection connection, Request request, Reply reply, long seen, long done) {
        PartitionLog log = request.target.partition().log();
        if (!(reply instanceof Reply.Later later)) {
            log.answer(connection, request, reply, seen, done);
            return;
        }
        Runnable answer = () -> {
            Reply late = internalErrors.lateReply(request.command, later::reply);
            log.answer(connection, request, late, seen, done);
        };
        if (later.isComplete()) answer.run();
        else waiting.awaitReply(connection, Waiting.Reason.REPLY, later, answer);
    }
}
