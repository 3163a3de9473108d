package io.quorate.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.partition.HashSlot;
import org.junit.jupiter.api.Test;

class GapsTest {
    @Test
    void overlappingPartitionsShowAllTheirSlots() {
        var gaps = new Gaps(true);
        gaps.add("t", new Layout.Area(1, 512, 256));
        gaps.add("t", new Layout.Area(2, 0, 256));
        assertThat(gaps.lines()).containsExactly("table t, slots 0-255 512-767");
        gaps.add("t", new Layout.Area(3, 0, HashSlot.COUNT));
        assertThat(gaps.lines()).containsExactly("table t, slots 0-16383");
    }
}
