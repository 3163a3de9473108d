package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PackedRowsTest {
    private static final byte[] FIRST = {};
    private static final byte[] END = {(byte) 0xff};

    private final PackedRows rows = new PackedRows(FIRST);
    private final NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);

    /// A key of few different bytes, so that many are prefixes of others.
    private static byte[] key(SplittableRandom random, int bytesMax) {
        byte[] key = new byte[1 + random.nextInt(bytesMax)];
        for (int i = 0; i < key.length; i++) key[i] = (byte) (random.nextInt(4) * 80);
        return key;
    }

    @ParameterizedTest
    @CsvSource({"1, 4, 10", "2, 12, 10", "3, 12, 600", "4, 3000, 3000"})
    void rowsAgreeWithASortedMap(long seed, int keyBytesMax, int valueBytesMax) {
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 40; round++) {
            for (int i = 0; i < 500; i++) {
                byte[] key = key(random, keyBytesMax);
                byte[] value = new byte[random.nextInt(valueBytesMax)];
                random.nextBytes(value);
                if (random.nextInt(5) == 0) remove(key);
                else put(key, value);
            }
            byte[] one = key(random, keyBytesMax);
            byte[] other = key(random, keyBytesMax);
            if (round % 8 == 7 && Arrays.compareUnsigned(one, other) < 0) remove(one, other);
            assertThat(rows.rank(END)).isEqualTo(model.size());
            assertAgreesFrom(one);
        }
        assertThat(rows.bytes()).isBetween(modelBytes(), 2 * modelBytes() + 300L * model.size() + 2_000);
        remove(FIRST, END);
        assertThat(rows.bytes()).isZero();
    }

    /// A page compares the bytes behind those that its keys share, and these change as keys come and go.
    @ParameterizedTest
    @ValueSource(ints = {3, 8, 9, 200})
    void keysThatShareLongBeginningsAgreeWithASortedMap(int sharedBytesMax) {
        var random = new SplittableRandom(sharedBytesMax);
        for (int i = 1; i <= 12_000; i++) {
            byte[] rest = key(random, 7);
            int shared = random.nextInt(20) == 0 ? random.nextInt(sharedBytesMax) : sharedBytesMax;
            byte[] key = new byte[shared + rest.length];
            Arrays.fill(key, 0, shared, (byte) (i % 2 == 0 ? 0 : 0xfe));
            System.arraycopy(rest, 0, key, shared, rest.length);
            if (random.nextInt(3) == 0) remove(key);
            else put(key, new byte[random.nextInt(3)]);
            if (i % 1_000 == 0) assertAgreesFrom(key);
        }
        assertAgreesFrom(FIRST);
    }

    @Test
    void theMemoryShrinksWithTheRows() {
        var random = new SplittableRandom(5);
        for (int i = 0; i < 20_000; i++) put(key(random, 20), new byte[100]);
        long full = rows.bytes();
        List<byte[]> keys = new ArrayList<>(model.keySet());
        for (int i = 0; i < keys.size(); i++) if (i % 10 != 0) remove(keys.get(i));
        assertThat(rows.bytes()).isLessThan(full / 4);
        assertAgreesFrom(FIRST);
    }

    @Test
    void rowsThatComeInOrderFillTheirLeaves() {
        for (int i = 0; i < 20_000; i++) put(new byte[] {1, (byte) (i >> 8), (byte) i}, new byte[50]);
        assertThat(rows.bytes()).isLessThan(20_000 * 90);
        assertAgreesFrom(new byte[] {1, 7});
        rows.remove(new byte[] {1, 40}, null);
        model.tailMap(new byte[] {1, 40}).clear();
        assertAgreesFrom(FIRST);
    }

    @Test
    void aValueIsFoundOnlyIfItIsWhole() {
        rows.put(new byte[] {1}, new byte[] {7}, 1);
        rows.put(new byte[] {2}, new byte[] {7}, 2);
        assertThat(rows.value(new byte[] {1})).containsExactly(7);
        assertThat(rows.value(new byte[] {2})).isNull();
        assertThat(rows.value(new byte[] {1, 0})).isSameAs(OrderedStore.ABSENT);
    }

    private void put(byte[] key, byte[] value) {
        rows.put(key, value, value.length + 1);
        model.put(key, value);
    }

    private void remove(byte[] key) {
        rows.remove(key);
        model.remove(key);
    }

    private void remove(byte[] from, byte[] to) {
        rows.remove(from, to);
        model.subMap(from, to).clear();
    }

    private long modelBytes() {
        return model.entrySet().stream()
                .mapToLong(row -> row.getKey().length + (long) row.getValue().length)
                .sum();
    }

    private void assertAgreesFrom(byte[] key) {
        int rank = model.headMap(key).size();
        assertThat(rows.rank(key)).isEqualTo(rank);
        assertAgrees(rows.from(rank), key);
        assertAgrees(rows.from(key), key);
    }

    private void assertAgrees(PackedRows.Cursor cursor, byte[] key) {
        for (Map.Entry<byte[], byte[]> expected : model.tailMap(key).entrySet()) {
            RowReader.Row row = cursor.next();
            boolean isEqual = Arrays.equals(row.key(0), expected.getKey())
                    && Arrays.equals(row.value(), expected.getValue())
                    && cursor.length() == expected.getValue().length + 1;
            assertThat(isEqual)
                    .as(() -> HexFormat.of().formatHex(expected.getKey()))
                    .isTrue();
        }
        assertThat(cursor.hasNext()).isFalse();
    }
}
