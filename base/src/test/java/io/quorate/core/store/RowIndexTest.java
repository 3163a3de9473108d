package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowIndexTest {
    private static final int SLOTS = 1 << 17;

    private final RowIndex index = new RowIndex(SLOTS, CacheBlocks.HEAP, 1 << 17);

    @Test
    void rowsAreFoundWhileTheTableGrowsAndOthersAreRemoved() {
        var random = new SplittableRandom(1);
        int[] hashes = random.ints(SLOTS).toArray();
        boolean[] isThere = new boolean[SLOTS];
        for (int place = 0; place < SLOTS && !index.isFull(); place++) {
            isThere[place] = index.add(hashes[place], place);
            assertThat(isThere[place]).isTrue();
            int other = random.nextInt(place + 1);
            if (random.nextInt(4) == 0 && isThere[other]) {
                index.remove(index.find(hashes[other], other));
                isThere[other] = false;
            }
        }
        assertThat(index.count()).isEqualTo(SLOTS / 4 * 3);
        assertThat(IntStream.range(0, SLOTS))
                .allMatch(place -> isThere[place] == (index.find(hashes[place], place) != RowIndex.NONE));
    }

    @Test
    void aTableThatWasClearedGrowsAgainInItsBlocks() {
        var random = new SplittableRandom(2);
        for (int place = 0; place < SLOTS / 2; place++) index.add(random.nextInt(), place);
        index.clear();
        int[] hashes = random.ints(SLOTS / 2).toArray();
        for (int i = 0; i < hashes.length; i++) index.add(hashes[i], Integer.MAX_VALUE - i);
        assertThat(IntStream.range(0, hashes.length))
                .allMatch(i -> index.find(hashes[i], Integer.MAX_VALUE - i) != RowIndex.NONE);
        assertThat(index.count()).isEqualTo(hashes.length);
    }

    @Test
    void rowsWithOneHashDoNotKeepOthersOut() {
        long added =
                IntStream.range(0, 5_000).filter(place -> index.add(7, place)).count();
        assertThat(added).isBetween(3_000L, 4_095L);
        assertThat(index.find(7, 4_999)).isEqualTo(RowIndex.NONE);
        assertThat(index.add(-7, 5_000)).isTrue();
        assertThat(index.count()).isEqualTo(added + 1);
    }
}
