package io.quorate.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HeapShrinkerTest {
    private static final long MIB = 1 << 20;

    private static final class HandHeap implements HeapShrinker.Heap {
        private long bytes = 100 * MIB;
        private OptionalLong oldBytes = OptionalLong.of(10 * MIB);
        private int collectionCount;

        void grow(long moreBytes) {
            bytes += moreBytes;
            oldBytes = OptionalLong.of(oldBytes.orElseThrow() + moreBytes);
        }

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public OptionalLong oldBytes() {
            return oldBytes;
        }

        /// Frees the objects, but not the memory, as a heap with a fixed size does.
        @Override
        public void collect() {
            collectionCount++;
            oldBytes = OptionalLong.of(10 * MIB);
        }
    }

    private final HandHeap heap = new HandHeap();
    private boolean isShort = true;
    private final HeapShrinker shrinker = new HeapShrinker(heap, () -> isShort);

    @Test
    void theHeapIsCollectedWhenTheBurstIsOverAndThenLeftAlone() {
        for (int i = 0; i < 30; i++) {
            heap.grow(10 * MIB);
            shrinker.look();
        }
        assertThat(heap.collectionCount).isZero();
        assertThat(collectionsInAMinute()).isEqualTo(HeapShrinker.STEPS);
        assertThat(collectionsInAMinute()).isZero();
    }

    @Test
    void aNewBurstPutsTheRemainingStepsOff() {
        heap.grow(300 * MIB);
        for (int i = 0; i <= HeapShrinker.CALM_LOOKS; i++) shrinker.look();
        for (int i = 0; i < 10; i++) {
            heap.grow(10 * MIB);
            shrinker.look();
        }
        assertThat(heap.collectionCount).isOne();
        assertThat(collectionsInAMinute()).isEqualTo(HeapShrinker.STEPS - 1);
    }

    @Test
    void nobodyWaitsForMemoryThatIsLittleOrNotNeeded() {
        heap.grow(60 * MIB);
        assertThat(collectionsInAMinute()).isZero();
        heap.grow(300 * MIB);
        isShort = false;
        assertThat(collectionsInAMinute()).isZero();
    }

    @Test
    void otherCollectorsAreLeftAlone() {
        heap.grow(300 * MIB);
        heap.oldBytes = OptionalLong.empty();
        assertThat(collectionsInAMinute()).isZero();
    }

    private int collectionsInAMinute() {
        int before = heap.collectionCount;
        for (int i = 0; i < 60; i++) shrinker.look();
        return heap.collectionCount - before;
    }
}
