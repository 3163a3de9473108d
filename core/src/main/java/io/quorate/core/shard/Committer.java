package io.quorate.core.shard;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Verdict;

/// The stage *commit*: checks the room in the tables of a run, and has the request's `Run` commit it.
record Committer(Features features, Responder responder) {
    /// Commits a run and has it answered. A run that finds no room yet is dropped, and the request waits.
    Verdict commit(Request request, Execution execution, Reply reply, long beganNanos) {
        Verdict admitted = features.caches.admit(request, execution.transaction());
        if (admitted instanceof Verdict.Refuse(Reply full)) return responder.replyUnwritten(request, full, beganNanos);
        // A long script keeps its partition, where nothing is evicted meanwhile. So it does not wait.
        if (admitted.goesOn() || features.longScript.isOf(request.connection()))
            return request.run().commit(request, execution, reply, beganNanos);
        request.run().release(request);
        return admitted;
    }
}
