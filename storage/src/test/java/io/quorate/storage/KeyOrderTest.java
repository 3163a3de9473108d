package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.ChangedRow;
import io.quorate.core.store.OrderedStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeyOrderTest {
    /// Zero looks like padding, and the others differ in their sign.
    private static final byte[] BYTES = {0, 1, 127, -128, -1};

    @Test
    void keysAreInTheOrderOfTheirBytesAndTheLastOfEqualOnesStays() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new SplittableRandom(seed);
            byte[][] keys = new byte[random.nextInt(200)][];
            var expected = new TreeMap<byte[], Integer>(Arrays::compareUnsigned);
            for (int i = 0; i < keys.length; i++) {
                keys[i] = like(i == 0 ? new byte[0] : keys[random.nextInt(i)], random);
                expected.put(keys[i], i);
            }
            assertThat(KeyOrder.lastOfEach(rows(keys)))
                    .as("seed %d", seed)
                    .containsExactly(expected.values().stream()
                            .mapToInt(Integer::intValue)
                            .toArray());
        }
    }

    @Test
    @Tag("slow")
    void longKeysThatEachBeginWithTheNextNeedNoDeepStack() {
        byte[][] keys = new byte[3_000][];
        int[] expected = new int[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = new byte[5 * (keys.length - i)];
            expected[i] = keys.length - 1 - i;
        }
        assertThat(KeyOrder.lastOfEach(rows(keys))).containsExactly(expected);
    }

    /// Rows whose keys lie between other bytes.
    private static List<ChangedRow> rows(byte[][] keys) {
        List<ChangedRow> rows = new ArrayList<>();
        for (byte[] key : keys) {
            int from = rows.size() % 3;
            byte[] array = new byte[from + key.length + Integer.BYTES];
            Arrays.fill(array, (byte) rows.size());
            System.arraycopy(key, 0, array, from, key.length);
            rows.add(new ChangedRow(array, from, key.length, OrderedStore.ABSENT, 0, 0));
        }
        return rows;
    }

    /// The same key, a shorter or a longer one, perhaps with another byte somewhere.
    private static byte[] like(byte[] other, SplittableRandom random) {
        byte[] key = Arrays.copyOf(other, Math.max(0, other.length + random.nextInt(-3, 7) * random.nextInt(2)));
        if (key.length > 0 && random.nextBoolean())
            key[random.nextInt(key.length)] = BYTES[random.nextInt(BYTES.length)];
        return key;
    }
}
