package io.quorate.core.shard.session;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Receipt;
import org.jspecify.annotations.Nullable;

/// A connection's newest write in each partition, until the copy that serves its eventual reads is known to show it.
///
/// A write that has changed nothing counts too, at the position that it has seen: after `DEL`, a key is gone.
public final class UnseenWrites {
    /// Time after which a copy is expected to show a write: followers learn of a commit within a tenth of a second.
    private static final long RECENT_NANOS = 250_000_000;

    private static final class Write {
        private Position position;
        /// When the write was acknowledged, or a copy was last found to lack it.
        private long sinceNanos;
        /// The node whose copy has got a read with this position; null if none has.
        private @Nullable NodeId asked;

        Write(Position position) {
            this.position = position;
        }
    }

    private final ShardEnv env;
    private final PartitionTable<Write> byPartition = new PartitionTable<>();

    UnseenWrites(ShardEnv env) {
        this.env = env;
    }

    /// Takes the receipt of any request.
    void note(int partition, Receipt receipt, boolean mayWrite) {
        Write write = byPartition.get(partition);
        Position version = receipt.version();
        if (mayWrite) {
            if (version.epoch() == 0 || PartitionId.of(partition).isLeaderless()) return;
            if (write == null) {
                write = new Write(version);
                byPartition.put(partition, write);
            }
            if (version.compareTo(write.position) > 0) write.position = version;
            postpone(write);
        } else if (write != null && write.asked != null) {
            if (!write.asked.equals(receipt.answeredBy())) postpone(write);
            else if (version.compareTo(write.position) >= 0) forget(partition);
        }
    }

    private void postpone(Write write) {
        write.sinceNanos = env.monotonicNanos();
        write.asked = null;
    }

    /// The position of the write in a partition; null if there is none.
    public @Nullable Position in(int partition) {
        Write write = byPartition.get(partition);
        return write == null ? null : write.position;
    }

    /// True if a copy probably lacks the write in a partition.
    public boolean isRecent(int partition) {
        Write write = byPartition.get(partition);
        return write != null && env.monotonicNanos() - write.sinceNanos < RECENT_NANOS;
    }

    /// Learns that a read goes to a copy, which answers only if it shows the write.
    public void asks(int partition, NodeId copy) {
        Write write = byPartition.get(partition);
        if (write != null) write.asked = copy;
    }

    public void forget(int partition) {
        byPartition.remove(partition);
    }
}
