package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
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
            var expected = new TreeMap<RowKey, String>();
            for (int lsn = 1; lsn <= 1_000; lsn++) {
                RowKey key = key(random);
                byte[] value = new byte[random.nextInt(200)];
                random.nextBytes(value);
                WriteSet.Change.OfRow change =
                        random.nextInt(5) == 0 ? new WriteSet.Change.Delete(key) : new WriteSet.Change.Put(key, value);
                var writeSet = new WriteSet(lsn, 0, 0, List.of(change));
                boolean isRepeated = expected.put(key, text(new Version(key, change.newValue(), lsn))) != null;
                assertThat(layer.add(lsn, writeSet, writeSet.bytes())).isEqualTo(isRepeated ? 1 : 0);
                RowKey one = key(random);
                Version version = layer.get(one);
                assertThat(version == null ? null : text(version)).isEqualTo(expected.get(one));
                RowKey other = key(random);
                if (random.nextInt(20) > 0 || one.compareTo(other) > 0) continue;
                List<String> found = new ArrayList<>();
                layer.range(one, other).forEachRemaining(each -> found.add(text(each)));
                assertThat(found)
                        .as("seed %d, from %s to %s", seed, one, other)
                        .isEqualTo(List.copyOf(expected.subMap(one, other).values()));
            }
        }
    }

    private static String text(Version version) {
        String value = version.isAbsent() ? "absent" : HexFormat.of().formatHex(version.value());
        return version.key + " " + version.lsn + " " + value;
    }

    /// A key from a small set, in several spaces and trees; some are the start of a space.
    private static RowKey key(SplittableRandom random) {
        byte[] bytes = new byte[1 + random.nextInt(5)];
        bytes[0] = (byte) (1 + random.nextInt(5));
        for (int i = 1; i < bytes.length; i++) bytes[i] = (byte) (63 * random.nextInt(4));
        return new RowKey(bytes);
    }
}
