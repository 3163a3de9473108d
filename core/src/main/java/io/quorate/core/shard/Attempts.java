package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tries to carry out requests whose partition is known: runs them here, or sends them to another node.
///
/// Each attempt decides anew, because tables and leaders change while a request waits.
final class Attempts {
    private static final Reply UNKNOWN =
            Reply.error("UNCERTAIN the time is over, and the leader that knows whether data"
                    + " were taken for this request does not answer");

    private final Lifecycle lifecycle;
    private final Targets targets;
    private final Forwarding forwarding;
    private final TransactionCommands transactionCommands;
    private final LongScript longScript;
    private final Runs runs;
    private final Waiting waiting;
    private final ReplyGate gate;
    private final LeaderlessRequests leaderless;
    private final CausalRequests causal;

    Attempts(
            Lifecycle lifecycle,
            Targets targets,
            Forwarding forwarding,
            TransactionCommands transactionCommands,
            LongScript longScript,
            Runs runs,
            Waiting waiting,
            ReplyGate gate,
            LeaderlessRequests leaderless,
            CausalRequests causal) {
        this.causal = causal;
        this.leaderless = leaderless;
        this.lifecycle = lifecycle;
        this.targets = targets;
        this.forwarding = forwarding;
        this.transactionCommands = transactionCommands;
        this.longScript = longScript;
        this.runs = runs;
        this.waiting = waiting;
        this.gate = gate;
    }

    /// Makes the first attempt. The request may have to wait afterwards.
    void begin(Connection connection, Request request) {
        if (connection.promised != null) waiting.recall(connection, request);
        if (!request.target.mayBeStale() && forwarding.mustFollow(connection, request)) {
            if (request.command.is(Command.Flag.BLOCKING)) {
                request.refusal = Forwarding.NOT_YET;
                waiting.begin(connection, request, Waiting.Reason.ELSEWHERE);
                return;
            }
            end(connection, request, forwarding.follow(connection, request));
            return;
        }
        Waiting.Reason reason = attempt(connection, request);
        if (reason != null) waiting.begin(connection, request, reason);
    }

    /// Makes another attempt after a wait.
    ///
    /// @param answer the reply if the request need not run again; else null
    /// @return the next reason to wait; null if the request has ended
    Waiting.@Nullable Reason again(Connection connection, Request request, @Nullable Reply answer) {
        Reply killed = longScript.killed(connection);
        if (connection.isClosed() && !mayGoOnAlone(connection, request)) {
            transactionCommands.end(connection);
            waiting.end(connection, request);
            waiting.leavePlace(connection);
        } else if (lifecycle.hasStopped()) {
            giveUp(connection, request, stopped(request));
        } else if (killed != null) {
            runs.countUnserved(connection, request, killed);
            giveUp(connection, request, killed);
        } else if (answer != null) {
            if (request.blocked != null) runs.countUnserved(connection, request, answer);
            giveUp(connection, request, answer);
        } else {
            return attempt(connection, request);
        }
        return null;
    }

    /// True if a long script goes on although its client has left, as in Redis. No other node runs it for that client.
    private boolean mayGoOnAlone(Connection connection, Request request) {
        return longScript.isOf(connection) && targets.refusal(request) == null;
    }

    private Waiting.@Nullable Reason attempt(Connection connection, Request request) {
        Reply moved = targets.findAgain(connection, request);
        if (moved != null) {
            giveUp(connection, request, moved);
            return null;
        }
        if (request.isForwarded) return Waiting.Reason.ELSEWHERE;
        PartitionLog log = request.target.partition().log();
        boolean mayBeStale = request.target.mayBeStale() && !request.isLong;
        boolean isCausal = request.target.isCausal();
        if (isCausal) request.shownOffset = causal.shownOffset(connection, request);
        else request.shownOffset = mayBeStale ? log.shownOffset(request.target.demand()) : Request.NEWEST;
        if (request.shownOffset == Request.NEWEST) {
            Reply refusal = targets.refusal(request);
            if (refusal != null) {
                // This node does not lead the partition, or is not ready to serve it.
                if (request.command.is(Command.Flag.BLOCKING) && forwarding.isForwarded(connection, request)) {
                    request.refusal = refusal;
                    return Waiting.Reason.ELSEWHERE;
                }
                // A client that is redirected would leave its session behind.
                boolean isPassed = isCausal && request.target.mayBeStale() && log.epoch() == 0;
                Held held = isPassed
                        ? forwarding.pass(connection, request, refusal)
                        : forwarding.sendAway(connection, request, refusal);
                end(connection, request, held);
                return null;
            }
            if (log.isPaused()) return Waiting.Reason.LEADER;
        }
        if (isCausal && isRefusedBySession(connection, request)) return null;
        LeaderlessPartition copy = targets.leaderless(request);
        if (copy != null) {
            Reply refusal = request.target.mayWrite() ? copy.writeRefusal() : null;
            if (refusal != null) {
                end(connection, request, forwarding.pass(connection, request, refusal));
                return null;
            }
            leaderless.begin(connection, request, copy);
            return null;
        }
        if (longScript.isOf(connection)) return runs.run(connection, request);
        if (request.shownOffset == Request.NEWEST && longScript.holdsUp(connection, request)) {
            return Waiting.Reason.SCRIPT;
        }
        if (waiting.keepsFromWriting(connection, () -> writtenKeys(connection, request))) return Waiting.Reason.KEYS;
        if (waiting.holdsUp(connection, request, () -> keysOf(connection, request))) return Waiting.Reason.KEYS;
        return runs.run(connection, request);
    }

