package io.quorate.sim.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.Change;
import io.quorate.core.control.Member;
import io.quorate.core.control.PartitionState;
import io.quorate.core.identity.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stories of planned changes, in clusters with the real control plane and without faults: requests wait, but none is
/// refused. All times are simulated.
class HandOverStoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int PARTITIONS = 4;

    @Test
    @Tag("seeds")
    void nobodyIsRefusedWhileANodeComes() {
        for (long seed = 1; seed <= 10; seed++) {
            var cluster = atWork(seed, 4);
            NodeId added = cluster.add().id();
            cluster.change(
                    new Change.Admitted(added),
                    metadata -> metadata.members()
                            .find(added)
                            .filter(member -> member.is(Member.State.MEMBER))
                            .isPresent());
            cluster.run(60 * SECOND);
            boolean hasMoved = false;
            for (int i = 0; i < PARTITIONS; i++) {
                PartitionState state = cluster.state(i);
                assertThat(state.isChanging()).isFalse();
                hasMoved |= state.current().contains(added);
            }
            assertThat(hasMoved).isTrue();
            assertThat(cluster.failures()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void nobodyIsRefusedWhileANodeLeaves() {
        for (long seed = 1; seed <= 10; seed++) {
            var cluster = atWork(seed, 4);
            NodeId leaving = cluster.leader(0).orElseThrow().node();
            cluster.change(
                    new Change.Leaving(leaving),
                    metadata -> metadata.members()
                            .find(leaving)
                            .filter(member -> !member.is(Member.State.MEMBER))
                            .isPresent());
            boolean hasLeft =
                    cluster.runUntil(() -> !cluster.metadata().members().isPresent(leaving), 180 * SECOND);
            assertThat(hasLeft).isTrue();
            assertThat(cluster.failures()).as("seed %d", seed).isEmpty();
        }
    }

    private static QuietCluster atWork(long seed, int nodeCount) {
        var cluster = new QuietCluster(seed, nodeCount, PARTITIONS, TrustedSoon.CONFIG);
        cluster.run(20 * SECOND);
        cluster.forgetFailures();
        cluster.forgetGaps();
        return cluster;
    }
}
