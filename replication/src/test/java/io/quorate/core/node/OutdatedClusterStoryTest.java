package io.quorate.core.node;

import static io.quorate.core.identity.FeatureLevel.CURRENT;
import static io.quorate.core.identity.FeatureLevel.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.table.Preset;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Clusters that a release before the last one has formed.
class OutdatedClusterStoryTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int OLD = 3;

    private final NodeCluster cluster =
            new NodeCluster(3, 1, number -> new Newcomer(HandNode.process(number), at(number, OLD)));

    OutdatedClusterStoryTest() {
        cluster.runUntil(NodeCluster::isServing, LONG);
        for (int node = 1; node <= 3; node++) cluster.crash(node);
    }

    private static Description at(int number, int level) {
        return HandNode.newcomer(number).description().at(level);
    }

    private void awaitLevel(int level, int... nodes) {
        for (int node : nodes) cluster.runUntil(it -> it.metadata(node).level() == level, LONG);
    }

    @Test
    void withAllNodesTheLastReleaseStaysWelcome() {
        for (int node = 1; node <= 3; node++) cluster.restart(node, at(node, node == 1 ? PREVIOUS : CURRENT));
        awaitLevel(PREVIOUS, 1, 2, 3);
        cluster.run(LONG);
        assertThat(cluster.metadata(1).level()).isEqualTo(PREVIOUS);
    }

    @Test
    void aMajorityOfThisReleaseSufficesAndTheAbsentNodeMayReturn() {
        for (int node = 1; node <= 2; node++) cluster.restart(node, at(node, CURRENT));
        awaitLevel(CURRENT, 1, 2);

        cluster.restart(3, at(3, CURRENT));
        awaitLevel(CURRENT, 3);
        cluster.runUntil(it -> it.metadata(3).members().level() == CURRENT, LONG);
        assertThat(cluster.metadata(3).members().present()).hasSize(3);
    }

    @Test
    void aNodeOfTheLastReleaseIsSentNoChangeThatItWouldRefuse() {
        cluster.restart(1, at(1, PREVIOUS));
        cluster.restart(2, at(2, CURRENT));
        cluster.run(LONG);
        for (int node = 1; node <= 2; node++) {
            long index = cluster.metadata(node).index();
            cluster.node(node).propose(new Change.TableCreated(Preset.AVAILABLE.table("carts"), index, 1));
        }
        cluster.run(LONG);
        assertThat(cluster.metadata(2).level()).isEqualTo(OLD);
        assertThat(cluster.metadata(2).tables().find("carts")).isEmpty();

        cluster.restart(1, at(1, CURRENT));
        awaitLevel(CURRENT, 1, 2);
    }

    @Test
    void aMinorityRaisesNothing() {
        cluster.restart(1, at(1, CURRENT));
        cluster.run(LONG);
        assertThat(cluster.metadata(1).isOutdated()).isTrue();
    }
}
