package io.quorate.sim.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.SimNode;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The spread of leaders after a rolling restart of all nodes. All times are simulated.
class SpreadStoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int PARTITIONS = 16;

    private final QuietCluster cluster = new QuietCluster(3, 3, PARTITIONS, NodeConfig.DEFAULT);

    @Test
    @Tag("seeds")
    void aMinuteAfterARollingRestartLeadersAreSpreadAsBefore() {
        cluster.run(5 * SECOND);
        Map<NodeId, Integer> before = leaders();
        assertThat(before).hasSize(3);
        for (SimNode<ControlledProcess> node : cluster.nodes()) {
            node.kill();
            cluster.run(2 * SECOND);
            cluster.start(node);
            cluster.run(3 * SECOND);
        }
        assertThat(cluster.runUntil(() -> leaders().equals(before), 60 * SECOND))
                .as("%s after %s", leaders(), before)
                .isTrue();
    }

    private Map<NodeId, Integer> leaders() {
        Map<NodeId, Integer> leaders = new TreeMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            cluster.leader(i).ifPresent(leader -> leaders.merge(leader.node(), 1, Integer::sum));
        }
        return leaders;
    }
}
