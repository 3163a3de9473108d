package io.quorate.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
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
    @EnabledOnOs(OS.LINUX)
    void theKernelGivesMemory() {
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer block = Mappings.map(4 << 20, arena).asByteBuffer();
            assertThat(block.putLong((4 << 20) - 8, 7).getLong((4 << 20) - 8)).isEqualTo(7);
        }
    }
}
