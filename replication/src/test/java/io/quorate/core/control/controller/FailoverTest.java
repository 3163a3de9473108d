package io.quorate.core.control.controller;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Failures of a leader while the replica set of its partition changes.
class FailoverTest {
    private static final PartitionId PARTITION = new PartitionId(1, 0);

    private final Controller controller = new Controller(new ControllerConfig(0, 1_000, 1_000, 8, 4), Rules.ALL, 0);

    /// Node 1 leads, and node 4 has just become the fourth replica.
    private Metadata metadata = adding(4);

    private static Metadata adding(int number) {
        Metadata three =
                apply(Samples.cluster(3, 1), new Change.EpochGiven(PARTITION, 1, process(1), replicas(1, 2, 3)));
        Metadata joined = apply(three, new Change.Joined(Samples.newcomer(number)));
        Metadata learning = apply(
                apply(joined, new Change.Admitted(node(number))), new Change.LearnerAdded(PARTITION, node(number)));
        return apply(learning, new Change.EpochGiven(PARTITION, 2, process(1), replicas(1, 2, 3, number)));
    }

    private List<Change> decideWhileDown(NodeId... down) {
        return controller
                .decide(1, metadata, new Observations(new TreeSet<>(List.of(down)), new TreeMap<>()))
                .changes();
    }

    private ReplicaSet givenWhileDown(NodeId... down) {
        return decideWhileDown(down).stream()
                .filter(Change.EpochGiven.class::isInstance)
                .map(change -> ((Change.EpochGiven) change).replicas())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theNewSetIsKeptIfItsMajorityIsAlive() {
        assertThat(givenWhileDown(node(1))).isEqualTo(replicas(1, 2, 3, 4));
    }

    @Test
    void theOldSetServesIfOnlyItsMajorityIsAlive() {
        assertThat(givenWhileDown(node(1), node(4))).isEqualTo(replicas(1, 2, 3));
    }

    @Test
    void aSmallerSetIsTriedAgainIfOnlyItsMajorityIsAlive() {
        metadata = apply(metadata, new Change.Established(PARTITION, 2));
        metadata = apply(metadata, new Change.EpochGiven(PARTITION, 3, process(1), replicas(1, 2, 3)));
        metadata = apply(metadata, new Change.EpochGiven(PARTITION, 4, process(4), replicas(1, 2, 3, 4)));
        assertThat(givenWhileDown(node(3), node(4))).isEqualTo(replicas(1, 2, 3));
    }

    @Test
    void amongSpentReplicasOneThatWasCaughtUpIsFirstAndThenEachGetsItsTurn() {
        metadata = apply(metadata, new Change.Established(PARTITION, 2));
        var disks = new TreeMap<NodeId, DiskState>();
        disks.put(node(2), DiskState.SPENT);
        disks.put(node(3), DiskState.SPENT);
        disks.put(node(4), DiskState.EXHAUSTED);
        var reports = new TreeMap<PartitionId, PartitionReport>();
        reports.put(PARTITION, new PartitionReport(2, true, new TreeSet<>(List.of(node(4))), Optional.empty()));
        var seen = new Observations(new TreeSet<>(List.of(node(1))), new TreeSet<>(), new TreeSet<>(), reports, disks);

        List<NodeId> leaders = new ArrayList<>();
        for (long now = 1; now < 100_000; now += 500) {
            for (Change change : controller.decide(now, metadata, seen).changes()) {
                if (!(change instanceof Change.EpochGiven given)) continue;
                metadata = apply(metadata, given);
                leaders.add(given.leader().node());
            }
        }
        assertThat(leaders).startsWith(node(4), node(2), node(3), node(4));
    }

    @Test
    void noEpochIsGivenWithoutALivingMajority() {
        assertThat(decideWhileDown(node(1), node(2), node(4))).noneMatch(Change.EpochGiven.class::isInstance);
    }
}
