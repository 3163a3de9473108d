package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The two ends of a restart: a node that stops is given nothing, and a node that starts knows when it has caught up.
class RestartStoryTest {
    private static final int PARTITIONS = 8;
    private static final Duration A_WHILE = Duration.ofSeconds(10);
    /// Longer than the controller waits until it trusts a node.
    private static final Duration TRUSTED = Duration.ofMinutes(1);

    private static NodeCluster serving(int nodes) {
        var cluster = new NodeCluster(nodes, PARTITIONS);
        cluster.runUntil(NodeCluster::isServing, A_WHILE);
        return cluster;
    }

    private static List<PartitionId> ledBy(NodeCluster cluster, int node) {
        List<PartitionId> led = new ArrayList<>();
        cluster.metadata(node).placements().forEach((id, state) -> {
            if (state.leader().orElseThrow().node().value() == node) led.add(id);
        });
        return led;
    }

    private static void awaitCaughtUp(NodeCluster cluster, int node) {
        cluster.runUntil(_ -> cluster.node(node).whyNotCaughtUp().isEmpty(), A_WHILE);
    }

    /// The reason after a while, in which the node was never caught up.
    private static String lastingLack(NodeCluster cluster, int node) {
        for (int look = 0; look < 100; look++) {
            assertThat(cluster.node(node).whyNotCaughtUp()).isPresent();
            cluster.run(A_WHILE.dividedBy(100));
        }
        return cluster.node(node).whyNotCaughtUp().orElseThrow();
    }

    /// The controller is among the three nodes, so its own stop is covered.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void partitionsReturnToTheNextProcessAndNotToTheOneThatStops(int node) {
        NodeCluster cluster = serving(3);
        cluster.run(TRUSTED);
        List<PartitionId> share = ledBy(cluster, node);
        assertThat(share).isNotEmpty();

        cluster.node(node).beginStop();
        cluster.node(node).replicas().forEachReplica((hosted, code) -> {
            if (share.contains(PartitionId.of(code))) hosted.handOver(new NodeId(node % 3 + 1));
        });
        cluster.run(A_WHILE);
        assertThat(ledBy(cluster, node)).isEmpty();
        assertThat(ledBy(cluster, node % 3 + 1))
                .as("nothing else moves meanwhile")
                .containsAll(share);

        cluster.restart(node);
        cluster.run(TRUSTED);
        assertThat(ledBy(cluster, node)).isEqualTo(share);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNodeThatHasCaughtUpHasWhatItMissed(int node) {
        NodeCluster cluster = serving(3);
        int other = node % 3 + 1;
        cluster.kill(node);
        cluster.run(A_WHILE);
        for (int i = 0; i < 10; i++) cluster.write();
        cluster.restart(node);
        assertThat(cluster.node(node).whyNotCaughtUp()).isPresent();
        awaitCaughtUp(cluster, node);
        assertThat(cluster.metadata(other).members().isRunning(new ProcessId(new NodeId(node), 2)))
                .isTrue();
        assertThat(ends(cluster, node)).hasSize(PARTITIONS + 1).isEqualTo(ends(cluster, other));
    }

    private static List<Long> ends(NodeCluster cluster, int node) {
        List<Long> ends = new ArrayList<>();
        cluster.node(node).replicas().forEachReplica((hosted, _) -> ends.add(hosted.appliedOffset()));
        return ends;
    }

    @Test
    void aNodeWaitsForEveryNodeThatRuns() {
        NodeCluster cluster = serving(3);
        cluster.cut(1, 2);
        cluster.cut(1, 3);
        cluster.restart(1);
        assertThat(lastingLack(cluster, 1)).isEqualTo("not connected with a majority of the nodes");
        cluster.heal();
        cluster.cut(1, 3);
        assertThat(lastingLack(cluster, 1)).isEqualTo("not connected with " + name(cluster, 3));
        cluster.heal();
        awaitCaughtUp(cluster, 1);
    }

    private static String name(NodeCluster cluster, int node) {
        return cluster.metadata(node)
                .members()
                .find(new NodeId(node))
                .orElseThrow()
                .description()
                .name();
    }

    /// With five nodes, some partitions have two of their three replicas on the nodes that are down.
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aMinorityThatIsDownIsNotWaitedFor(int nodes) {
        NodeCluster cluster = serving(nodes);
        int majority = nodes / 2 + 1;
        for (int node = majority + 1; node <= nodes; node++) cluster.crash(node);
        for (int node = 1; node <= majority; node++) {
            cluster.restart(node);
            awaitCaughtUp(cluster, node);
        }
    }

    @Test
    void aSpareCatchesUpWithoutData() {
        NodeCluster cluster = serving(3);
        cluster.join(4);
        assertThat(cluster.node(4).whyNotCaughtUp()).isPresent();
        awaitCaughtUp(cluster, 4);
    }
}
