package io.quorate.core.shard;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.once.OncePrefix;
import io.quorate.core.shard.once.TokenPlace;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Run;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs a request as a transaction over several partitions, which this shard coordinates: see `SpanningRequests`.
record DistributedRun(ShardContext shard, Features features, Responder responder) implements Run {
    @Override
    public Verdict begin(Request request) {
        features.sampler.crosses(request);
        return features.spanning.requests.hold(request);
    }

    @Override
    public @Nullable Continuation restOf(Request request) {
        return Objects.requireNonNull(request.source()).rest();
    }

    @Override
    public Verdict conclude(Request request, Execution execution, Reply reply, long beganNanos) {
        return features.idleTimes.conclude(request, execution, beganNanos);
    }

    @Override
    public Verdict commit(Request request, Execution execution, Reply reply, long beganNanos) {
        long done = execution.transaction().isReadOnly() ? 0 : 1;
        Reply its = features.spanning.requests.replyOf(request, reply);
        return features.spanning.requests.commit(request, execution, its, () -> {
            if (TokenPlace.isClaiming(request) && its.equals(OncePrefix.CLAIMED)) {
                TokenPlace.claimed(request);
                return shard.scheduler().delay(request, WaitReason.TURN, 0);
            }
            request.stamp(execution.transaction().time());
            return responder.reply(request, execution, its, done, beganNanos);
        });
    }

    @Override
    public void release(Request request) {
        features.spanning.requests.release(request);
    }

    @Override
    public Verdict tooLarge(Request request, Execution execution, String bound, long beganNanos) {
        return features.spanning.requests.dropRun(request, bound);
    }

    @Override
    public void answer(Request request, Reply reply, long seen, long done) {
        responder.send(request, features.spanning.requests.pending(request, reply));
    }
}
