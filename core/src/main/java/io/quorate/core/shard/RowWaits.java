package io.quorate.core.shard;

import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.NotResidentException;

/// Has requests wait for the rows that their runs have missed.
record RowWaits(ShardContext shard, ReplyRoom replyRoom, LookAhead lookAhead) {
    /// Drops a run. Its request runs again when the rows are there.
    Verdict await(Request request, NotResidentException missing) {
        if (request.source() == null && !request.run().isUnderWay(request)) {
            Verdict verdict = replyRoom.admitRows(request);
            if (!verdict.goesOn()) return verdict;
        }
        request.run().startAnew();
        return new Verdict.Wait(WaitReason.ROWS, () -> {
            shard.scheduler().fetch(request, missing);
            lookBehind(request);
        });
    }

    /// Has the store read the keys of the requests that are queued behind one that waits for rows.
    void lookBehind(Request waiting) {
        if (waiting.source() == null) lookAhead.behind(waiting);
    }
}
