package io.quorate.sim.cluster.story;

import static io.quorate.sim.cluster.story.Story.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stories of planned changes, in clusters with the real control plane and without faults: requests wait, but none is
/// refused. All times are simulated.
class HandOverStoryTest {
    private static final int PARTITIONS = 4;

    @Test
    @Tag("seeds")
    void nobodyIsRefusedWhileANodeComes() {
        for (long seed = 1; seed <= 10; seed++) {
            var story = Story.of(seed, 4, PARTITIONS, TrustedSoon.CONFIG);
            Writers writers = atWork(story);
            NodeId added = story.join().id();
            story.change(new Change.Admitted(added), () -> story.is(added, Member.State.MEMBER));
            story.passNanos(60 * SECOND);
            boolean hasMoved = false;
            for (int i = 0; i < PARTITIONS; i++) {
                PartitionState state = story.partition(i);
                assertThat(state.isChanging()).isFalse();
                hasMoved |= state.current().contains(added);
            }
            assertThat(hasMoved).isTrue();
            assertThat(writers.failures()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void nobodyIsRefusedWhileANodeLeaves() {
        for (long seed = 1; seed <= 10; seed++) {
            var story = Story.of(seed, 4, PARTITIONS, TrustedSoon.CONFIG);
            Writers writers = atWork(story);
            NodeId leaving = story.leader(0).node();
            story.change(new Change.Leaving(leaving), () -> !story.is(leaving, Member.State.MEMBER));
            boolean hasLeft = story.run.await(() -> !story.now().members().isPresent(leaving), 180 * SECOND);
            assertThat(hasLeft).isTrue();
            assertThat(writers.failures()).as("seed %d", seed).isEmpty();
        }
    }

    private static Writers atWork(Story story) {
        var writers = new Writers(story);
        story.pass(20);
        writers.forget();
        return writers;
    }
}
