package io.quorate.sim.cluster.story;

import static io.quorate.sim.cluster.story.Story.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.log.Position;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Stories of a replica whose node restarts or fails while the replica is being filled. All times are simulated.
class LearnerStoryTest {
    private static final long MILLISECOND = 1_000_000;
    private static final int PARTITIONS = 4;

    private final Story story = Story.of(5, 3, PARTITIONS, NodeConfig.DEFAULT);
    private final Writers writers = new Writers(story);

    /// The failure detector does not notice a node that is down for such a short time, so the replica stays a learner.
    @ParameterizedTest
    @CsvSource({"5, 100", "80, 100", "40, 500"})
    void aReplicaThatIsRestartedWhileItIsFilledIsFinished(long filledMillis, long downMillis) {
        SimNode<NodeProcess> added = addOneThatLearns();
        int partition = learning(added).orElseThrow();
        story.passNanos(filledMillis * MILLISECOND);

        added.kill();
        story.passNanos(downMillis * MILLISECOND);
        story.run.start(added);

        boolean isFinished = story.run.await(() -> isEstablished(partition, added), 20 * SECOND);
        assertThat(isFinished).isTrue();
    }

    @Test
    void aLearnerThatIsGivenUpDropsItsCopyWithoutAnotherEpoch() {
        SimNode<NodeProcess> added = addOneThatLearns();
        int partition = learning(added).orElseThrow();
        long epoch = story.partition(partition).epoch();
        story.passNanos(10 * MILLISECOND);

        story.run.fleet().cutOff(added.id(), true, true);
        boolean isGivenUp = story.run.await(() -> learning(added).isEmpty(), 10 * SECOND);
        assertThat(isGivenUp).isTrue();
        story.run.fleet().network().healCuts();

        boolean isDropped = story.run.await(() -> end(added, partition).equals(Position.START), 10 * SECOND);
        assertThat(isDropped).isTrue();
        assertThat(story.partition(partition).epoch()).isEqualTo(epoch);
    }

    /// Adds a node, and waits until it has the first entries of some partition.
    private SimNode<NodeProcess> addOneThatLearns() {
        writers.awaitAll();
        story.pass(5);
        SimNode<NodeProcess> added = story.join();
        story.change(new Change.Admitted(added.id()), () -> story.is(added.id(), Member.State.MEMBER));
        boolean isLearning = story.run.await(
                () -> learning(added)
                        .filter(partition -> end(added, partition).offset() > 0)
                        .isPresent(),
                10 * SECOND,
                MILLISECOND / 10);
        assertThat(isLearning).isTrue();
        return added;
    }

    /// The partition of which a node is a learner.
    private Optional<Integer> learning(SimNode<NodeProcess> node) {
        for (int i = 0; i < PARTITIONS; i++) {
            if (story.partition(i).learner().filter(node.id()::equals).isPresent()) return Optional.of(i);
        }
        return Optional.empty();
    }

    private static Position end(SimNode<NodeProcess> node, int partition) {
        return Optional.ofNullable(node.running()
                        .node()
                        .replicas()
                        .replica(OneTable.id(partition).code()))
                .map(replica -> replica.replica().log().end())
                .orElse(Position.START);
    }

    private boolean isEstablished(int partition, SimNode<NodeProcess> node) {
        PartitionState state = story.partition(partition);
        return !state.isChanging()
                && state.established().size() == 3
                && state.established().contains(node.id());
    }
}
