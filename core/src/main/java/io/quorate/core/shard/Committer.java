package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;

/// The stage *commit*: decides whether a run that has a reply counts, and has the request's [Run] commit it.
record Committer(ShardContext shard, Features features, Responder responder) {
    /// Commits a run and has it answered. A run that cannot count yet is dropped, and the request waits.
    Verdict commit(Request request, Execution execution, Reply reply, long beganNanos) {
        Verdict verdict = admitReplica(request, execution, reply);
        if (verdict.goesOn()) verdict = admitReply(request, execution, reply, beganNanos);
        if (verdict.goesOn()) verdict = request.run().conclude(request, execution, reply, beganNanos);
        if (verdict.goesOn()) verdict = features.blocking.remote().awaitPresence(request, execution, reply);
        return verdict.goesOn() ? commitIfRoom(request, execution, reply, beganNanos) : verdict;
    }

    /// Drops a follower's run that only the leader can answer.
    private Verdict admitReplica(Request request, Execution execution, Reply reply) {
        if (!request.readsNewest() && needsLeader(request, execution, reply)) {
            request.requireLeader();
            return shard.scheduler().delay(request, WaitReason.TURN, 0);
        }
        if (features.followerReads.leavesToLeader(request, execution.transaction(), reply))
            return shard.scheduler().delay(request, WaitReason.TURN, 0);
        return CONTINUE;
    }

    /// Only a leader's writes wake a request. And a session may see an expiry only once that is logged, or a
    /// replica whose clock is behind would show the key again.
    private static boolean needsLeader(Request request, Execution execution, Reply reply) {
        return reply instanceof Reply.Blocked
                || request.target().isCausal() && execution.transaction().hasMetExpired();
    }

    /// Drops a run whose reply is too large, or has no room yet.
    private Verdict admitReply(Request request, Execution execution, Reply reply, long beganNanos) {
        long bytes = features.replyRoom.sizeOf(request, reply);
        if (bytes == 0 || request.run().isUnderWay(request)) return CONTINUE;
        String bound = features.replyRoom.exceededBy(reply, bytes);
        if (bound != null) return request.run().tooLarge(request, execution, bound, beganNanos);
        Verdict verdict = features.replyRoom.admit(request, bytes);
        if (!verdict.goesOn()) request.run().release(request);
        return verdict;
    }

    /// Commits a run if its tables have room for it.
    private Verdict commitIfRoom(Request request, Execution execution, Reply reply, long beganNanos) {
        Verdict admitted = features.caches.admit(request, execution.transaction());
        if (admitted instanceof Verdict.Refuse(Reply full)) return responder.replyUnwritten(request, full, beganNanos);
        // A long script keeps its partition, where nothing is evicted meanwhile. So it does not wait.
        if (admitted.goesOn() || request.run().keepsPartition())
            return request.run().commit(request, execution, reply, beganNanos);
        request.run().release(request);
        return admitted;
    }
}
