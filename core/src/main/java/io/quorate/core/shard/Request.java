package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import org.jspecify.annotations.Nullable;

/// A request in progress, until its reply is known.
final class Request {
    /// Stands for the newest state, which only the leader has.
    static final long NEWEST = -1;

    static final Command NO_COMMAND = Command.named("").does(_ -> Reply.OK);

    private static final byte[][] NO_ARGUMENTS = {};

    final Command command;
    /// Not changed, but a request that waits for data may get others for its next runs.
    byte[][] arguments;
    /// The target that was found last.
    Target target;
    /// Seed of the request's random numbers, the same for each run.
    final long seed;
    /// The only epoch in which the request may be carried out; 0 for any.
    final long epoch;
    /// The consistency level that the client asks for, and whether it wants a receipt.
    final RequestOptions terms;
    /// Offset up to which the request reads the state of a replica; [#NEWEST] if it runs as usual.
    long shownOffset = NEWEST;
    /// The positions that the request's session has in its partition; null unless the request is causal.
    @Nullable
    SessionMark needs;

    /// True if it is a script that takes longer than a turn. Only the leader keeps one state for it.
    boolean isLong;
    /// The data that the last run lacked in its keys; null if it lacked none.
    Reply.@Nullable Blocked blocked;
    /// True if the request has waited once for another one to take data. It does not wait again: under constant writes
    /// there might always be a next one.
    boolean hasGivenWay;
    /// True if the request has waited in vain under `ONCE`: if it finds nothing once more, that is its reply.
    boolean isLastRun;
    /// The reason why this node does not carry it out; answered if no other node does, either.
    Reply refusal = Reply.NULL;
    /// The leader's epoch when another node was asked to run it.
    long askedEpoch;
    /// Names the request for other nodes; null unless one was asked to run it, or has sent it.
    @Nullable
    Ticket ticket;
    /// True if this node has forwarded the request as a blocking command. It never runs here directly again.
    boolean isForwarded;
    /// True if another leader may have carried the request out: then its reply is in [Outcomes].
    boolean mayBeDone;
    /// True if another node has sent the request, was told to wait, and has not sent it again since.
    boolean isUnasked;
    /// True if the node that has sent the request was asked whether the client is still there.
    boolean isPresenceAsked;
    /// Its place among the requests that wait for the same keys; null if it has none.
    KeyWaits.@Nullable Wait keyWait;
    /// Rows and pages that its last run has missed; null if none has missed any.
    @Nullable
    NotResidentException missing;
    /// Rows that were fetched for the request; null before it waited for them, and when they must be fetched again.
    @Nullable
    Fetched fetched;
    /// Number of reads under way for the request.
    int fetchesUnderWay;
    /// The rest of a request of several pieces that runs beside others of its kind; else null: see [LongRun].
    @Nullable
    Continuation rest;
    /// Duration of its earlier pieces, if it runs in several.
    long spentNanos;
    /// Time when the first fetch for the rows in [#fetched] began.
    long fetchingSinceNanos;
    /// How often the rows fetched for the request, or for its current piece, were dropped because writes
    /// waited.
    int overtakenCount;
    /// The error to answer because rows could not be fetched; null if there is none.
    @Nullable
    String error;

    Request(Command command, byte[][] arguments, RequestOptions terms, Target target, long seed, long epoch) {
        this.terms = terms;
        this.epoch = epoch;
        this.command = command;
        this.arguments = arguments;
        this.target = target;
        this.seed = seed;
    }

    /// A request of the shard's own, without a client.
    static Request ofTheShard(Target target) {
        return new Request(NO_COMMAND, NO_ARGUMENTS, RequestOptions.USUAL, target, 0, 0);
    }
}
