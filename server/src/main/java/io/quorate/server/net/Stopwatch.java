package io.quorate.server.net;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.server.stats.RequestHistory;
import org.jspecify.annotations.Nullable;

/// Times some requests of one client, one at a time, for the [RequestHistory].
final class Stopwatch {
    private final RequestHistory history;

    /// Replies up to that of the request that is timed; 0 if none is.
    private long awaitedCount;

    private long sinceNanos;

    Stopwatch(RequestHistory history) {
        this.history = history;
    }

    /// Learns that a request begins behind some that are not answered.
    void began(long unansweredCount) {
        if (!history.wantsTime() || awaitedCount > 0 && unansweredCount > 0) return;
        awaitedCount = unansweredCount + 1;
        sinceNanos = System.nanoTime();
    }

    /// Learns of a reply.
    ///
    /// @param last the client's newest command. One that waits for data says nothing about the node
    void replied(Reply reply, @Nullable Command last) {
        history.answered(reply instanceof Reply.Error);
        if (awaitedCount == 0) return;
        if (last != null && last.is(Command.Flag.BLOCKING)) awaitedCount = 0;
        else if (--awaitedCount == 0) history.took(System.nanoTime() - sinceNanos);
    }
}
