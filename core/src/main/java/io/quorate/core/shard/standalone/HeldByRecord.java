package io.quorate.core.shard.standalone;

import io.quorate.core.shard.request.PendingReply;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/// Replies that wait for the commit log, by the newest record that each has seen.
///
/// Nearly every reply has seen a record at least as new as the one before it, and joins a line. Only the others need to
/// be sorted.
final class HeldByRecord {
    private final ArrayDeque<PendingReply> line = new ArrayDeque<>();
    private final PriorityQueue<PendingReply> others =
            new PriorityQueue<>(Comparator.comparingLong(PendingReply::seen));

    void add(PendingReply held) {
        PendingReply last = line.peekLast();
        if (last == null || last.seen() <= held.seen()) line.add(held);
        else others.add(held);
    }

    /// Releases the replies that have seen nothing above a sequence number.
    ///
    /// @param released receives them
    void release(long lsn, List<PendingReply> released) {
        release(line, lsn, released);
        release(others, lsn, released);
    }

    private static void release(Queue<PendingReply> waiting, long lsn, List<PendingReply> released) {
        for (PendingReply first; (first = waiting.peek()) != null && first.seen() <= lsn; ) {
            waiting.remove();
            first.release();
            released.add(first);
        }
    }
}
