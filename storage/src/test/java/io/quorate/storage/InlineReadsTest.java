package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InlineReadsTest {
    private static final long PAGE_CACHE_NANOS = 10_000;
    private static final long SECOND_NANOS = 1_000_000_000;

    private final List<Runnable> endOfTurn = new ArrayList<>();
    private long nowNanos = -SECOND_NANOS;
    private boolean hasReadDisk = true;
    private final InlineReads reads = new InlineReads(endOfTurn::add, () -> nowNanos, () -> hasReadDisk);

    /// Makes a read if that is allowed.
    private boolean read(long nanos) {
        if (!reads.begin()) return false;
        nowNanos += nanos;
        reads.end();
        return true;
    }

    private void endTurn() {
        endOfTurn.forEach(Runnable::run);
        endOfTurn.clear();
    }

    @Test
    void readsFromThePageCacheGoOnThoughAFewOthersWaitForTheDisk() {
        for (int i = 0; i < 10_000; i++) {
            assertThat(read(i % 100 == 0 ? 1_000_000 : PAGE_CACHE_NANOS)).isTrue();
            endTurn();
        }
    }

    @Test
    void readsGoOnThoughTheirThreadHasWaitedForAProcessor() {
        hasReadDisk = false;
        for (int i = 0; i < 100; i++) {
            assertThat(read(2 * InlineReads.EXCESS_NANOS_MAX)).isTrue();
            endTurn();
        }
        assertThat(read(SECOND_NANOS)).isTrue();
        endTurn();
        assertThat(read(PAGE_CACHE_NANOS)).isFalse();
    }

    @Test
    void aTurnHasABoundedTimeForReads() {
        int count = 0;
        while (count < 10_000 && read(PAGE_CACHE_NANOS)) count++;
        assertThat(count * PAGE_CACHE_NANOS).isEqualTo(InlineReads.TURN_NANOS_MAX);
        assertThat(endOfTurn).hasSize(1);
        endTurn();
        assertThat(read(PAGE_CACHE_NANOS)).isTrue();
    }

    @Test
    void readsFromADiskTakeASmallShareOfTheTimeAndAreTriedAgain() {
        for (long diskNanos : new long[] {100_000, 1_000_000, 20_000_000}) {
            long end = nowNanos + 60 * SECOND_NANOS;
            long waited = 0;
            while (nowNanos < end) {
                if (read(diskNanos)) waited += diskNanos;
                else nowNanos += 1_000_000;
                endTurn();
            }
            assertThat(waited / (60.0 * SECOND_NANOS)).isBetween(0.005, 0.015);
        }
    }
}
