package io.quorate.core.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientIdsTest {
    private static final NodeId OLD = new NodeId(0xffff_0003_0002_0001L);
    /// A node id with the same lowest 32 bits as [#OLD].
    private static final NodeId NEW = new NodeId(0x0008_0007_0002_0001L);

    private static long id(NodeId node, long start, long count, NodeId... members) {
        return ClientIds.of(new ProcessId(node, start), count, List.of(members));
    }

    @Test
    void aNodeThatJoinsRepeatsNoIdOfAnEarlierOne() {
        long before = id(OLD, 1, 1, OLD);
        long after = id(OLD, 1, 2, OLD, NEW);
        assertThat(List.of(before, after, id(NEW, 1, 1, OLD, NEW), id(NEW, 1, 2, OLD, NEW)))
                .doesNotHaveDuplicates();
        assertThat(after).isGreaterThan(before);
        assertThat(List.of(before, after)).allMatch(id -> ClientIds.mayBeOf(OLD, id));
        assertThat(ClientIds.mayBeOf(OLD, id(NEW, 1, 1, OLD, NEW))).isFalse();
    }

    @Test
    void idsGrowOverARestart() {
        assertThat(id(OLD, 2, 1, OLD)).isGreaterThan(id(OLD, 1, 60_000_000, OLD));
    }

    @Test
    void idsStayBelowTwoToThe53() {
        for (long start : new long[] {1, 1_024, 1_025, Long.MAX_VALUE}) {
            assertThat(id(OLD, start, 60_000_000_000L, OLD)).isBetween(1L, (1L << 53) - 1);
        }
    }

    /// Nodes of the first release count from 1.
    @Test
    void smallNumbersBelongToNoNode() {
        assertThat(List.of(-1L, 0L, 1L, 65_535L)).noneMatch(id -> ClientIds.mayBeOf(OLD, id));
    }
}
