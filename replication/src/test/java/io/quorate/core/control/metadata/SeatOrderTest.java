package io.quorate.core.control.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/// The fixed order of the ring's seats.
class SeatOrderTest {
    /// The numbers are those of the first release. With another order, an upgrade would move data between the nodes of
    /// every cluster.
    @Test
    void theOrderIsTheSameInAllVersions() {
        assertThat(Arrays.deepHashCode(SeatOrder.of(3))).isEqualTo(2_046_959_549);
        assertThat(Arrays.deepHashCode(SeatOrder.of(SeatOrder.SEATS_MAX))).isEqualTo(1_024_867_759);
    }

    @Test
    void threeSeatsAreFirstEquallyOften() {
        int[] firstCount = new int[3];
        for (int[] arc : SeatOrder.of(3)) firstCount[arc[0]]++;
        assertThat(firstCount).containsExactlyInAnyOrder(21, 21, 22);
    }
}
