package io.quorate.core.shard.session;

import io.quorate.core.log.Position;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.shard.request.Receipt;
import java.util.SortedMap;

/// The newest record that a connection has written in each partition, with the number of replicas that are
/// known to have it: for `WAIT`.
///
/// A write with an uncertain outcome is left out, since nobody knows whether its record exists.
public final class OwnWrites {
    /// @param isSynced whether a replica counts once it has synced the record, as the table asks, or once it
    ///     has written it
    /// @param copyCount number of replicas, not counting the leader, known to have had the record; it only
    ///     grows
    public record Newest(Position position, boolean isSynced, int copyCount) {
        private Newest with(int count) {
            return new Newest(position, isSynced, Math.max(copyCount, count));
        }
    }

    /// The position before the first record, which every replica has.
    public static final Newest NOTHING = new Newest(Position.START, false, 0);

    private final PartitionTable<Newest> byPartition = new PartitionTable<>();

    /// Takes note of a request that was carried out, if it has written something.
    void note(int partition, Receipt receipt, boolean isSynced) {
        if (receipt.acknowledgedBy().isEmpty()) return;
        int copyCount =
                receipt.acknowledgedBy().size() - (receipt.acknowledgedBy().contains(receipt.answeredBy()) ? 1 : 0);
        byPartition.put(partition, new Newest(receipt.version(), isSynced, copyCount));
    }

    /// Raises the count of a record, unless the connection has written a newer one since.
    public void counted(int partition, Newest which, int copyCount) {
        Newest newest = byPartition.get(partition);
        if (newest != null && newest.position().equals(which.position()))
            byPartition.put(partition, newest.with(copyCount));
    }

    /// Forgets a record that a failover has cut off, or whose partition has ended.
    public void lost(int partition, Newest which) {
        Newest newest = byPartition.get(partition);
        if (newest != null && newest.position().equals(which.position())) byPartition.remove(partition);
    }

    public SortedMap<Integer, Newest> byPartition() {
        return byPartition.all();
    }

    /// Number of replicas, not counting the leaders, known to have had all of these records; 0 if there are
    /// none.
    public int copyCount() {
        return byPartition().values().stream().mapToInt(Newest::copyCount).min().orElse(0);
    }
}
