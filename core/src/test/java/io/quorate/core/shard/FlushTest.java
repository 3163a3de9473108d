package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.shard.partition.ApplyQueue;
import io.quorate.core.shard.partition.StoreBatch;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Records;
import io.quorate.core.store.WriteSet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Flushes of the store, syncs of the log, and the marks that the store gets.
class FlushTest {
    /// The last record in the store after a crash, once two records were written and applied.
    private static long flushedLsn(long flushEveryBytes) {
        var config = new ShardConfig(ShardConfig.Durability.FSYNC, 0, 2_000, flushEveryBytes, Duration.ofSeconds(1));
        Node node = Node.serving(config);
        node.given("SET a 1", "SET b 2");
        return node.store.afterCrash().applied(Shard.ONLY_PARTITION).lsn();
    }

    @Test
    void theStoreIsFlushedOnceEnoughWouldHaveToBeReplayed() {
        assertThat(flushedLsn(1)).isEqualTo(2);
        assertThat(flushedLsn(1 << 20)).isZero();
    }

    @Test
    void aBufferedWriteIsSyncedAfterHalfOfTheInterval() {
        Node node = Node.serving(
                new ShardConfig(ShardConfig.Durability.BUFFERED, 0, 2_000, 1 << 20, Duration.ofSeconds(1)));
        ticksUntilSynced(node); // the next sync begins half a second after this one
        assertThat(ticksUntilSynced(node)).isEqualTo(10);
    }

    /// Both runs fill the same segments, and a full segment is synced anyway.
    @Test
    void bufferedWritesAreSyncedEarlyIfTheyRepeatARow() {
        assertThat(syncedAfterWrites(1)).isGreaterThan(syncedAfterWrites(258));
    }

    /// The number of records that are synced after a little more than a batch of writes, while no time passes.
    private static long syncedAfterWrites(int keyCount) {
        var config = new ShardConfig(ShardConfig.Durability.BUFFERED, 0, 1 << 20, 1 << 20, Duration.ofSeconds(1));
        Node node = Node.serving(config);
        var client = node.connect();
        for (int i = 0; i < 258; i++) client.say("SET k" + (100 + i % keyCount) + " v");
        node.settle();
        return node.shard.log().syncedLsn();
    }

    /// Writes a key. A tick takes 50 ms.
    private static int ticksUntilSynced(Node node) {
        node.connect().say("SET a 1");
        node.settle();
        int ticks = 0;
        while (ticks < 100 && node.shard.log().syncedLsn() < node.shard.log().appendedLsn()) {
            node.tick();
            ticks++;
        }
        return ticks;
    }

    @Test
    void recordsBehindASnapshotAreAddedToItsCounts() {
        var queue = new ApplyQueue(new OrderedStore.Applied(1, 100, 50, 7));
        queue.goOnFrom(new OrderedStore.Applied(20, 3, 2, 70));
        queue.addLast(Records.ofOne(21, new WriteSet(80, 1, -1, List.of())));
        var batch = new StoreBatch();
        queue.moveTo(batch, 4, 21, (_, _) -> new byte[0]);
        assertThat(batch.batches().values())
                .extracting(OrderedStore.Batch::mark)
                .containsExactly(new OrderedStore.Applied(21, 4, 1, 80));
    }
}
