package io.quorate.core.shard.request;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;

/// The way in which a request reads and commits: in one partition, or as a transaction over several. Routing chooses
/// it together with the target.
public interface Run {
    /// Lets the command run once it may read its keys.
    Verdict begin(Request request);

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
