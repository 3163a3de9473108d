package io.quorate.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class NativeBlocksTest {
    @Test
    void blocksAreCountedAndCannotBeUsedOnceFreed() {
        ByteBuffer kept;
        try (var blocks = new NativeBlocks((taken, expected) -> 10_000 - taken - expected)) {
            ByteBuffer returned = blocks.take(4_096);
            kept = blocks.take(1_024).putLong(1_016, 7);
            assertThat(blocks.spareBytes(80)).isEqualTo(4_800);
            blocks.giveBack(returned);
            assertThat(blocks.spareBytes(0)).isEqualTo(8_976);
            assertThatIllegalStateException().isThrownBy(() -> returned.get(0));
            assertThat(kept.getLong(1_016)).isEqualTo(7);
        }
        assertThatIllegalStateException().isThrownBy(() -> kept.get(0));
    }

    @Test
    void aPrefetchReadsOnlyWithinBlocksThatAreInUse() {
        try (var blocks = new NativeBlocks((_, _) -> Long.MAX_VALUE)) {
            List<ByteBuffer> two = List.of(blocks.take(4_096), blocks.take(4_096));
            long[] positions = {0, 8_191, -1};
            blocks.prefetch(two, positions, 2);
            assertThat(positions).containsExactly(addressOf(two.getFirst()), addressOf(two.getLast()) + 4_095, -1);

            assertThatIndexOutOfBoundsException().isThrownBy(() -> blocks.prefetch(two, new long[] {8_192}, 1));
            List<ByteBuffer> unequal = List.of(two.getFirst(), blocks.take(1_024));
            assertThatIndexOutOfBoundsException().isThrownBy(() -> blocks.prefetch(unequal, new long[] {5_120}, 1));
            List<ByteBuffer> heap = List.of(ByteBuffer.allocate(4_096));
            assertThatIllegalArgumentException().isThrownBy(() -> blocks.prefetch(heap, new long[] {0}, 1));
            blocks.giveBack(two.getLast());
            assertThatIllegalArgumentException().isThrownBy(() -> blocks.prefetch(two, new long[] {4_096}, 1));
        }
    }

    private static long addressOf(ByteBuffer block) {
        return MemorySegment.ofBuffer(block).address();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theKernelGivesMemory() {
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer block = Mappings.map(4 << 20, arena).asByteBuffer();
            assertThat(block.putLong((4 << 20) - 8, 7).getLong((4 << 20) - 8)).isEqualTo(7);
        }
    }
}
