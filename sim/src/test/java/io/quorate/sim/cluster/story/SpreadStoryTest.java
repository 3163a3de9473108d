package io.quorate.sim.cluster.story;

import static io.quorate.sim.cluster.story.Story.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The spread of leaders after a rolling restart of all nodes. All times are simulated.
class SpreadStoryTest {
    private static final int PARTITIONS = 16;

    private final Story story = Story.of(3, 3, PARTITIONS, NodeConfig.DEFAULT);
    private final Writers writers = new Writers(story);

    @Test
    @Tag("seeds")
    void aMinuteAfterARollingRestartLeadersAreSpreadAsBefore() {
        writers.awaitAll();
        story.pass(5);
        Map<NodeId, Integer> before = leaders();
        assertThat(before).hasSize(3);
        for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
            node.kill();
            story.passNanos(2 * SECOND);
            story.run.start(node);
            story.passNanos(3 * SECOND);
        }
        assertThat(story.run.await(() -> leaders().equals(before), 60 * SECOND))
                .as("%s after %s", leaders(), before)
                .isTrue();
    }

    private Map<NodeId, Integer> leaders() {
        Map<NodeId, Integer> leaders = new TreeMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            story.partition(i).leader().ifPresent(leader -> leaders.merge(leader.node(), 1, Integer::sum));
        }
        return leaders;
    }
}
