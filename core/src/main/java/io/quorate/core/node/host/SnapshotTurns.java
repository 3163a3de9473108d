package io.quorate.core.node.host;

import java.util.ArrayDeque;

/// Limits how many partitions of a node send snapshots at the same time. The others wait, so that each snapshot takes
/// little time: while it is sent, the partition's log keeps all newer entries in memory.
public final class SnapshotTurns {
    /// Two: one is read from the store while the chunks of the other are on their way.
    private static final int COUNT_MAX = 2;

    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int count;

    /// @param begin runs when a turn is free, at once if possible; [#end] must follow
    void ask(Runnable begin) {
        if (count == COUNT_MAX) {
            waiting.add(begin);
            return;
        }
        count++;
        begin.run();
    }

    /// Ends a turn, and gives it to the next partition that waits.
    void end() {
        Runnable next = waiting.poll();
        if (next == null) count--;
        else next.run();
    }
}
