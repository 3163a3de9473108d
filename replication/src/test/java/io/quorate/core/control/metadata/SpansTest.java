package io.quorate.core.control.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.HashSlot;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpansTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 64, 100, HashSlot.COUNT})
    void theLookupBySlotFindsTheOwner(int count) {
        Spans spans = Spans.equal(count);
        assertThat(IntStream.range(0, HashSlot.COUNT)
                        .filter(slot ->
                                spans.numberOf(slot) != spans.ownerOf(slot, "").number()))
                .isEmpty();
    }
}
