package io.quorate.sim.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.Change;
import io.quorate.core.control.Member;
import io.quorate.core.control.PartitionState;
import io.quorate.core.log.Position;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.harness.SimNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Stories of a replica whose node restarts or fails while the replica is being filled. All times are simulated.
class LearnerStoryTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000L;
    private static final int PARTITIONS = 4;

    private final QuietCluster cluster = new QuietCluster(5, 3, PARTITIONS, NodeConfig.DEFAULT);

    /// The failure detector does not notice a node that is down for such a short time, so the replica stays a learner.
    @ParameterizedTest
    @CsvSource({"5, 100", "80, 100", "40, 500"})
    void aReplicaThatIsRestartedWhileItIsFilledIsFinished(long filledMillis, long downMillis) {
        SimNode<ControlledProcess> added = addOneThatLearns();
        int partition = learning(added).orElseThrow();
        cluster.run(filledMillis * MILLISECOND);

        added.kill();
        cluster.run(downMillis * MILLISECOND);
        cluster.start(added);

        boolean isFinished = cluster.runUntil(() -> isEstablished(partition, added), 20 * SECOND);
        assertThat(isFinished).isTrue();
    }

    @Test
    void aLearnerThatIsGivenUpDropsItsCopyWithoutAnotherEpoch() {
        SimNode<ControlledProcess> added = addOneThatLearns();
        int partition = learning(added).orElseThrow();
        long epoch = cluster.state(partition).epoch();
        cluster.run(10 * MILLISECOND);

        cluster.cut(added, true, true);
        boolean isGivenUp = cluster.runUntil(() -> learning(added).isEmpty(), 10 * SECOND);
        assertThat(isGivenUp).isTrue();
        cluster.heal();

        boolean isDropped = cluster.runUntil(() -> end(added, partition).equals(Position.START), 10 * SECOND);
        assertThat(isDropped).isTrue();
        assertThat(cluster.state(partition).epoch()).isEqualTo(epoch);
    }

    /// Adds a node, and waits until it has the first entries of some partition.
    private SimNode<ControlledProcess> addOneThatLearns() {
        cluster.run(5 * SECOND);
        SimNode<ControlledProcess> added = cluster.add();
        cluster.change(
                new Change.Admitted(added.id()),
                metadata -> metadata.members()
                        .find(added.id())
                        .filter(member -> member.is(Member.State.MEMBER))
                        .isPresent());
        boolean isLearning = cluster.runUntil(
                () -> learning(added)
                        .filter(partition -> end(added, partition).offset() > 0)
                        .isPresent(),
                10 * SECOND);
        assertThat(isLearning).isTrue();
        return added;
    }

    /// The partition of which a node is a learner.
    private Optional<Integer> learning(SimNode<ControlledProcess> node) {
        for (int i = 0; i < PARTITIONS; i++) {
            if (cluster.state(i).learner().filter(node.id()::equals).isPresent()) return Optional.of(i);
        }
        return Optional.empty();
    }

    private static Position end(SimNode<ControlledProcess> node, int partition) {
        return node.running()
                .find(partition)
                .map(replica -> replica.replica().log().end())
                .orElse(Position.START);
    }

    private boolean isEstablished(int partition, SimNode<ControlledProcess> node) {
        PartitionState state = cluster.state(partition);
        return !state.isChanging()
                && state.established().size() == 3
                && state.established().contains(node.id());
    }
}
