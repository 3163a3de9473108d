package io.quorate.core.shard.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.core.command.Numbers;
import io.quorate.core.store.Key;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The estimate of a table's size, and the map below it.
class SizesTest {
    private static final int SAMPLE_MAX = 4_096;

    @Test
    void spotsAreKeptAsAMapKeepsThem() {
        var random = new SplittableRandom(1);
        var spots = new Spots();
        Map<Long, Integer> model = new TreeMap<>();
        for (int step = 0; step < 50_000; step++) {
            long spot = 1L + random.nextInt(3_000);
            long expected = model.containsKey(spot) ? model.get(spot) : Spots.NONE;
            assertThat(spots.get(spot)).isEqualTo(expected);
            if (random.nextInt(3) == 0) {
                assertThat(spots.remove(spot)).isEqualTo(expected);
                model.remove(spot);
            } else {
                spots.put(spot, step);
                model.put(spot, step);
            }
        }
        Map<Long, Integer> visited = new TreeMap<>();
        spots.visit(Integer.MAX_VALUE, visited::put);
        assertThat(visited).isEqualTo(model);
    }

    @Test
    void fewKeysAreExactAndManyWithinFivePercentWhateverTheirSizes() {
        var random = new SplittableRandom(2);
        var sizes = new Sizes(SAMPLE_MAX);
        long total = 0;
        for (int key = 0; key < 100_000; key++) {
            long size = key % 20_000 == 7 ? 5_000_000 : 1 + random.nextInt(500);
            sizes.put(spotOf(key), 77);
            sizes.put(spotOf(key), size);
            total += size;
            if (key == SAMPLE_MAX - 1) assertThat(sizes.bytes()).isEqualTo(total);
        }
        assertThat(sizes.bytes()).isCloseTo(total, withinPercentage(5));
        for (int key = 0; key < 100_000; key++) sizes.remove(spotOf(key));
        assertThat(sizes.bytes()).isZero();
        assertThat(sizes.isCoarse()).isTrue();
    }

    private static long spotOf(int key) {
        return Spots.of(Key.of(Numbers.bytes(key)).head());
    }
}
