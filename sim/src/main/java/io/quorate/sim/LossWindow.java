package io.quorate.sim;

import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.sim.workload.Exchange;
import java.util.ArrayDeque;

/// The answers that a loss of power may still contradict, because the node answers before it syncs.
///
/// A loss of power takes a suffix of the log. An answer depends on no record behind the end of the log at that
/// moment, so the answer is safe once the log is synced up to there.
final class LossWindow {
    private record Answered(long writtenLsn, Exchange exchange) {}

    private final boolean isBuffered;
    /// Oldest first, and so ordered by `writtenLsn`.
    private final ArrayDeque<Answered> open = new ArrayDeque<>();

    private long answerCount;
    private long brokenWatchCount;

    /// @param isBuffered true if the node answers before it syncs; otherwise no answer is ever lost
    LossWindow(boolean isBuffered) {
        this.isBuffered = isBuffered;
    }

    /// An answer was given.
    ///
    /// @param log the node's commit log
    void answered(Exchange exchange, Reply reply, CommitLog log) {
        answerCount++;
        if (reply instanceof Reply.NullArray && log.syncedLsn() < log.appendedLsn()) brokenWatchCount++;
        if (!isBuffered) return;
        synced(log.syncedLsn());
        if (log.writtenLsn() > log.syncedLsn()) open.add(new Answered(log.writtenLsn(), exchange));
    }

    /// Number of answers that were given so far.
    long answerCount() {
        return answerCount;
    }

    /// Transactions that were refused because a watched key had changed, while some record was not synced.
    long brokenWatchCount() {
        return brokenWatchCount;
    }

    /// The power was lost.
    ///
    /// @param syncedLsn newest record that was synced
    /// @return number of answers that no longer count
    int powerLost(long syncedLsn) {
        synced(syncedLsn);
        int count = open.size();
        open.forEach(answered -> answered.exchange().takeBack());
        open.clear();
        return count;
    }

    private void synced(long lsn) {
        for (Answered first; (first = open.peek()) != null && first.writtenLsn() <= lsn; ) open.remove();
    }
}
