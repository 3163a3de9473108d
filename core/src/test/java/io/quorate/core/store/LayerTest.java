package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LayerTest {
    @Test
    void rangesShowEveryRowThatWasWrittenBeforeAndSinceTheLastRange() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new SplittableRandom(seed);
            var layer = new Layer();
            var expected = new TreeMap<RowKey, Version>();
            for (int lsn = 1; lsn <= 1_000; lsn++) {
                var version = new Version(key(random), new byte[] {1}, lsn);
                assertThat(layer.put(version)).isEqualTo(expected.put(version.key, version) != null);
                RowKey one = key(random);
                assertThat(layer.get(one)).isSameAs(expected.get(one));
                RowKey other = key(random);
                if (random.nextInt(20) > 0 || one.compareTo(other) > 0) continue;
                List<Version> found = new ArrayList<>();
                layer.range(one, other).forEachRemaining(found::add);
                assertThat(found)
                        .as("seed %d, from %s to %s", seed, one, other)
                        .isEqualTo(List.copyOf(expected.subMap(one, other).values()));
            }
        }
    }

    /// One of few keys, in several spaces and trees; some are the start of a space.
    private static RowKey key(SplittableRandom random) {
        byte[] bytes = new byte[1 + random.nextInt(5)];
        bytes[0] = (byte) (1 + random.nextInt(5));
        for (int i = 1; i < bytes.length; i++) bytes[i] = (byte) (63 * random.nextInt(4));
        return new RowKey(bytes);
    }
}
