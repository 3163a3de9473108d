package io.quorate.core.shard.blocking;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Request;
import org.jspecify.annotations.Nullable;

/// The state of a request that waits for data in its keys, or that gives way to such a request.
final class BlockingState {
    static final Tag<BlockingState> TAG = new Tag<>();
    /// The data that the last run lacked in its keys; null if it lacked none.
    Reply.@Nullable Blocked blocked;
    /// The place among the requests that wait for the same keys; null if the request has none.
    KeyWaits.@Nullable Wait keyWait;
    /// True if the request has waited once for another one to take data. It does not wait again: under constant writes
    /// there might always be a next one.
    boolean hasGivenWay;
    /// As [#hasGivenWay], for a waiter that reads rows. That may be the same waiter, after its node has answered.
    boolean hasAwaitedRead;
    /// True if the request has waited in vain: if it finds nothing once more, that is its reply.
    boolean isLastRun;
    /// The reason why this node does not carry the request out; answered if no other node does, either.
    Reply refusal = Reply.NULL;
    /// The leader's epoch when another node was asked to run the request.
    long askedEpoch;
    /// True if this node has forwarded the request. It never runs here directly again.
    boolean isForwarded;
    /// True if the node that has sent the request was asked whether the client is still there.
    boolean isPresenceAsked;

    static BlockingState of(Request request) {
        return request.state(TAG, BlockingState::new);
    }

    /// The place of a request; null if it has none, or if there is no request.
    static KeyWaits.@Nullable Wait waitOf(@Nullable Request request) {
        BlockingState state = request == null ? null : request.find(TAG);
        return state == null ? null : state.keyWait;
    }
}
