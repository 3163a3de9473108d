package io.quorate.core.shard.request;

import io.quorate.core.command.Reply;
import org.jspecify.annotations.Nullable;

/// The result of one step of the pipeline for one request.
public sealed interface Verdict {
    /// The verdicts without a value.
    enum Signal implements Verdict {
        /// The next step follows.
        CONTINUE,
        /// The request is routed: execution follows.
        ROUTED,
        /// The step has taken the request over, and sees to its reply.
        TAKEN
    }

    /// The request ends. Its reply takes its place in the connection's line, even if another node has yet to give it.
    record Answer(PendingReply reply) implements Verdict {}

    /// The request ends without a run, and its transaction fails.
    record Refuse(Reply error) implements Verdict {}

    /// The request waits, and so do those behind it on its connection.
    ///
    /// @param waker arranges for [Scheduler#wake]; runs once the request is parked
    record Wait(WaitReason reason, Runnable waker) implements Verdict {
        /// A wait whose end is arranged already.
        public Wait(WaitReason reason) {
            this(reason, () -> {});
        }
    }

    /// A reply that waits only for those before it.
    static Verdict answer(Reply reply) {
        return new Answer(PendingReply.released(reply));
    }

    /// A refusal if there is an error; else [Signal#CONTINUE].
    static Verdict refuseIf(@Nullable Reply error) {
        return error == null ? Signal.CONTINUE : new Refuse(error);
    }

    /// True for [Signal#CONTINUE].
    default boolean goesOn() {
        return this == Signal.CONTINUE;
    }
}
