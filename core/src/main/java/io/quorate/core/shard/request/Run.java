package io.quorate.core.shard.request;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import org.jspecify.annotations.Nullable;

/// The way in which a request reads and commits: in one partition, or as a transaction over several. Routing chooses
/// it together with the target. A script that takes longer than a turn gets a third kind, which commits as one
/// of them.
public interface Run {
    /// A run of the command that was made beside the shard's thread.
    interface Ended {
        Execution execution();

        /// Monotonic time at which the command began.
        long beganNanos();

        /// Returns the reply or throws, as the command did.
        Reply outcome();
    }

    /// Lets the command run once it may read its keys.
    Verdict begin(Request request);

    /// The run that [#begin] has waited for; null if the command is to run now, in this turn.
    default @Nullable Ended ended() {
        return null;
    }

    /// Forgets the run that has [#ended], because it has missed rows.
    default void startAnew() {}

    /// The rest of a request that runs in pieces; null if its first piece is still to be done.
    @Nullable
    Continuation restOf(Request request);

    /// True if no other request writes to the partition until this one has ended.
    default boolean keepsPartition() {
        return false;
    }

    /// True for a long script, and for a request in pieces behind its first one. Others wait for these, and
    /// only one of each runs at a time, so they do not wait for memory.
    default boolean isUnderWay(Request request) {
        return keepsPartition() || restOf(request) != null;
    }

    /// Notes the uses of keys by a run that has a reply. Drops the run if it has missed idle times, or must
    /// wait for a request that runs in pieces.
    Verdict conclude(Request request, Execution execution, Reply reply, long beganNanos);

    /// Commits what the command has done, and has the request answered or wait.
    ///
    /// @param beganNanos monotonic time at which the command began
    Verdict commit(Request request, Execution execution, Reply reply, long beganNanos);

    /// Gives the keys up, because the request waits for something else.
    void release(Request request);

    /// Ends a request that reads or writes too much.
    ///
    /// @param bound as in "may read at most 5 bytes"
    Verdict tooLarge(Request request, Execution execution, String bound, long beganNanos);

    /// Puts the reply of a committed run into its connection's line.
    ///
    /// @param seen newest offset that the run has seen; 0 if none
    /// @param done offset of what the run has written; 0 if nothing
    void answer(Request request, Reply reply, long seen, long done);
}