    /// Ends a causal request if this copy lacks a part of its session.
    private boolean isRefusedBySession(Connection connection, Request request) {
        Reply refusal = causal.refusal(connection, request);
        if (refusal == null) return false;
        boolean isPassed = refusal.equals(CausalRequests.BEHIND) && !request.command.is(Command.Flag.BLOCKING);
        end(connection, request, isPassed ? forwarding.pass(connection, request, refusal) : Held.released(refusal));
        return true;
    }

    // ---- Blocking commands that another node runs ----

    /// Has the leader run a blocking command. If it finds nothing, the request waits here for the reply that
    /// comes once there are data, or until there is another leader.
    @SuppressWarnings("ReferenceEquality") // the same request, not an equal one
    void ask(Connection connection, Request request) {
        request.askedEpoch = forwarding.epochOf(request);
        forwarding.ask(connection, request, new Outcome(connection), held -> {
            if (connection.isClosed() || connection.parked != request) return;
            if (held.reply() instanceof Reply.Blocked blocked) {
                request.blocked = blocked;
                if (blocked.arguments().length > 0) request.arguments = blocked.arguments();
                waiting.begin(connection, request, Waiting.Reason.DATA);
                // A new leader knows nothing of the wait.
                if (forwarding.epochOf(request) != request.askedEpoch) waiting.dataReady(connection);
            } else if (request.isLastRun && mayAskAgain(held.reply())) {
                waiting.wake(connection, request, UNKNOWN);
            } else if (request.keyWait != null && mayAskAgain(held.reply())) {
                waiting.begin(connection, request, Waiting.Reason.DATA);
                waiting.retryLater(connection);
            } else {
                finish(connection, request, held);
            }
        });
    }

    private static boolean mayAskAgain(Reply reply) {
        return Errors.isNothingDone(reply) || Errors.isUncertain(reply);
    }

    private void finish(Connection connection, Request request, Held held) {
        end(connection, request, held);
        waiting.goOn(connection);
    }

    /// What becomes of the request of a connection that a leader has told to wait.
    private final class Outcome implements Route.Waiter {
        private final Connection connection;

        Outcome(Connection connection) {
            this.connection = connection;
        }

        @Override
        public void askAgain() {
            waiting.dataReady(connection);
        }

        @Override
        public void carriedOut(byte[] ticket, Route.Answered answered) {
            Request request = connection.parked;
            if (request == null || request.ticket == null) return;
            // A reply to an earlier attempt comes too late: the leader that was asked since gives it again.
            boolean isAwaited = Arrays.equals(request.ticket.encoded(), ticket);
            if (isAwaited) finish(connection, request, Forwarding.held(connection, request, answered));
        }
    }

    /// Ends the wait of a request with a reply, unless a leader has carried it out.
    ///
    /// @return false if no leader can have carried it out: the request ends at once
    @SuppressWarnings("ReferenceEquality") // the same request, not an equal one
    boolean stopWaiting(Connection connection, Request request, Reply reply) {
        Ticket ticket = request.ticket;
        if (ticket == null) return false;
        if (!request.command.mayWrite()) {
            forwarding.endWait(connection, request, ticket, _ -> {});
            return false;
        }
        forwarding.endWait(connection, request, ticket, held -> {
            if (connection.isClosed() || connection.parked != request) return;
            if (held.reply().equals(Reply.OK)) {
                waiting.wake(connection, request, reply);
            } else if (mayAskAgain(held.reply())) {
                waiting.wake(connection, request, UNKNOWN);
            } else {
                finish(connection, request, held);
            }
        });
        return true;
    }

    private List<Key> writtenKeys(Connection connection, Request request) {
        if (transactionCommands.isExec(request.command)) return TransactionCommands.writtenKeys(connection);
        return request.command.mayWrite() ? named(request) : List.of();
    }

    private List<Key> keysOf(Connection connection, Request request) {
        if (transactionCommands.isExec(request.command)) return TransactionCommands.writtenKeys(connection);
        return named(request);
    }

    private static List<Key> named(Request request) {
        return request.command.keysOf(request.arguments).stream()
                .map(key -> Key.of(request.terms.database(), key))
                .toList();
    }

    private void giveUp(Connection connection, Request request, Reply error) {
        end(connection, request, Held.released(error));
    }

    /// Ends the work on a request that will not run here again.
    ///
    /// @param held the reply, which takes the request's place in the connection's line
    private void end(Connection connection, Request request, Held held) {
        // Inside a transaction only EXEC reads, and it ends the transaction whatever its outcome.
        if (connection.isInTransaction()) transactionCommands.end(connection);
        waiting.end(connection, request);
        waiting.leavePlace(connection);
        gate.answer(connection, held);
    }

    private Reply stopped(Request request) {
        if (request.mayBeDone && request.command.mayWrite()) {
            return Reply.error(
                    "UNCERTAIN another node may have taken data for this request, and this node has stopped: "
                            + lifecycle.whyStopped());
        }
        return Reply.error("CLUSTERDOWN nothing was written, this node has stopped: " + lifecycle.whyStopped());
    }
}
