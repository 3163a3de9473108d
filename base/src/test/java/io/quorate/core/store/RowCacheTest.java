package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RowCacheTest {
    private static final long NEWEST = 1_000_000;

    /// Counts its blocks, and spoils them before and after their use.
    private static final class Blocks implements CacheBlocks {
        private long bytes;
        private long bytesMax = Long.MAX_VALUE;
        private int lookCount;
        /// The bytes that each prefetch has loaded.
        private final List<byte[]> prefetched = new ArrayList<>();

        @Override
        public ByteBuffer take(int size) {
            bytes += size;
            ByteBuffer block = ByteBuffer.allocate(size);
            Arrays.fill(block.array(), (byte) 0x55);
            return block;
        }

        @Override
        public void giveBack(ByteBuffer block) {
            bytes -= block.capacity();
            block.limit(0);
        }

        @Override
        public void prefetch(List<ByteBuffer> blocks, long[] positions, int count) {
            int size = blocks.getFirst().capacity();
            byte[] loaded = new byte[count];
            for (int i = 0; i < count; i++)
                loaded[i] = blocks.get((int) (positions[i] / size)).get((int) (positions[i] % size));
            prefetched.add(loaded);
        }

        @Override
        public long spareBytes(long expectedBytes) {
            lookCount++;
            return bytesMax - bytes - expectedBytes;
        }
    }

    private static RowKey key(int number) {
        return new RowKey(ByteBuffer.allocate(5).put((byte) 1).putInt(number).array());
    }

    private static Version version(int number, int valueLength, long lsn) {
        byte[] value = new byte[valueLength];
        Arrays.fill(value, (byte) lsn);
        return new Version(key(number), value, lsn);
    }

    @Test
    void theLastVersionPutIsFound() {
        var blocks = new Blocks();
        var cache = new RowCache(40_000, blocks);
        var newest = new TreeMap<RowKey, Version>();
        var random = new Random(1);
        for (int i = 0; i < 100_000; i++) {
            int number = random.nextInt(1_200);
            switch (random.nextInt(10)) {
                case 0 -> {
                    cache.remove(0, key(number));
                    newest.remove(key(number));
                }
                case 1, 2, 3 -> {
                    Version version = random.nextInt(5) == 0
                            ? new Version(key(number), OrderedStore.ABSENT, i)
                            : version(number, random.nextInt(50), i);
                    cache.put(0, version);
                    newest.put(version.key, version);
                }
                default -> {
                    Version found = cache.get(0, key(number), NEWEST);
                    if (found != null) {
                        Version expected = newest.get(key(number));
                        assertThat(parts(found)).isEqualTo(parts(expected));
                        assertThat(found.isAbsent()).isEqualTo(expected != null && expected.isAbsent());
                    }
                }
            }
            if (i % 1_000 == 0) {
                blocks.bytesMax = random.nextInt(100_000);
                cache.fit();
            }
            if (i % 1_000 <= 1)
                cache.prefetch(
                        0, IntStream.range(0, 99).map(n -> key(n).hashCode()).toArray(), 99);
            if (i == 50_000) {
                cache.clear();
                newest.clear();
            }
            assertThat(cache.bytes()).isLessThanOrEqualTo(40_000);
        }
        assertThat(cache.count()).isPositive();
    }

    @Test
    void aRowThatIsUsedOutlivesRowsThatAreNot() {
        var cache = new RowCache(20_000, CacheBlocks.HEAP);
        cache.put(0, version(-1, 10, 1));
        for (int i = 0; i < 10_000; i++) {
            cache.put(0, version(i, 10, 1));
            assertThat(cache.get(0, key(-1), NEWEST)).isNotNull();
        }
    }

    @Test
    void aNewRowTakesThePlaceOfTheNoteThatThereWasNone() {
        var cache = new RowCache(20_000, CacheBlocks.HEAP);
        var expected = new RowCache(20_000, CacheBlocks.HEAP);
        for (int i = 0; i < 10; i++) {
            cache.put(0, Version.neverWritten(key(i)));
            cache.put(0, version(i, 50, 1));
            expected.put(0, version(i, 50, 1));
        }
        assertThat(cache.bytes()).isEqualTo(expected.bytes());
        assertThat(cache.count()).isEqualTo(10);
    }

    @Test
    void aHugeRowPushesNothingOutAndHidesNoOlderVersion() {
        var cache = new RowCache(20_000, CacheBlocks.HEAP);
        cache.put(0, version(1, 10, 1));
        cache.put(0, version(2, 10, 1));
        cache.put(0, version(1, 19_000, 2));
        assertThat(cache.get(0, key(1), NEWEST)).isNull();
        assertThat(cache.get(0, key(2), NEWEST)).isNotNull();
    }

    @Test
    void aCacheIsFullOfSmallRowsBeforeItsIndexIs() {
        var cache = new RowCache(1 << 20, CacheBlocks.HEAP);
        int rowBytes = 88; // header 10, key 5, value 70, padded to a multiple of 4
        for (int i = 0; i < 50_000; i++) cache.put(0, version(i, 70, 1));
        assertThat((long) cache.count() * rowBytes).isGreaterThan(950_000);
    }

    @Test
    void rowsOfPartitionsWithTheSameKeyAreDifferentRows() {
        var cache = new RowCache(1 << 20, CacheBlocks.HEAP);
        for (int partition = 0; partition < 1_000; partition++) cache.put(partition, version(1, 10, partition));
        for (int partition = 0; partition < 1_000; partition++) {
            assertThat(cache.get(partition, key(1), NEWEST))
                    .usingRecursiveComparison()
                    .ignoringFields("key.hash")
                    .isEqualTo(version(1, 10, partition));
        }
    }

    @Test
    void keysAndValuesOfAllLengthsAreKeptApart() {
        var cache = new RowCache(10_000_000, CacheBlocks.HEAP);
        List<Version> all = new ArrayList<>();
        for (int keyLength : new int[] {0, 1, 7, 8, 9, 16, 17, 243, 244, 245, 254, 255, 256, 4_000}) {
            for (int valueLength : new int[] {-1, 0, 1, 254, 255, 256, 70_000}) {
                byte[] name = new byte[keyLength];
                Arrays.fill(name, (byte) valueLength);
                byte[] value = valueLength < 0
                        ? OrderedStore.ABSENT
                        : version(0, valueLength, keyLength).value();
                Key key = Key.of(all.size() / 2 % RowKey.DATABASES_MAX, name);
                all.add(new Version(key.head(), value, all.size()));
                all.add(new Version(key.element(keyLength, name), value, all.size()));
            }
        }
        all.forEach(version -> cache.put(0, version));
        for (Version version : all) {
            Version found = cache.get(0, version.key, NEWEST);
            assertThat(parts(found)).isEqualTo(parts(version));
            assertThat(found).extracting(Version::isAbsent).isEqualTo(version.isAbsent());
        }
    }

    @Test
    void aStringOf100BytesUnderAKeyOf16Takes128() {
        var cache = new RowCache(1 << 20, CacheBlocks.HEAP);
        cache.put(
                0,
                new Version(
                        Key.of(new byte[16]).head(), Head.string(new byte[100]).row(), 1));
        assertThat(cache.bytes()).isEqualTo(128);
    }

    @Test
    void theSequenceNumberOfAnOldRowIsNeverTooLowNorBeyondTheNewest() {
        long period = 1L << CachedRow.LSN_BITS;
        var cache = new RowCache(1 << 20, CacheBlocks.HEAP);
        for (long lsn : new long[] {0, 1, period - 1, period, 5 * period + 7, Long.MAX_VALUE / 2}) {
            cache.put(0, version(1, 10, lsn));
            for (long age : new long[] {0, 1, period - 1, period, 3 * period + 2}) {
                long found = Objects.requireNonNull(cache.get(0, key(1), lsn + age)).lsn;
                assertThat(found).isBetween(lsn, age < period ? lsn : lsn + age);
            }
        }
    }

    @Test
    void aRowWithALongKeyIsNotKept() {
        var cache = new RowCache(10_000_000, CacheBlocks.HEAP);
        for (int length : new int[] {4_095, 4_096, 100_000}) {
            var key = new RowKey(new byte[length]);
            cache.put(0, new Version(key, new byte[1], 1));
            assertThat(cache.has(0, key)).isEqualTo(length < 4_096);
        }
    }

    @Test
    void replacedAndDeletedRowsDoNotMakeALargeCacheGrow() {
        var blocks = new Blocks();
        var cache = new RowCache(16 << 20, blocks);
        for (int i = 0; i < 1_000; i++) cache.put(0, version(i, 100, 1));
        for (int i = 0; i < 200_000; i++) {
            cache.put(0, version(-1 - i % 50, i % 300, 1));
            cache.put(0, new Version(key(1_000 + i), OrderedStore.ABSENT, 1));
        }
        assertThat(blocks.bytes).isLessThan(2 << 20);
        for (int i = 0; i < 1_000; i++) assertThat(cache.has(0, key(i))).isTrue();
    }

    @Test
    void aCacheTakesSpareMemoryAndReturnsItForLargeValues() {
        var blocks = new Blocks();
        blocks.bytesMax = 8 << 20;
        var cache = new RowCache(16 << 20, blocks);
        for (int i = 0; i < 20_000; i++) cache.put(0, version(i, 1_000, 1));
        assertThat(blocks.bytes).isBetween(6L << 20, 8L << 20);
        cache.put(0, version(-1, 5 << 20, 1));
        assertThat(blocks.bytes).isLessThan(2 << 20);
        assertThat(cache.bytes()).isLessThan(blocks.bytes);
        blocks.bytesMax = 20 << 20;
        for (int tick = 0; tick < 2_000; tick++) cache.fit();
        for (int i = 0; i < 20_000; i++) cache.put(0, version(i, 1_000, 1));
        assertThat(cache.bytes()).isBetween(15L << 20, 16L << 20);
    }

    @Test
    void anOverwriteThatMakesTheCacheShrinkLeavesNoOlderVersion() {
        for (int number = 0; number < 7_000; number += 999) {
            var blocks = new Blocks();
            blocks.bytesMax = 8 << 20;
            var cache = new RowCache(16 << 20, blocks);
            for (int i = 0; i < 7_000; i++) cache.put(0, version(i, 1_000, 1));
            if (number % 2 == 0) cache.put(0, version(number, 5 << 20, 2));
            else cache.replace(0, version(number, 5 << 20, 2));
            assertThat(cache.has(0, key(number))).isFalse();
            long keptCount =
                    IntStream.range(0, 7_000).filter(i -> cache.has(0, key(i))).count();
            assertThat(keptCount).isPositive().isEqualTo(cache.count());
        }
    }

    @Test
    void muchMemoryIsReturnedInSteps() {
        var blocks = new Blocks();
        var cache = new RowCache(32 << 20, blocks);
        for (int i = 0; i < 4_000; i++) cache.put(0, version(i, 10_000, 1));
        cache.fit();
        long full = blocks.bytes;
        blocks.bytesMax = 0;
        cache.fit();
        assertThat(full - blocks.bytes).isBetween(8L << 20, 9L << 20);
        for (int i = 0; i < 7; i++) cache.fit();
        assertThat(blocks.bytes).isLessThan(3 << 20);
    }

    @Test
    void anUnusedCacheLooksRarelyWhileMuchMemoryIsSpare() {
        var blocks = new Blocks();
        var cache = new RowCache(32 << 20, blocks);
        for (int i = 0; i < 4_000; i++) cache.put(0, version(i, 10_000, 1));
        assertThat(looksIn(100, blocks, cache::tick)).isEqualTo(10);
        assertThat(looksIn(100, blocks, () -> {
                    cache.get(0, key(3_999), NEWEST);
                    cache.tick();
                }))
                .isEqualTo(100);

        blocks.bytesMax = 64 << 20;
        assertThat(looksIn(10, blocks, cache::tick)).isOne();
        assertThat(looksIn(100, blocks, cache::tick)).isEqualTo(100);
    }

    private static int looksIn(int tickCount, Blocks blocks, Runnable tick) {
        blocks.lookCount = 0;
        for (int i = 0; i < tickCount; i++) tick.run();
        return blocks.lookCount;
    }

    @Test
    void onlyVersionsPutAfterAClearAreFound() {
        var cache = new RowCache(10_000_000, CacheBlocks.HEAP);
        for (int i = 0; i < 10_000; i++) cache.put(0, version(i, 10, 1));
        cache.clear();
        assertThat(cache.count()).isZero();
        assertThat(cache.bytes()).isZero();
        cache.put(0, version(7, 10, 2));
        for (int i = 0; i < 10_000; i++)
            assertThat(cache.get(0, key(i), NEWEST) != null).isEqualTo(i == 7);
    }

    @Test
    void aPrefetchStaysWithinTheChunksAndChangesNothing() {
        var plain = new RowCache(20_000, new Blocks());
        var prefetching = new RowCache(20_000, new Blocks());
        var random = new Random(4);
        for (int i = 0; i < 20_000; i++) {
            int[] hashes =
                    random.ints(8, 0, 600).map(number -> key(number).hashCode()).toArray();
            prefetching.prefetch(3, hashes, hashes.length);
            Version version = version(random.nextInt(600), random.nextInt(90), i);
            assertThat(prefetching.has(3, version.key)).isEqualTo(plain.has(3, version.key));
            plain.put(3, version);
            prefetching.put(3, version);
        }
    }

    @Test
    void aPrefetchLoadsTheSlotsAndThenThreeLinesOfEachCachedRow() {
        var blocks = new Blocks();
        var cache = new RowCache(1 << 20, blocks);
        for (int i = 0; i < 1_000; i++) cache.put(3, version(i, 200, i));

        cache.prefetch(
                3,
                IntStream.of(7, 5_000, 900)
                        .map(number -> key(number).hashCode())
                        .toArray(),
                3);

        // A slot begins with its row's place plus one. A row begins with its header, and its value repeats its number.
        int rowUnits = (int) CachedRow.sizeOf(version(7, 200, 7)) / CachedRow.UNIT;
        byte[] slots = blocks.prefetched.getFirst();
        assertThat(slots).startsWith(7 * rowUnits + 1).hasSize(3);
        byte[] lines = blocks.prefetched.getLast();
        assertThat(lines).hasSize(6);
        assertThat(Arrays.copyOfRange(lines, 1, 3)).containsOnly(7);
        assertThat(Arrays.copyOfRange(lines, 4, 6)).containsOnly((byte) 900);
    }

    /// Everything that a version holds, in a form that compares by value.
    private static List<Object> parts(@Nullable Version version) {
        return version == null ? List.of() : List.of(version.key, version.lsn, ByteBuffer.wrap(version.value()));
    }
}
