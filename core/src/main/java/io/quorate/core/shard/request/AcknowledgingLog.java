package io.quorate.core.shard.request;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.partition.PartitionLog;

/// A partition's log that decides when the replies to its requests may leave.
public interface AcknowledgingLog extends PartitionLog {
    /// Answers a request as soon as everything that it has seen and written is held as demanded.
    ///
    /// In a cluster the reply may be [deferred][Reply.Later#deferred]. Its work then begins at that point, and the
    /// answer waits for the work. If the request is given up, the reply is completed without it.
    ///
    /// @param seen newest offset that the request has seen; 0 if none
    /// @param done offset of what the request has written; 0 if nothing
    void answer(Request request, Reply reply, long seen, long done);
}
