package io.quorate.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PartitionTableTest {
    @Test
    void lookupsAgreeWithAMapAfterAnyChanges() {
        var random = new SplittableRandom(1);
        var table = new PartitionTable<String>();
        var expected = new TreeMap<Integer, String>();
        for (int i = 0; i < 2_000; i++) {
            int partition = random.nextInt(-2, 40);
            if (random.nextBoolean()) {
                table.put(partition, "v" + i);
                expected.put(partition, "v" + i);
            } else {
                table.remove(partition);
                expected.remove(partition);
            }
            int other = random.nextInt(-2, 40);
            assertThat(table.getOr(other, "none")).isEqualTo(expected.getOrDefault(other, "none"));
            assertThat(table.size()).isEqualTo(expected.size());
            if (i == 1_000) assertThat(table.all()).containsExactlyEntriesOf(expected);
            if (i % 700 == 699) {
                table.clear();
                expected.clear();
            }
        }
        assertThat(table.all()).containsExactlyEntriesOf(expected);
    }
}
