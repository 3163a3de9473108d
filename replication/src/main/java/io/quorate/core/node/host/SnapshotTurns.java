package io.quorate.core.node.host;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// Limits how many partitions of a node send snapshots at the same time. The others wait, so that each snapshot takes
/// little time: while it is sent, the partition's log keeps entries in memory for its receiver.
public final class SnapshotTurns {
    /// Two: one is read from the store while the chunks of the other are on their way.
    private static final int COUNT_MAX = 2;

    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final List<Transfer> transfers = new ArrayList<>();
    private final LongSupplier nowNanos;
    private final Bandwidth bandwidth;
    private final SharedFlushes flushes;
    private final Fills fills;
    private int count;

    /// A snapshot that is being sent.
    public static final class Transfer {
        private final int partition;
        private final long beganNanos;
        private long bytes;

        /// Bytes that the receiver had before this transfer began.
        private long earlierBytes;

        private Transfer(int partition, long beganNanos) {
            this.partition = partition;
            this.beganNanos = beganNanos;
        }

        public int partition() {
            return partition;
        }

        /// The time that [#bytes()] have taken, or would have at the pace of this transfer.
        public long nanos(long nowNanos) {
            return (long)
                    ((double) (nowNanos - beganNanos) * (1 + (double) earlierBytes / (double) Math.max(1, bytes)));
        }

        /// Bytes so far, from any sender.
        public long bytes() {
            return earlierBytes + bytes;
        }

        void reached(long allBytes) {
            earlierBytes = allBytes - bytes;
        }
    }

    public SnapshotTurns(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
        bandwidth = new Bandwidth(nowNanos);
        flushes = new SharedFlushes(nowNanos, bandwidth);
        fills = new Fills(nowNanos, bandwidth);
    }

    /// The limit that snapshots share with moves of spans.
    public Bandwidth bandwidth() {
        return bandwidth;
    }

    /// The copies without a leader that share the limit.
    public Fills fills() {
        return fills;
    }

    public List<Transfer> transfers() {
        return List.copyOf(transfers);
    }

    Transfer begin(int partition) {
        transfers.add(new Transfer(partition, nowNanos.getAsLong()));
        return transfers.getLast();
    }

    long nowNanos() {
        return nowNanos.getAsLong();
    }

    /// @param freeBytes so many of the bytes do not count against the limit
    void sent(Transfer transfer, long bytes, long freeBytes) {
        transfer.bytes += bytes;
        bandwidth.sent(Math.max(0, bytes - freeBytes));
    }

    SharedFlushes flushes() {
        return flushes;
    }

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
    void end(Transfer transfer) {
        transfers.remove(transfer);
        Runnable next = waiting.poll();
        if (next == null) count--;
        else next.run();
    }
}
