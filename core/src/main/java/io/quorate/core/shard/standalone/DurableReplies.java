package io.quorate.core.shard.standalone;

import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.ReplyGate;
import java.util.ArrayList;

/// Replies of a single node that wait for its commit log.
///
/// A reply is released when the newest record that its request has read or written is durable as the table
/// asks: synced, or only written.
final class DurableReplies {
    private final ReplyGate gate;
    private final HeldByRecord untilSynced = new HeldByRecord();
    private final HeldByRecord untilWritten = new HeldByRecord();
    private long syncedLsn;
    private long writtenLsn;

    DurableReplies(ReplyGate gate) {
        this.gate = gate;
    }

    /// Puts a reply in its connection's line, released as soon as its newest record is durable.
    ///
    /// @param held contains its connection, and the sequence number of that record in [PendingReply#seen()]
    void answer(PendingReply held, boolean isSynced) {
        if (held.seen() <= (isSynced ? syncedLsn : writtenLsn)) held.release();
        else (isSynced ? untilSynced : untilWritten).add(held);
        gate.answer(held.connection(), held);
    }

    /// Learns up to which sequence numbers the commit log is synced and written, and releases replies.
    void progressed(long synced, long written) {
        syncedLsn = synced;
        writtenLsn = written;
        var released = new ArrayList<PendingReply>();
        untilSynced.release(synced, released);
        untilWritten.release(written, released);
        // A client that gets its reply may send a request, or disconnect itself or others, inside the call.
        for (PendingReply held : released) {
            if (!held.connection().isClosed()) gate.deliver(held.connection());
        }
    }
}
