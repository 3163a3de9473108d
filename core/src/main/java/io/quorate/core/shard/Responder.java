package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.blocking.RemoteWaiters;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.shard.partition.Traffic;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Sharing;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.util.List;

/// The stage *reply*: lets a committed run take effect, and puts its reply into the connection's line.
///
/// The partition's log releases the reply when all that the run has seen and written is as durable as its tables ask.
/// The `ReplyGate` then sends it in its turn.
record Responder(ShardContext shard, Features features, KeyspaceCounts counts, CommandObserver observer) {
    /// Answers a run, unless its request goes on: with its next piece, or when its keys have data.
    ///
    /// @param done offset of what the run has written; 0 if nothing
    Verdict reply(Request request, Execution execution, Reply result, long done, long beganNanos) {
        long seen = execution.transaction().seenLsn();
        features.sampler.ran(request, execution.transaction());
        if (result instanceof Reply.Blocked blocked) {
            counts.ran(execution.transaction());
            return features.blocking.block(request, blocked);
        }
        shard.scheduler().release(request);
        Reply reply = takeEffect(request, execution, result, done);
        features.order.post(request, seen, done);
        counts.ran(execution.transaction());
        if (execution.database() != request.options().database())
            request.connection().select(execution.database());
        request.spend(shard.env().monotonicNanos() - beganNanos);
        if (reply instanceof Reply.Continued(Continuation rest)) return features.pieces.goOn(request, rest);
        request.endAttempt();
        Reply counted = counted(request, reply, done);
        if (counted instanceof Reply.Later later) answerLater(request, later, seen, done);
        else answer(request, counted, seen, done);
        features.blocking.serveKeys();
        return TAKEN;
    }

    /// An exception here and in [#counted] becomes the reply, unless the request has written: then it stops the shard.
    private Reply takeEffect(Request request, Execution execution, Reply reply, long done) {
        try {
            execution.takeEffect();
            return reply;
        } catch (RuntimeException | StackOverflowError thrown) {
            if (done > 0) throw thrown;
            return shard.errors().refusalFor(request.command(), thrown).reply();
        }
    }

    private Reply counted(Request request, Reply reply, long done) {
        try {
            count(request, reply);
            return reply;
        } catch (RuntimeException | StackOverflowError thrown) {
            if (done > 0) throw thrown;
            return shard.errors().refusalFor(request.command(), thrown).reply();
        }
    }

    private void answer(Request request, Reply reply, long seen, long done) {
        features.commitWait.delayReply(request);
        request.run().answer(request, reply, seen, done);
    }

    private void answerLater(Request request, Reply.Later later, long seen, long done) {
        if (later.isDeferred() && !request.target().spans()) {
            shard.scheduler().awaitReply(request.connection(), WaitReason.REPLY, later, () -> {});
            answer(request, later, seen, done); // the log begins the work
            return;
        }
        if (later.isPassed() && !later.isComplete()) {
            PendingReply held = PendingReply.waiting(Reply.OK, false);
            shard.gate().answer(request.connection(), held);
            later.whenComplete(() -> {
                held.replaceWith(later.reply());
                shard.gate().deliver(request.connection());
            });
            return;
        }
        later.begin();
        Runnable answer = () -> answer(request, shard.errors().lateReply(request.command(), later::reply), seen, done);
        if (later.isComplete()) answer.run();
        else
            shard.scheduler()
                    .awaitReply(
                            request.connection(),
                            later.isIdle() ? WaitReason.CHANGES : WaitReason.REPLY,
                            later,
                            answer);
    }

    /// Answers a run that has used no rows.
    void replyAtOnce(Request request, Execution execution, Reply result, long beganNanos) {
        Reply reply = takeEffect(request, execution, result, 0);
        request.spend(shard.env().monotonicNanos() - beganNanos);
        shard.gate().answer(request.connection(), PendingReply.released(counted(request, reply, 0)));
    }

    /// Answers a run whose writes were refused.
    Verdict replyUnwritten(Request request, Reply refusal, long beganNanos) {
        request.spend(shard.env().monotonicNanos() - beganNanos);
        Reply counted = counted(request, refusal, 0);
        finish(request, PendingReply.released(counted));
        features.blocking.serveKeys();
        return TAKEN;
    }

    /// Answers a request that was not routed. A refused `EXEC` ends its transaction; any other command aborts it.
    void refuse(Connection connection, boolean isExec, Reply error) {
        features.transactions.spoil(connection, isExec, error);
        shard.gate().answer(connection, PendingReply.released(error));
    }

    /// Answers a routed request that will not run here again.
    void finish(Request request, PendingReply reply) {
        if (!reply.isReleased()) features.order.sentAway(request);
        // Inside a transaction only EXEC reads, and it ends the transaction whatever its outcome.
        if (MultiState.isOpen(request.connection())) features.transactions.end(request.connection());
        shard.scheduler().end(request);
        send(request, reply);
    }

    /// Puts the reply of a request that has ended into its connection's line.
    void send(Request request, PendingReply reply) {
        Sharing sharing = request.sharing();
        if (sharing != null) sharing.answer(reply);
        else shard.gate().answer(request.connection(), reply);
    }

    /// Reports a request to the observer. The end of a wait and a shared transaction are no commands of a user.
    void count(Request request, Reply reply) {
        if (RemoteWaiters.isEndOfWait(request) || request.sharing() != null) return;
        Traffic traffic = request.target().partition().traffic();
        if (request.target().number() >= 0 && traffic.count() && !request.isExec()) {
            List<byte[]> keys = request.command().keysOf(request.arguments());
            if (!keys.isEmpty()) traffic.sample(keys.getFirst());
        }
        observer.executed(request.connection(), request.command(), request.arguments(), request.spentNanos(), reply);
    }
}
