package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OverlayTest {
    private static final byte[] VALUE = {1, 2, 3};

    private final RowMemory memory = new RowMemory(0);
    private final Overlay overlay = new Overlay(memory);

    @Test
    void answersLikeAMapInWhichRecordsAreAppliedInOrder() {
        for (long seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var real = new Overlay(new RowMemory(0));
            var model = new TreeMap<RowKey, Long>(); // row -> last record that wrote it; negative if deleted
            long deletedAllAt = 0;
            for (long lsn = 1; lsn <= 400; lsn++) {
                if (random.nextInt(60) == 0) {
                    write(real, lsn, new WriteSet.Change.DeleteRange(startOfHeads(), endOfData()));
                    model.clear();
                    deletedAllAt = lsn;
                } else {
                    RowKey key = key(random.nextInt(50));
                    boolean deletes = random.nextInt(4) == 0;
                    write(real, lsn, deletes ? new WriteSet.Change.Delete(key) : new WriteSet.Change.Put(key, VALUE));
                    model.put(key, deletes ? -lsn : lsn);
                }
                if (random.nextInt(10) == 0) real.seal();
            }
            for (int i = 0; i < 60; i++) {
                Version version = real.get(key(i));
                Long expected = model.get(key(i));
                if (expected == null && deletedAllAt == 0) {
                    assertThat(version).as("seed %d, row %d", seed, i).isNull();
                } else {
                    assertThat(version)
                            .as("seed %d, row %d", seed, i)
                            .extracting(OverlayTest::signedLsn)
                            .isEqualTo(expected == null ? -deletedAllAt : expected);
                }
            }
            RowKey from = key(random.nextInt(50));
            RowKey to = key(random.nextInt(50));
            if (from.compareTo(to) > 0) continue;
            assertThat(lsns(real.range(from, to)))
                    .as("seed %d, rows from %s to %s", seed, from, to)
                    .containsExactlyElementsOf(model.subMap(from, to).values());
        }
    }

    @Test
    void eachEarlierStateOfARowIsFound() {
        for (long seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var real = new Overlay(new RowMemory(0));
            List<long[]> states = new ArrayList<>(); // after each record: signed lsn by row, 0 if never written
            long[] state = new long[8];
            for (long lsn = 1; lsn <= 100; lsn++) {
                List<WriteSet.Change> changes = new ArrayList<>();
                if (random.nextInt(15) == 0) {
                    changes.add(new WriteSet.Change.DeleteRange(startOfHeads(), endOfData()));
                    Arrays.fill(state, -lsn);
                }
                for (int left = random.nextInt(4); left > 0; left--) {
                    int row = random.nextInt(state.length);
                    boolean deletes = random.nextInt(4) == 0;
                    byte[] value = random.nextInt(100) == 0 ? new byte[Records.ENCODED_BYTES_MAX] : VALUE;
                    changes.add(
                            deletes ? new WriteSet.Change.Delete(key(row)) : new WriteSet.Change.Put(key(row), value));
                    state[row] = deletes ? -lsn : lsn;
                }
                write(real, lsn, changes.toArray(WriteSet.Change[]::new));
                states.add(state.clone());
                if (random.nextInt(30) == 0) real.seal();
            }
            for (int lsn = 1; lsn <= states.size(); lsn++) {
                for (int row = 0; row < state.length; row++) {
                    Version version = real.getAsOf(key(row), lsn);
                    state[row] = version == null ? 0 : signedLsn(version);
                }
                assertThat(state).as("seed %d, record %d", seed, lsn).isEqualTo(states.get(lsn - 1));
            }
        }
    }

    @Test
    void aLayerIsDroppedOnceItIsApplied() {
        write(overlay, 1, new WriteSet.Change.Put(key(1), VALUE));
        write(overlay, 2, new WriteSet.Change.Put(key(2), VALUE));
        overlay.seal();
        write(overlay, 3, new WriteSet.Change.Put(key(3), VALUE));

        overlay.dropThrough(1);
        assertThat(overlay.get(key(1))).isNotNull();
        overlay.dropThrough(2);
        assertThat(overlay.get(key(1))).isNull();
        assertThat(overlay.get(key(3))).isNotNull();
        overlay.dropThrough(3);
        assertThat(overlay.get(key(3))).isNull();
        assertThat(memory.overlayBytes()).isZero();
    }

    @Test
    void writesAfterARangeDeletionInTheSameRecordAreKept() {
        write(
                overlay,
                1,
                new WriteSet.Change.DeleteRange(startOfHeads(), endOfData()),
                new WriteSet.Change.Put(key(1), VALUE));

        assertThat(lsns(overlay.range(startOfHeads(), endOfData()))).containsExactly(1L);
        assertThat(overlay.deletesRangeWith(key(2))).isTrue();
    }

    @Test
    void manyDeletionsOfTheSameRangeTakeTheMemoryOfOne() {
        for (long lsn = 1; lsn <= 100; lsn++) {
            write(overlay, lsn, new WriteSet.Change.DeleteRange(startOfHeads(), endOfData()));
        }
        assertThat(overlay.top().rangeCount()).isEqualTo(1);
    }

    @Test
    void rowsOfOneSlotAndOfAllSpacesComeInOrder() {
        var all = new TreeMap<RowKey, Long>();
        long lsn = 0;
        for (int space : new int[] {0, 1, 2, 3, 127, 255}) {
            for (int i = 0; i < 40; i++) {
                var key = new RowKey(new byte[] {(byte) space, (byte) (i * 37), (byte) (i * 11), (byte) i});
                write(overlay, ++lsn, new WriteSet.Change.Put(key, VALUE));
                all.put(key, lsn);
            }
        }
        assertThat(lsns(overlay.range(RowKey.startOf(0), new RowKey(new byte[] {-1, -1, -1, -1, -1}))))
                .containsExactlyElementsOf(all.values());
    }

    @Test
    void aLargeRecordIsNewerThanThoseBeforeAndOlderThanThoseAfterIt() {
        var model = new TreeMap<RowKey, Long>();
        int rowCount = Layer.CHANGES_MAX + 100;
        put(model, 1, 0, 50);
        put(model, 2, 20, rowCount);
        put(model, 3, 40, 60);
        put(model, 4, 10, rowCount);
        put(model, 5, 0, 30);
        for (int i = 0; i < rowCount + 40; i++) {
            Version version = overlay.get(key(i));
            assertThat(version == null ? null : version.lsn).as("row %d", i).isEqualTo(model.get(key(i)));
        }
        RowKey from = key(15);
        RowKey to = model.lastKey();
        assertThat(lsns(overlay.range(from, to)))
                .containsExactlyElementsOf(model.subMap(from, to).values());
        overlay.cutAfter(3);
        assertThat(lsns(overlay.range(key(45), key(46)))).allMatch(lsn -> lsn <= 3);
        overlay.dropThrough(3);
        assertThat(memory.overlayBytes()).isZero();
    }

    @Test
    void aLargeValueIsNotCopied() {
        byte[] large = new byte[Records.ENCODED_BYTES_MAX];
        write(overlay, 1, new WriteSet.Change.Put(key(1), large));
        write(overlay, 2, new WriteSet.Change.Put(key(2), VALUE));
        assertThat(overlay.get(key(1))).extracting(Version::value).isSameAs(large);
        assertThat(overlay.get(key(2))).extracting(version -> version.lsn).isEqualTo(2L);
    }

    @Test
    void recordsWithoutChangesFillLayers() {
        for (long lsn = 1; lsn < 40_000; lsn++) write(overlay, lsn);
        write(overlay, 40_000, new WriteSet.Change.Put(key(1), VALUE));
        assertThat(lsns(overlay.range(startOfHeads(), endOfData()))).containsExactly(40_000L);
    }

    /// Writes a run of rows in one record.
    private void put(TreeMap<RowKey, Long> model, long lsn, int first, int count) {
        List<WriteSet.Change> changes = new ArrayList<>(count);
        for (int i = first; i < first + count; i++) {
            changes.add(new WriteSet.Change.Put(key(i), VALUE));
            model.put(key(i), lsn);
        }
        write(overlay, lsn, changes.toArray(WriteSet.Change[]::new));
    }

    private static void write(Overlay to, long lsn, WriteSet.Change... changes) {
        to.write(lsn, new WriteSet(0, 0, 0, List.of(changes)));
    }

    private static List<Long> lsns(Iterator<Version> versions) {
        List<Long> all = new ArrayList<>();
        versions.forEachRemaining(version -> all.add(signedLsn(version)));
        return all;
    }

    /// The version's sequence number, negated if the record deleted the row.
    private static long signedLsn(Version version) {
        return version.isAbsent() ? -version.lsn : version.lsn;
    }

    private static RowKey key(int number) {
        return Key.of(("key" + number).getBytes(StandardCharsets.UTF_8)).head();
    }

    private static RowKey startOfHeads() {
        return RowKey.startOf(RowKey.HEAD_SPACE);
    }

    private static RowKey endOfData() {
        return RowKey.startOf(RowKey.END_OF_DATA_SPACES);
    }
}
