package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;

class AheadReadsTest {
    private static final int ABSENT = -1;

    /// Lengths of the values of the rows with these indexes.
    private static final int[] LENGTHS = {
        ABSENT, 0, 1, 100, ExpectedRows.VALUE_BYTES_MAX, ExpectedRows.VALUE_BYTES_MAX + 1, ABSENT, 7, 100_000
    };

    @TempDir
    private Path folder;

    /// The last one is the longest that is expected.
    private static byte[] key(int index) {
        byte[] key = new byte[index == LENGTHS.length - 1 ? ExpectedRows.VALUE_BYTES_MAX : 1 + index];
        key[0] = 1;
        return Run.of(1).keyOf(new RowKey(key));
    }

    private static byte[] value(int index) {
        byte[] value = new byte[LENGTHS[index]];
        Arrays.fill(value, (byte) index);
        return value;
    }

    @Test
    void eachKeyOfACallGetsItsOwnAnswerInAnyOrder() throws UnusableStoreException, RocksDBException {
        try (var database = RocksDatabase.open(folder, RocksConfig.DEFAULT);
                var flush = new FlushOptions().setWaitForFlush(true)) {
            for (int index = 0; index < LENGTHS.length; index++) {
                if (LENGTHS[index] != ABSENT) database.db().put(key(index), value(index));
                if (index % 3 == 1) database.db().flush(flush);
            }
            var random = new SplittableRandom(1);
            for (int call = 0; call < 200; call++) {
                int count = 1 + random.nextInt(ExpectedRows.TOGETHER_MAX);
                int[] indexes = random.ints(count, 0, 1 + random.nextInt(LENGTHS.length))
                        .toArray();
                List<byte[]> keys = new ArrayList<>();
                for (int index : indexes) keys.add(key(index));

                // A new reader each time: after the large value, the next calls would read their rows singly.
                List<byte[]> values;
                try (var reads = new AheadReads(database.db())) {
                    values = reads.read(keys);
                }

                assertThat(values).hasSize(count);
                for (int i = 0; i < count; i++) check(indexes[i], values.get(i));
            }
        }
    }

    private static void check(int index, byte[] found) {
        assertThat(OrderedStore.isAbsent(found)).isEqualTo(LENGTHS[index] == ABSENT);
        assertThat(OrderedStore.isNotResident(found)).isEqualTo(LENGTHS[index] > ExpectedRows.VALUE_BYTES_MAX);
        if (LENGTHS[index] >= 0 && LENGTHS[index] <= ExpectedRows.VALUE_BYTES_MAX)
            assertThat(found).isEqualTo(value(index));
    }
}
