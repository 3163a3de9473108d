package io.quorate.core.shard;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.Room;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;

/// The stage *commit*: appends the writes of a run to its partition's log, as one record.
///
/// The record is part of the newest state at once. All records of a turn share one write and one sync.
record Committer(Backpressure backpressure, Features features, Responder responder) {
    /// Commits a run and has it answered. A run that finds no room yet is dropped, and the request waits.
    Verdict commit(Request request, Execution execution, Reply reply, long beganNanos) {
        Transaction transaction = execution.transaction();
        Verdict admitted = features.caches.admit(request, transaction);
        if (admitted instanceof Verdict.Refuse(Reply full)) return responder.replyUnwritten(request, full, beganNanos);
        // A long script keeps its partition, where nothing is evicted meanwhile. So it does not wait.
        if (!admitted.goesOn() && !features.longScript.isOf(request.connection())) {
            features.spanning.requests.release(request);
            return admitted;
        }
        if (request.target().spans()) {
            features.longScript.leave(request.connection());
            long done = transaction.isReadOnly() ? 0 : 1;
            Reply its = features.spanning.requests.replyOf(request, reply);
            return features.spanning.requests.commit(
                    request, execution, its, () -> responder.reply(request, execution, its, done, beganNanos));
        }
        if (transaction.isReadOnly()) return responder.reply(request, execution, reply, 0, beganNanos);
        String contradiction = features.commitWait.refusal(request.target(), transaction.time());
        if (contradiction != null && !(reply instanceof Reply.Blocked))
            return responder.replyUnwritten(request, Reply.error(contradiction), beganNanos);
        FirstUses firstUses = features.firstUses;
        WriteSet writeSet = transaction.writeSet();
        boolean mayFit = !transaction.mayGrow()
                || backpressure
                        .disks()
                        .haveRoom(
                                request.target().number(),
                                request.target().demand().ack());
        Room found = mayFit ? backpressure.room(writeSet) : Room.FULL;
        if (found == Room.COMING) return features.room.await(request, Backpressure.sizeOf(writeSet));
        Reply refusal = found == Room.FULL ? Backpressure.DISK_FULL : firstUses.prepare(transaction);
        if (refusal == null) {
            long offset = request.target()
                    .partition()
                    .append(writeSet, request.target().demand(), request.connection());
            return responder.reply(request, execution, reply, offset, beganNanos);
        }
        if (firstUses.isWorthWaiting(refusal)) return firstUses.awaitLevel(request);
        // A blocking command without data has only deleted expired keys, and can wait without that.
        if (reply instanceof Reply.Blocked) return responder.reply(request, execution, reply, 0, beganNanos);
        return responder.replyUnwritten(request, refusal, beganNanos);
    }
}
