package io.quorate.core.shard.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Records;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ApplyQueueTest {
    private static final int HALF = (int) StoreBatch.BYTES_MAX / 2;
    private static final int PARTITION = 3;

    private static final ApplyQueue.Outline NOTHING_BESIDE = (_, _) -> new byte[0];

    private final ApplyQueue queue = new ApplyQueue(OrderedStore.Applied.NOTHING);

    @Test
    void aBatchEndsAtItsBytes() {
        add(queue, 1, HALF - 100);
        add(queue, 2, HALF - 100);
        add(queue, 3, 1_000);
        assertThat(takenThrough(3)).isEqualTo(2);
        assertThat(takenThrough(3)).isEqualTo(3);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void aRecordLargerThanABatchGoesAlone() {
        add(queue, 1, 10);
        add(queue, 2, 3 * HALF);
        add(queue, 3, 10);
        assertThat(takenThrough(3)).isEqualTo(1);
        assertThat(takenThrough(3)).isEqualTo(2);
        assertThat(takenThrough(3)).isEqualTo(3);
    }

    @Test
    void theMarkSumsUpWhatTheRecordsChanged() {
        queue.addLast(Records.ofOne(1, new WriteSet(70, 3, 2, List.of())));
        queue.addLast(Records.ofOne(2, new WriteSet(60, -1, -2, List.of())));
        queue.addLast(Records.ofOne(3, new WriteSet(80, 5, 5, List.of())));
        var batch = new StoreBatch();
        queue.moveTo(batch, PARTITION, 2, NOTHING_BESIDE);
        assertThat(batch.batches().values())
                .extracting(OrderedStore.Batch::mark)
                .containsExactly(new OrderedStore.Applied(2, 2, 0, 70));
    }

    @Test
    void severalPartitionsShareTheRoomOfABatch() {
        var other = new ApplyQueue(new OrderedStore.Applied(40, 9, 0, 7));
        add(queue, 1, HALF - 100);
        add(other, 41, HALF - 100);
        add(other, 42, 1_000);
        var batch = new StoreBatch();
        queue.moveTo(batch, PARTITION, 1, NOTHING_BESIDE);
        other.moveTo(batch, PARTITION + 1, 42, NOTHING_BESIDE);
        assertThat(batch.changeCount()).isEqualTo(2);
        assertThat(batch.batches()).containsOnlyKeys(PARTITION, PARTITION + 1);
        assertThat(other.takenOffset()).isEqualTo(41);
    }

    @Test
    void theStoreGetsEachRecordOnceWhereverBatchesAndCutsDivideTheLayers() {
        for (int seed = 0; seed < 100; seed++) {
            var random = new SplittableRandom(seed);
            var rows = new Rows(new HandStore(), PARTITION, new RowMemory(0), Rules.ALL);
            var its = new ApplyQueue(OrderedStore.Applied.NOTHING);
            List<WriteSet> log = new ArrayList<>();
            List<WriteSet> stored = new ArrayList<>();
            for (int step = 0; step < 200; step++) {
                int offset = random.nextInt(stored.size(), log.size() + 1);
                switch (random.nextInt(12)) {
                    case 0 -> {
                        assertThat(its.cutAfter(offset)).hasSize(log.size() - offset);
                        rows.cutAfter(offset);
                        log.subList(offset, log.size()).clear();
                    }
                    case 1 -> {
                        var batch = new StoreBatch();
                        its.moveTo(batch, PARTITION, offset, NOTHING_BESIDE);
                        batch.batches()
                                .values()
                                .forEach(each -> stored.addAll(each.writeSets().toList()));
                        assertThat(stored).as("seed %d", seed).hasSize(offset);
                    }
                    case 2 -> rows.applying();
                    default -> {
                        log.add(put(step, random.nextInt(30) == 0 ? 300_000 : random.nextInt(300)));
                        rows.write(log.size(), log.getLast());
                        its.addLast(rows.newestRecords());
                    }
                }
            }
            assertThat(stored.stream().map(WriteSet::toByteArray))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(log.stream()
                            .limit(stored.size())
                            .map(WriteSet::toByteArray)
                            .toList());
        }
    }

    private static void add(ApplyQueue to, long offset, int valueBytes) {
        to.addLast(Records.ofOne(offset, put(offset, valueBytes)));
    }

    private static WriteSet put(long offset, int valueBytes) {
        var key = new RowKey(new byte[] {RowKey.HEAD_SPACE, (byte) offset});
        return new WriteSet(offset, 0, 0, List.of(new WriteSet.Change.Put(key, new byte[valueBytes])));
    }

    private long takenThrough(long settledOffset) {
        var batch = new StoreBatch();
        queue.moveTo(batch, PARTITION, settledOffset, NOTHING_BESIDE);
        return batch.isEmpty() ? 0 : queue.takenOffset();
    }
}
