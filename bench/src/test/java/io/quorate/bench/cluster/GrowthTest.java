package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class GrowthTest {
    @Test
    void eachLargerClusterIsComparedWithThreeNodesAnd64Partitions() throws IOException {
        assertThat(Growth.figures(shape -> 10.0 * shape.nodes() + 0.2 * shape.idleTables()))
                .extracting(Figure::aim)
                .containsExactly(
                        "CPU of a write with 7 nodes and 64 partitions <= 1.15 x MISSED",
                        "CPU of a write with 3 nodes and 1,024 partitions <= 1.15 x met");
    }
}
