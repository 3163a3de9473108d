package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.Room;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.request.AcknowledgingLog;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Run;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs a request on this shard's copy of its partition, and appends its writes to that log as one record.
///
/// The record is part of the newest state at once. All records of a turn share one write and one sync.
record LocalRun(ShardContext shard, Features features, Backpressure backpressure, Responder responder) implements Run {
    private static final Tag<Boolean> HAS_AWAITED = new Tag<>();

    /// Interval at which a request looks whether its partition has followed a move.
    private static final long SETTLE_NANOS = 2_000_000;

    @Override
    public Verdict begin(Request request) {
        Verdict verdict = features.snapshots.open(request);
        return verdict.goesOn() && request.source() == null ? holdUp(request) : verdict;
    }

    /// Has a request wait for others that use its partition.
    private Verdict holdUp(Request request) {
        Verdict verdict = features.longScript.holdUp(request);
        if (verdict.goesOn()) verdict = awaitSpan(request);
        if (verdict.goesOn()) verdict = awaitIntents(request);
        if (verdict.goesOn()) verdict = features.locks.holdUp(request);
        if (verdict.goesOn()) verdict = features.pieces.holdUp(request);
        if (verdict.goesOn()) verdict = features.blocking.holdUp(request);
        return verdict;
    }

    /// Has a command about all keys wait until their numbers are those of the partition's span.
    private Verdict awaitSpan(Request request) {
        boolean waits = request.command().isAboutAllKeys()
                && !request.target().partition().ownership().isSettled();
        return waits ? shard.scheduler().delay(request, WaitReason.LEADER, SETTLE_NANOS) : CONTINUE;
    }

    /// Has a read of all keys wait once for the transactions that are prepared now: their homes may show them already.
    /// It does not wait for later ones, or it might never run.
    private Verdict awaitIntents(Request request) {
        if (!isReadOfAll(request) || !request.target().demand().isLinearizable() || request.find(HAS_AWAITED) != null)
            return CONTINUE;
        request.state(HAS_AWAITED, () -> true);
        List<RowKey> prepared = request.target().partition().locks().preparedRows();
        if (prepared.isEmpty()) return CONTINUE;
        var held = new NotResidentException(prepared, List.of());
        return new Verdict.Wait(WaitReason.ROWS, () -> shard.scheduler().fetch(request, held));
    }

    static boolean isReadOfAll(Request request) {
        return request.command().isAboutAllKeys() && !request.target().mayWrite();
    }

    @Override
    public @Nullable Continuation restOf(Request request) {
        return features.pieces.restOf(request);
    }

    @Override
    public Verdict conclude(Request request, Execution execution, Reply reply, long beganNanos) {
        Verdict verdict = features.pieces.awaitBuilds(request, execution.transaction(), reply);
        if (verdict.goesOn()) verdict = features.idleTimes.conclude(request, execution, beganNanos);
        return verdict.goesOn() ? features.pieces.takePlace(request, reply) : verdict;
    }

    @Override
    public Verdict commit(Request request, Execution execution, Reply reply, long beganNanos) {
        return execution.transaction().isReadOnly()
                ? reply(request, execution, reply, 0, beganNanos)
                : append(request, execution, reply, beganNanos);
    }

    private Verdict append(Request request, Execution execution, Reply reply, long beganNanos) {
        Transaction transaction = execution.transaction();
        String contradiction = features.commitWait.refusal(request.target(), transaction.time());
        if (contradiction != null && !(reply instanceof Reply.Blocked))
            return responder.replyUnwritten(request, Reply.error(contradiction), beganNanos);
        WriteSet writeSet = transaction.writeSet();
        boolean mayFit = !transaction.mayGrow()
                || backpressure
                        .disks()
                        .haveRoom(
                                request.target().number(),
                                request.target().demand().ack());
        Room found = mayFit ? backpressure.room(writeSet) : Room.FULL;
        if (found == Room.COMING) return features.room.await(request, Backpressure.sizeOf(writeSet));
        if (found != Room.FULL) {
            long offset = request.target()
                    .partition()
                    .append(writeSet, request.target().demand(), request.connection());
            return reply(request, execution, reply, offset, beganNanos);
        }
        // A blocking command without data has only deleted expired keys, and can wait without that.
        if (reply instanceof Reply.Blocked) return reply(request, execution, reply, 0, beganNanos);
        return responder.replyUnwritten(request, Backpressure.DISK_FULL, beganNanos);
    }

    private Verdict reply(Request request, Execution execution, Reply reply, long done, long beganNanos) {
        request.stamp(
                done > 0
                        ? execution.transaction().time()
                        : request.target().partition().writtenTime());
        return responder.reply(request, execution, reply, done, beganNanos);
    }

    @Override
    public void release(Request request) {} // a run within a partition holds no keys

    @Override
    public Verdict tooLarge(Request request, Execution execution, String bound, long beganNanos) {
        features.transactions.takeBack(request, execution);
        return commit(
                request,
                execution,
                Reply.error(Errors.tooLarge(request.command().name(), bound)),
                beganNanos);
    }

    @Override
    public void answer(Request request, Reply reply, long seen, long done) {
        if (request.log() instanceof AcknowledgingLog log) log.answer(request, reply, seen, done);
        else shard.gate().answer(request.connection(), PendingReply.released(reply)); // the request names no key
    }
}
